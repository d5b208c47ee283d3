package io.clusterwire.simulation;

import io.clusterwire.bus.BusFrame;
import io.clusterwire.bus.BusReceiver;
import io.clusterwire.node.NodeState;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.slot.NodeId;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Properties that hold in every cluster, regardless of failures. Checked after each event, for its node:
 *
 * <ul>
 *   <li>a node votes for one candidate in an epoch, restarts included
 *   <li>a replica that becomes a primary by an election has the votes of a majority, and nobody has won in its epoch before
 *   <li>an elected replica has the data of its own shard, unless an operator has forced the election
 *   <li>the epochs that a running node knows never decrease, and its own config epoch is not above the current epoch
 *   <li>a replica owns no slots, and no node replicates itself
 * </ul>
 *
 * <p>The majority is that of the primaries with slots at the start, so a core with a wrong view cannot lower it. Once
 * an operator has added or removed such a primary, nodes can rightly disagree, and the winner's view counts. After a
 * hard reset, a node is a new member.
 */
final class SafetyRules {
    private final Cluster cluster;
    private final long[] currentEpoch;
    private final long[] lastVoteEpoch;
    private final long[] sentVoteEpoch;

    /** By node: its primary at the last check. */
    private final @Nullable NodeId[] primaries;

    private final Map<Long, Map<NodeId, Integer>> votes = new HashMap<>();
    private final Map<Long, Integer> winners = new HashMap<>();

    /** By node: whether an operator has forced an election since it has this primary. */
    private final boolean[] forced;

    private final int initialVoters;
    private boolean hasOperatorChangedVoters;

    SafetyRules(Cluster cluster, ClusterView members) {
        this.cluster = cluster;
        initialVoters = voters(members);
        int size = members.nodes().size();
        currentEpoch = new long[size];
        lastVoteEpoch = new long[size];
        sentVoteEpoch = new long[size];
        primaries = new NodeId[size];
        forced = new boolean[size];
    }

    /** The core's own count, which costs less than a view. It only shows a change: no majority is taken from it. */
    static long votersCountedBy(SimulatedNode node) {
        return node.state().info().number("cluster_size").orElseThrow();
    }

    private static int voters(ClusterView view) {
        return (int)
                view.nodes().stream().filter(member -> member.slotCount() > 0).count();
    }

    void operatorChangedVoters() {
        hasOperatorChangedVoters = true;
    }

    /** A hard reset sets the epochs to 0, as at servers. */
    void wasHardReset(SimulatedNode node) {
        currentEpoch[node.index] = 0;
        lastVoteEpoch[node.index] = 0;
        sentVoteEpoch[node.index] = 0;
    }

    /** Called after a command of an operator: TAKEOVER needs no votes, and neither it nor FORCE needs data. */
    void commanded(SimulatedNode node, long epochBefore, boolean mayTakeOver) {
        SimulatedNode old = primaryBefore(node);
        if (mayTakeOver && old != null && node.isPrimary()) {
            node.replication.succeed(old);
            primaries[node.index] = null;
        }
        forced[node.index] |= node.state().currentEpoch() != epochBefore;
    }

    private @Nullable SimulatedNode primaryBefore(SimulatedNode node) {
        NodeId id = primaries[node.index];
        return id == null ? null : cluster.find(id);
    }

    /** A node starts from its file, which contains the last vote that it sent, but perhaps not the last epoch that it received. */
    void starts(SimulatedNode node) {
        currentEpoch[node.index] = 0;
        lastVoteEpoch[node.index] = sentVoteEpoch[node.index];
        primaries[node.index] = null;
    }

    /** Called when a vote is sent. It counts for the epoch in its frame, as it does for the candidate. */
    void votes(SimulatedNode node, SimulatedNode candidate, ByteBuf bytes) {
        BusFrame frame = new BusFrame();
        frame.wrap(bytes, 0, bytes.readableBytes(), BusReceiver.STRICT);
        votes(node, candidate, frame.currentEpoch());
    }

    void votes(SimulatedNode node, SimulatedNode candidate, long epoch) {
        sentVoteEpoch[node.index] = node.state().lastVoteEpoch();
        Integer earlier = votes.computeIfAbsent(epoch, any -> new HashMap<>()).put(node.id(), candidate.index);
        if (earlier != null && earlier != candidate.index) {
            fail(
                    "one vote in an epoch",
                    node,
                    "voted in epoch " + epoch + " for " + earlier + " and " + candidate.index);
        }
    }

    void check(SimulatedNode node) {
        NodeState state = node.state();
        int i = node.index;
        long epoch = state.currentEpoch();
        if (epoch < currentEpoch[i] || state.lastVoteEpoch() < lastVoteEpoch[i]) {
            fail("epochs never decrease", node, "went from epoch " + currentEpoch[i] + " to " + epoch);
        }
        currentEpoch[i] = epoch;
        lastVoteEpoch[i] = state.lastVoteEpoch();
        boolean isReplica = state.primary() != null;
        if (Objects.equals(state.id(), state.primary())) {
            fail("no node replicates itself", node, "does");
        } else if (isReplica && !state.slots().isEmpty()) {
            fail("replicas own no slots", node, "owns " + state.slots());
        } else if (!isReplica && state.configEpoch() > epoch) {
            fail("config epochs are known", node, "has epoch " + state.configEpoch() + ", knows " + epoch);
        } else if (!isReplica && primaries[i] != null && !state.slots().isEmpty()) {
            checkWinner(node, state.configEpoch());
            checkData(node);
        }
        if (!Objects.equals(primaries[i], state.primary())) {
            forced[i] = false;
            primaries[i] = state.primary();
        }
    }

    private void checkData(SimulatedNode node) {
        SimulatedNode old = primaryBefore(node);
        if (old != null) {
            if (!forced[node.index] && !node.replication.hasDataOf(old)) {
                fail(
                        "winners have the data of their shard",
                        node,
                        "replaced node " + old.index + " with the data of another shard");
            }
            node.replication.succeed(old);
        }
    }

    private void checkWinner(SimulatedNode node, long epoch) {
        Integer other = winners.put(epoch, node.index);
        if (other != null) {
            fail("an epoch is won once", node, "won epoch " + epoch + ", which node " + other + " had won before");
        }
        long won = votes.getOrDefault(epoch, Map.of()).values().stream()
                .filter(candidate -> candidate == node.index)
                .count();
        int voters = hasOperatorChangedVoters ? voters(node.state().view()) : initialVoters;
        int needed = voters / 2 + 1;
        if (won < needed) {
            fail("winners have a majority", node, "won epoch " + epoch + " with " + won + " votes of " + needed);
        }
    }

    private void fail(String property, SimulatedNode node, String found) {
        throw new PropertyViolation(property, "node " + node + " " + found, cluster.elapsed());
    }
}
