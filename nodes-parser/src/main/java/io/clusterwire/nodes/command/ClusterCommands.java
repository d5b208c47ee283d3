package io.clusterwire.nodes.command;

import static io.clusterwire.nodes.command.Arguments.check;
import static io.clusterwire.nodes.command.Arguments.checkAddress;
import static io.clusterwire.nodes.command.Arguments.cluster;
import static io.clusterwire.nodes.internal.Ports.MAX_PORT;

import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotRange;
import java.util.Objects;

/**
 * Writes the commands about the nodes of a cluster, in the form that a given release of the server accepts. {@link SlotCommands} has those about slots. Writing
 * allocates nothing.
 *
 * <pre>{@code
 * ClusterCommands commands = new ClusterCommands(ServerVersion.redis(7, 2, 6));
 * commands.meet(out, "10.0.0.7", 6379);
 * commands.replicate(out, primary);
 * }</pre>
 *
 * <p>Arguments are checked before a byte is written. An argument that is out of range, or a command or form that the release does not have,
 * raises {@link IllegalArgumentException}; a release in parentheses is the first that has the command.
 * If a method throws, the buffer keeps no part of the command, and the writer is ready for the next one. Not safe for
 * use by several threads.
 */
public final class ClusterCommands {
    private final ServerVersion version;
    private final Arguments arguments = new Arguments();

    /** Modes of CLUSTER FAILOVER. A closed set. */
    public enum Failover {
        /** The primary stops writes first, so that none is lost. */
        DEFAULT,
        /** Without the primary, by an election. */
        FORCE,
        /** Without an election. */
        TAKEOVER
    }

    /**
     * Commands for a server of this release.
     *
     * @param version the release
     */
    public ClusterCommands(ServerVersion version) {
        this.version = Objects.requireNonNull(version, "version");
    }

    /**
     * ASKING: the next command may use a slot that the node is importing.
     *
     * @param out written to
     */
    public void asking(RespWriter out) {
        out.command(1).argument("ASKING");
    }

    /**
     * READONLY: reads may be answered by a replica on this connection.
     *
     * @param out written to
     */
    public void readOnly(RespWriter out) {
        out.command(1).argument("READONLY");
    }

    /**
     * READWRITE: takes READONLY back.
     *
     * @param out written to
     */
    public void readWrite(RespWriter out) {
        out.command(1).argument("READWRITE");
    }

    /**
     * CLUSTER SLOTS: asks for the slots and their nodes.
     *
     * @param out written to
     */
    public void slots(RespWriter out) {
        cluster(out, 0, "SLOTS");
    }

    /**
     * CLUSTER SHARDS (7.0): asks for the shards.
     *
     * @param out written to
     */
    public void shards(RespWriter out) {
        Arguments.require(version, "CLUSTER SHARDS", 7, 0, 0);
        cluster(out, 0, "SHARDS");
    }

    /**
     * CLUSTER NODES: asks for the members, as text.
     *
     * @param out written to
     */
    public void nodes(RespWriter out) {
        cluster(out, 0, "NODES");
    }

    /**
     * CLUSTER LINKS (7.0): asks for the connections of the cluster bus.
     *
     * @param out written to
     */
    public void links(RespWriter out) {
        Arguments.require(version, "CLUSTER LINKS", 7, 0, 0);
        cluster(out, 0, "LINKS");
    }

    /**
     * CLUSTER INFO: asks for the state of the cluster.
     *
     * @param out written to
     */
    public void info(RespWriter out) {
        cluster(out, 0, "INFO");
    }

    /**
     * CLUSTER MYID: asks for the node's id.
     *
     * @param out written to
     */
    public void myId(RespWriter out) {
        cluster(out, 0, "MYID");
    }

    /**
     * CLUSTER MYSHARDID (7.2): asks for the id of the node's shard.
     *
     * @param out written to
     */
    public void myShardId(RespWriter out) {
        Arguments.require(version, "CLUSTER MYSHARDID", 7, 2, 0);
        cluster(out, 0, "MYSHARDID");
    }

    /**
     * CLUSTER BUMPEPOCH: takes a new config epoch without agreement of the others.
     *
     * @param out written to
     */
    public void bumpEpoch(RespWriter out) {
        cluster(out, 0, "BUMPEPOCH");
    }

    /**
     * CLUSTER MEET: makes the node known to another.
     *
     * @param out written to
     * @param ip IP of the other node
     * @param port its client port, 1..65535
     */
    public void meet(RespWriter out, String ip, int port) {
        checkAddress(ip, port);
        cluster(out, 2, "MEET").argument(ip).argument(port);
    }

