package io.clusterwire.netty.node.internal.client;

import io.clusterwire.netty.node.internal.io.BoundedConnection;
import io.clusterwire.resp.RespReader;
import io.clusterwire.resp.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The output of a client connection. Replies are collected, and sent with one write; Pub/Sub messages are sent between replies. */
final class Replies {
    /** The servers' default of {@code client-output-buffer-limit pubsub}. */
    private static final int MAX_UNSENT_MESSAGES = 32 << 20;
    /** About what the JVM needs for a message that waits, and RESP for the header of one of its parts. */
    private static final int OVERHEAD = 32;

    private final BoundedConnection connection;
    private final ReplyBuffer.Pool pool;
    private final RespWriter writer = new RespWriter();
    /** Messages that arrived while a reply was being written. */
    private final List<byte[][]> held = new ArrayList<>();

    private @Nullable ReplyBuffer buffer;
    /** The replies that are being written: 2 for a command inside EXEC. */
    private int depth;
    /** Where the outermost reply starts that is being written, or the first that is withheld. */
    private int start;

    private boolean isWithheld;

    Replies(BoundedConnection connection, ReplyBuffer.Pool pool) {
        this.connection = connection;
        this.pool = pool;
    }

    private ReplyBuffer buffer() {
        if (buffer == null) {
            buffer = pool.take();
        }
        return buffer;
    }

    RespWriter writer() {
        return writer.wrap(buffer());
    }

    int protocol() {
        return writer.protocol();
    }

    void protocol(int version) {
        writer.protocol(version);
    }

    /** The number of bytes that have not been flushed. */
    int size() {
        return buffer == null ? 0 : buffer.writerIndex();
    }

    /** Starts a reply, and returns its position. Nothing is sent until {@link #end}. */
    int begin() {
        writer.wrap(Unpooled.EMPTY_BUFFER);
        start = depth++ == 0 ? size() : start;
        return size();
    }

    /** Sends nothing until {@link #release}. Called while a reply is being written. */
    void withhold() {
        isWithheld = true;
        depth++;
    }

    boolean isWithheld() {
        return isWithheld;
    }

    /** Removes the reply that was withheld first, and all after it. */
    void discardWithheld() {
        truncate(start);
    }

    void release() {
        isWithheld = false;
        end();
    }

    boolean isError(int position) {
        return size() > position && buffer().getByte(position) == '-';
    }

    /** Removes what has been written since a position. */
    void truncate(int position) {
        writer.reset();
        buffer().writerIndex(Math.min(position, size()));
    }

    /** Closes the connection if a reply was too large. An error reply would be wrong, because the command may have taken effect. */
    boolean closeIfOverflowed() {
        if (buffer == null || !buffer.hasOverflowed()) {
            return false;
        }
        connection.abort("its reply has more than " + buffer.limit() + " bytes");
        truncate(0); // The rest of a transaction still runs.
        return true;
    }

    /**
     * Checks that exactly one whole reply follows a position. Pushes of RESP3 may come before and after it.
     *
     * @param mayRepeat whether there may be one reply or push for each argument, as for SUBSCRIBE
     */
    void requireOne(int position, boolean mayRepeat, RespReader checker) {
        writer.finish();
        ByteBuf written = buffer().readerIndex(position);
        int count = 0;
        try {
            checker.reset();
            while (written.isReadable()) {
                count += mayRepeat || written.getByte(written.readerIndex()) != '>' ? 1 : 0;
                if (!checker.skip(written)) {
                    throw new IllegalStateException(
                            "the reply is incomplete: an array or map has fewer elements than its header says");
                }
            }
        } finally {
            written.readerIndex(0);
        }
        if (count == 0 || (count > 1 && !mayRepeat)) {
            throw new IllegalStateException(count + " replies were written (expected: 1)");
        }
    }

    void end() {
        // A store that has kept the writer must not reach the buffer, which other connections use next.
        writer.reset().wrap(Unpooled.EMPTY_BUFFER);
        if (--depth == 0 && !held.isEmpty()) {
            connection.charge((long) -OVERHEAD * held.size());
            held.forEach(this::push);
            held.clear();
        }
    }

    /** Sends a published message. */
    void push(byte[]... parts) {
        if (!connection.channel().isOpen()) {
            return;
        }
        if (depth > 0) {
            held.add(parts);
            connection.charge(OVERHEAD);
        } else if (connection.unsent() > MAX_UNSENT_MESSAGES) {
            connection.abort("it leaves more than " + MAX_UNSENT_MESSAGES + " bytes of messages unread");
        } else {
            flush();
            int length = Arrays.stream(parts)
                    .mapToInt(part -> part.length + OVERHEAD)
                    .sum();
            ByteBuf message = connection.buffer(length);
            writer.wrap(message).push(parts.length);
            for (byte[] part : parts) {
                writer.bulkString(part);
            }
            connection.send(message);
        }
    }

    /** Sends what has been written, unless a reply is incomplete. */
    void flush() {
        ReplyBuffer written = buffer;
        if (written != null && depth == 0) {
            buffer = null;
            ByteBuf copy = written.isReadable() && connection.channel().isOpen()
                    ? connection.buffer(written.readableBytes()).writeBytes(written)
                    : null;
            pool.give(written);
            if (copy != null) {
                connection.send(copy);
            }
        }
    }
}
