package io.clusterwire.resp;

import static io.clusterwire.resp.ScalarReader.FORMAT;
import static io.clusterwire.resp.ScalarReader.STREAMED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.resp.internal.BufferCopy;
import io.clusterwire.resp.internal.Words;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds values of every form from tokens, and keeps the part of a reply or push that has been read. */
final class ValueAssembler {
    /** Children that every open aggregate has memory for, however few bytes have arrived. */
    private static final int FEW = 16;

    /** The array for a payload in parts is at most so many times as long as the parts that have arrived. */
    private static final int GROWTH = 16;

    private static final byte[] EMPTY = {};

    private final TokenReader tokens;
    private final ReplyDecoder<RespValue> decoder;

    /** The innermost value whose children are still arriving. */
    private @Nullable OpenValue open;
    /** The attributes that describe the next value. */
    private @Nullable List<RespAggregate> attributes;
    /** Bytes of the current reply or push that earlier calls consumed. */
    private long received;

    /** The parts of the current payload, which fill the start of this array. */
    private byte[] payload = EMPTY;

    private int filled;
    /** The format of the current verbatim string. */
    private String format = "";

    ValueAssembler(TokenReader tokens, ReplyDecoder<RespValue> decoder) {
        this.tokens = tokens;
        this.decoder = decoder;
    }

    void reset() {
        open = null;
        attributes = null;
        received = 0;
        payload = EMPTY;
        filled = 0;
    }

    boolean isBetweenItems() {
        return received == 0;
    }

    /** {@return the bytes of an incomplete reply or push that have been consumed} */
    long received() {
        return received;
    }

    /** Consumes tokens until a reply or push is complete, and returns it; null if more bytes are needed. */
    @Nullable
    RespValue next(ByteBuf in) {
        int at = Words.readerIndex(in);
        int end = Words.writerIndex(in);
        tokens.begin(at);
        byte[] array = Words.array(in);
        int offset = Words.offset(in, array);
        long itemStart = at - received;
        RespValue complete = null;
        while (complete == null) {
            int next = tokens.read(in, array, offset, at, end);
            if (next < 0) {
                break;
            }
            at = next;
            complete = take(in, array, offset, at, end);
        }
        tokens.consume(in, array, at);
        tokens.checkLength(in, itemStart, complete == null ? end : at);
        received = tokens.endsItem() ? 0 : at - itemStart;
        return complete;
    }

    /** Adds the value of the last token. Returns the reply or push that is complete with it, or null. */
    private @Nullable RespValue take(ByteBuf in, byte @Nullable [] array, int offset, int at, int end) {
        RespType type = RespType.ofToken(tokens.type);
        return switch (type) {
            case INTEGER -> add(RespScalar.of(tokens.number));
            case ARRAY, SET, MAP, PUSH, ATTRIBUTE -> open(type, at, end);
            case END -> close();
            case BOOLEAN -> add(RespScalar.of(tokens.number != 0));
            case NULL -> add(RespScalar.NULL);
            case NULL_BULK_STRING -> add(RespScalar.NULL_BULK_STRING);
            case NULL_ARRAY -> add(RespScalar.NULL_ARRAY);
            case DOUBLE ->
                add(
                        decoder == ReplyDecoder.VALUE
                                ? RespScalar.of(tokens.doubleValue())
                                : RespScalar.spelled(tokens.doubleValue(), bytes(in, array, offset)));
            default -> tokens.length == STREAMED ? open(type, at, end) : text(type, in, array, offset);
        };
    }

    private @Nullable RespValue text(RespType type, ByteBuf in, byte @Nullable [] array, int offset) {
        if (type == RespType.VERBATIM_STRING && filled == 0) {
            format = in.toString(tokens.index - FORMAT, 3, ISO_8859_1);
        }
        byte[] bytes = filled == 0 && tokens.isLastPart() ? bytes(in, array, offset) : joined(in);
        if (bytes == null) {
            return null;
        }
        return add(
                switch (type) {
                    case BIG_NUMBER -> RespText.bigNumber(bytes);
                    case VERBATIM_STRING -> RespText.verbatim(format, bytes);
                    default -> RespText.owning(type, bytes);
                });
    }

    /** {@return a copy of the text or payload of the last token} */
    private byte[] bytes(ByteBuf in, byte @Nullable [] array, int offset) {
        if (array != null) {
            return Arrays.copyOfRange(array, offset + tokens.index, offset + tokens.index + tokens.length);
        }
        byte[] bytes = new byte[tokens.length];
        BufferCopy.read(in, tokens.index, bytes, tokens.length);
        return bytes;
    }

    /** Appends a part of a payload. Returns the payload after its last part, otherwise null. */
    private byte @Nullable [] joined(ByteBuf in) {
        int needed = filled + tokens.length;
        if (needed > payload.length) {
            // The last array has the announced length and becomes the result. The earlier ones are fractions of it.
            int capacity = needed + tokens.missingBytes();
            while (capacity / GROWTH >= needed) {
                capacity /= GROWTH;
            }
            payload = Arrays.copyOf(payload, capacity);
        }
        in.getBytes(tokens.index, payload, filled, tokens.length);
        filled = needed;
        if (!tokens.isLastPart()) {
            return null;
        }
        byte[] bytes = payload;
        payload = EMPTY;
        filled = 0;
        return bytes;
    }

    private @Nullable RespValue open(RespType openType, int at, int end) {
        if (tokens.length == 0) {
            return completed(new RespAggregate(openType, false, new RespValue[0]), openType);
        }
        // A count alone must not allocate: memory for one child in four bytes at hand, and half as much on each deeper
        // level. A streamed value may end at once, so it gets none of that.
        int capacity =
                tokens.length == STREAMED ? FEW : Math.max(FEW, (end - at) >> Math.min(31, 1 + tokens.nesting.depth()));
        open = new OpenValue(open, openType, tokens.length, attributes, capacity);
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

    /**
     * Adds a complete value to the innermost open one, and closes all that are complete with it. Returns the reply or
     * push that is complete, or null.
     */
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
