package io.clusterwire.testkit.internal.replication;

import io.clusterwire.resp.RespWriter;
import io.clusterwire.testkit.internal.data.Effects;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * The changes of the data as a stream of commands. A primary records its own, a replica those of its primary. Each replica continues at its own offset, which is the
 * number of bytes before it. The last megabyte is kept, and up to 256 MB or a quarter of the heap if a replica still needs them.
 *
 * <p>An id names the history that the offset counts. A new primary starts a new history, and accepts the old id up to the offset at which it took over: so the
 * other replicas continue without a new copy of the data. Not thread-safe.
 */
public final class ReplicationStream implements Effects {
    private static final byte[] EXEC = {'E', 'X', 'E', 'C'};
    private static final String NO_HISTORY = "?";
    private static final int CHUNK = 1 << 16;
    private static final int KEPT = 1 << 20;
    private static final long MAX_KEPT =
            Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 4);

    private final SecureRandom random = new SecureRandom();
    private final List<ReplicaFeed> feeds = new ArrayList<>();
    private final ByteBuf command = Unpooled.buffer();
    private final RespWriter writer = new RespWriter().wrap(command);

    /** The bytes from {@link #first} on, in arrays of {@link #CHUNK} bytes. */
    private final List<byte[]> chunks = new ArrayList<>();

    private long first;
    private long offset;
    private String id = newId();
    private String formerId = "";
    private long formerEnd;
    private boolean replica;
    private boolean recording;
    /** Whether the next changes belong to a transaction, and whether it has any yet. */
    private boolean transaction;

    private boolean transactionStarted;

    /** Creates the empty stream of a primary. */
    public ReplicationStream() {}

    private String newId() {
        byte[] bytes = new byte[20];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** {@return the id of the current history: 40 hexadecimal digits} */
    public String id() {
        return id;
    }

    /** {@return the id of the history before, empty if there is none} */
    public String formerId() {
        return formerId;
    }

    /** {@return the offset at which the history of {@link #formerId} ended} */
    public long formerEnd() {
        return formerEnd;
    }

    /** {@return the number of bytes in the stream since its start} */
    public long offset() {
        return offset;
    }

    /** {@return the oldest offset at which a replica can continue} */
    public long first() {
        return first;
    }

    /** {@return the replicas that are connected} */
    public List<ReplicaFeed> feeds() {
        return feeds;
    }

    /**
     * Sets whether this node is a replica. Changes are then recorded by {@link PrimaryLink}, and {@link #add} ignores them. A replica that becomes a primary
     * starts a new history.
     *
     * @param replica true for a replica
     */
    public void replica(boolean replica) {
        if (this.replica && !replica) {
            continueAs(newId());
        }
        this.replica = replica;
    }

    /** {@return whether this node is a replica} */
    public boolean isReplica() {
        return replica;
    }

    /** Records that the data of this replica is no longer that of its primary. Only a snapshot helps, also after a restart. */
    public void invalidate() {
        restart(NO_HISTORY, 0);
    }

    /** {@return false from {@link #invalidate} until the next snapshot or promotion} */
    public boolean isUsable() {
        return !id.equals(NO_HISTORY);
    }

    /** Continues with another id. Replicas have to connect again to learn it. */
    void continueAs(String newId) {
        if (!newId.equals(id)) {
            formerId = isUsable() ? id : "";
            formerEnd = offset;
            id = newId;
        }
    }

    /**
     * Continues the history that a snapshot belongs to. The node counts as a replica until {@link #replica replica(false)}, which starts a new history: a
     * primary that starts again may have lost its last changes.
     *
     * @param newId id of the history
     * @param newOffset offset in it
     */
    public void restart(String newId, long newOffset) {
        replica = true;
        chunks.clear();
        id = newId;
        formerId = "";
        first = newOffset;
        offset = newOffset;
        recording = true;
    }

    /** Adds a change. Without effect on a replica, and until the first replica has connected. */
    @Override
    public void add(byte[]... words) {
        if (replica || !recording) {
            return;
        }
        if (transaction && !transactionStarted) {
            transactionStarted = true;
            writer.command("MULTI");
        }
        writer.command(words);
        append(command, 0, command.writerIndex());
        command.clear();
    }

    /** Replicas get the following changes at once, when the transaction ends. */
    public void startTransaction() {
        transaction = true;
    }

    /** Ends the transaction. */
    public void endTransaction() {
        transaction = false;
        if (transactionStarted) {
            transactionStarted = false;
            add(EXEC);
        }
    }

    /** Adds bytes of the stream of the primary. */
    void append(ByteBuf source, int index, int length) {
        int done = 0;
        while (done < length) {
            int at = (int) ((offset - first) % CHUNK);
            if (at == 0) {
                chunks.add(new byte[CHUNK]);
            }
            int part = Math.min(length - done, CHUNK - at);
            source.getBytes(index + done, chunks.getLast(), at, part);
            done += part;
            offset += part;
        }
        while (chunks.size() > KEPT / CHUNK + 1 && (first + CHUNK <= needed() || offset - first > MAX_KEPT)) {
            chunks.remove(0);
            first += CHUNK;
        }
    }

    /** The lowest offset of all replicas. */
    private long needed() {
        long needed = offset;
        for (ReplicaFeed feed : feeds) {
            needed = Math.min(needed, feed.position());
        }
        return needed;
    }

    /** Copies bytes from an offset on, and returns how many. */
    int copy(long from, ByteBuf out, int limit) {
        int copied = 0;
        while (copied < limit && from + copied < offset) {
            long index = from + copied - first;
            int at = (int) (index % CHUNK);
            int part = (int) Math.min(Math.min(limit - copied, CHUNK - at), offset - from - copied);
            out.writeBytes(chunks.get((int) (index / CHUNK)), at, part);
            copied += part;
        }
        return copied;
    }

    /** Whether a replica with this id and offset needs no snapshot. */
    boolean canContinue(String replicaId, long from) {
        boolean known =
                replicaId.equals(id) || (!formerId.isEmpty() && replicaId.equals(formerId) && from <= formerEnd);
        return known && recording && first <= from && from <= offset;
    }

    /** Starts to record changes. */
    void record() {
        recording = true;
    }

    /**
     * {@return how many replicas have confirmed the stream up to an offset, as WAIT counts them}
     *
     * @param upTo an offset
     */
    public int confirmed(long upTo) {
        return (int) feeds.stream().filter(feed -> feed.hasConfirmed(upTo)).count();
    }
}
