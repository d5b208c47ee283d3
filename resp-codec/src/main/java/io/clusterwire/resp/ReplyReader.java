package io.clusterwire.resp;

import static io.clusterwire.resp.Conversions.UNREAD;

import io.clusterwire.resp.internal.Lines;
import io.clusterwire.resp.internal.Words;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * The first attempt at each reply, for {@link RespReader} and {@link RespValueReader}: reads it in one step if it is
 * complete and has a usual form, and otherwise leaves it to the tokens.
 *
 * <p>A reply that is one integer, string or status is read here, from the first word of its buffer. Setting up
 * {@link WholeReader} would double the time of an integer ({@code ReadTrafficBenchmark}). Heap and direct buffers have
 * calls of their own, because HotSpot inlines a call for at most two classes.
 */
abstract class ReplyReader extends TokenReader {
    private final ShortStrings strings = new ShortStrings();
    private final WholeReader whole;
    private final int safeLength;

    ReplyReader(RespLimits limits) {
        super(limits);
        whole = new WholeReader(limits, strings);
        safeLength = WholeReader.safeLength(limits);
    }

    @Override
    final void setProtocol(int version) {
        super.setProtocol(version);
        whole.resp3 = version == 3;
    }

    /**
     * Starts a call, and consumes the next reply unless the result is {@link Conversions#UNREAD}.
     *
     * @param decoder a decoder without functions
     */
    final @Nullable Object readWhole(ByteBuf in, ReplyDecoder<?> decoder) {
        if (decoder == ReplyDecoder.LONG) {
            return readLong(in);
        }
        return decoder == ReplyDecoder.BYTES && !in.hasArray() ? directBytes(in) : readOther(in, decoder);
    }

    private @Nullable Object readLong(ByteBuf in) {
        int start = Words.readerIndex(in);
        if (!beginItem(start)) {
            return UNREAD;
        }
        return in.hasArray() ? heapInteger(in, start, ReplyDecoder.LONG) : directInteger(in, start, ReplyDecoder.LONG);
    }

    /** Among mixed replies, JDK 25 does not inline the copy into {@link #readOther}, which costs a tenth more. */
    private @Nullable Object directBytes(ByteBuf in) {
        int start = Words.readerIndex(in);
        int available = available(in, start);
        if (beginItem(start) && available >= Long.BYTES) {
            long word = in.getLongLE(start);
            int length = Words.headerNumber(word);
            int line = Words.headerLength(word);
            int total = line + length + 2;
            if ((byte) word == '$' && Words.isHeader(word) && length <= ShortStrings.LONGEST && total <= available) {
                return consumed(in, null, start + total, strings.bytes(in, start + line, length, available - line));
            }
        }
        return readOther(in, ReplyDecoder.BYTES);
    }

    /** This is one method, too long to be inlined, so that HotSpot can inline the small methods that lead to it. */
    private @Nullable Object readOther(ByteBuf in, ReplyDecoder<?> decoder) {
        int start = Words.readerIndex(in);
        if (!beginItem(start)) {
            return UNREAD;
        }
        int available = available(in, start);
        byte[] array = in.hasArray() ? in.array() : null;
        int from = array == null ? start : in.arrayOffset() + start;
        long word = array == null ? Words.upToEight(in, null, 0, start, available) : Lines.word(array, from);
        if ((byte) word == '$') {
            // $<1 to 4 digits>\r\n<payload>\r\n
            int length = Words.headerNumber(word);
            int line = Words.headerLength(word);
            int next = start + line + length + 2;
            if (Words.isHeader(word) && line + length + 2 <= available) {
                if (array != null) {
                    return Words.isCrLf(array, from + line + length)
                            ? consumed(in, array, next, strings.ofArray(array, from + line, length, decoder))
                            : UNREAD;
                }
                Object result = length <= ShortStrings.LONGEST && decoder != ReplyDecoder.NOTHING
                        ? strings.ofBuffer(in, start + line, length, available - line, decoder)
                        : whole.copyString(in, start + line, length, decoder);
                return consumed(in, null, next, result);
            }
        } else if ((byte) word == '+') {
            int status = Statuses.find(word);
            if (status >= 0) {
                int length = Statuses.length(status);
                return length <= available && Words.isCrLf(in, word, start, length - 2)
                        ? consumed(in, array, start + length, Statuses.result(status, decoder))
                        : UNREAD;
            }
        } else if ((byte) word == ':') {
            return array == null ? directInteger(in, start, decoder) : heapInteger(in, start, decoder);
        }
        return readAny(in, start, available, decoder);
    }

