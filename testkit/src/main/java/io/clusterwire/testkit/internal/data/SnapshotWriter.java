package io.clusterwire.testkit.internal.data;

import io.clusterwire.netty.node.internal.rdb.Crc64;
import io.clusterwire.netty.node.internal.rdb.Payload;
import io.clusterwire.netty.node.internal.rdb.RdbStrings;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Map;

/**
 * Writes a snapshot (RDB), for a file or a replica, in parts of a given size. It contains the data as it was when the writer was created.
 *
 * <p>The format is version 9 without compression, which all servers since Redis 5 read.
 */
public final class SnapshotWriter {
    private final Entry[] entries;
    private final int expiring;
    private final String replicationId;
    private final long offset;
    private Map<String, String> facts = Map.of();
    private int next = -1;
    private long crc;

    /**
     * Creates a writer.
     *
     * @param keyspace the data
     * @param replicationId id of the stream of changes, 40 hexadecimal digits
     * @param offset number of bytes of that stream whose changes the data contains
     */
    public SnapshotWriter(Keyspace keyspace, String replicationId, long offset) {
        this.entries = keyspace.snapshot();
        this.expiring = keyspace.expiring();
        this.replicationId = replicationId;
        this.offset = offset;
    }

    /** Adds facts about the snapshot, before anything is written. */
    public SnapshotWriter with(Map<String, String> more) {
        facts = more;
        return this;
    }

    /** {@return the length of the whole snapshot in bytes} */
    public long length() {
        ByteBuf head = Unpooled.buffer();
        writeHead(head);
        long length = 1L + head.readableBytes() + Long.BYTES;
        for (Entry entry : entries) {
            length += (entry.expires() ? 1 + Long.BYTES : 0) + 1;
            length += RdbStrings.length(entry.key()) + RdbStrings.length(entry.value());
        }
        return length;
    }

    /**
     * Writes the next part.
     *
     * @param out receives at least one entry, and no further one after {@code limit} bytes
     * @param limit number of bytes to write
     * @return whether the snapshot is complete
     * @throws IllegalStateException if it was complete before
     */
    public boolean write(ByteBuf out, int limit) {
        if (next > entries.length) {
            throw new IllegalStateException("the snapshot is complete");
        }
        int start = out.writerIndex();
        if (next < 0) {
            writeHead(out);
            next = 0;
        }
        while (next < entries.length && out.writerIndex() - start < limit) {
            write(out, entries[next++]);
        }
        boolean complete = next == entries.length;
        if (complete) {
            next++;
            out.writeByte(SnapshotReader.END);
        }
        crc = Crc64.update(crc, out, start, out.writerIndex());
        if (complete) {
            out.writeLongLE(crc);
        }
        return complete;
    }

    private void writeHead(ByteBuf out) {
        out.writeBytes(Call.ascii("REDIS000" + Payload.VERSION));
        writeFact(out, "repl-stream-db", "0");
        writeFact(out, "repl-id", replicationId);
        writeFact(out, "repl-offset", Long.toString(offset));
        facts.forEach((name, value) -> writeFact(out, name, value));
        out.writeByte(SnapshotReader.DATABASE).writeByte(0);
        out.writeByte(SnapshotReader.SIZES);
        RdbStrings.writeLength(out, entries.length);
        RdbStrings.writeLength(out, expiring);
    }

    private static void writeFact(ByteBuf out, String name, String value) {
        out.writeByte(SnapshotReader.FACT);
        RdbStrings.writeString(out, Call.ascii(name));
        RdbStrings.writeString(out, Call.ascii(value));
    }

    private static void write(ByteBuf out, Entry entry) {
        if (entry.expires()) {
            out.writeByte(SnapshotReader.EXPIRY_MILLIS).writeLongLE(entry.expiresAt());
        }
        out.writeByte(RdbStrings.STRING);
        RdbStrings.writeString(out, entry.key());
        RdbStrings.writeString(out, entry.value());
    }
}
