package io.clusterwire.it.client;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** What can happen to a cluster of three primaries with one replica each while clients use it. */
public enum Disturbance {
    /** Slots move key by key, there and back. */
    RESHARD(true, true) {
        @Override
        void run(TestCluster cluster) {
            TestNode from = cluster.node(0);
            TestNode to = cluster.node(1);
            move(cluster, from, to);
            move(cluster, to, from);
        }

        /** On a slow machine, a replica may take over unasked, and servers refuse MIGRATE until all agree. Then the move goes on. */
        private void move(TestCluster cluster, TestNode from, TestNode to) {
            cluster.await("the move of slots to " + to, () -> {
                awaitPrimary(cluster, from);
                awaitPrimary(cluster, to);
                cluster.moveSlots(MOVED, to);
                return true;
            });
        }
    },
    /** Slots move at once with all their keys, there and back: Valkey 9. */
    ATOMIC_MIGRATION(true, true) {
        @Override
        public boolean isPossible(TestCluster cluster) {
            return !Programs.servers().contains("java")
                    && cluster.node(0).version().isValkey(9, 0);
        }

        @Override
        void run(TestCluster cluster) {
            migrate(cluster, cluster.node(0), cluster.node(1));
            migrate(cluster, cluster.node(1), cluster.node(0));
        }

        private void migrate(TestCluster cluster, TestNode from, TestNode to) {
            from.text(
                    "CLUSTER",
                    "MIGRATESLOTS",
                    "SLOTSRANGE",
                    "0",
                    "999",
                    "NODE",
                    to.id().toString());
            cluster.await(
                    "the migration to " + to,
                    () -> from.view().node(to.id()).orElseThrow().slots().contains(0));
        }
    },
    /** A replica takes over in agreement with its primary, and back. */
    FAILOVER(true, true) {
        /**
         * A Redis node that is asked again before its last election has expired holds none: it counts the old votes, confirms writes with the old
         * epoch, and discards them when it is demoted. That is no planned failover.
         */
        @Override
        boolean isReady(TestCluster cluster) {
            for (TestNode node : List.of(cluster.node(1), cluster.node(4))) {
                Long elected = ELECTED.get(node);
                if (elected != null && System.nanoTime() - elected < ELECTION_EXPIRY.toNanos()) {
                    return false;
                }
            }
            return true;
        }

        @Override
        void run(TestCluster cluster) {
            replace(cluster, 4, "");
            replace(cluster, 1, "");
        }
    },
    /** All client connections are closed, a few times each second. */
    CLIENT_KILL(false, true) {
        @Override
        void run(TestCluster cluster) {
            cluster.nodes().forEach(TestNode::closeClients);
            LockSupport.parkNanos(BETWEEN_KILLS.toNanos());
        }
    },
    /** A replica takes over without asking anybody. Writes that it did not have yet are lost. */
    TAKEOVER(false, false) {
        @Override
        void run(TestCluster cluster) {
            replace(cluster, 5, "TAKEOVER");
            replace(cluster, 2, "TAKEOVER");
        }
    },
    /** A primary dies, its replica is elected, and the old one comes back as a replica. */
    CRASH(false, false) {
        @Override
        void run(TestCluster cluster) {
            loseForAWhile(cluster, 0, TestNode::kill, TestNode::restart);
        }
    },
    /** The same with a primary that stops and goes on as if nothing had happened. */
    PAUSE(false, false) {
        @Override
        void run(TestCluster cluster) {
            loseForAWhile(cluster, 1, TestNode::freeze, TestNode::resume);
        }
    },
    /** The same with a primary that clients reach and other nodes do not. */
    PARTITION(false, false) {
        @Override
        public boolean isPossible(TestCluster cluster) {
            return !Programs.servers().contains("java");
        }

        @Override
        void run(TestCluster cluster) {
            loseForAWhile(cluster, 2, TestNode::isolate, TestNode::heal);
        }
    };

    /** The slots that move, from the first node to the second and back. */
    static final SlotSet MOVED = SlotSet.ofRange(0, 5);

    /** Four node timeouts. */
    private static final Duration ELECTION_EXPIRY = Duration.ofSeconds(8);

    private static final Map<TestNode, Long> ELECTED = new WeakHashMap<>();

    private static final Duration BETWEEN_KILLS = Duration.ofMillis(200);
    private static final Duration GIVEN_UP = Duration.ofSeconds(6);

    private final boolean planned;
    private final boolean keepsWrites;

    Disturbance(boolean planned, boolean keepsWrites) {
        this.planned = planned;
        this.keepsWrites = keepsWrites;
    }

    /** Whether an operator does this to a healthy cluster, so that no command should fail. */
    public boolean isPlanned() {
        return planned;
    }

    /** Whether the servers keep every write that they have confirmed. */
    public boolean keepsWrites() {
        return keepsWrites;
    }

    /** Whether these servers can do it. */
    public boolean isPossible(TestCluster cluster) {
        return true;
    }

    /** Whether the servers can do it now. */
    boolean isReady(TestCluster cluster) {
        return true;
    }

    abstract void run(TestCluster cluster);

    /**
     * Lets a replica take over when it has the data of its primary. Servers accept TAKEOVER earlier, even while they load the data. {@link TestNode#failOver}
     * would choose the kind itself, and give clients time to catch up before the next one.
     */
    private static void replace(TestCluster cluster, int number, String how) {
        TestNode replica = cluster.node(number);
        awaitReplica(cluster, replica);
        long[] asked = {0};
        cluster.await("the failover to " + replica, () -> {
            // A server gives up a manual failover after 5 seconds.
            if (System.nanoTime() - asked[0] > GIVEN_UP.toNanos()) {
                asked[0] = System.nanoTime();
                replica.text(
                        how.isEmpty()
                                ? new String[] {"CLUSTER", "FAILOVER"}
                                : new String[] {"CLUSTER", "FAILOVER", how});
            }
            if (!replica.isPrimary()) {
                return false;
            }
            if (!replica.version().isValkey(9, 0)) {
                ELECTED.put(replica, System.nanoTime());
            }
            return true;
        });
    }

    private static void awaitPrimary(TestCluster cluster, TestNode node) {
        if (!node.isPrimary()) {
            replace(cluster, cluster.nodes().indexOf(node), "");
        }
    }

    /** Waits for the election of the replica while a primary is away. In the end the primary has its role again. */
    private static void loseForAWhile(
            TestCluster cluster, int number, Consumer<TestNode> away, Consumer<TestNode> back) {
        TestNode primary = cluster.node(number);
        TestNode replica = cluster.node(number + 3);
        awaitReplica(cluster, replica);
        away.accept(primary);
        try {
            cluster.await("the election", replica::isPrimary);
        } finally {
            back.accept(primary);
        }
        replace(cluster, number, "");
    }

    /**
     * Waits until a node has the data of its primary, or is one itself: on a slow machine, servers also fail over unasked. Before all agree on the owners, a
     * node that was replaced still reports that it is a primary.
     */
    private static void awaitReplica(TestCluster cluster, TestNode node) {
        cluster.await("agreement", () -> LiveServers.agree(cluster.nodes()));
        cluster.await(
                "replication to " + node, () -> node.info("master_link_status").equals("up") || node.isPrimary());
    }
}
