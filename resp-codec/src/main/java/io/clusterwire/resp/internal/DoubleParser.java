package io.clusterwire.resp.internal;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;

/**
 * Parses doubles without allocating, except for a few texts with more than 19 digits.
 *
 * <pre>
 * double = [sign] digits ["." digits] [("e" / "E") [sign] digits] / [sign] "inf" / [sign] nan
 * nan    = "nan" ["(" chars ")"], in any case, as servers before 7.2 print it with libc
 * </pre>
 *
 * <p>Up to 19 significant digits are converted to the nearest double by the method of Eisel and Lemire ("Number Parsing at a Gigabyte per Second", 2021;
 * proof that it needs no fallback: Mushtak and Lemire, 2023). For longer texts the first 19 digits are sufficient if the next greater 19 digits give the same
 * double; otherwise the JDK parses the text.
 */
public final class DoubleParser {
    private static final int MAX_DIGITS = 19;
    private static final int EXPONENT_CAP = 1 << 29;
    private static final int MIN_POWER = -342;
    private static final int MAX_POWER = 308;

    /** Returned for a text that is not a double, or too large for one. No double that is parsed has these bits. */
    public static final long INVALID = -1;

    private static final int NO_EXPONENT = Integer.MIN_VALUE;

    private DoubleParser() {}

    /** {@return the bits of the double in a part of an array, or {@link #INVALID}} */
    public static long parse(byte[] in, int index, int end) {
        byte sign = index < end ? in[index] : 0;
        int start = sign == '-' || sign == '+' ? index + 1 : index;
        if (start == end) {
            return INVALID;
        }
        if (!isDigit(in[start])) {
            return word(in, start, end, sign == '-');
        }
        double value = number(in, start, end);
        return Double.isFinite(value) ? Double.doubleToRawLongBits(sign == '-' ? -value : value) : INVALID;
    }

    private static long word(byte[] in, int start, int end, boolean negative) {
        if (is("inf", in, start, end, 0) && end - start == 3) {
            return Double.doubleToLongBits(negative ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY);
        }
        boolean isNan = is("nan", in, start, end, ' ')
                && (end - start == 3 || (end - start >= 5 && in[start + 3] == '(' && in[end - 1] == ')'));
        return isNan ? Double.doubleToLongBits(Double.NaN) : INVALID;
    }

