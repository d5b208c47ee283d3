package io.clusterwire.testkit.internal.replication;

import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.ErrorReplyException;
import io.clusterwire.resp.ReplicationReader;
import io.clusterwire.resp.ReplicationReader.Event;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testkit.internal.data.DataCommands;
import io.clusterwire.testkit.internal.data.Keyspace;
import io.clusterwire.testkit.internal.data.SnapshotReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a replica to its primary. The replica requests the stream from its own offset, reads a snapshot if the primary no longer has that part,
 * and runs the commands of the stream.
 *
 * <pre>
 * AUTH password                     +OK                               ; if there is one
 * PING                              +PONG
 * REPLCONF listening-port port      +OK
 * REPLCONF capa eof capa psync2     +OK
 * REPLCONF version 9.1.0            +OK                               ; from Valkey 8.0 on, such replicas get CLUSTER SETSLOT
 * CLUSTER MYID                      the id of the primary
 * PSYNC id offset                   see {@link ReplicationReader}
 * </pre>
 *
 * <p>Until a snapshot is complete, the node keeps its old data. Not thread-safe.
 */
public final class PrimaryLink {
    private static final RespLimits HANDSHAKE_LIMITS = RespLimits.DEFAULT.withReply(1024);
    private static final long ACK_PERIOD = 1000;

    private final ReplicationStream stream;
    private final Keyspace keyspace;
    private final ClusterEffects cluster;
    private final StreamCommands commands;
    private final SnapshotReader snapshot = new SnapshotReader();
    /** Bytes of the snapshot that are not a whole record yet. */
    private final ByteBuf records = Unpooled.buffer();

    private final RespValueReader handshake = new RespValueReader(HANDSHAKE_LIMITS, push -> {});
    /** Number of replies to expect before PSYNC is sent. */
    private int replies = 4;
    /** Null until PSYNC is sent. */
    private @Nullable ReplicationReader reader;

    /** The id that the last reply of the handshake must contain; null if it was not asked for. */
    private @Nullable NodeId expectedId;

    private boolean isAccepted;
    private boolean isUp;
    private long acknowledgedAt;

    /**
     * Creates the link of a new connection.
     *
     * @param stream the stream of this node, which is a replica
     * @param keyspace the data of this node
     * @param data runs the commands of the primary
     * @param cluster receives what concerns slots and roles
     */
    public PrimaryLink(ReplicationStream stream, Keyspace keyspace, DataCommands data, ClusterEffects cluster) {
        this.cluster = cluster;
        this.stream = stream;
        this.keyspace = keyspace;
        commands = new StreamCommands(stream, data, cluster);
    }

    /**
     * Starts the handshake.
     *
     * @param password the password of the primary, empty for none
     * @param port the port on which this node serves clients
     * @param version the release that this node behaves like
     * @param out receives the bytes for the primary
     */
    public void start(String password, int port, ServerVersion version, ByteBuf out) {
        if (!password.isEmpty()) {
            replies++;
            command(out, "AUTH", password);
        }
        command(out, "PING");
        command(out, "REPLCONF", "listening-port", Integer.toString(port));
        command(out, "REPLCONF", "capa", "eof", "capa", "psync2");
        command(out, "REPLCONF", "version", version.major() + "." + version.minor() + "." + version.patch());
    }

    /** Adds the id of this node to the handshake, after {@link #start}. Valkey 9 needs it to name a successor; the error of other servers does no harm. */
    public void identify(NodeId node, ByteBuf out) {
        replies++;
        command(out, "REPLCONF", "set-cluster-node-id", node.toString());
    }

    /** Ends the handshake with a check of the primary's id, because another node can have its address by now. */
    public void expect(NodeId primary, ByteBuf out) {
        replies++;
        expectedId = primary;
        command(out, "CLUSTER", "MYID");
    }

    /** A server that allows PSYNC can still forbid or rename CLUSTER. It is copied unchecked, as servers do it. */
    private void checkId(RespValue reply) {
        if (expectedId == null) {
            return;
        }
        String text = reply.text();
        if (reply.isError() && !text.startsWith("NOPERM") && !text.startsWith("ERR unknown command")) {
            throw new ReplicationException("reply to CLUSTER MYID: -" + text);
        }
        if (!reply.isError() && !text.equals(expectedId.toString())) {
            throw new ReplicationException("node " + text + " has its address");
        }
    }

