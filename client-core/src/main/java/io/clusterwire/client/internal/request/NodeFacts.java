package io.clusterwire.client.internal.request;

import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.Node;
import io.clusterwire.client.internal.wire.Greeting;
import io.clusterwire.client.internal.wire.ReplyFrame;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.Reading;
import io.clusterwire.nodes.TopologyException;
import io.clusterwire.nodes.reply.SlotTableReader;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.resp.RespException;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.slot.SlotTable;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a primary says of itself before and after it is scanned.
 *
 * @param slots the slots that it owns and does not migrate
 * @param stamp changes when the node restarts, which makes cursors invalid, and when slots return to it, which raises
 *     its epoch
 */
record NodeFacts(SlotSet slots, int stamp) {
    private static final Set<String> HARMLESS =
            Set.of(Problem.BAD_NODE_ID, Problem.BAD_PRIMARY_ID, Problem.UNKNOWN_FLAG, Problem.UNKNOWN_AUX);

    /** {@return what identifies the process} Without the right to run INFO, each lost connection may be a restart. */
    static String run(RespValue info, Node node) {
        return Objects.requireNonNullElse(Greeting.runIdOf(info), String.valueOf(node.losses()));
    }

    /** {@return the facts in a reply to CLUSTER NODES; null if it has none} */
    static @Nullable NodeFacts ofNodes(RespValue reply, String run) {
        if (reply.isError() || !(reply.bare() instanceof RespText text)) {
            return null;
        }
        // Ids may have any form, as in a refresh. CLUSTER SLOTS would not show the slots that migrate.
        Reading<ClusterView> reading = NodesTextReader.NODES.parseLenient(text.toByteArray());
        return reading.problems().stream().allMatch(problem -> HARMLESS.contains(problem.code()))
                ? reading.value().myself().map(myself -> of(myself, run)).orElse(null)
                : null;
    }

    private static NodeFacts of(ClusterNode myself, String run) {
        SlotSet open = SlotSet.ofRanges(
                myself.migrating().stream().map(ClusterNode.OpenSlot::slots).toList());
        return new NodeFacts(
                myself.slots().minus(open), (run + ' ' + myself.id() + ' ' + myself.configEpoch()).hashCode());
    }

    /**
     * {@return the facts in a reply to CLUSTER SLOTS, which has no open slots and no epochs; null if it is invalid}
     *
     * @param id the node's reply to CLUSTER MYID, which finds its entry at another address too; null if it is unknown
     */
    static @Nullable NodeFacts ofSlots(ReplyFrame reply, String run, Cluster cluster, Node node, @Nullable NodeId id) {
        SlotTable<Node> owners = new SlotTable<>();
        SlotTable.Draft<Node> draft = owners.draft();
        SlotTableReader<Node> reader = new SlotTableReader<>(
                nodes -> id != null && Objects.equals(id, nodes.get(0).id())
                        ? node
                        : cluster.shard(nodes, node).primary());
        reader.begin(draft);
        try {
            reader.read(reply.copy());
        } catch (TopologyException | RespException e) {
            return null;
        }
        draft.publish();
        return new NodeFacts(owners.snapshot().slotsOf(node), run.hashCode());
    }
}