    private static boolean is(String word, byte[] in, int start, int end, int ignoredCase) {
        if (end - start < word.length()) {
            return false;
        }
        for (int i = 0; i < word.length(); i++) {
            if ((in[start + i] | ignoredCase) != word.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** {@return the value of a text that starts with a digit; NaN if it is malformed} */
    private static double number(byte[] in, int start, int end) {
        long digits = 0;
        int digitCount = 0;
        int exponent = 0;
        boolean cut = false;
        int shift = 0; // by which each digit reduces the decimal exponent: 1 after the point
        int i = start;
        for (; i < end; i++) {
            int digit = in[i] - '0';
            if (!isDigit(in[i])) {
                if (in[i] != '.' || shift == 1 || i + 1 == end || !isDigit(in[i + 1])) {
                    break;
                }
                shift = 1;
            } else if (digitCount < MAX_DIGITS) {
                digits = digits * 10 + digit;
                digitCount += digits == 0 ? 0 : 1;
                exponent -= shift;
            } else {
                cut |= digit != 0;
                exponent += 1 - shift;
            }
        }
        int written = i == end ? 0 : exponent(in, i, end);
        if (written == NO_EXPONENT) {
            return Double.NaN;
        }
        double value = nearest(digits, exponent + written);
        if (cut && value != nearest(digits + 1, exponent + written)) {
            return Double.parseDouble(new String(in, start, end - start, StandardCharsets.US_ASCII));
        }
        return value;
    }

    /** {@return the exponent in a text that starts with its letter, or {@link #NO_EXPONENT}} */
    private static int exponent(byte[] in, int start, int end) {
        byte sign = start + 1 < end ? in[start + 1] : 0;
        int first = sign == '-' || sign == '+' ? start + 2 : start + 1;
        int written = 0;
        int i = first;
        for (; i < end && isDigit(in[i]); i++) {
            written = (int) Math.min(EXPONENT_CAP, written * 10L + in[i] - '0');
        }
        boolean isValid = (in[start] | ' ') == 'e' && i > first && i == end;
        return isValid ? (sign == '-' ? -written : written) : NO_EXPONENT;
    }

    private static boolean isDigit(byte b) {
        return b >= '0' && b <= '9';
    }

    /** The double nearest to {@code digits} (unsigned) times ten to the power of {@code power}. */
    private static double nearest(long digits, int power) {
        if (digits == 0 || power < MIN_POWER) {
            return 0;
        }
        if (power > MAX_POWER) {
            return Double.POSITIVE_INFINITY;
        }
        int zeros = Long.numberOfLeadingZeros(digits);
        long w = digits << zeros;
        long upper = Math.unsignedMultiplyHigh(w, Powers.HIGH[power - MIN_POWER]);
        long lower = w * Powers.HIGH[power - MIN_POWER];
        if ((upper & 0x1ff) == 0x1ff) {
            // Only then can the lower half of the power change the 55 bits that count.
            long more = Math.unsignedMultiplyHigh(w, Powers.LOW[power - MIN_POWER]);
            lower += more;
            upper += Long.compareUnsigned(lower, more) < 0 ? 1 : 0;
        }
        return rounded(upper, lower, power, zeros);
    }

    private static double rounded(long upper, long lower, int power, int zeros) {
        int top = (int) (upper >>> 63);
        long mantissa = upper >>> (top + 9);
        // floor(power * log2(10)) + 63, biased
        int binary = ((217706 * power) >> 16) + 63 + top - zeros + 1023;
        if (binary <= 0) {
            if (binary <= -63) {
                return 0;
            }
            mantissa >>>= 1 - binary;
            // A carry into bit 52 is the exponent of the smallest normal number.
            return Double.longBitsToDouble((mantissa + (mantissa & 1)) >>> 1);
        }
        boolean tie = Long.compareUnsigned(lower, 1) <= 0 && power >= -4 && power <= 23 && (mantissa & 3) == 1;
        if (tie && mantissa << (top + 9) == upper) {
            mantissa &= ~1L;
        }
        mantissa = (mantissa + (mantissa & 1)) >>> 1;
        if (mantissa == 1L << 53) {
            mantissa = 1L << 52;
            binary++;
        }
        return binary >= 0x7ff
                ? Double.POSITIVE_INFINITY
                : Double.longBitsToDouble((long) binary << 52 | (mantissa & ~(1L << 52)));
    }

    /** The 128 leading bits of every power of five that a double may need, rounded down for positive and up for negative powers. */
    private static final class Powers {
        static final long[] HIGH = new long[MAX_POWER - MIN_POWER + 1];
        static final long[] LOW = new long[HIGH.length];

        static {
            BigInteger five = BigInteger.ONE;
            for (int power = 0; power <= -MIN_POWER; power++) {
                if (power <= MAX_POWER) {
                    set(power, leading(five));
                }
                if (power > 0) {
                    int bits = power <= 27 ? five.bitLength() + 127 : 2 * five.bitLength() + 128;
                    set(
                            -power,
                            leading(BigInteger.ONE.shiftLeft(bits).divide(five).add(BigInteger.ONE)));
                }
                five = five.multiply(BigInteger.valueOf(5));
            }
        }

        private static BigInteger leading(BigInteger number) {
            return number.shiftRight(number.bitLength() - 128);
        }

        private static void set(int power, BigInteger bits) {
            HIGH[power - MIN_POWER] = bits.shiftRight(64).longValue();
            LOW[power - MIN_POWER] = bits.longValue();
        }
    }
}