    /** {@return whether the primary has accepted PSYNC} A failure after that makes the copy unusable. */
    public boolean isAccepted() {
        return isAccepted;
    }

    /** {@return whether this node has the data of its primary and follows it} */
    public boolean isUp() {
        return isUp;
    }

    /**
     * Handles bytes from the primary.
     *
     * @param in its reader index moves over everything that is complete
     * @param out receives bytes for the primary
     * @throws ReplicationException if the primary refuses, or sends what this node cannot store
     * @throws io.clusterwire.netty.node.internal.rdb.RdbException if the snapshot is malformed or contains other values than strings
     * @throws io.clusterwire.resp.RespException if the stream is malformed
     */
    public void receive(ByteBuf in, ByteBuf out) {
        try {
            while (reader == null) {
                RespValue reply = handshake.next(in);
                if (reply == null) {
                    return;
                }
                if (--replies == 0) { // Servers refuse PSYNC while they have other replies to send.
                    checkId(reply);
                    command(out, "PSYNC", stream.id(), Long.toString(stream.offset() + 1));
                    reader = ReplicationReader.afterPsync(stream.id(), stream.offset() + 1);
                }
            }
            read(reader, in, out);
        } catch (ErrorReplyException e) {
            throw new ReplicationException("reply to PSYNC: -" + e.getMessage());
        } catch (RuntimeException | OutOfMemoryError e) {
            if (isAccepted) {
                stream.invalidate();
            }
            throw e;
        }
    }

    private void read(ReplicationReader primary, ByteBuf in, ByteBuf out) {
        Event event;
        do {
            int start = in.readerIndex();
            boolean wasUp = isUp;
            event = primary.next(in);
            switch (event) {
                case FULL_RESYNC -> isAccepted = true;
                case CONTINUE -> {
                    isAccepted = true;
                    stream.continueAs(primary.replicationId());
                    follow(out);
                }
                case SNAPSHOT -> load(in, primary.index(), primary.length());
                case SNAPSHOT_END -> loaded(primary, out);
                case COMMAND -> commands.handle(primary.command().copyArguments(in), out);
                default -> {}
            }
            if (wasUp) {
                commands.record(in, start, in.readerIndex() - start);
            }
        } while (event != Event.NEED_MORE);
    }

    private void load(ByteBuf in, int index, int length) {
        records.discardSomeReadBytes().writeBytes(in, index, length);
        if (snapshot.read(records) && records.isReadable()) {
            throw new ReplicationException("the snapshot has bytes after its checksum");
        }
    }

    private void loaded(ReplicationReader primary, ByteBuf out) {
        if (!snapshot.read(records)) {
            throw new ReplicationException("the snapshot ends before its checksum");
        }
        if (!snapshot.continuesInDatabase0()) {
            throw new ReplicationException("the stream continues in another database (expected: 0)");
        }
        records.clear().capacity(0);
        keyspace.takeFrom(snapshot.keyspace());
        stream.restart(primary.replicationId(), primary.offset());
        cluster.loaded(snapshot);
        follow(out);
    }

    private void follow(ByteBuf out) {
        isUp = true;
        acknowledge(stream, out);
    }

    /**
     * Reports the offset to the primary, once a second. Call it several times a second.
     *
     * @param now milliseconds since 1970
     * @param out receives the bytes for the primary, if any
     */
    public void tick(long now, ByteBuf out) {
        if (isUp() && Math.abs(now - acknowledgedAt) >= ACK_PERIOD) {
            acknowledgedAt = now;
            acknowledge(stream, out);
        }
    }

    static void acknowledge(ReplicationStream stream, ByteBuf out) {
        command(out, "REPLCONF", "ACK", Long.toString(stream.offset()));
    }

    private static void command(ByteBuf out, String... words) {
        new RespWriter().wrap(out).command(words);
    }
}
