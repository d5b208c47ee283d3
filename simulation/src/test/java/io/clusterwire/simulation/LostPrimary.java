package io.clusterwire.simulation;

import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Primary 0 leaves its address, alone or with other primaries, and a new node can take it. Two objects with the same
 * arguments run alike.
 */
final class LostPrimary {
    /** The default. The fixed delays of pings and elections are small beside it. */
    static final int TIMEOUT = 15_000;

    /** How an observer misses the move of the primary. */
    enum Absence {
        DOWN,
        PAUSED,
        CUT_OFF,
        /** Together with its replica, so it still receives frames. */
        CUT_OFF_IN_A_GROUP,
        CUT_OFF_FROM_THE_PRIMARY
    }

    /** What happens to another primary during the node timeout after the crash. */
    enum Voter {
        RUNS,
        /** At its address or a new one. */
        RESTARTS,
        /** For too short a time to be suspected. */
        PAUSES
    }

    /**
     * Milliseconds from the crash until the replica has marked its primary as failed, until it is elected, and until
     * another primary stops, if one does.
     */
    record Failover(long failed, long elected, long voterStopped) {}

    private final Random random;
    private final int shards;
    private final int timeout;
    private final ServerVersion release;
    private final Cluster cluster;
    private final Cluster stranger;
    private final SimulatedNode primary;

    LostPrimary(long seed) {
        this(seed, 3 + 2 * (int) (Seeds.mix(seed, 4) % 2));
    }

    LostPrimary(long seed, int shards) {
        this(seed, shards, ReusedAddressesTest.RELEASES, TIMEOUT);
    }

    LostPrimary(long seed, int shards, List<String> releases, int timeout) {
        this.timeout = timeout;
        this.shards = shards;
        random = new Random(Seeds.mix(seed, 1));
        release = ServerVersion.parse(releases.get(random.nextInt(releases.size())));
        cluster = Simulation.of(shards, 1)
                .seed(seed)
                .release(release)
                .nodeTimeout(timeout)
                .latency(1, 20)
                .start();
        primary = cluster.node(0);
        stranger = newNode("11.0.0.1");
        run(2L * timeout + random.nextInt(timeout));
    }

    /** Returns a cluster of one stopped node in the same network. */
    private Cluster newNode(String host) {
        ClusterNode line = Members.create(random.nextLong(), 1, 0, release).nodes().get(0).toBuilder()
                .host(host)
                .slots(SlotSet.EMPTY)
                .build();
        ClusterView alone = ClusterView.of(TopologyFormat.NODES_CONF, List.of(line), Map.of());
        Cluster other =
                new Cluster(alone, UnaryOperator.identity(), NodeOptions.of(release), cluster.seed, cluster.network);
        other.stop(0);
        return other;
    }

    /**
     * Crashes the primary.
     *
     * @param reuse milliseconds from the crash until the new node starts
     */
    Failover crash(long reuse, Voter voter) {
        long crash = cluster.elapsed();
        leave();
        cluster.timeline.add(cluster.now() + reuse, () -> stranger.start(0));
        long voterStopped = voter == Voter.RESTARTS ? random.nextInt(timeout) : Long.MAX_VALUE;
        if (voter == Voter.PAUSES) {
            long pause = cluster.now() + random.nextInt(timeout / 2);
            cluster.timeline.add(pause, () -> cluster.pause(1));
            cluster.timeline.add(pause + 1 + random.nextInt(timeout / 2), () -> cluster.resume(1));
        } else if (voter == Voter.RESTARTS) {
            long stop = cluster.now() + voterStopped;
            String host = random.nextBoolean() ? cluster.node(1).host : "11.0.0.3";
            cluster.timeline.add(stop, () -> cluster.node(1).moveTo(host));
            cluster.timeline.add(stop + 1 + random.nextInt(3000), () -> cluster.start(1));
        }
        SimulatedNode replica = cluster.node(shards);
        long failed = await(() -> replica.state().hasFailed(primary.id()));
        return new Failover(failed - crash, await(replica::isPrimary) - crash, voterStopped);
    }

    /**
     * Restarts the primary at a new address while an observer is absent, and starts the new node at the former one.
     *
     * @param absent milliseconds from the move until the observer returns
     * @param reuse milliseconds from the move until the new node starts
     * @return whether any node has marked the primary as failed
     */
    boolean failsAfterAMove(Absence absence, long absent, long reuse) {
        int observer = 1 + random.nextInt(2 * shards - 1);
        int[] away = absence == Absence.CUT_OFF_IN_A_GROUP ? new int[] {1, shards + 1} : new int[] {observer};
        switch (absence) {
            case DOWN -> cluster.node(observer).moveTo("11.0.0.3");
            case PAUSED -> cluster.pause(observer);
            case CUT_OFF, CUT_OFF_IN_A_GROUP -> cluster.isolate(away);
            case CUT_OFF_FROM_THE_PRIMARY -> {
                cluster.block(observer, 0);
                cluster.block(0, observer);
            }
        }
        IntStream.of(away).forEach(node -> cluster.network.block(cluster.node(node), stranger.node(0)));
        leave();
        cluster.start(0);
        cluster.timeline.add(cluster.now() + reuse, () -> stranger.start(0));
        cluster.timeline.add(cluster.now() + absent, () -> {
            cluster.heal();
            // TCP retransmits with a backoff, so the primary's connection can be the last to arrive.
            IntStream.of(away).forEach(node -> cluster.block(0, node));
            cluster.timeline.add(cluster.now() + random.nextInt(timeout / 2), cluster::heal);
            cluster.start(observer);
            cluster.resume(observer);
        });
        return failsWithin(Math.max(absent, reuse) + 3L * timeout);
    }

