package io.clusterwire.examples.client;

import io.clusterwire.examples.Await;
import io.clusterwire.examples.Connection;
import io.clusterwire.examples.EmbeddedCluster;
import io.clusterwire.examples.Reshard;
import io.clusterwire.examples.ServerNode;
import io.clusterwire.slot.SlotSet;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.locks.LockSupport;

/** What can happen to a cluster of three primaries with one replica each while clients use it. */
public enum Disturbance {
    /** Slots move key by key, there and back. */
    RESHARD(true, true) {
        @Override
        void run(EmbeddedCluster cluster) throws IOException {
            ServerNode from = cluster.node(0);
            ServerNode to = cluster.node(1);
            move(cluster, from, to);
            move(cluster, to, from);
        }

        /** On a slow machine, a replica may take over unasked, and servers refuse MIGRATE until all agree. Then the move goes on. */
        private void move(EmbeddedCluster cluster, ServerNode from, ServerNode to) {
            Await.until("the move of slots to " + to, LIMIT, () -> {
                awaitPrimary(cluster, from);
                awaitPrimary(cluster, to);
                try (Reshard reshard = new Reshard(from.address(), (slot, step, keys) -> {})) {
                    reshard.run(List.of(new Reshard.Move(MOVED, from.id(), to.id())));
                }
                return true;
            });
        }
    },
    /** Slots move at once with all their keys, there and back: Valkey 9. */
    ATOMIC_MIGRATION(true, true) {
        @Override
        public boolean isPossible(EmbeddedCluster cluster) throws IOException {
            return cluster.node(0).version().isValkey(9, 0);
        }

        @Override
        void run(EmbeddedCluster cluster) throws IOException {
            migrate(cluster.node(0), cluster.node(1));
            migrate(cluster.node(1), cluster.node(0));
        }

        private void migrate(ServerNode from, ServerNode to) throws IOException {
            from.text(
                    "CLUSTER",
                    "MIGRATESLOTS",
                    "SLOTSRANGE",
                    "0",
                    "999",
                    "NODE",
                    to.id().toString());
            Await.until(
                    "the migration to " + to,
                    LIMIT,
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
        boolean isReady(EmbeddedCluster cluster) throws IOException {
            for (ServerNode node : List.of(cluster.node(1), cluster.node(4))) {
                Long elected = ELECTED.get(node);
                if (elected != null
                        && System.nanoTime() - elected < ELECTION_EXPIRY.toNanos()
                        && !node.version().isValkey(9, 0)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        void run(EmbeddedCluster cluster) throws IOException {
            replace(cluster, 4, "");
            replace(cluster, 1, "");
        }
    },
    /** All client connections are closed, a few times each second. */
    CLIENT_KILL(false, true) {
        @Override
        public boolean isPossible(EmbeddedCluster cluster) throws IOException {
            return accept(cluster, "CLIENT", "KILL", "TYPE", "normal");
        }

        @Override
        void run(EmbeddedCluster cluster) throws IOException {
            for (ServerNode node : cluster.nodes()) {
                node.killClients();
            }
            LockSupport.parkNanos(BETWEEN_KILLS.toNanos());
        }
    },
    /** A replica takes over without asking anybody. Writes that it did not have yet are lost. */
    TAKEOVER(false, false) {
        @Override
        void run(EmbeddedCluster cluster) throws IOException {
            replace(cluster, 5, "TAKEOVER");
            replace(cluster, 2, "TAKEOVER");
        }
    },
    /** A primary dies, its replica is elected, and the old one comes back as a replica. */
    CRASH(false, false) {
        @Override
        void run(EmbeddedCluster cluster) throws IOException {
            loseForAWhile(cluster, 0, ServerNode::kill, ServerNode::start);
        }
    },
    /** The same with a primary that stops and goes on as if nothing had happened. */
    PAUSE(false, false) {
        @Override
        void run(EmbeddedCluster cluster) throws IOException {
            loseForAWhile(cluster, 1, ServerNode::stop, ServerNode::goOn);
        }
    },
    /** The same with a primary that clients reach and other nodes do not. */
    PARTITION(false, false) {
        @Override
        public boolean isPossible(EmbeddedCluster cluster) throws IOException {
            return accept(cluster, "CONFIG", "SET", "cluster-announce-bus-port", "0");
        }

        @Override
        void run(EmbeddedCluster cluster) throws IOException {
            try (BusPartition partition = new BusPartition(cluster)) {
                loseForAWhile(cluster, 2, partition::isolate, primary -> partition.heal());
            }
        }
    };

    private interface Change {
        void apply(ServerNode node) throws IOException;
    }

    /** The slots that move, from the first node to the second and back. */
    static final SlotSet MOVED = SlotSet.ofRange(0, 5);

    /** Four node timeouts. */
    private static final Duration ELECTION_EXPIRY = Duration.ofSeconds(8);

    private static final Map<ServerNode, Long> ELECTED = new WeakHashMap<>();

    private static final Duration LIMIT = Duration.ofSeconds(60);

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
    public boolean isPossible(EmbeddedCluster cluster) throws IOException {
        return true;
    }

    /** Whether the servers can do it now. */
    boolean isReady(EmbeddedCluster cluster) throws IOException {
        return true;
    }

    abstract void run(EmbeddedCluster cluster) throws IOException;

    /** Whether all servers know a command. */
    private static boolean accept(EmbeddedCluster cluster, String... command) throws IOException {
        for (ServerNode node : cluster.nodes()) {
            try (Connection connection = node.connect()) {
                if (connection.call(command).isError()) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Lets a replica take over when it has the data of its primary. Servers accept TAKEOVER earlier, even while they load the data. */
    private static void replace(EmbeddedCluster cluster, int number, String how) throws IOException {
        ServerNode replica = cluster.node(number);
        awaitReplica(cluster, replica);
        long[] asked = {0};
        Await.until("the failover to " + replica, LIMIT, () -> {
            // A server gives up a manual failover after 5 seconds.
            if (System.nanoTime() - asked[0] > GIVEN_UP.toNanos()) {
                asked[0] = System.nanoTime();
                replica.text(
                        how.isEmpty()
                                ? new String[] {"CLUSTER", "FAILOVER"}
                                : new String[] {"CLUSTER", "FAILOVER", how});
            }
            return replica.info("role").equals("master");
        });
        ELECTED.put(replica, System.nanoTime());
    }

    private static void awaitPrimary(EmbeddedCluster cluster, ServerNode node) throws IOException {
        if (!node.info("role").equals("master")) {
            replace(cluster, cluster.nodes().indexOf(node), "");
        }
    }

    /** Waits for the election of the replica while a primary is away. In the end the primary has its role again. */
    private static void loseForAWhile(EmbeddedCluster cluster, int number, Change away, Change back)
            throws IOException {
        ServerNode primary = cluster.node(number);
        ServerNode replica = cluster.node(number + 3);
        awaitReplica(cluster, replica);
        away.apply(primary);
        try {
            Await.until("the election", LIMIT, () -> replica.info("role").equals("master"));
        } finally {
            back.apply(primary);
        }
        replace(cluster, number, "");
    }

    /**
     * Waits until a node has the data of its primary, or is one itself: on a slow machine, servers also fail over unasked. Before all agree on the owners, a
     * node that was replaced still reports that it is a primary.
     */
    private static void awaitReplica(EmbeddedCluster cluster, ServerNode node) {
        cluster.awaitAgreement();
        Await.until(
                "replication to " + node,
                LIMIT,
                () -> node.info("master_link_status").equals("up")
                        || node.info("role").equals("master"));
    }
}
