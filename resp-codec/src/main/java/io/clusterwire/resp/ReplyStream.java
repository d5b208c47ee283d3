package io.clusterwire.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads replies from an {@link InputStream}, such as that of a socket.
 *
 * <pre>{@code
 * ReplyStream replies = new ReplyStream(socket.getInputStream());
 * RespWriter.writeCommand(socket.getOutputStream(), "GET", "greeting");
 * String greeting = replies.read(ReplyDecoder.STRING);
 * }</pre>
 *
 * <p>This class reads ahead, so use one instance for all replies of a connection. It never closes the stream. No byte is lost if the stream throws, so a
 * read can be retried after a {@code SocketTimeoutException}. Not thread-safe.
 *
 * <p>A long string is collected in the array that becomes its result. That array is allocated when a sixteenth of the
 * string has arrived, so an announced length alone allocates nothing.
 */
public final class ReplyStream {
    private static final int CAPACITY = 16 << 10;
    private static final int MAX_CAPACITY = Integer.MAX_VALUE - 8;

    private final InputStream source;
    private final RespReader reader;
    private ByteBuf buffer = allocate(CAPACITY);

    /**
     * Creates a reader with the default limits that discards pushes.
     *
     * @param source the bytes that a server sends
     */
    public ReplyStream(InputStream source) {
        this(source, RespLimits.DEFAULT, push -> {});
    }

    /**
     * Creates a reader.
     *
     * @param source the bytes that a server sends
     * @param limits the limits to enforce
     * @param pushes receives each push of RESP3 that arrives while {@code read} waits for a reply
     */
    public ReplyStream(InputStream source, RespLimits limits, Consumer<? super RespValue> pushes) {
        this.source = Objects.requireNonNull(source, "source");
        reader = new RespReader(limits).pushes(pushes).payloadsInParts(true);
    }

    /**
     * Waits for the next reply.
     *
     * @return the reply, which may be an error or a null
     * @throws EOFException if the stream ends before the reply does
     * @throws IOException if the stream throws it
     * @throws RespException if the bytes are not RESP or exceed a limit; close the connection
     */
    public RespValue read() throws IOException {
        return Objects.requireNonNull(read(ReplyDecoder.VALUE));
    }

    /**
     * Waits for the next reply and decodes it.
     *
     * @param <T> the type of the result
     * @param decoder the decoder of the reply
     * @return the result; null for a null reply
     * @throws ErrorReplyException if the reply is an error; the next reply can be read
     * @throws IllegalStateException if the reply does not fit the decoder; the next reply can be read
     * @throws EOFException if the stream ends before the reply does
     * @throws IOException if the stream throws it
     * @throws RespException if the bytes are not RESP or exceed a limit; close the connection
     */
    @SuppressWarnings("unchecked") // The decoder determines the type.
    public <T> @Nullable T read(ReplyDecoder<T> decoder) throws IOException {
        Object result = reader.decode(buffer, decoder);
        while (result == ItemReader.NEED_MORE) {
            if (buffer.readableBytes() >= CAPACITY) {
                result = reader.items.decode(buffer, decoder, true);
            }
            if (result == ItemReader.NEED_MORE) {
                fill();
                result = reader.decode(buffer, decoder);
            }
        }
        return (T) result;
    }

    /**
     * Waits for the next push or reply, whichever is complete first. A subscriber needs this method under RESP3, where
     * SUBSCRIBE is confirmed by pushes and {@code read} would wait forever. {@link Push#ofSubscriber} interprets the
     * result under both protocols. The listener does not get a push that is returned here.
     *
     * @return a push, or a reply, such as the error of a SUBSCRIBE that was refused
     * @throws EOFException if the stream ends first
     * @throws IOException if the stream throws it
     * @throws RespException if the bytes are not RESP or exceed a limit; close the connection
     */
    public RespValue readPushOrReply() throws IOException {
        RespValue item = reader.items.nextValue(buffer);
        while (item == null) {
            fill();
            item = reader.items.nextValue(buffer);
        }
        return item;
    }

    private void fill() throws IOException {
        int waiting = buffer.readableBytes();
        if (waiting == buffer.capacity()) {
            // Only a line is never consumed in parts. Doubling keeps the copying linear.
            if (waiting == MAX_CAPACITY) {
                throw reader.fail(RespException.Kind.LIMIT_REPLY, buffer, 0, "at most " + MAX_CAPACITY + " bytes");
            }
            buffer = allocate((int) Math.min(2L * waiting, MAX_CAPACITY)).writeBytes(buffer);
        } else if (waiting < CAPACITY && buffer.capacity() > CAPACITY) {
            buffer = allocate(CAPACITY).writeBytes(buffer);
        } else if (waiting == 0 || !buffer.isWritable()) {
            buffer.discardReadBytes();
        }
        if (buffer.writeBytes(source, buffer.writableBytes()) < 0) {
            long received = waiting + reader.items.keptBytes();
            throw new EOFException(
                    received == 0
                            ? "The stream ended before the reply."
                            : "The stream ended after " + received + " bytes of the reply.");
        }
    }

    private static ByteBuf allocate(int capacity) {
        return Unpooled.wrappedBuffer(new byte[capacity]).clear();
    }
}
