package io.clusterwire.resp;

import io.clusterwire.resp.RespException.Kind;
import io.clusterwire.resp.internal.DoubleParser;
import io.clusterwire.resp.internal.Words;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads replies without children: numbers, lines and strings. Each method reads one kind of token at {@code start}, describes it in the fields, and
 * returns the index after it, or {@link #INCOMPLETE}.
 */
abstract class ScalarReader extends LineReader {
    /** The {@link #type} of the nulls of RESP2, which share the type bytes of strings and arrays. */
    static final int NULL_STRING = 1;

    static final int NULL_ARRAY = 2;

    /** The {@link #length} of a string or aggregate of unknown length. */
    static final int STREAMED = -2;

    /** Bytes of the format of a verbatim string, with its colon. */
    static final int FORMAT = 4;

    /** The {@link #missing} bytes after the last part of a payload. */
    private static final int NONE = -1;

    final RespLimits limits;
    final DoubleParser doubles = new DoubleParser();

    /** The type byte of the last token, {@link #NULL_STRING} or {@link #NULL_ARRAY}. */
    int type;
    /** Where its text or payload starts. */
    int index;
    /** Length of its text or payload; of an aggregate its count, or {@link #STREAMED}. */
    int length;

    /** Whether a payload is returned in parts if it has not arrived completely. */
    boolean inParts;
    /** Bytes of the payload that follow the part returned last. */
    private int missing = NONE;

    ScalarReader(RespLimits limits) {
        super(limits);
        this.limits = limits;
    }

    @Override
    public void reset() {
        super.reset();
        missing = NONE;
    }

    /** {@return the value of the last double} */
    double doubleValue() {
        return doubles.value();
    }

    // :<integer>\r\n
    final int integer(ByteBuf in, byte @Nullable [] array, int offset, int start, int end) {
        int next = digits(in, array, offset, start + 1, end);
        if (next < 0 || next - start - 3 > limits.number()) {
            int cr = numberEnd(in, start, end, Kind.INT);
            if (cr < 0) {
                return INCOMPLETE;
            }
            if (!parseInteger(in, start + 1, cr)) {
                throw fail(Kind.INT, in, start, "a signed 64-bit integer");
            }
            next = cr + 2;
        }
        type = ':';
        return next;
    }

    // +<text>\r\n   -<text>\r\n   (<digits>\r\n   ,<double>\r\n
    final int text(ByteBuf in, int start, int end, int head) {
        int cr = head == ','
                ? lineEnd(in, start, end, limits.doubleLine(), Kind.DOUBLE)
                : lineEnd(in, start, end, limits.line(), Kind.LIMIT_LINE);
        if (cr < 0) {
            return INCOMPLETE;
        }
        if (head == ',' && !doubles.parse(in, start + 1, cr)) {
            throw fail(Kind.DOUBLE, in, start, "a 64-bit double");
        }
        if (head == '(' && !isBigNumber(in, start + 1, cr)) {
            throw fail(Kind.BIGNUM, in, start, "decimal digits");
        }
        type = head;
        index = start + 1;
        length = cr - index;
        return cr + 2;
    }

    private static boolean isBigNumber(ByteBuf in, int from, int end) {
        int first = from < end && (in.getByte(from) == '-' || in.getByte(from) == '+') ? from + 1 : from;
        int at = first;
        while (at < end && in.getByte(at) >= '0' && in.getByte(at) <= '9') {
            at++;
        }
        return at == end && at > first;
    }

    // _\r\n   #t\r\n   #f\r\n
    final int nullOrBoolean(ByteBuf in, int start, int end, int head) {
        boolean isNull = head == '_';
        int cr = numberEnd(in, start, end, isNull ? Kind.NULL : Kind.BOOL);
        if (cr < 0) {
            return INCOMPLETE;
        }
        byte letter = in.getByte(start + 1);
        if (isNull && cr > start + 1) {
            throw fail(Kind.NULL, in, start, "CR LF after the type");
        }
        if (!isNull && (cr != start + 2 || (letter != 't' && letter != 'f'))) {
            throw fail(Kind.BOOL, in, start, "t or f");
        }
        type = head;
        number = letter == 't' ? 1 : 0;
        return cr + 2;
    }

    /**
     * Reads the payload of a string after its header.
     *
     * @param start index of the type byte
     * @param at index after the header
     * @param total length of the payload
     * @param limit the greatest valid length
     */
    final int payload(ByteBuf in, int start, int at, int end, long total, long limit, int head) {
        if (total > limit) {
            throw fail(Kind.LIMIT_BULK, in, start, "at most " + limits.bulk() + " bytes");
        }
        if (total > end - at - 2 && (!inParts || total == 0 || at == end)) {
            return INCOMPLETE;
        }
        type = head;
        missing = (int) total;
        return part(in, at, end);
    }

    /** Reads the next part of a payload: the rest of it with its CR LF, or what has arrived. */
    final int part(ByteBuf in, int at, int end) {
        index = at;
        if (missing > end - at - 2) {
            length = Math.min(missing, end - at);
            missing -= length;
            return length == 0 ? INCOMPLETE : at + length;
        }
        int cr = at + missing;
        if (!Words.isCrLf(in, cr)) {
            throw fail(Kind.CRLF, in, cr, "CR LF after the payload");
        }
        length = missing;
        missing = NONE;
        return cr + 2;
    }

    /** {@return false if more of the same payload follows the last token} */
    boolean isLastPart() {
        return missing == NONE;
    }

    /** Checks the length of a reply or push that starts at an index, which is negative if it started in an earlier buffer. */
    final void checkLength(ByteBuf in, long itemStart, int end) {
        long limit = limits.reply();
        if (end - itemStart > limit) {
            throw fail(Kind.LIMIT_REPLY, in, (int) (itemStart + limit), "at most " + limit + " bytes");
        }
    }

    /** {@return a copy of the payload of the last token} Faster than {@link #bytes} for the usual lengths of bulk strings. */
    final byte[] bulkBytes(ByteBuf in, byte @Nullable [] array, int offset) {
        return copy(in, array, offset, index, length);
    }

    /** {@return a copy of a payload} */
    static byte[] copy(ByteBuf in, byte @Nullable [] array, int offset, int from, int length) {
        int last = length - Long.BYTES;
        if (last < 0 || last > 3 * Long.BYTES) {
            return copyAny(in, array, offset, from, length);
        }
        // Up to four words, which may overlap, cost less than a loop or a copying routine of the JVM.
        byte[] bytes = new byte[length];
        Words.set(bytes, 0, Words.eight(in, array, offset, from));
        if (last > Long.BYTES) {
            Words.set(bytes, Long.BYTES, Words.eight(in, array, offset, from + Long.BYTES));
            Words.set(bytes, last - Long.BYTES, Words.eight(in, array, offset, from + last - Long.BYTES));
        }
        Words.set(bytes, last, Words.eight(in, array, offset, from + last));
        return bytes;
    }

    /** {@return a copy of the text or payload of the last token} */
    final byte[] bytes(ByteBuf in, byte @Nullable [] array, int offset) {
        return copyAny(in, array, offset, index, length);
    }

    private static byte[] copyAny(ByteBuf in, byte @Nullable [] array, int offset, int index, int length) {
        if (array != null) {
            // Faster than getBytes, since an array that is copied at once is not cleared first.
            int from = offset + index;
            return Arrays.copyOfRange(array, from, from + length);
        }
        byte[] bytes = new byte[length];
        if (length < Long.BYTES || length > 64) {
            in.getBytes(index, bytes);
            return bytes;
        }
        // Faster than getBytes, which has to call a routine of the JVM.
        int last = length - Long.BYTES;
        for (int i = 0; i < last; i += Long.BYTES) {
            Words.set(bytes, i, in.getLongLE(index + i));
        }
        Words.set(bytes, last, in.getLongLE(index + last));
        return bytes;
    }
}
