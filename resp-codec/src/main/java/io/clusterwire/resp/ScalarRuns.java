package io.clusterwire.resp;

import io.clusterwire.resp.internal.ArrayLines;
import io.clusterwire.resp.internal.Words;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Fast path of {@link ReplyBuilder} for consecutive children that are usual scalars. Each loop knows its decoder and
 * keeps the position in a register ({@code replies.sh}, lists of 3 to 9 elements).
 *
 * <p>A loop stops before any other token, and before one that is not whole in the window or is near a limit. It moves
 * the window to that token, and returns the index of that child. The builder continues there.
 */
final class ScalarRuns {
    /** The digits and sign of an integer fill at most two words. */
    private static final int LONGEST_INTEGER = 2 * Long.BYTES;

    private final InputWindow window;
    private final StringCopier strings;
    private final int safeLength;

    private ScalarRuns(InputWindow window, StringCopier strings, int safeLength) {
        this.window = window;
        this.strings = strings;
        this.safeLength = safeLength;
    }

    /** {@return null if there is no copier, or if a status or an integer might exceed a limit} */
    static @Nullable ScalarRuns of(InputWindow window, @Nullable StringCopier strings, int safeLength) {
        return strings == null || safeLength < LONGEST_INTEGER ? null : new ScalarRuns(window, strings, safeLength);
    }

    /** Adds the children from {@code from} to before {@code to}. It adds none for a decoder that has no loop. */
    int toList(byte[] bytes, ReplyDecoder<?> element, List<@Nullable Object> list, int from, int to) {
        if (element == ReplyDecoder.LONG) {
            return integers(bytes, list, from, to);
        }
        boolean isString = element == ReplyDecoder.BYTES || element == ReplyDecoder.STRING;
        return isString ? strings(bytes, element, list, from, to) : from;
    }

    // :[-]<digits>\r\n
    private int integers(byte[] bytes, List<@Nullable Object> list, int from, int to) {
        int at = window.at;
        int limit = window.limit;
        int index = from;
        for (; index != to; index++) {
            long word = ArrayLines.word(bytes, at + 1);
            // The sign is read as a leading zero, which needs no branch.
            long sign = (((word & 0xff) ^ '-') - 1) >>> 63;
            long digits = Words.digits(word + sign * ('0' - '-'));
            int count = Words.digitCount(digits);
            long number = Words.number(digits, count);
            if (count == Long.BYTES) {
                digits = Words.digits(ArrayLines.word(bytes, at + 1 + Long.BYTES));
                number = Words.append(number, digits, Words.digitCount(digits));
                count += Words.digitCount(digits);
            }
            int next = at + count + 3;
            if (next > limit || count <= sign || bytes[at] != ':' || !Words.isCrLf(bytes, next - 2)) {
                break;
            }
            list.add((number ^ -sign) + sign);
            at = next;
        }
        window.at = at;
        return index;
    }

    // $<length>\r\n<payload>\r\n   $-1\r\n
    private int strings(byte[] bytes, ReplyDecoder<?> element, List<@Nullable Object> list, int from, int to) {
        int at = window.at;
        int limit = window.limit;
        int index = from;
        for (; index != to; index++) {
            long word = ArrayLines.word(bytes, at);
            int start = at + Words.headerLength(word);
            int length = Words.headerNumber(word);
            if (Words.isBulkHeader(word) && isWhole(bytes, start, length, limit)) {
                list.add(strings.ofArray(bytes, start, length, element));
                at = start + length + 2;
            } else if (isNull(word, at, limit)) {
                list.add(null);
                at += 5;
            } else {
                break;
            }
        }
        window.at = at;
        return index;
    }

    /** Fills an array with the results of {@link ReplyDecoder#VALUE}. */
    int toValues(byte[] bytes, @Nullable RespValue[] values) {
        int at = window.at;
        int limit = window.limit;
        int index = 0;
        for (; index != values.length; index++) {
            long word = ArrayLines.word(bytes, at);
            if ((byte) word == ':') {
                long digits = Words.digits(word >>> Byte.SIZE);
                int count = Words.digitCount(digits);
                if (count == 0 || count > limit - at - 3 || !Words.isCrLf(bytes, at + 1 + count)) {
                    break;
                }
                values[index] = RespScalar.of(Words.number(digits, count));
                at += count + 3;
            } else if ((byte) word == '+') {
                int status = Statuses.find(word);
                int length = status < 0 ? Integer.MAX_VALUE : Statuses.length(status);
                if (length > limit - at || bytes[at + length - 1] != '\n') {
                    break;
                }
                values[index] = Statuses.value(status);
                at += length;
            } else if (Words.isBulkHeader(word)) {
                int start = at + Words.headerLength(word);
                int length = Words.headerNumber(word);
                if (!isWhole(bytes, start, length, limit)) {
                    break;
                }
                values[index] = (RespValue) strings.ofArray(bytes, start, length, ReplyDecoder.VALUE);
                at = start + length + 2;
            } else if (isNull(word, at, limit)) {
                values[index] = RespScalar.NULL_BULK_STRING;
                at += 5;
            } else {
                break;
            }
        }
        window.at = at;
        return index;
    }

    private boolean isWhole(byte[] bytes, int start, int length, int limit) {
        return length <= limit - start - 2 && length <= safeLength && Words.isCrLf(bytes, start + length);
    }

    private static boolean isNull(long word, int at, int limit) {
        return (byte) word == '$' && ArrayLines.nullLength(word) > 0 && at <= limit - 5;
    }
}