    /**
     * CLUSTER MEET with a bus port that is not the client port + 10000 (4.0).
     *
     * @param out written to
     * @param ip IP of the other node
     * @param port its client port, 1..65535
     * @param busPort its bus port, 1..65535
     */
    public void meet(RespWriter out, String ip, int port, int busPort) {
        Arguments.require(version, "CLUSTER MEET with a bus port", 4, 0, 0);
        checkAddress(ip, port);
        check("bus port", busPort, 1, MAX_PORT);
        cluster(out, 3, "MEET").argument(ip).argument(port).argument(busPort);
    }

    /**
     * CLUSTER FORGET: removes a node from the table of the queried node, for a minute.
     *
     * @param out written to
     * @param node the node
     */
    public void forget(RespWriter out, NodeId node) {
        Objects.requireNonNull(node, "node");
        arguments.id(cluster(out, 1, "FORGET"), node);
    }

    /**
     * CLUSTER REPLICATE: becomes a replica.
     *
     * @param out written to
     * @param primary of this node
     */
    public void replicate(RespWriter out, NodeId primary) {
        Objects.requireNonNull(primary, "primary");
        arguments.id(cluster(out, 1, "REPLICATE"), primary);
    }

    /**
     * CLUSTER REPLICAS, or SLAVES before 5.0: asks for the lines of a primary's replicas.
     *
     * @param out written to
     * @param primary the primary
     */
    public void replicas(RespWriter out, NodeId primary) {
        Objects.requireNonNull(primary, "primary");
        arguments.id(cluster(out, 1, version.isAtLeast(5, 0, 0) ? "REPLICAS" : "SLAVES"), primary);
    }

    /**
     * CLUSTER FAILOVER: the replica becomes primary.
     *
     * @param out written to
     * @param mode with whose agreement
     */
    public void failover(RespWriter out, Failover mode) {
        Objects.requireNonNull(mode, "mode");
        if (mode == Failover.DEFAULT) {
            cluster(out, 0, "FAILOVER");
        } else {
            cluster(out, 1, "FAILOVER").argument(mode.name());
        }
    }

    /**
     * CLUSTER RESET: the node leaves its cluster.
     *
     * @param out written to
     * @param hard whether it also takes a new id and forgets all epochs
     */
    public void reset(RespWriter out, boolean hard) {
        cluster(out, 1, "RESET").argument(hard ? "HARD" : "SOFT");
    }

    /**
     * CLUSTER SET-CONFIG-EPOCH: gives a fresh node its first config epoch.
     *
     * @param out written to
     * @param epoch 0 or more; the command takes no unsigned numbers
     */
    public void setConfigEpoch(RespWriter out, long epoch) {
        check("config epoch", epoch, 0, Long.MAX_VALUE);
        cluster(out, 1, "SET-CONFIG-EPOCH").argument(epoch);
    }

    /**
     * CLUSTER SLOT-STATS SLOTSRANGE (Valkey 8.0, Redis 8.2): asks for the metrics of those slots in a range that the shard of the node owns.
     * {@link io.clusterwire.nodes.reply.ReplyReader#SLOT_STATS} reads the reply.
     *
     * @param out written to
     * @param slots the range
     */
    public void slotStats(RespWriter out, SlotRange slots) {
        Objects.requireNonNull(slots, "slots");
        slotStats(out, 2, "SLOTSRANGE").argument(slots.first()).argument(slots.last());
    }

    /**
     * CLUSTER SLOT-STATS ORDERBY (Valkey 8.0, Redis 8.2): asks for the slots with the greatest values of a metric, the greatest first.
     *
     * @param out written to
     * @param metric such as {@link io.clusterwire.nodes.SlotStats#KEY_COUNT}
     * @param limit how many slots, 1..16384
     */
    public void topSlots(RespWriter out, String metric, int limit) {
        Objects.requireNonNull(metric, "metric");
        Arguments.check("limit", limit, 1, SlotHash.SLOT_COUNT);
        slotStats(out, 4, "ORDERBY")
                .argument(metric)
                .argument("LIMIT")
                .argument(limit)
                .argument("DESC");
    }

    private RespWriter slotStats(RespWriter out, int more, String selection) {
        boolean supported = version.isValkey(8, 0) || version.isRedis(8, 2);
        Arguments.require(supported, "CLUSTER SLOT-STATS", version, "valkey-8.0.0 or redis-8.2.0");
        return Arguments.cluster(out, 1 + more, "SLOT-STATS").argument(selection);
    }
}
