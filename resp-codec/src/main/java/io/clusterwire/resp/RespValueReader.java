package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.resp.internal.Words;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads replies as {@link RespValue}s. Pushes, which are not replies, go to a callback as soon as they are complete, even if they arrive inside a
 * reply.
 *
 * <p><b>Matching replies to commands.</b> Replies arrive in the order of the commands, one for each, with an exception: under RESP3, SUBSCRIBE,
 * UNSUBSCRIBE and their variants for patterns and sharded channels get no reply, only pushes, one for each channel. A client that expects a reply to
 * them assigns every later reply to the wrong command. Under RESP2 the same confirmations are arrays, which {@link #next} returns. An error, such as
 * {@code -MOVED} to SSUBSCRIBE, is a reply under both. See {@link Push#isSubscription()}.
 *
 * <p>Bytes are consumed token by token; what has been read of an unfinished reply is kept here. Memory grows with the bytes received, never with
 * what a header announces. Failed after a {@link RespException}, until {@link #reset()}. Not thread-safe.
 *
 * <p>As a decoder of Netty:
 *
 * <pre>{@code
 * final class RespDecoder extends ByteToMessageDecoder {
 *     private final List<RespValue> pushes = new ArrayList<>();
 *     private final RespValueReader reader = new RespValueReader(pushes::add);
 *
 *     @Override
 *     protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
 *         RespValue reply = reader.next(in);
 *         out.addAll(pushes);
 *         pushes.clear();
 *         if (reply != null) {
 *             out.add(reply);
 *         }
 *     }
 * }
 * }</pre>
 *
 * <p>{@link ReplyStream} reads values from a blocking socket.
 */
public final class RespValueReader extends TokenReader {
    /** Children that every open aggregate has memory for, however few bytes have arrived. */
    private static final int FEW = 16;

    private final Consumer<? super RespValue> pushes;
    private final ShortTexts shortTexts = new ShortTexts();

    /** The innermost value whose children are still arriving. */
    private @Nullable OpenValue open;
    /** The attributes that describe the next value. */
    private @Nullable List<RespAggregate> attributes;
    /** Bytes of the current reply or push that earlier calls consumed. */
    private long received;

    /**
     * Creates a reader with the default limits.
     *
     * @param pushes receives every push: a {@link RespAggregate} of type {@link RespType#PUSH}, perhaps with attributes
     */
    public RespValueReader(Consumer<? super RespValue> pushes) {
        this(RespLimits.DEFAULT, pushes);
    }

    /**
     * Creates a reader.
     *
     * @param limits the limits to enforce
     * @param pushes receives every push: a {@link RespAggregate} of type {@link RespType#PUSH}, perhaps with attributes
     */
    public RespValueReader(RespLimits limits, Consumer<? super RespValue> pushes) {
        super(limits);
        this.pushes = pushes;
    }

    /**
     * Sets the protocol, as {@link RespReader#protocol}.
     *
     * @param version 2 or 3
     * @return this reader
     */
    public RespValueReader protocol(int version) {
        setProtocol(version);
        return this;
    }

    @Override
    public void reset() {
        super.reset();
        open = null;
        attributes = null;
        received = 0;
    }

    /** {@return whether the bytes consumed so far end between two replies or pushes} */
    public boolean isBetweenItems() {
        return open == null && attributes == null;
    }

    /**
     * Reads the next reply. Pushes that arrive before it or inside it go to the callback.
     *
     * @param in its reader index moves over everything that was read, even over a part of a reply
     * @return the reply, or null if more bytes are needed
     * @throws RespException if the bytes are not RESP or exceed a limit
     */
    public @Nullable RespValue next(ByteBuf in) {
        int at = Words.readerIndex(in);
        int end = Words.writerIndex(in);
        begin(at);
        byte[] array = Words.array(in);
        int offset = Words.offset(in, array);
        int next = read(in, array, offset, at, end);
        if (next >= 0 && type == '$' && length != STREAMED && isBetweenItems()) {
            // The most common reply needs no loop and no state.
            consume(in, array, next);
            checkLength(in, at, next);
            return bulkString(in, array, offset, end);
        }
        return assemble(in, array, offset, at, next, end);
    }

    /** Continues {@link #next} with the token from {@code start} to {@code first}, which is negative if the token is incomplete. */
    private @Nullable RespValue assemble(
            ByteBuf in, byte @Nullable [] array, int offset, int start, int first, int end) {
        int at = start;
        long itemStart = at - received;
        for (int next = first; next >= 0; next = read(in, array, offset, at, end)) {
            at = next;
            RespValue complete = take(in, array, offset, at, end);
            if (complete != null) {
                consume(in, array, at);
                checkLength(in, itemStart, at);
                itemStart = open == null ? at : itemStart;
                received = at - itemStart;
                if (complete instanceof RespText || complete.type() != RespType.PUSH) {
                    return complete;
                }
                pushes.accept(complete);
                // The callback may have made the buffer grow into other memory.
                array = Words.array(in);
                offset = Words.offset(in, array);
            }
        }
        consume(in, array, at);
        checkLength(in, itemStart, end);
        received = at - itemStart;
        return null;
    }

    /** Adds the value of the last token. Returns the reply or push that is complete with it, or null. */
    private @Nullable RespValue take(ByteBuf in, byte @Nullable [] array, int offset, int at, int end) {
        return switch (type) {
            case '$' ->
                length == STREAMED ? open(RespType.BULK_STRING, at, end) : add(bulkString(in, array, offset, end));
            case ':' -> add(RespScalar.of(number));
            case '*', '~', '%', '>', '|' -> open(RespType.ofToken(type), at, end);
            case '.' -> close();
            default -> add(scalar(RespType.ofToken(type), in, array, offset));
        };
    }

    private RespValue scalar(RespType scalarType, ByteBuf in, byte @Nullable [] array, int offset) {
        return switch (scalarType) {
            case BOOLEAN -> RespScalar.of(number != 0);
            case DOUBLE -> RespScalar.of(doubleValue());
            case NULL -> RespScalar.NULL;
            case NULL_BULK_STRING -> RespScalar.NULL_BULK_STRING;
            case NULL_ARRAY -> RespScalar.NULL_ARRAY;
            case BIG_NUMBER -> RespText.bigNumber(bytes(in, array, offset));
            case VERBATIM_STRING ->
                RespText.verbatim(in.toString(index - FORMAT, 3, ISO_8859_1), bytes(in, array, offset));
            default -> RespText.owning(scalarType, bytes(in, array, offset));
        };
    }

    private RespText bulkString(ByteBuf in, byte @Nullable [] array, int offset, int end) {
        boolean isShort = length > 0 && length <= Long.BYTES && end - index >= Long.BYTES;
        return isShort
                ? shortTexts.get(Words.eight(in, array, offset, index), length)
                : RespText.owning(RespType.BULK_STRING, bulkBytes(in, array, offset));
    }

    private @Nullable RespValue open(RespType openType, int at, int end) {
        if (length == 0) {
            return completed(new RespAggregate(openType, false, new RespValue[0]), openType);
        }
        // A count alone must not allocate: memory for one child in four bytes at hand, and half as much on each deeper
        // level. A streamed value may end at once, so it gets none of that.
        int capacity = length == STREAMED ? FEW : Math.max(FEW, (end - at) >> Math.min(31, 1 + nesting.depth()));
        open = new OpenValue(open, openType, length, attributes, capacity);
        attributes = null;
        return null;
    }

    /** Adds a value without children to the innermost open value. */
    private @Nullable RespValue add(RespValue value) {
        if (attributes != null) {
            return completed(value, RespType.NULL);
        }
        OpenValue parent = open;
        return parent == null ? value : parent.add(value) ? close() : null;
    }

    private @Nullable RespValue close() {
        OpenValue ended = Objects.requireNonNull(open);
        open = ended.outer;
        attributes = ended.attributes;
        return completed(ended.toValue(), ended.type);
    }

    /** Adds a complete value to the innermost open one, and closes all that are complete with it. Returns the reply or push that is complete, or null. */
    private @Nullable RespValue completed(RespValue value, RespType valueType) {
        RespValue complete = value;
        RespType completeType = valueType;
        while (completeType != RespType.ATTRIBUTE) {
            if (attributes != null) {
                complete = RespAttributed.of(attributes, complete);
                attributes = null;
            }
            OpenValue parent = open;
            if (parent == null || completeType == RespType.PUSH) {
                return complete;
            }
            if (!parent.add(complete)) {
                return null;
            }
            open = parent.outer;
            attributes = parent.attributes;
            complete = parent.toValue();
            completeType = parent.type;
        }
        List<RespAggregate> groups = attributes == null ? new ArrayList<>() : attributes;
        groups.add((RespAggregate) complete);
        attributes = groups;
        return null;
    }
}
