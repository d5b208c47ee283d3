package io.clusterwire.resp;

import static io.clusterwire.resp.Conversions.UNREAD;

import io.clusterwire.resp.internal.BufferCopy;
import io.clusterwire.resp.internal.DoubleParser;
import io.clusterwire.resp.internal.Lines;
import io.clusterwire.resp.internal.Words;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds the result for a whole reply in one pass over an array, and keeps no state between replies.
 *
 * <p>It gives up, with {@link Conversions#UNREAD}, on a reply that is incomplete, malformed or near a limit, that does
 * not fit the decoder, or that has a push, an attribute or a streamed value. {@link TokenReader} then reads the reply
 * and reports what is wrong. {@code TokenComparison} compares the two.
 */
final class WholeReader extends InputWindow {
    /** Bounds the recursion. */
    private static final int MAX_DEPTH = 16;
    /** Bytes of the shortest value. */
    private static final int SHORTEST = 3;
    /** Bytes that are copied ahead for each child of an aggregate. */
    private static final int USUAL_CHILD = 32;
    /** Bytes that are copied first for a value of unknown length. */
    private static final int FIRST_COPY = 64;

    private final int maxDepth;
    /** Null if only one reply is read, for which its arrays are not worth allocating. */
    private final @Nullable ShortStrings strings;

    boolean resp3 = true;

    WholeReader(RespLimits limits, @Nullable ShortStrings strings) {
        this.strings = strings;
        maxDepth = Math.min(MAX_DEPTH, limits.depth());
    }

    /** {@return the length up to which a reply that this class reads exceeds no limit} */
    static int safeLength(RespLimits limits) {
        int safe = Math.min(Math.min(limits.bulk(), limits.line()), limits.elements());
        safe = limits.doubleLine() < Lines.LONGEST ? Math.min(safe, limits.doubleLine()) : safe;
        safe = limits.number() < Conversions.LONGEST_INTEGER ? Math.min(safe, limits.number()) : safe;
        return (int) Math.min(safe, limits.reply());
    }

    /** {@return the result for the one reply in a part of an array} Only an aggregate needs an instance. */
    static @Nullable Object readOnly(byte[] bytes, int from, int length, ReplyDecoder<?> decoder) {
        int end = from + length;
        int next = length <= RespLimits.DEFAULT.bulk() ? Lines.end(bytes, from, end) : -1;
        if (next < 0) {
            return UNREAD;
        }
        int count = bytes[from] == '$' ? Lines.count(bytes, from, next) : Lines.NO_COUNT;
        if (count >= 0) {
            return count == end - next - 2 && Words.isCrLf(bytes, end - 2)
                    ? Conversions.ofText(RespType.BULK_STRING, bytes, next, count, decoder)
                    : UNREAD;
        }
        Object scalar = next == end ? line(bytes, from, next, decoder) : UNREAD;
        if (scalar != UNREAD) {
            return scalar;
        }
        WholeReader reader = new WholeReader(RespLimits.DEFAULT, null);
        reader.openArray(0, from, length);
        Object result = reader.value(Unpooled.EMPTY_BUFFER, bytes, decoder, MAX_DEPTH);
        return reader.at == end ? result : UNREAD;
    }

    /**
     * Reads the reply at an index, and consumes nothing.
     *
     * @param array see {@link Words#array}
     * @param length how many bytes the reply may have: at most {@link #safeLength}, or the length of a valid reply
     * @param decoder a decoder without functions
     */
    @Nullable
    Object read(ByteBuf in, byte @Nullable [] array, int start, int length, ReplyDecoder<?> decoder) {
        if (array != null) {
            openArray(in.arrayOffset(), start, length);
            return value(in, array, decoder, maxDepth);
        }
        long word = Words.upToEight(in, null, 0, start, length);
        int children = Words.isHeader(word) ? Words.headerNumber(word) : 0;
        return value(in, openCopy(in, start, length, FIRST_COPY + USUAL_CHILD * children), decoder, maxDepth);
    }

    /** {@return the index in the buffer after the reply that was read} */
    int index() {
        return origin + at;
    }

    /** Reads a value, in which {@code levels} aggregates may be nested. */
    private @Nullable Object value(ByteBuf in, byte[] bytes, ReplyDecoder<?> decoder, int levels) {
        int start = at;
        long word = Lines.word(bytes, start);
        int next = start + Words.headerLength(word);
        return (byte) word == '$' && Words.isHeader(word) && next <= limit
                ? string(in, bytes, next, Words.headerNumber(word), decoder, levels)
                : anyValue(in, bytes, decoder, levels);
    }

    private @Nullable Object anyValue(ByteBuf in, byte[] bytes, ReplyDecoder<?> decoder, int levels) {
        int next = Lines.end(bytes, at, limit);
        while (next < 0) {
            if (!copyMore(in, bytes, 2 * (limit - at) + FIRST_COPY)) {
                return UNREAD;
            }
            next = Lines.end(bytes, at, limit);
        }
        int start = at;
        at = next;
        int head = bytes[start];
        if (!resp3 && "+-:$*".indexOf(head) < 0) {
            return UNREAD;
        }
        boolean isCounted = head == '*' || head == '%' || head == '$' || head == '~';
        int count = isCounted ? Lines.count(bytes, start, next) : Lines.NO_COUNT;
        if (count < 0) {
            return line(bytes, start, next, decoder);
        }
        if (head == '$') {
            return string(in, bytes, next, count, decoder, levels);
        }
        return aggregate(in, bytes, head, head == '%' ? 2L * count : count, decoder, levels);
    }

    private @Nullable Object aggregate(
            ByteBuf in, byte[] bytes, int head, long children, ReplyDecoder<?> decoder, int levels) {
        // A count alone must not allocate.
        if (children > (end - at) / SHORTEST || levels == 0) {
            return UNREAD;
        }
        readAhead = (int) Math.min(SIZE, Math.max(readAhead, USUAL_CHILD * children));
        return children(in, bytes, head, (int) children, decoder, levels - 1);
    }

    /** {@return the result for a value that consists of the line from {@code start} to {@code next}} */
    private static @Nullable Object line(byte[] bytes, int start, int next, ReplyDecoder<?> decoder) {
        int head = bytes[start];
        int length = next - start - 3;
        if (head == ':') {
            long number = Lines.integer(bytes, start + 1, length);
            return number == Lines.NO_INTEGER || length > Conversions.LONGEST_INTEGER
                    ? UNREAD
                    : Conversions.ofInteger(number, decoder);
        }
        if (head != '+') {
            return otherLine(bytes, start, length, decoder);
        }
        int status = Statuses.find(Lines.word(bytes, start));
        return status < 0 ? Conversions.ofStatus(bytes, start + 1, length, decoder) : Statuses.result(status, decoder);
    }

    private static @Nullable Object otherLine(byte[] bytes, int start, int length, ReplyDecoder<?> decoder) {
        int from = start + 1;
        return switch (bytes[start]) {
            case '$', '*' ->
                Lines.count(bytes, start, from + length + 2) != Lines.NULL
                        ? UNREAD
                        : Conversions.ofNull(
                                bytes[start] == '$' ? RespScalar.NULL_BULK_STRING : RespScalar.NULL_ARRAY, decoder);
            case '_' -> length == 0 ? Conversions.ofNull(RespScalar.NULL, decoder) : UNREAD;
            case '#' ->
                length == 1 && (bytes[from] == 't' || bytes[from] == 'f')
                        ? Conversions.ofBoolean(bytes[from] == 't', decoder)
                        : UNREAD;
            case ',' -> {
                long bits = DoubleParser.parse(bytes, from, from + length);
                yield bits == DoubleParser.INVALID
                        ? UNREAD
                        : Conversions.ofDouble(Double.longBitsToDouble(bits), bytes, from, length, decoder);
            }
            case '-' ->
                decoder.givesValue() || decoder == ReplyDecoder.NOTHING
                        ? Conversions.ofText(RespType.SIMPLE_ERROR, bytes, from, length, decoder)
                        : UNREAD;
            default -> UNREAD;
        };
    }

    /** Reads the payload of a bulk string. */
    private @Nullable Object string(
            ByteBuf in, byte[] bytes, int from, int length, ReplyDecoder<?> decoder, int levels) {
        if (length > limit - from - 2) {
            at = from;
            return stringAfterLimit(in, bytes, length, decoder, levels);
        }
        at = from + length + 2;
        if (!Words.isCrLf(bytes, from + length)) {
            return UNREAD;
        }
        if (strings == null) {
            return Conversions.ofText(RespType.BULK_STRING, bytes, from, length, decoder);
        }
        // Names of fields repeat in nested aggregates. The arrays of a SPELLED_VALUE are handed out, so none is shared.
        return decoder == ReplyDecoder.VALUE && levels < maxDepth - 1 && length <= Long.BYTES
                ? strings.shared(Lines.word(bytes, from), length)
                : strings.ofArray(bytes, from, length, decoder);
    }

    private @Nullable Object stringAfterLimit(
            ByteBuf in, byte[] bytes, int length, ReplyDecoder<?> decoder, int levels) {
        if (length > end - at - 2) {
            return UNREAD;
        }
        if (length <= ShortStrings.LONGEST) {
            copyMore(in, bytes, length + 2);
            return string(in, bytes, at, length, decoder, levels);
        }
        int index = origin + at;
        moveTo(at + length + 2);
        return copyString(in, index, length, decoder);
    }

    /** Copies a bulk string from a buffer without an array, and not through the window. Its CR LF has arrived. */
    @Nullable
    Object copyString(ByteBuf in, int index, int length, ReplyDecoder<?> decoder) {
        if (in.getShortLE(index + length) != Words.CR_LF) {
            return UNREAD;
        }
        if (decoder == ReplyDecoder.NOTHING) {
            return null;
        }
        byte[] copy = decoder.keepsBytes() ? new byte[length] : scratch(length);
        BufferCopy.read(in, index, copy, length);
        if (decoder.keepsBytes()) {
            return decoder == ReplyDecoder.BYTES ? copy : RespText.owning(RespType.BULK_STRING, copy);
        }
        return Conversions.ofText(RespType.BULK_STRING, copy, 0, length, decoder);
    }

    private @Nullable Object children(
            ByteBuf in, byte[] bytes, int head, int children, ReplyDecoder<?> decoder, int levels) {
        ReplyDecoder<?> elements = decoder.elements;
        if (elements == null) {
            return decoder.givesValue() || decoder == ReplyDecoder.NOTHING
                    ? untyped(in, bytes, head, children, decoder, levels)
                    : UNREAD;
        }
        // The rules for pairs are those of ValueConverter.
        boolean pairs = head == '*' && children > 0 && levels > 0 && elements.isScalar() && isPair(in, bytes);
        int count = pairs ? 2 * children : children;
        int deeper = pairs ? levels - 1 : levels;
        ReplyDecoder<?> values = decoder.values;
        if (values == null) {
            return list(in, bytes, count, pairs, elements, deeper);
        }
        Map<@Nullable Object, @Nullable Object> map = Conversions.newMap(elements, count / 2);
        for (int i = 0; i < count / 2; i++) {
            Object key = pairs && !skipPair(in, bytes) ? UNREAD : value(in, bytes, elements, deeper);
            Object value = key == UNREAD ? UNREAD : value(in, bytes, values, deeper);
            if (value == UNREAD) {
                return UNREAD;
            }
            map.put(key, value);
        }
        return count % 2 == 0 ? map : UNREAD;
    }

    private Object list(ByteBuf in, byte[] bytes, int count, boolean pairs, ReplyDecoder<?> elements, int levels) {
        List<@Nullable Object> list = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Object element = pairs && i % 2 == 0 && !skipPair(in, bytes) ? UNREAD : value(in, bytes, elements, levels);
            if (element == UNREAD) {
                return UNREAD;
            }
            list.add(element);
        }
        return list;
    }

    private @Nullable Object untyped(
            ByteBuf in, byte[] bytes, int head, int count, ReplyDecoder<?> decoder, int levels) {
        RespValue[] children = decoder.givesValue() ? new RespValue[count] : null;
        for (int i = 0; i < count; i++) {
            Object child = value(in, bytes, decoder, levels);
            if (child == UNREAD) {
                return UNREAD;
            }
            if (children != null && child != null) {
                children[i] = (RespValue) child;
            }
        }
        return children == null ? null : new RespAggregate(RespType.ofToken(head), false, children);
    }

    /** {@return whether the header of an array of two follows} */
    private boolean isPair(ByteBuf in, byte[] bytes) {
        if (limit - at < Integer.BYTES) {
            copyMore(in, bytes, Integer.BYTES);
        }
        return limit - at >= Integer.BYTES && (int) Lines.word(bytes, at) == ('*' | '2' << 8 | Words.CR_LF << 16);
    }

    private boolean skipPair(ByteBuf in, byte[] bytes) {
        boolean isPair = isPair(in, bytes);
        at += isPair ? Integer.BYTES : 0;
        return isPair;
    }
}
