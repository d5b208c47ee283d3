package io.clusterwire.nodes.internal.dump.parse;

import static io.clusterwire.nodes.internal.NodeIds.ID_LENGTH;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.slot.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Replaces ids of primaries that are shortened, or whose node has a shortened id in its own line, by the id of that node. */
final class WholeIds {
    private static final int SHORTEST = 7;
    /** Ids of which the beginning was not copied: the first line of a text has one. */
    private static final int MOST_ENDS = 16;

    private final NavigableSet<NodeId> ascending;
    private final List<String> ends;

    private WholeIds(Set<NodeId> ids) {
        ascending = new TreeSet<>(ids);
        ends = ids.stream()
                .map(NodeId::toString)
                .filter(id -> id.length() >= SHORTEST && id.length() < ID_LENGTH)
                .limit(MOST_ENDS)
                .toList();
    }

    static ClusterView of(ClusterView view) {
        if (view.nodes().stream().allMatch(node -> isWhole(node.id()) && isWhole(node.primaryId()))) {
            return view;
        }
        Set<NodeId> ids = new HashSet<>();
        view.nodes().forEach(node -> ids.add(node.id()));
        WholeIds whole = new WholeIds(ids);
        List<ClusterNode> nodes = view.nodes().stream()
                .map(node -> {
                    NodeId primary = node.primaryId();
                    return primary == null || ids.contains(primary)
                            ? node
                            : node.toBuilder().primaryId(whole.find(primary)).build();
                })
                .toList();
        return view.withNodes(nodes);
    }

    private static boolean isWhole(@Nullable NodeId id) {
        return id == null || id.length() >= ID_LENGTH;
    }

    /** The only id that begins with this one, or is its beginning or end; if there is none or several, this one. */
    private NodeId find(NodeId id) {
        NodeId after = ascending.ceiling(id);
        NodeId before = ascending.lower(id);
        if (isBeginning(before, id)) {
            return before;
        }
        NodeId next = after == null ? null : ascending.higher(after);
        if (isBeginning(id, after) && !isBeginning(id, next)) {
            return after;
        }
        return ends.stream()
                .filter(id.toString()::endsWith)
                .findFirst()
                .map(NodeId::parse)
                .orElse(id);
    }

    private static boolean isBeginning(@Nullable NodeId beginning, @Nullable NodeId id) {
        return beginning != null
                && id != null
                && beginning.length() >= SHORTEST
                && id.toString().startsWith(beginning.toString());
    }
}