    /**
     * Restarts the primary at a new address while some other primaries are cut off from it, and from no other node.
     *
     * @param seesClose whether the partition starts only after the connections to the primary have closed
     * @param absent milliseconds from the move until the partition heals
     * @param reuse milliseconds from the move until the new node starts
     * @return whether any node has marked the primary as failed
     */
    boolean failsAfterAMoveHiddenFrom(int voters, boolean seesClose, long absent, long reuse) {
        if (seesClose) {
            cluster.stop(0);
            run(100);
        }
        for (int voter = 1; voter <= voters; voter++) {
            cluster.block(voter, 0);
            cluster.block(0, voter);
        }
        leave();
        cluster.start(0);
        cluster.timeline.add(cluster.now() + reuse, () -> stranger.start(0));
        cluster.timeline.add(cluster.now() + absent, cluster::heal);
        return failsWithin(reuse + 3L * timeout);
    }

    /** Primary 1 misses the move, finds the new node, and is paused for its whole wait for another address. */
    boolean failsAfterAPauseWithoutAddress() {
        cluster.stop(0);
        run(100);
        cluster.block(1, 0);
        cluster.block(0, 1);
        leave();
        cluster.start(0);
        // Only primary 1 may miss the move, or a majority would.
        await(() -> IntStream.range(2, shards)
                .allMatch(voter -> primary.host.equals(primaryAt(voter).host())));
        stranger.start(0);
        long end = cluster.elapsed() + timeout / 3;
        await(() -> cluster.elapsed() >= end || primaryAt(1).hasFlag(ClusterNode.NOADDR));
        cluster.pause(1);
        cluster.timeline.add(cluster.now() + timeout + 200, () -> cluster.resume(1));
        return failsWithin(2L * timeout);
    }

    /**
     * Pauses primary 2 for too short a time to be suspected. Then new nodes replace primaries 0 and 1.
     *
     * @param interval milliseconds between the two replacements
     * @return whether both replicas are elected
     */
    boolean survivesTwoReplacements(long interval) {
        cluster.pause(2);
        run(timeout / 5);
        cluster.resume(2);
        run(random.nextInt(timeout / 5));
        leave();
        stranger.start(0);
        run(interval);
        Cluster second = newNode("11.0.0.4");
        second.node(0).moveTo(cluster.node(1).host);
        cluster.node(1).moveTo("11.0.0.3");
        second.start(0);
        run(6L * timeout);
        return cluster.node(shards).isPrimary() && cluster.node(shards + 1).isPrimary();
    }

    /**
     * Crashes the first primaries together. A second later, new nodes get their addresses.
     *
     * @param spread the most milliseconds between the starts of two new nodes
     * @return whether all their replicas are elected before a failed election would be repeated
     */
    boolean failsOverTogether(int count, int spread) {
        List<Cluster> strangers = leaveTogether(count);
        run(1000);
        for (Cluster next : strangers) {
            next.start(0);
            run(random.nextInt(spread + 1));
        }
        return happensWithin(
                2L * timeout,
                () -> cluster.nodes().subList(shards, shards + count).stream().allMatch(SimulatedNode::isPrimary));
    }

    /**
     * Restarts the first primaries at new addresses. A second later, new nodes get the former ones.
     *
     * @param cutOff the number of other shards that cannot reach the new addresses
     * @return whether any node has marked one of these primaries as failed
     */
    boolean failsAfterMovingTogether(int count, int cutOff) {
        List<Cluster> strangers = leaveTogether(count);
        run(100);
        for (int moved = 0; moved < count; moved++) {
            for (int shard = count; shard < count + cutOff; shard++) {
                for (int observer : new int[] {shard, shards + shard}) {
                    cluster.block(observer, moved);
                    cluster.block(moved, observer);
                }
            }
            cluster.start(moved);
        }
        run(1000);
        strangers.forEach(next -> next.start(0));
        return happensWithin(
                2L * timeout, () -> cluster.nodes().subList(0, count).stream().anyMatch(this::isMarkedAsFailed));
    }

    /** Stops the first primaries, and returns a stopped new node at each of their former addresses. */
    private List<Cluster> leaveTogether(int count) {
        List<Cluster> strangers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Cluster next = newNode("11.0.1." + i);
            next.node(0).moveTo(cluster.node(i).host);
            cluster.node(i).moveTo("11.0.2." + i);
            strangers.add(next);
        }
        return strangers;
    }

    private boolean failsWithin(long millis) {
        return happensWithin(millis, () -> isMarkedAsFailed(primary));
    }

    private boolean happensWithin(long millis, BooleanSupplier condition) {
        long end = cluster.elapsed() + millis;
        await(() -> cluster.elapsed() >= end || condition.getAsBoolean());
        return condition.getAsBoolean();
    }

    private boolean isMarkedAsFailed(SimulatedNode member) {
        return cluster.members().stream().anyMatch(node -> node.state().hasFailed(member.id()));
    }

    private ClusterNode primaryAt(int observer) {
        return cluster.node(observer).state().view().node(primary.id()).orElseThrow();
    }

    private void leave() {
        stranger.node(0).moveTo(primary.host);
        primary.moveTo("11.0.0.2");
    }

    private long await(BooleanSupplier condition) {
        long end = cluster.elapsed() + 10L * timeout;
        while (!condition.getAsBoolean()) {
            if (cluster.elapsed() > end) {
                throw new AssertionError("no failover with the seed " + cluster.seed);
            }
            run(50);
        }
        return cluster.elapsed();
    }

    private void run(long millis) {
        long end = cluster.elapsed() + millis;
        while (cluster.step(end)) {}
    }
}
