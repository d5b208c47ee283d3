package io.clusterwire.resp;

import static io.clusterwire.resp.Conversions.UNREAD;

import io.clusterwire.resp.internal.ArrayLines;
import io.clusterwire.resp.internal.BufferCopy;
import io.clusterwire.resp.internal.Words;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the result for a reply by recursion over an array, and can stop before any token.
 *
 * <p>It stops, with {@link Conversions#UNREAD}, before a token that is incomplete, malformed or near a limit, that does
 * not fit the decoder, or that is unusual, such as a push or an attribute. Each open aggregate then saves
 * itself while the stack unwinds, and {@link PartialReply} continues at that token. A whole reply of usual tokens
 * therefore allocates only its result.
 */
final class ReplyBuilder extends InputWindow {
    /** The builder stops at every so many levels of nesting, which bounds the recursion. */
    private static final int LEVELS = 16;
    /** Bytes that the window takes at least. */
    private static final int FIRST_COPY = 64;
    /** The longest string that is copied through the window. */
    private static final int THROUGH_WINDOW = 1024;
    /** The header of an array of two, the first byte in the lowest bits. */
    private static final int PAIR = '*' | '2' << 8 | Words.CR_LF << 16;

    private final int maxDepth;
    private final int safeLength;
    /** Null if only one reply is read, for which its arrays are not worth allocating. */
    private final @Nullable StringCopier strings;
    /** Null in that case too, and under very low limits. */
    private final @Nullable ScalarRuns runs;

    boolean resp3 = true;

    /** Index in the buffer of the first byte of the reply. */
    private int replyStart;
    /** The aggregates that were open at the last stop, the outermost first. */
    private @Nullable OpenValue saved;

    ReplyBuilder(RespLimits limits, @Nullable StringCopier strings) {
        this.strings = strings;
        maxDepth = limits.depth();
        safeLength = safeLength(limits);
        runs = ScalarRuns.of(this, strings, safeLength);
    }

    /** {@return the length of a line or string, and the number of children, up to which a token exceeds no limit} */
    static int safeLength(RespLimits limits) {
        int safe = Math.min(Math.min(limits.bulk(), limits.line()), limits.elements());
        safe = limits.doubleLine() < ArrayLines.LONGEST ? Math.min(safe, limits.doubleLine()) : safe;
        return limits.number() < Conversions.LONGEST_INTEGER ? Math.min(safe, limits.number()) : safe;
    }

    /** Says at which index in the buffer the current reply starts. */
    void replyStartsAt(int index) {
        // A short reply is often like the last one, and one copy costs less than several (replies.sh, bytes).
        int last = replyLength();
        readAhead = FIRST_COPY + (last > 0 && last < SIZE ? 2 * last : 0);
        replyStart = index;
        saved = null;
    }

    /** {@return the bytes of the reply that have been read} */
    int replyLength() {
        return index() - replyStart;
    }

    /** {@return the aggregates that were open at the last stop, the outermost first} They are returned only once. */
    @Nullable
    OpenValue takeSaved() {
        OpenValue outermost = saved;
        saved = null;
        return outermost;
    }

    /**
     * Reads a reply from its start. A short array that does not start with a pair needs none of the decisions of
     * {@link #aggregate}. {@link ScalarRuns} exist only if the limits allow {@link OpenValue#FEW} children.
     */
    @Nullable
    Object reply(ByteBuf in, byte[] bytes, ReplyDecoder<?> decoder) {
        long word = ArrayLines.word(bytes, at);
        int next = at + Words.headerLength(word);
        int size = Words.headerNumber(word);
        ScalarRuns loops = runs;
        if ((byte) word != '*' || !Words.isHeader(word) || size > OpenValue.FEW || next >= limit || loops == null) {
            return value(in, bytes, decoder, 0);
        }
        if (decoder == ReplyDecoder.VALUE) {
            at = next;
            RespValue[] values = new RespValue[size];
            int read = loops.toValues(bytes, values);
            return read == size
                    ? new RespAggregate(RespType.ARRAY, false, values)
                    : fill(in, bytes, RespType.ARRAY, size, decoder, values, read, 1);
        }
        if (decoder.form != OpenValue.Form.LIST || decoder.isListOfArrays || bytes[next] == '*') {
            return value(in, bytes, decoder, 0);
        }
        at = next;
        List<@Nullable Object> list = new ArrayList<>(size);
        int read = loops.toList(bytes, decoder.ofChild(0), list, 0, size);
        return read == size ? list : appendRest(in, bytes, RespType.ARRAY, size, decoder, list, read, 1);
    }

    /**
     * Reads the value at the position.
     *
     * @param bytes the array of the window
     * @param decoder a decoder without functions
     * @param depth how many aggregates are open
     */
    @Nullable
    Object value(ByteBuf in, byte[] bytes, ReplyDecoder<?> decoder, int depth) {
        int start = at;
        long word = ArrayLines.word(bytes, start);
        int next = start + Words.headerLength(word);
        if (Words.isBulkHeader(word) && next <= limit) {
            return string(in, bytes, next, Words.headerNumber(word), decoder, depth);
        }
        return (byte) word == ':'
                ? integer(in, bytes, word, decoder, depth)
                : otherValue(in, bytes, word, decoder, depth);
    }

    /**
     * Reads the next child of an aggregate that was open at a stop. A list or layout is first filled up to its last
     * child, which the caller adds, because it must close the aggregate then.
     */
    @Nullable
    Object child(ByteBuf in, byte[] bytes, OpenValue open, int depth) {
        int last = open.size - 1;
        if (open.count < last && open.decoder.form.appends()) {
            open.count = append(in, bytes, open.decoder, open.children, open.count, last, depth);
            if (open.count < last) {
                return UNREAD;
            }
        }
        return value(in, bytes, open.decoder.ofChild(open.count), depth);
    }

    /** Reads up to seven digits from their word, without a search (replies.sh, integer). */
    private @Nullable Object integer(ByteBuf in, byte[] bytes, long word, ReplyDecoder<?> decoder, int depth) {
        long digits = Words.digits(word >>> Byte.SIZE);
        int count = Words.digitCount(digits);
        int next = at + count + 3;
        if (count == 0 || count > safeLength || next > limit || !Words.isCrLf(bytes, next - 2)) {
            return anyValue(in, bytes, decoder, depth);
        }
        return decoder == ReplyDecoder.LAYOUT
                ? movedTo(next, null)
                : movedTo(next, Conversions.ofInteger(Words.number(digits, count), decoder));
    }

    /** Does the same for the header of an array, and for a missing value (replies.sh, entry and bytes). */
    private @Nullable Object otherValue(ByteBuf in, byte[] bytes, long word, ReplyDecoder<?> decoder, int depth) {
        int start = at;
        int next = start + Words.headerLength(word);
        if ((byte) word == '*' && Words.isHeader(word) && next <= limit) {
            return aggregate(in, bytes, next, Words.headerNumber(word), decoder, depth);
        }
        if ((byte) word == '$' && ArrayLines.nullLength(word) > 0 && start + 5 <= limit && safeLength > 1) {
            return movedTo(start + 5, Conversions.ofNull('$', decoder));
        }
        return anyValue(in, bytes, decoder, depth);
    }

    private @Nullable Object anyValue(ByteBuf in, byte[] bytes, ReplyDecoder<?> decoder, int depth) {
        int next = ArrayLines.end(bytes, at, limit);
        while (next < 0) {
            if (limit - at > ArrayLines.LONGEST || !copyMore(in, bytes, 2 * (limit - at))) {
                return UNREAD;
            }
            next = ArrayLines.end(bytes, at, limit);
        }
        int head = bytes[at];
        if (next - at - 3 > safeLength || !(resp3 || RespType.isResp2(head))) {
            return UNREAD;
        }
        boolean isCounted = head == '*' || head == '%' || head == '$' || head == '~';
        int count = isCounted ? ArrayLines.count(bytes, at, next) : ArrayLines.NO_COUNT;
        if (count < 0) {
            return movedTo(next, Conversions.ofLine(bytes, at, next, decoder));
        }
        return head == '$'
                ? string(in, bytes, next, count, decoder, depth)
                : aggregate(in, bytes, next, head == '%' ? 2L * count : count, decoder, depth);
    }

    /** Moves the position after a token, unless its result is {@link Conversions#UNREAD}. Returns the result. */
    private @Nullable Object movedTo(int next, @Nullable Object result) {
        if (result != UNREAD) {
            at = next;
        }
        return result;
    }

    /** Reads the children of the aggregate whose header ends at {@code next}. */
    private @Nullable Object aggregate(
            ByteBuf in, byte[] bytes, int next, long count, ReplyDecoder<?> expected, int depth) {
        if (next + Integer.BYTES > limit && copyMore(in, bytes, 0)) {
            return value(in, bytes, expected, depth); // The first child may be a pair.
        }
        RespType type = RespType.ofToken(bytes[at]);
        int size = (int) count;
        // The first four bytes of the first child, if they have arrived.
        int first = size > 0 && next + Integer.BYTES <= limit ? (int) ArrayLines.word(bytes, next) : 0;
        boolean isPaired = expected.isListOfArrays
                ? type.isPairs() || ((byte) first == '$' && (byte) (first >> Byte.SIZE) != '-')
                : first == PAIR && Children.firstPairDecides(expected, type);
        ReplyDecoder<?> decoder = isPaired ? expected.pairs() : expected;
        if (count > Math.min(safeLength, OpenValue.capacity(end - next, depth))
                || depth >= maxDepth
                || depth % LEVELS == LEVELS - 1
                || !Children.isCollected(decoder, type, size)
                || ((decoder.form == OpenValue.Form.MAP || decoder.form == OpenValue.Form.GROUPS) && size % 2 != 0)) {
            return UNREAD;
        }
        at = next;
        Object children = decoder.form == OpenValue.Form.LIST
                ? new ArrayList<>(size)
                : OpenValue.newChildren(decoder, type, size, size, replyLength());
        return decoder.form.appends()
                ? appendRest(in, bytes, type, size, decoder, children, 0, depth + 1)
                : fill(in, bytes, type, size, decoder, children, 0, depth + 1);
    }

    /** Reads the children of a list or layout, from an index on. */
    private Object appendRest(
            ByteBuf in,
            byte[] bytes,
            RespType type,
            int size,
            ReplyDecoder<?> decoder,
            Object children,
            int from,
            int depth) {
        int read = append(in, bytes, decoder, children, from, size, depth);
        if (read < size) {
            saved = new OpenValue(saved, decoder, type, size, children, read, null);
            return UNREAD;
        }
        return children;
    }

    /**
     * Reads the children from {@code from} to before {@code to}, and returns the index of the first unread one. HotSpot
     * does not inline {@link OpenValue#put}, so lists and layouts have their own loops (replies.sh, list and page).
     */
    @SuppressWarnings("unchecked") // The form determines the type.
    private int append(
            ByteBuf in, byte[] bytes, ReplyDecoder<?> decoder, Object children, int from, int to, int depth) {
        return children instanceof Layout layout
                ? toLayout(in, bytes, layout, from, to, depth)
                : toList(in, bytes, decoder.ofChild(0), (List<@Nullable Object>) children, from, to, depth);
    }

    private int toList(
            ByteBuf in,
            byte[] bytes,
            ReplyDecoder<?> element,
            List<@Nullable Object> list,
            int from,
            int to,
            int depth) {
        // For byte[], runs that end at each new copy of the window are slower (replies.sh, list of 100 bytes, direct).
        ScalarRuns loops = element == ReplyDecoder.BYTES && limit < end ? null : runs;
        for (int i = from; i < to; i++) {
            if (loops != null) {
                int first = i;
                i = loops.toList(bytes, element, list, first, to);
                if (i == to) {
                    break;
                }
                loops = i > first ? loops : null; // A run that ends at once is not tried again.
            }
            Object child = value(in, bytes, element, depth);
            if (child == UNREAD) {
                return i;
            }
            list.add(child);
        }
        return to;
    }

    private int toLayout(ByteBuf in, byte[] bytes, Layout layout, int from, int to, int depth) {
        for (int i = from; i < to; i++) {
            Object child = value(in, bytes, ReplyDecoder.LAYOUT, depth);
            if (child == UNREAD) {
                return i;
            }
            layout.add((Layout) child, replyLength());
        }
        return to;
    }

    /**
     * Reads the children for any other form. Only for values may {@code from} be above 0. The common forms avoid
     * {@link OpenValue#put} too (replies.sh, HGETALL).
     */
    @SuppressWarnings("unchecked") // The form determines the type.
    private Object fill(
            ByteBuf in,
            byte[] bytes,
            RespType type,
            int size,
            ReplyDecoder<?> decoder,
            Object children,
            int from,
            int depth) {
        OpenValue.Form form = decoder.form;
        ReplyDecoder<?> even = decoder.ofChild(0);
        ReplyDecoder<?> odd = decoder.ofChild(1);
        Object previous = null;
        for (int i = from; i < size; i++) {
            ReplyDecoder<?> own = form == OpenValue.Form.TUPLE ? decoder.ofChild(i) : (i & 1) == 0 ? even : odd;
            Object child = value(in, bytes, own, depth);
            if (child == UNREAD) {
                saved = new OpenValue(saved, decoder, type, size, children, i, previous);
                return UNREAD;
            }
            if (children instanceof LinkedHashMap && form == OpenValue.Form.MAP) {
                if ((i & 1) != 0) {
                    ((LinkedHashMap<@Nullable Object, @Nullable Object>) children).put(previous, child);
                }
            } else if (children instanceof Object[] array && i < array.length) {
                ((@Nullable Object[]) children)[i] = child;
            } else {
                OpenValue.put(form, children, i, previous, child);
            }
            previous = child;
        }
        return OpenValue.result(decoder, type, size, children);
    }

    /** Reads the payload of the bulk string whose header ends at {@code from}. */
    private @Nullable Object string(
            ByteBuf in, byte[] bytes, int from, int length, ReplyDecoder<?> decoder, int depth) {
        if (length > limit - from - 2 || length > safeLength) {
            return stringAfterLimit(in, bytes, from, length, decoder, depth);
        }
        if (!Words.isCrLf(bytes, from + length)) {
            return UNREAD;
        }
        if (decoder == ReplyDecoder.LAYOUT) {
            return movedTo(from + length + 2, null);
        }
        // Names of fields repeat in nested aggregates. The arrays of a SPELLED_VALUE are handed out, so none is shared.
        return movedTo(
                from + length + 2,
                strings == null
                        ? Conversions.ofText(RespType.BULK_STRING, bytes, from, length, decoder)
                        : decoder == ReplyDecoder.VALUE && depth > 1 && length <= Long.BYTES
                                ? strings.shared(ArrayLines.word(bytes, from), length)
                                : strings.ofArray(bytes, from, length, decoder));
    }

    private @Nullable Object stringAfterLimit(
            ByteBuf in, byte[] bytes, int from, int length, ReplyDecoder<?> decoder, int depth) {
        if (length > end - from - 2 || length > safeLength) {
            return UNREAD;
        }
        if (length <= THROUGH_WINDOW) {
            copyMore(in, bytes, from - at + length + 2);
            return value(in, bytes, decoder, depth);
        }
        Object result = copyString(in, origin + from, length, decoder);
        if (result != UNREAD) {
            seek(origin + from + length + 2);
            readAhead = FIRST_COPY;
        }
        return result;
    }

    /** Copies a bulk string from a buffer without an array, and not through the window. Its CR LF has arrived. */
    @Nullable
    Object copyString(ByteBuf in, int index, int length, ReplyDecoder<?> decoder) {
        if (in.getShortLE(index + length) != Words.CR_LF) {
            return UNREAD;
        }
        if (decoder == ReplyDecoder.LAYOUT) {
            return null;
        }
        byte[] copy = decoder.keepsBytes() ? new byte[length] : scratch(length);
        BufferCopy.read(in, index, copy, length);
        if (decoder.keepsBytes()) {
            return decoder == ReplyDecoder.BYTES ? copy : RespText.owning(RespType.BULK_STRING, copy);
        }
        return Conversions.ofText(RespType.BULK_STRING, copy, 0, length, decoder);
    }
}