    /** Starts a call. Returns false if the tokens have seen a part of the next reply. */
    private boolean beginItem(int start) {
        if (start == itemStart) {
            return true;
        }
        begin(start);
        return endsItem() && searched == 0;
    }

    private int available(ByteBuf in, int start) {
        return Math.min(Words.writerIndex(in) - start, safeLength);
    }

    /** Consumes the bytes before {@code next}, unless the result is {@link Conversions#UNREAD}. Returns the result. */
    private @Nullable Object consumed(ByteBuf in, byte @Nullable [] array, int next, @Nullable Object result) {
        if (result != UNREAD) {
            consume(in, array, next);
            itemStart = next;
        }
        return result;
    }

    // :<1 to 7 digits>\r\n
    private @Nullable Object heapInteger(ByteBuf in, int start, ReplyDecoder<?> decoder) {
        int available = available(in, start);
        byte[] array = in.array();
        int from = in.arrayOffset() + start;
        long word = Lines.word(array, from);
        long digits = Words.digits(word >>> Byte.SIZE);
        int count = Words.digitCount(digits);
        if ((byte) word == ':' && count > 0 && count + 3 <= available && Words.isCrLf(array, from + 1 + count)) {
            return consumed(in, array, start + count + 3, Conversions.ofInteger(Words.number(digits, count), decoder));
        }
        return longInteger(in, array, start, word, decoder);
    }

    private @Nullable Object directInteger(ByteBuf in, int start, ReplyDecoder<?> decoder) {
        int available = available(in, start);
        long word = Words.upToEight(in, null, 0, start, available);
        long digits = Words.digits(word >>> Byte.SIZE);
        int count = Words.digitCount(digits);
        if ((byte) word == ':' && count > 0 && count + 3 <= available && Words.isCrLf(in, word, start, 1 + count)) {
            return consumed(in, null, start + count + 3, Conversions.ofInteger(Words.number(digits, count), decoder));
        }
        return longInteger(in, null, start, word, decoder);
    }

    // :[-]<1 to 15 digits>\r\n
    private @Nullable Object longInteger(
            ByteBuf in, byte @Nullable [] array, int start, long word, ReplyDecoder<?> decoder) {
        int available = available(in, start);
        int offset = Words.offset(in, array);
        int sign = (short) word == (':' | '-' << Byte.SIZE) ? 1 : 0;
        int length = 1 + sign;
        long digits = Words.digits(word >>> (length * Byte.SIZE));
        int count = Words.digitCount(digits);
        length += count;
        if ((byte) word == ':' && count > 0 && length < available) {
            long moreDigits = Words.digits(Words.upToEight(in, array, offset, start + length, available - length));
            int more = Words.digitCount(moreDigits);
            length += more + 2;
            if (length <= available && Words.isCrLf(in, array, offset, start + length - 2)) {
                long number = Words.append(Words.number(digits, count), moreDigits, more);
                return consumed(
                        in, array, start + length, Conversions.ofInteger(sign == 0 ? number : -number, decoder));
            }
        }
        return readAny(in, start, available, decoder);
    }

    /** Does the same as {@link #readWhole} with {@link WholeReader}, for a reply of at most {@code length} bytes. */
    final @Nullable Object readAny(ByteBuf in, int start, int length, ReplyDecoder<?> decoder) {
        byte[] array = Words.array(in);
        Object result = whole.read(in, array, start, length, decoder);
        return consumed(in, array, whole.index(), result);
    }
}
