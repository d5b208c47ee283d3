package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotRange;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects findings and formats nodes and slots for their messages. Its memory is bounded, whatever the input repeats. */
public final class Findings {
    /** Most findings of one code; a cluster has no more primaries than slots. Others are counted in one more finding. */
    public static final int MOST_OF_A_CODE = 16384;

    private static final int SHORT_ID = 8;
    private static final int SHOWN = 6;

    /** Errors in the order in which an operator should read them; other codes follow alphabetically. */
    private static final List<String> FIRST = List.of(
            Finding.QUORUM_LOST,
            Finding.UNCOVERED_SLOTS,
            Finding.FAILED_PRIMARY,
            Finding.SUSPECTED,
            Finding.NO_ADDRESS,
            Finding.NOT_SERVING);

    public static final Comparator<Finding> MOST_SEVERE_FIRST = Comparator.comparing(Finding::severity)
            .thenComparing(finding -> FIRST.indexOf(finding.code()) & Integer.MAX_VALUE) // -1, no index, is last
            .thenComparing(Finding::code)
            .thenComparing(finding -> finding.slots().isEmpty()
                    ? SlotHash.SLOT_COUNT
                    : finding.slots().nextSet(0))
            .thenComparing(Finding::nodes, Findings::compare)
            .thenComparing(Finding::message);

    private static int compare(List<NodeId> a, List<NodeId> b) {
        int common = Math.min(a.size(), b.size());
        for (int i = 0; i < common; i++) {
            int order = a.get(i).compareTo(b.get(i));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(a.size(), b.size());
    }

    private final List<Finding> found = new ArrayList<>();
    private final Map<String, Integer> counts = new HashMap<>();
    /** The result of {@link #sorted} until another finding is added. */
    private @Nullable List<Finding> sorted;

    public void add(Severity severity, String code, Collection<NodeId> nodes, SlotSet slots, String message) {
        add(severity, code, nodes, slots, message, Map.of());
    }

    public void add(
            Severity severity,
            String code,
            Collection<NodeId> nodes,
            SlotSet slots,
            String message,
            Map<String, @Nullable Object> details) {
        if (accepts(code)) {
            found.add(new Finding(code, severity, List.copyOf(nodes), slots, message, details, List.of()));
        }
    }

    /** Adds a finding about one node; its slots and message are computed only if it is listed. */
    public void add(Severity severity, String code, ClusterNode node, boolean withSlots, Supplier<String> message) {
        if (accepts(code)) {
            SlotSet slots = withSlots ? node.slots() : SlotSet.EMPTY;
            found.add(new Finding(code, severity, List.of(node.id()), slots, message.get(), Map.of(), List.of()));
        }
    }

    /** Replaces each finding by another of the same code. */
    public void replaceAll(UnaryOperator<Finding> change) {
        sorted = null;
        found.replaceAll(change);
    }

    /** Whether another finding of this code would only be counted. */
    public boolean isFull(String code) {
        return counts.getOrDefault(code, 0) >= MOST_OF_A_CODE;
    }

    private boolean accepts(String code) {
        sorted = null;
        return counts.merge(code, 1, Integer::sum) <= MOST_OF_A_CODE;
    }

    /** The findings, most severe first, in an order that does not depend on that of the input; equal ones once. */
    public List<Finding> sorted() {
        if (sorted != null) {
            return sorted;
        }
        List<Finding> all = new ArrayList<>(found);
        counts.forEach((code, count) -> {
            if (count > MOST_OF_A_CODE) {
                Finding like = found.stream()
                        .filter(finding -> finding.code().equals(code))
                        .findFirst()
                        .orElseThrow();
                String message = (count - MOST_OF_A_CODE) + " more findings of this kind are not listed.";
                all.add(new Finding(code, like.severity(), List.of(), SlotSet.EMPTY, message, Map.of(), List.of()));
            }
        });
        all.sort(MOST_SEVERE_FIRST);
        Map<List<Object>, Finding> different = new LinkedHashMap<>();
        for (Finding each : all) {
            different.putIfAbsent(List.of(each.code(), each.nodes(), each.slots(), each.details()), each);
        }
        sorted = List.copyOf(different.values());
        return sorted;
    }

    /** A node by its address and the beginning of its id, such as {@code 10.0.0.1:6379 (07c37dfe)}. */
    public static String name(ClusterNode node) {
        String host = node.host() != null ? node.host() : node.hostname();
        int port = node.portOrTlsPort();
        if (host == null && port == 0) {
            return shortId(node.id());
        }
        return (host == null ? "" : host) + ":" + port + " (" + shortId(node.id()) + ")";
    }

    /** A member by {@link #name(ClusterNode)}, another node by the beginning of its id. */
    public static String name(ViewFacts facts, NodeId id) {
        return facts.view.node(id).map(Findings::name).orElseGet(() -> shortId(id));
    }

    /** The name in the first view that has the node as a member. */
    public static String name(List<ViewFacts> views, NodeId id) {
        return views.stream()
                .filter(facts -> facts.isMember(id))
                .findFirst()
                .map(facts -> name(facts, id))
                .orElseGet(() -> shortId(id));
    }

    /** The first few nodes, and how many more there are. */
    public static String names(ViewFacts facts, Collection<NodeId> ids) {
        return list(ids.stream().limit(SHOWN).map(id -> name(facts, id)).toList(), ids.size());
    }

    /** The first few texts, and how many more there are. */
    public static String list(Collection<String> texts) {
        return list(texts, texts.size());
    }

    private static String list(Collection<String> texts, int count) {
        String first = texts.stream().limit(SHOWN).collect(Collectors.joining(", "));
        return count > SHOWN ? first + " and " + (count - SHOWN) + " more" : first;
    }

    public static String shortId(NodeId id) {
        String text = id.toString();
        return text.length() > SHORT_ID ? text.substring(0, SHORT_ID) : text;
    }

    /** {@code slot 5}, {@code slots 0-5460 (5461)}; of many ranges the first few. */
    public static String slots(SlotSet slots) {
        int count = slots.size();
        if (count == 1) {
            return "slot " + slots;
        }
        StringBuilder text = new StringBuilder("slots ");
        int shown = 0;
        for (SlotRange range : slots.ranges()) {
            if (shown == SHOWN) {
                text.append(", …");
                break;
            }
            text.append(shown++ == 0 ? "" : ", ").append(range);
        }
        return text.append(" (").append(count).append(')').toString();
    }

    /** The beginning of a sentence about slots: {@code Slot 5 is } with {@code one}, {@code Slots 0-5460 (5461) are } with {@code many}. */
    public static String sentence(SlotSet slots, String one, String many) {
        return "S" + slots(slots).substring(1) + " " + (slots.size() == 1 ? one : many) + " ";
    }

    public static String subject(ClusterNode node) {
        String role = switch (node.role()) {
            case PRIMARY -> "Primary ";
            case REPLICA -> "Replica ";
            case UNKNOWN -> "Node ";
        };
        return role + name(node);
    }

    public static boolean isMoveToDeadNode(Finding finding) {
        return finding.code().equals(Finding.OPEN_SLOT) && finding.severity() == Severity.ERROR;
    }
}
