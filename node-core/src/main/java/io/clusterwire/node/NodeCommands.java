package io.clusterwire.node;

import io.clusterwire.bus.NodeFlags;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import org.jspecify.annotations.Nullable;

/**
 * The commands with which operators change a cluster: subcommands of CLUSTER. Unless noted, each returns null if it is accepted, otherwise the error
 * text of the servers, without {@code ERR}. For slots see {@link SlotCommands}.
 */
public final class NodeCommands {
    /** How a replica takes over from its primary. */
    public enum Failover {
        /** The primary stops writes and waits for the replica: no write is lost. */
        PLAIN,
        /** The replica starts an election at once, whether its primary is reachable or not. */
        FORCE,
        /** The replica takes over without votes. For a cluster that has lost its majority. */
        TAKEOVER
    }

    private static final int MAX_PORT = 65_535;

    private final Node node;

    NodeCommands(Node node) {
        this.node = node;
    }

    /**
     * CLUSTER MEET: introduces this node to another one, and so to its cluster.
     *
     * @param host IP address of the other node
     * @param port its client port
     * @param busPort its bus port
     * @param now the time
     * @return null, or the refusal
     */
    public @Nullable String meet(String host, int port, int busPort, long now) {
        boolean inRange = port > 0 && port <= MAX_PORT && busPort > 0 && busPort <= MAX_PORT;
        if (!inRange || host.isEmpty() || !Address.isPlain(host)) {
            return "Invalid node address specified: " + host + ":" + port;
        }
        node.begin(now);
        node.handshakes.start(new Address(Address.canonical(host), port, 0, busPort), NodeFlags.MEET);
        return done();
    }

    /**
     * CLUSTER FORGET: removes a node here and, from Redis 7.2 on, at all others. Gossip does not add it again for a minute.
     *
     * @param id the node
     * @param now the time
     * @return null, or the refusal
     */
    public @Nullable String forget(NodeId id, long now) {
        node.begin(now);
        Member member = node.members.find(id);
        if (member == null) {
            return node.forgotten.contains(id) ? null : unknown(id);
        }
        if (member == node.self) {
            return "I tried hard but I can't forget myself...";
        }
        if (member == node.self.primary) {
            return "Can't forget my master!";
        }
        node.forgotten.add(id, node.options.forgetTime);
        node.remove(member);
        return done();
    }

    /**
     * CLUSTER REPLICATE: makes this node a replica.
     *
     * @param primary the node to replicate, null for none: the node becomes a primary without slots
     * @param now the time
     * @return null, or the refusal
     */
    public @Nullable String replicate(@Nullable NodeId primary, long now) {
        node.begin(now);
        if (primary == null) {
            if (node.self.isReplica()) {
                leaveShard();
                node.announce();
            }
            return done();
        }
        Member member = node.members.find(primary);
        if (member == null) {
            return unknown(primary);
        }
        if (member == node.self) {
            return "Can't replicate myself";
        }
        if (!member.isPrimary()) {
            return "I can only replicate a master, not a replica.";
        }
        if (node.self.isPrimary() && (!node.self.slots.isEmpty() || node.slots.hasKeys())) {
            return "To set a master the node must be empty and without assigned slots.";
        }
        if (member != node.self.primary) {
            node.roles.replicate(member);
        }
        return done();
    }

    /**
     * CLUSTER FAILOVER: this replica takes over from its primary. It is accepted when it has started; {@link NodeState#primary} shows when it is done.
     *
     * @param mode whether to wait for the primary and the votes
     * @param now the time
     * @return null, or the refusal
     */
    public @Nullable String failover(Failover mode, long now) {
        node.begin(now);
        Member primary = node.self.primary;
        if (node.self.isPrimary()) {
            return "You should send CLUSTER FAILOVER to a replica";
        }
        if (primary == null) {
            return "I'm a replica but my master is unknown to me";
        }
        if (mode == Failover.PLAIN && (primary.hasFailed() || primary.outbound == null)) {
            return "Master is down or failed, please use CLUSTER FAILOVER FORCE";
        }
        if (mode == Failover.TAKEOVER) {
            node.epochs.bump();
            node.roles.takeOver();
        } else {
            node.manualFailover.begin(mode == Failover.FORCE);
        }
        return done();
    }

    /**
     * CLUSTER RESET: leaves the cluster. The keys of a replica are deleted.
     *
     * @param hard true for a new id and epochs from 0
     * @param now the time
     * @return null, or the refusal
     */
    public @Nullable String reset(boolean hard, long now) {
        node.begin(now);
        if (node.self.isPrimary() && node.slots.hasKeys()) {
            return "CLUSTER RESET can't be called with master nodes containing keys";
        }
        leaveShard();
        for (int i = node.members.end() - 1; i >= 0; i--) {
            Member member = node.members.at(i);
            if (member != null && member != node.self) {
                node.remove(member);
            }
        }
        node.slots.assign(node.self.slots, null);
        node.slots.closeAll();
        node.forgotten.clear();
        if (hard) {
            node.members.rename(node.self, node.random.id());
            node.epochs.reset();
        }
        return done();
    }

    /**
     * CLUSTER BUMPEPOCH: gives this node the greatest config epoch of the cluster.
     *
     * @param now the time
     * @return the reply: {@code BUMPED} or {@code STILL}, and the epoch
     */
    public String bumpEpoch(long now) {
        node.begin(now);
        String word = node.epochs.bump() ? "BUMPED " : "STILL ";
        node.finish();
        return word + Long.toUnsignedString(node.self.configEpoch);
    }

    /**
     * CLUSTER SET-CONFIG-EPOCH: gives a new node its first config epoch.
     *
     * @param epoch the epoch, not negative
     * @param now the time
     * @return null, or the refusal
     */
    public @Nullable String setConfigEpoch(long epoch, long now) {
        node.begin(now);
        if (epoch < 0) {
            return "Invalid config epoch specified: " + epoch;
        }
        if (node.members.size() > 1) {
            return "The user can assign a config epoch only when the node does not know any other node.";
        }
        if (node.self.configEpoch != 0) {
            return "Node config epoch is already non-zero";
        }
        node.epochs.start(epoch);
        return done();
    }

    /**
     * CLUSTER SAVECONFIG: requests a durable {@link NodeCore.Event#SAVE}.
     *
     * @param now the time
     */
    public void saveConfig(long now) {
        node.begin(now);
        node.disk.saveDurably();
    }

    /** Makes this core a primary without slots in a new shard. */
    private void leaveShard() {
        Member self = node.self;
        if (self.isReplica()) {
            node.roles.becomePrimary(self);
            node.host.drop(SlotSet.ALL);
            node.host.replicationChanged();
        }
        node.manualFailover.reset();
        self.shard = node.options.rules.newShard(node.random);
        node.changedDurably();
    }

    private @Nullable String done() {
        node.finish();
        return null;
    }

    private static String unknown(NodeId id) {
        return "Unknown node " + id;
    }
}
