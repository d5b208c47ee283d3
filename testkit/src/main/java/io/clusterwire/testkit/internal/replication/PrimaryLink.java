package io.clusterwire.testkit.internal.replication;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testkit.internal.data.DataCommands;
import io.clusterwire.testkit.internal.data.Keyspace;
import io.clusterwire.testkit.internal.data.SnapshotReader;
import io.netty.buffer.ByteBuf;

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
 * PSYNC id offset                   +CONTINUE [id]                    ; then the stream
 *                                   +FULLRESYNC id offset             ; then a snapshot, then the stream
 * snapshot = "$" length CR LF bytes
 *          / "$EOF:" mark CR LF bytes mark                            ; 40 bytes
 * </pre>
 *
 * <p>Until a snapshot is complete, the node keeps its old data. Not thread-safe.
 */
public final class PrimaryLink {
    private static final int MAX_LINE = 1024;
    private static final long ACK_PERIOD = 1000;

    private enum State {
        HANDSHAKE,
        SNAPSHOT_START,
        SNAPSHOT,
        SNAPSHOT_END,
        STREAM
    }

    private final ReplicationStream stream;
    private final Keyspace keyspace;
    private final ClusterEffects cluster;
    private final StreamCommands commands;
    private final SnapshotReader snapshot = new SnapshotReader();
    private State state = State.HANDSHAKE;
    /** Number of replies to expect before PSYNC is sent. */
    private int replies = 4;

    private String id = "";
    private long offset;
    private String mark = "";
    /** Bytes that are left of a snapshot without a mark. */
    private long unread;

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

    /** {@return whether the primary has accepted PSYNC} A failure after that makes the copy unusable. */
    public boolean isAccepted() {
        return state != State.HANDSHAKE;
    }

    /** {@return whether this node has the data of its primary and follows it} */
    public boolean isUp() {
        return state == State.STREAM;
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
            while (state != State.STREAM) {
                if (!advance(in, out)) {
                    return;
                }
            }
            commands.read(in, out);
        } catch (RuntimeException | OutOfMemoryError e) {
            if (isAccepted()) {
                stream.invalidate();
            }
            throw e;
        }
    }

    /** Handles one part of what comes before the stream. Returns false if it is incomplete. */
    private boolean advance(ByteBuf in, ByteBuf out) {
        if (state == State.SNAPSHOT) {
            int start = in.readerIndex();
            boolean isComplete = snapshot.read(in);
            unread -= in.readerIndex() - start;
            if (mark.isEmpty() && (isComplete ? unread != 0 : unread <= in.readableBytes())) {
                throw new ReplicationException("the snapshot does not have the announced length");
            }
            if (!isComplete) {
                return false;
            }
            if (!snapshot.continuesInDatabase0()) {
                throw new ReplicationException("the stream continues in another database (expected: 0)");
            }
            state = State.SNAPSHOT_END;
        } else if (state == State.SNAPSHOT_END) {
            if (in.readableBytes() < mark.length()) {
                return false;
            }
            if (!in.readCharSequence(mark.length(), ISO_8859_1).toString().equals(mark)) {
                throw new ReplicationException("end of the snapshot: " + mark + " is missing");
            }
            keyspace.takeFrom(snapshot.keyspace());
            stream.restart(id, offset);
            cluster.loaded(snapshot);
            follow(out);
        } else {
            int length = in.bytesBefore((byte) '\n');
            if (length < 0 && in.readableBytes() > MAX_LINE) {
                throw new ReplicationException("reply: more than " + MAX_LINE + " bytes");
            }
            if (length < 0) {
                return false;
            }
            String line = in.readCharSequence(length + 1, ISO_8859_1).toString().strip();
            if (!line.isEmpty()) { // A primary sends empty lines while it creates the snapshot.
                handle(line, out);
            }
        }
        return true;
    }

    private void handle(String line, ByteBuf out) {
        String[] words = line.split(" ", -1);
        if (replies > 0) {
            if (--replies == 0) { // Servers refuse PSYNC while they have other replies to send.
                command(out, "PSYNC", stream.id(), Long.toString(stream.offset() + 1));
            }
        } else if (state == State.SNAPSHOT_START && line.matches("\\$(EOF:.{40}|\\d+)")) {
            mark = line.startsWith("$EOF:") ? line.substring(5) : "";
            unread = mark.isEmpty() ? Long.parseLong(line.substring(1)) : 0;
            state = State.SNAPSHOT;
        } else if (state == State.HANDSHAKE && line.matches("\\+FULLRESYNC \\S{40} \\d{1,18}")) {
            id = words[1];
            offset = Long.parseLong(words[2]);
            state = State.SNAPSHOT_START;
        } else if (state == State.HANDSHAKE && words[0].equals("+CONTINUE") && stream.isUsable()) {
            stream.continueAs(words.length > 1 ? words[1] : stream.id());
            follow(out);
        } else {
            throw new ReplicationException("reply to PSYNC: " + line);
        }
    }

    private void follow(ByteBuf out) {
        state = State.STREAM;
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
