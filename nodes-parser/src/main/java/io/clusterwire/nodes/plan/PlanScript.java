package io.clusterwire.nodes.plan;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.internal.ShellScript;
import io.clusterwire.nodes.internal.ShellWords;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotRange;

/** Writes a plan as a shell script: functions that move slots, and a call of them for each move. */
final class PlanScript {
    private static final String USAGE = """
        Before each move, a preflight reads the keys, the memory and the version of both nodes.
        The script stops at the first refusal and says where. It can be interrupted and run again.
        REPLY_SECONDS (15) limits each reply, WAIT_SECONDS (600) each wait. KEY_BY_KEY=1 avoids atomic migration.
        ALLOW_EVICTION=1 moves keys that do not fit. KEEP_OWNER_COPY=1 resolves BUSYKEY with the values that clients read.
        """;

    private PlanScript() {}

    static String of(ClusterView view, SlotPlan plan, String cli) {
        ShellScript functions = new ShellScript("Moves " + plan.slotCount() + " slots.\n" + USAGE, cli)
                .withGuards()
                .withKeyMoves()
                .include(ShellScript.class, "move-slots.sh");
        StringBuilder script = new StringBuilder(functions.toString());
        for (SlotPlan.Move move : plan.moves()) {
            script.append("move ").append(words(view, move.from())).append(' ').append(words(view, move.to()));
            for (SlotRange range : move.slots().ranges()) {
                script.append(' ').append(range.first()).append(' ').append(range.last());
            }
            script.append('\n');
        }
        return script.toString();
    }

    /** Host, port and id of a node. */
    private static String words(ClusterView view, NodeId id) {
        ClusterNode node = view.node(id).orElse(null);
        String host = node == null ? null : node.host() == null ? node.hostname() : node.host();
        int port = node == null ? 0 : node.portOrTlsPort();
        if (host == null || port == 0 || !ShellWords.isPrintable(host + id)) {
            throw new IllegalArgumentException(
                    "view: no address for node " + id + " (expected: host and port, without control characters)");
        }
        return ShellWords.quote(host) + " " + port + " " + ShellWords.quote(id.toString());
    }
}
