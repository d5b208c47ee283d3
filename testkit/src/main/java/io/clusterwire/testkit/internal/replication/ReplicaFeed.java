package io.clusterwire.testkit.internal.replication;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.testkit.internal.data.Keyspace;
import io.clusterwire.testkit.internal.data.SnapshotWriter;
import io.netty.buffer.ByteBuf;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The replication stream for one replica. Replies to REPLCONF, PSYNC and SYNC, and sends the stream from the offset of the replica, or a snapshot first if that
 * part is no longer kept.
 *
 * <pre>{@code
 * feed.synchronize(arguments, facts, reply);   // PSYNC
 * feed.write(out, 64 * 1024);           // whenever the connection takes bytes, and the stream has grown
 * feed.close();                         // when the connection has closed, or isLost()
 * }</pre>
 */
public final class ReplicaFeed {
    private final ReplicationStream stream;
    private final Keyspace keyspace;
    private @Nullable SnapshotWriter snapshot;
    private String id = "";
    private long position = -1;
    private long confirmed = -1;
    private long activeAt;
    private boolean confirms;
    private String nodeId = "";
    private int port;
    private boolean hasVersion;
    private boolean snapshotStarted;

    /**
     * Creates the feed of a connection.
     *
     * @param stream the changes of this node
     * @param keyspace the data of this node
     */
    public ReplicaFeed(ReplicationStream stream, Keyspace keyspace) {
        this.stream = stream;
        this.keyspace = keyspace;
    }

    /**
     * Handles REPLCONF, for which only some subcommands have a reply.
     *
     * @param arguments the command
     * @param now milliseconds
     * @param reply receives the reply
     * @return whether there is a reply
     * @throws CommandException if an option is invalid
     */
    public boolean configure(byte[][] arguments, long now, RespWriter reply) {
        require(arguments.length % 2 == 1, "ERR syntax error");
        for (int i = 1; i < arguments.length; i += 2) {
            String value = text(arguments[i + 1]);
            switch (text(arguments[i]).toLowerCase(Locale.ROOT)) {
                case "ack" -> {
                    confirmed = isStarted() ? Math.max(confirmed, number(value)) : -1;
                    activeAt = now;
                    return false;
                }
                case "getack" -> {
                    return false;
                }
                case "listening-port" -> {
                    require(value.matches("-?\\d{1,18}"), "ERR value is not an integer or out of range");
                    port = (int) number(value);
                }
                case "version" -> {
                    require(value.matches("\\d+\\.\\d+\\.\\d+"), "ERR Unrecognized version format: " + value);
                    hasVersion = true;
                }
                case "set-cluster-node-id" -> {
                    require(value.matches("[0-9a-z]{40}"), "ERR Unknown node " + value);
                    nodeId = value;
                }
                // Every replica can read what this node sends.
                case "capa", "ip-address", "rdb-only", "rdb-no-compress", "rdb-no-checksum" -> {}
                default -> throw new CommandException("ERR Unrecognized REPLCONF option: " + text(arguments[i]));
            }
        }
        reply.simpleString("OK");
        return true;
    }

    private static void require(boolean condition, String error) {
        if (!condition) {
            throw new CommandException(error);
        }
    }

    /**
     * Handles {@code PSYNC id offset} and SYNC. Then {@link #write} has bytes for the replica.
     *
     * @param arguments the command
     * @param facts for the snapshot, if one is needed
     * @param reply receives the reply
     */
    public void synchronize(byte[][] arguments, Map<String, String> facts, RespWriter reply) {
        boolean partial = arguments.length > 2;
        long from = partial ? number(text(arguments[2])) - 1 : -1;
        close();
        stream.feeds().add(this);
        confirms = partial;
        if (partial && stream.canContinue(text(arguments[1]), from)) {
            position = from;
            reply.simpleString("CONTINUE " + stream.id());
        } else {
            stream.record();
            position = stream.offset();
            snapshotStarted = false;
            snapshot = new SnapshotWriter(keyspace, stream.id(), position).with(facts);
            if (partial) {
                reply.simpleString("FULLRESYNC " + stream.id() + " " + position);
            }
        }
        id = stream.id();
    }

    /**
     * Writes the next bytes for the replica.
     *
     * @param out receives them
     * @param limit about how many to write
     * @return whether there were any
     */
    public boolean write(ByteBuf out, int limit) {
        SnapshotWriter part = snapshot;
        if (part == null) {
            int copied = position < 0 || isLost() ? 0 : stream.copy(position, out, limit);
            position += copied;
            return copied > 0;
        }
        if (!snapshotStarted) {
            out.writeCharSequence("$" + part.length() + "\r\n", ISO_8859_1);
            snapshotStarted = true;
        }
        if (part.write(out, limit)) {
            snapshot = null;
        }
        return true;
    }

    /** Forgets the replica: its connection has closed. */
    public void close() {
        stream.feeds().remove(this);
        position = -1;
    }

    /** {@return whether the replica has to connect again: the id has changed, or the stream no longer has the next bytes for it} */
    public boolean isLost() {
        return position >= 0 && (!id.equals(stream.id()) || position < stream.first());
    }

    /** {@return whether the replica has asked for the stream} */
    public boolean isStarted() {
        return position >= 0;
    }

    /** {@return whether {@link #write} has bytes} */
    public boolean hasMore() {
        return isStarted() && !isLost() && (snapshot != null || position < stream.offset());
    }

    /** {@return whether the replica confirms offsets: one that has sent SYNC does not} */
    public boolean confirms() {
        return confirms;
    }

    /** {@return whether the replica has confirmed the stream up to an offset} */
    public boolean hasConfirmed(long offset) {
        return isOnline() && confirmed >= offset;
    }

    /** {@return whether the replica has reported its version} */
    public boolean hasVersion() {
        return hasVersion;
    }

    /** {@return the id of the replica in the cluster, empty if it did not say} */
    public String nodeId() {
        return nodeId;
    }

    /** {@return whether the replica has its snapshot} */
    public boolean isOnline() {
        return position >= 0 && snapshot == null;
    }

    /** {@return whether the replica follows the stream and executes CLUSTER SETSLOT in it: those that do report their version} */
    public boolean setsSlots() {
        return isOnline() && hasVersion;
    }

    /** {@return the offset up to which the stream has been written} */
    long position() {
        return position;
    }

    /** {@return the last offset that the replica has confirmed} */
    public long confirmed() {
        return Math.max(0, confirmed);
    }

    /** {@return when the replica last confirmed an offset or was {@link #active}, in milliseconds} */
    public long activeAt() {
        return activeAt;
    }

    /** Records progress of a replica that cannot confirm anything now. */
    public void active(long now) {
        activeAt = now;
    }

    /** {@return the port on which the replica serves clients, 0 if it did not say} */
    public int port() {
        return port;
    }

    private static String text(byte[] bytes) {
        return new String(bytes, ISO_8859_1);
    }

    private static long number(String text) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }
}
