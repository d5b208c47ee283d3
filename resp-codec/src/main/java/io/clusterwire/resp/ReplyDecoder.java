package io.clusterwire.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Converts one reply to a Java type. Immutable and thread-safe: keep decoders in constants.
 *
 * <pre>{@code
 * byte[] value = reader.read(in, ReplyDecoder.BYTES);                                // GET
 * Map<String, Double> scores = mapOf(STRING, DOUBLE).decode(bytes);                  // ZRANGE … WITHSCORES
 * }</pre>
 *
 * <p>{@link RespReader#read} decodes replies in a buffer, {@link ReplyStream} those of an {@code InputStream}, and {@link #decode(byte[])} a single reply.
 * These rules apply to all decoders except {@link #VALUE}:
 *
 * <ul>
 *   <li>The RESP2 form and the RESP3 form of a reply give equal results. Attributes are ignored.
 *   <li>A null reply, such as the value of a missing key, gives null. The same applies to elements of lists and maps.
 *   <li>An error reply throws {@link ErrorReplyException}, also if the error is an element.
 *   <li>A reply that does not fit the type throws {@link IllegalStateException}.
 * </ul>
 *
 * <p>Results share no memory with the input, and belong to the caller. Lists and maps are mutable.
 *
 * @param <T> the type of the result
 */
public final class ReplyDecoder<T> {
    /** The bytes of a string, copied once. A number gives its decimal text, and a boolean gives {@code 1} or {@code 0}. */
    public static final ReplyDecoder<byte[]> BYTES = new ReplyDecoder<>("BYTES", null, null);

    /** The same as {@link #BYTES}, as UTF-8 text. Invalid UTF-8 is replaced. */
    public static final ReplyDecoder<String> STRING = new ReplyDecoder<>("STRING", null, null);

    /** An integer, a boolean as 1 or 0, or a string that contains a signed 64-bit integer, such as a counter that GET returns. */
    public static final ReplyDecoder<Long> LONG = new ReplyDecoder<>("LONG", null, null);

    /** A double, an integer, or a string that contains one of these, such as a score under RESP2. */
    public static final ReplyDecoder<Double> DOUBLE = new ReplyDecoder<>("DOUBLE", null, null);

    /** A boolean, 1 or 0 as an integer or a string, or the status {@code OK}, which gives true. */
    public static final ReplyDecoder<Boolean> BOOLEAN = new ReplyDecoder<>("BOOLEAN", null, null);

    /**
     * Any reply as it was sent, with its attributes. Nulls and errors are values too, so this decoder never gives null and never throws for an error
     * reply. Use it for elements of different types, as in {@code listOf(VALUE)} for EXEC.
     */
    public static final ReplyDecoder<RespValue> VALUE = new ReplyDecoder<>("VALUE", null, null);

    private final String name;

    /** The decoder of the elements of a list, or of the keys of a map. */
    final @Nullable ReplyDecoder<?> elements;

    /** The decoder of the values of a map. */
    final @Nullable ReplyDecoder<?> values;

    private ReplyDecoder(String name, @Nullable ReplyDecoder<?> elements, @Nullable ReplyDecoder<?> values) {
        this.name = name;
        this.elements = elements;
        this.values = values;
    }

    /**
     * {@return a decoder of an array or a set} A map gives its keys and values in alternation, as under RESP2. If the elements are strings or numbers,
     * so does an array of pairs, which is the RESP3 form of {@code ZRANGE … WITHSCORES}.
     *
     * @param <E> the type of the elements
     * @param elements the decoder of the elements
     */
    public static <E> ReplyDecoder<List<@Nullable E>> listOf(ReplyDecoder<E> elements) {
        return new ReplyDecoder<>("listOf", Objects.requireNonNull(elements, "elements"), null);
    }

    /**
     * {@return a decoder of a map, of an array of alternating keys and values, or of an array of pairs} The map keeps the order of the reply. If a key
     * repeats, its last value counts. With {@link #BYTES} as keys, the map compares keys by their content and is sorted by them.
     *
     * @param <K> the type of the keys
     * @param <V> the type of the values
     * @param keys the decoder of the keys
     * @param values the decoder of the values
     */
    public static <K, V> ReplyDecoder<Map<K, @Nullable V>> mapOf(ReplyDecoder<K> keys, ReplyDecoder<V> values) {
        return new ReplyDecoder<>(
                "mapOf", Objects.requireNonNull(keys, "keys"), Objects.requireNonNull(values, "values"));
    }

    /**
     * {@return the result for the bytes of one reply; null for a null reply} The default limits apply.
     *
     * @param reply exactly one reply; {@link #VALUE} also accepts a push
     * @throws ErrorReplyException if the reply is an error
     * @throws IllegalStateException if the reply does not fit the type
     * @throws IllegalArgumentException if the reply is incomplete, or bytes follow it
     * @throws RespException if the bytes are not RESP
     */
    public @Nullable T decode(byte[] reply) {
        return decodeAll(Unpooled.wrappedBuffer(reply));
    }

    /**
     * {@return the result for the remaining bytes of a buffer} See {@link #decode(byte[])}.
     *
     * @param reply exactly one reply; the position of the buffer stays
     */
    public @Nullable T decode(ByteBuffer reply) {
        return decodeAll(Unpooled.wrappedBuffer(reply.duplicate()));
    }

    /**
     * {@return the result for a reply that has already been read as a value} See {@link #decode(byte[])}. The value is encoded again, so decoding its
     * bytes in the first place is faster.
     *
     * @param reply any reply
     */
    public @Nullable T decode(RespValue reply) {
        ByteBuf bytes = Unpooled.buffer();
        new RespWriter().wrap(bytes).protocol(3).value(reply);
        return decodeAll(bytes);
    }

    @SuppressWarnings("unchecked") // T is RespValue where a push is returned.
    private @Nullable T decodeAll(ByteBuf in) {
        List<RespValue> pushes = new ArrayList<>();
        RespReader reader = new RespReader().pushes(pushes::add);
        Object result = reader.decode(in, this);
        if (result == ReplyConverter.NEED_MORE) {
            if (this == VALUE && pushes.size() == 1 && !in.isReadable()) {
                return (T) pushes.get(0);
            }
            throw RespReader.incomplete(in);
        }
        if (in.isReadable()) {
            throw new IllegalArgumentException(
                    in.readableBytes() + " bytes follow the reply (expected: one reply; RespReader reads several)");
        }
        return (T) result;
    }

    /** {@return the expression that gives this decoder, such as {@code listOf(STRING)}} */
    @Override
    public String toString() {
        return elements == null ? name : name + "(" + elements + (values == null ? "" : ", " + values) + ")";
    }
}
