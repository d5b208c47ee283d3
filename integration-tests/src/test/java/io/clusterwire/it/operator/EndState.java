package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterNode.OpenSlot;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.Await;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/** Judges a repair by the state of the servers, whatever the script and the report say. */
final class EndState {
    /** The keys that a test expects. */
    interface Keys {
        /** Returns those that a client cannot read. */
        Collection<String> unreadable() throws IOException;
    }

    private EndState() {}

    /**
     * Asserts that each member has {@code cluster_state:ok}, that each replica's link is up, that the keys are there,
     * and that a new write arrives at the replicas.
     */
    static void assertWhole(List<TestNode> members, Keys keys) throws IOException {
        for (TestNode node : members) {
            Await.until(
                    "cluster_state:ok at " + node,
                    Operator.LIMIT,
                    () -> node.text("CLUSTER", "INFO").contains("cluster_state:ok"));
            Await.until(
                    "the link of " + node,
                    Operator.LIMIT,
                    () -> node.isPrimary() || node.info("master_link_status").equals("up"));
        }
        assertThat(keys.unreadable()).as("unreadable keys").isEmpty();
        for (TestNode node : members) {
            Await.until("a new write at " + node, Operator.LIMIT, () -> receivesWrite(node, members));
        }
    }

    /** Writes a key into the shard of the node, and deletes it again. */
    private static boolean receivesWrite(TestNode node, List<TestNode> members) {
        NodeId followed = node.view().myself().orElseThrow().primaryId();
        TestNode primary = followed == null
                ? node
                : members.stream()
                        .filter(each -> each.id().equals(followed))
                        .findFirst()
                        .orElseThrow();
        SlotSet slots = primary.slots();
        for (OpenSlot open : primary.view().myself().orElseThrow().migrating()) {
            slots = slots.minus(
                    SlotSet.ofRange(open.slots().first(), open.slots().last()));
        }
        if (slots.isEmpty()) {
            return primary.isPrimary();
        }
        String key = Census.newKey(0, slots.nextSet(0));
        primary.text("SET", key, key);
        primary.text("DEL", key);
        long written = offset(primary);
        Await.until("the offset of " + primary + " at " + node, Operator.LIMIT, () -> offset(node) >= written);
        return node.info("master_replid").equals(primary.info("master_replid"));
    }

    private static long offset(TestNode node) {
        return Long.parseLong(node.info("master_repl_offset"));
    }
}
