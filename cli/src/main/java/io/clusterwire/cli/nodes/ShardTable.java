package io.clusterwire.cli.nodes;

import io.clusterwire.cli.console.Counted;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.console.Style;
import io.clusterwire.cli.console.Style.Tone;
import io.clusterwire.cli.console.Terminal;
import io.clusterwire.cli.console.TextTable;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterNode.OpenSlot;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.check.CheckReport;
import io.clusterwire.nodes.check.ClusterCheck;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.Observation;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Prints the nodes of a cluster as a table: each primary with its replicas below it.
 *
 * <pre>
 * down: 3 shards, 6 nodes, 5461 of 16384 slots served
 *
 * NODE                ID        STATE      PONG      SLOTS  SHARE
 * 192.0.2.11:6379     07c37dfe  up, asked            5461   33.3%  0-5460
 *   192.0.2.16:6379   e7d1eecc  up         1 s ago
 * </pre>
 */
final class ShardTable {
    private static final List<String> HEAD =
            List.of("NODE", "ID", "STATE", "PONG", "OFFSET", "KEYS", "SLOTS", "SHARE", "RANGES");

    private final Observation observation;
    private final ClusterView view;
    private final TextTable table;
    private final Map<NodeId, List<ClusterNode>> replicas = new HashMap<>();
    private final long newestPong;

    private ShardTable(Observation observation, ClusterView view, Terminal terminal) {
        this.observation = observation;
        this.view = view;
        this.table = TextTable.sparse(new Style(terminal.colour())).row(Tone.QUIET, HEAD);
        long newest = 0;
        for (ClusterNode node : view.nodes()) {
            newest = Math.max(newest, node.pongReceived());
            if (node.primaryId() != null) {
                replicas.computeIfAbsent(node.primaryId(), id -> new ArrayList<>())
                        .add(node);
            }
        }
        newestPong = newest;
    }

    static void print(Observation observation, ClusterView view, Terminal terminal) {
        ShardTable shards = new ShardTable(observation, view, terminal);
        terminal.out().line(shards.summary()).line("");
        shards.addRows();
        shards.table.print(terminal.out());
        view.vars().forEach((name, value) -> terminal.out().line(EscapedText.harmless(name + " " + value)));
    }

    private String summary() {
        CheckReport report =
                ClusterCheck.standard().diagnose(Map.of("", observation)).report();
        long shards =
                view.nodes().stream().filter(node -> node.slotRangeCount() > 0).count();
        String served = report.slotsNotServed().isPresent()
                ? ", " + (SlotHash.SLOT_COUNT - report.slotsNotServed().getAsInt()) + " of " + SlotHash.SLOT_COUNT
                        + " slots served"
                : "";
        return report.state().name().toLowerCase(Locale.ROOT) + ": " + Counted.of(shards, "shard") + ", "
                + Counted.of(view.nodes().size(), "node") + served;
    }

    /** Primaries by their lowest slot, then nodes whose primary is not listed. */
    private void addRows() {
        view.nodes().stream()
                .filter(node ->
                        node.primaryId() == null || view.node(node.primaryId()).isEmpty())
                .sorted(Comparator.comparing((ClusterNode node) -> node.role() == NodeRole.REPLICA)
                        .thenComparing(node -> node.slotRangeCount() == 0 ? SlotHash.SLOT_COUNT : node.firstSlot(0))
                        .thenComparing(ClusterNode::id))
                .forEach(node -> addWithReplicas(node, 0));
    }

    private void addWithReplicas(ClusterNode node, int depth) {
        addRow(node, depth);
        List<ClusterNode> below = replicas.remove(node.id()); // once, even in a circle of replicas
        if (below != null) {
            below.stream()
                    .sorted(Comparator.comparing(ClusterNode::id))
                    .forEach(replica -> addWithReplicas(replica, depth + 1));
        }
    }

    private void addRow(ClusterNode node, int depth) {
        Dump.Counts counts = observation.dump().context().counts().get(node.id());
        long keys = counts != null
                ? counts.keys()
                : node.isMyself() ? observation.keys().orElse(-1) : -1;
        int slots = node.slotRangeCount() == 0 && counts != null ? Math.max(0, counts.slots()) : node.slotCount();
        boolean failed = node.hasFlag(ClusterNode.FAIL)
                || node.hasFlag(ClusterNode.SUSPECTED)
                || node.hasFlag(ClusterNode.NOADDR);
        String name = node.hostname() == null ? "" : " " + node.hostname();
        table.row(
                failed ? Tone.ERROR : null,
                List.of(
                        "  ".repeat(depth) + NodeNames.address(node) + name,
                        NodeNames.shortened(node.id()),
                        state(node),
                        pong(node),
                        view.format() == TopologyFormat.SHARDS ? String.valueOf(node.replicationOffset()) : "",
                        keys < 0 ? "" : String.valueOf(keys),
                        slots == 0 ? "" : String.valueOf(slots),
                        slots == 0 ? "" : String.format(Locale.ROOT, "%.1f%%", 100.0 * slots / SlotHash.SLOT_COUNT),
                        ranges(node)));
    }

    private String state(ClusterNode node) {
        List<String> words = new ArrayList<>();
        if (node.hasFlag(ClusterNode.FAIL)) {
            words.add("failed");
        } else if (node.hasFlag(ClusterNode.SUSPECTED)) {
            words.add("suspected");
        } else if (node.hasFlag(ClusterNode.HANDSHAKE)) {
            words.add("joining");
        } else if (node.linkState().equals(ClusterNode.DISCONNECTED)) {
            words.add("no link");
        } else if (view.format() != TopologyFormat.SLOTS && view.format() != TopologyFormat.CLUSTER_PLAN) {
            words.add("up");
        }
        if (node.hasFlag(ClusterNode.NOADDR)) {
            words.add("no address");
        }
        if (node.hasFlag(ClusterNode.NOFAILOVER)) {
            words.add("no failover");
        }
        if (node.isMyself()) {
            words.add("queried");
        }
        return String.join(", ", words);
    }

    /** The time since the last pong, counted from the newest one in the text. */
    private String pong(ClusterNode node) {
        boolean known = !node.isMyself() && node.pongReceived() > 0 && newestPong > 0;
        return known ? (newestPong - node.pongReceived()) / 1000 + " s ago" : "";
    }

    private static String ranges(ClusterNode node) {
        List<String> words = new ArrayList<>();
        if (node.slotRangeCount() > 0) {
            words.add(NodeNames.slots(node.slots()));
        }
        node.migrating().forEach(open -> words.add(text(open) + " to " + NodeNames.shortened(open.node())));
        node.importing().forEach(open -> words.add(text(open) + " from " + NodeNames.shortened(open.node())));
        return String.join("; ", words);
    }

    private static String text(OpenSlot open) {
        return "moving " + SlotSet.ofRange(open.slots().first(), open.slots().last());
    }
}
