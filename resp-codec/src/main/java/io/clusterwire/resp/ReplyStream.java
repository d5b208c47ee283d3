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
        reader = new RespReader(limits).pushes(pushes);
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
        while (result == ReplyConverter.NEED_MORE) {
            fill();
            result = reader.decode(buffer, decoder);
        }
        return (T) result;
    }

    private void fill() throws IOException {
        int waiting = buffer.readableBytes();
        if (waiting == 0 && buffer.capacity() == CAPACITY) {
            buffer.clear();
        } else if (waiting == 0 || !buffer.isWritable()) {
            if (waiting == MAX_CAPACITY) {
                throw reader.fail(RespException.Kind.LIMIT_REPLY, buffer, 0, "at most " + MAX_CAPACITY + " bytes");
            }
            // Doubling keeps the copying linear. The memory of a long reply is dropped after it.
            buffer = allocate((int) Math.max(CAPACITY, Math.min(2L * waiting, MAX_CAPACITY)))
                    .writeBytes(buffer);
        }
        if (buffer.writeBytes(source, buffer.writableBytes()) < 0) {
            throw new EOFException(
                    waiting == 0
                            ? "The stream ended before the reply."
                            : "The stream ended after " + waiting + " bytes of the reply.");
        }
    }

    private static ByteBuf allocate(int capacity) {
        return Unpooled.wrappedBuffer(new byte[capacity]).clear();
    }
}
