package io.clusterwire.nodes.internal.check.facts;

import static io.clusterwire.nodes.internal.NodeIds.ID_LENGTH;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the id of a node in other views, if its own view has only a part of that id, or none. */
public final class KnownIds {
    /** Enough digits to tell the nodes of a few clusters apart, as in {@code 07c37dfe...}. */
    private static final int FEWEST_DIGITS = 6;

    private static final Pattern PART = Pattern.compile("[0-9a-f]{" + FEWEST_DIGITS + ",}");

    private final List<ViewFacts> views;
    private final NavigableSet<NodeId> whole = new TreeSet<>();
    private final Map<String, NodeId> byAddress = new HashMap<>();

    public KnownIds(List<ViewFacts> views) {
        this.views = views;
    }

    /** The id by which to compare a node between the views; its own if no view has a better one. */
    public NodeId of(ClusterNode node) {
        if (node.id().length() == ID_LENGTH) {
            return node.id();
        }
        if (byAddress.isEmpty()) {
            index();
        }
        NodeId there = byAddress.getOrDefault(address(node), node.id());
        if (ViewFacts.lacksId(node)) {
            return there;
        }
        Matcher part = PART.matcher(node.id().toString());
        if (!part.find()) {
            return node.id();
        }
        NodeId next = whole.ceiling(NodeId.parse(part.group()));
        if (next != null && next.toString().startsWith(part.group())) {
            return next;
        }
        // Either id can lack its beginning.
        String end = part.group().substring(part.group().length() - FEWEST_DIGITS);
        return there.toString().contains(end) ? there : node.id();
    }

    /** Of several nodes at one address, prefers the longest id, and then an owner of slots. */
    private void index() {
        views.stream()
                .flatMap(facts -> facts.view.nodes().stream())
                .sorted(Comparator.comparingInt((ClusterNode node) ->
                                ViewFacts.lacksId(node) ? 0 : -node.id().length())
                        .thenComparing(node -> node.slotRangeCount() == 0))
                .forEach(node -> {
                    byAddress.putIfAbsent(address(node), node.id());
                    if (node.id().length() == ID_LENGTH) {
                        whole.add(node.id());
                    }
                });
    }

    private static String address(ClusterNode node) {
        return node.host() + ":" + node.portOrTlsPort();
    }
}
