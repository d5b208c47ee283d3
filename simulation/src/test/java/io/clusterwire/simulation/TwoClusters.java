package io.clusterwire.simulation;

import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.TopologyFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Two clusters in one network, each of three primaries with a replica. Nobody gives a MEET, so they must stay apart.
 */
final class TwoClusters {
    static final int SIZE = 6;
    static final long NODE_TIMEOUT = 2000;

    /** The epochs of the second cluster are above this one, which the first cluster does not reach by itself. */
    private static final long FOREIGN_EPOCH = 1_000_000;

    private final long seed;
    private final ServerVersion firstRelease;
    private final ServerVersion secondRelease;
    private List<Cluster> clusters;

    TwoClusters(long seed, String firstRelease, String secondRelease) {
        this.seed = seed;
        this.firstRelease = ServerVersion.parse(firstRelease);
        this.secondRelease = ServerVersion.parse(secondRelease);
    }

    /**
     * A node stops, and a node of the other cluster restarts at its address. At the end, the stopped node returns at
     * the address that the other node has left, so each cluster finds a foreign node at the address of a member.
     *
     * @param side 0 if the node that stops belongs to the first cluster, 1 for the second
     */
    Fault reuseAddress(int side, int stopped, int successor, long start, long reuse, long end) {
        String name = "address of %d in cluster %d goes to %d of the other cluster at %d; stopped"
                .formatted(stopped, side, successor, reuse);
        return new Fault(
                name,
                start,
                end,
                first -> {
                    clusters.get(side).stop(stopped);
                    first.timeline.add(first.now() + reuse - start, () -> swap(side, stopped, successor));
                },
                first -> clusters.get(side).start(stopped));
    }

    private void swap(int side, int stopped, int successor) {
        SimulatedNode one = clusters.get(side).node(stopped);
        SimulatedNode other = clusters.get(1 - side).node(successor);
        String address = one.host;
        one.moveTo(other.host);
        other.moveTo(address);
        clusters.get(1 - side).start(successor);
    }

    /** Runs the faults, checks the invariants after each event, and waits until both clusters have recovered. */
    void run(List<Fault> faults) {
        List<Property> always = List.of(
                new Property(
                        "no node knows a member of the other cluster", 0, first -> areApart(first, clusters.get(1))),
                new Property("no epoch comes from the other cluster", 0, TwoClusters::hasOwnEpochs));
        List<Property> eventually = List.of(
                new Property("all slots are served", 40_000, both(Cluster::isServingAll)),
                new Property("all nodes agree", 60_000, both(Cluster::agrees)));
        new SimulationRun(this::start, faults, always, eventually, 0)
                .run(seed, IntStream.range(0, faults.size()).toArray());
    }

    private Predicate<Cluster> both(Predicate<Cluster> condition) {
        return first -> clusters.stream().allMatch(condition);
    }

    static boolean areApart(Cluster first, Cluster second) {
        for (SimulatedNode one : first.members()) {
            for (SimulatedNode other : second.members()) {
                if (knows(one, other) || knows(other, one)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean knows(SimulatedNode node, SimulatedNode other) {
        return node.state().failureReports(other.id()) >= 0;
    }

    private static boolean hasOwnEpochs(Cluster first) {
        return first.members().stream().allMatch(node -> node.state().currentEpoch() < FOREIGN_EPOCH);
    }

    private Cluster start() {
        Cluster first = Simulation.of(3, 1)
                .seed(seed)
                .release(firstRelease)
                .nodeTimeout(NODE_TIMEOUT)
                .latency(1, 20)
                .encodeEach(4)
                .start();
        long secondSeed = Seeds.mix(seed, -2);
        List<ClusterNode> members = Members.create(secondSeed, 3, 1, secondRelease).nodes().stream()
                .map(node -> node.toBuilder()
                        .host(node.host().replaceFirst("10", "11"))
                        .configEpoch(FOREIGN_EPOCH + node.configEpoch())
                        .build())
                .toList();
        ClusterView view = ClusterView.of(TopologyFormat.NODES_CONF, members, Map.of());
        NodeOptions options = NodeOptions.of(secondRelease).nodeTimeout(NODE_TIMEOUT);
        clusters = List.of(first, new Cluster(view, UnaryOperator.identity(), options, secondSeed, first.network));
        return first;
    }
}
