package io.clusterwire.resp;

import io.clusterwire.resp.internal.DoublePrinter;
import io.clusterwire.resp.internal.IntegerPrinter;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** An integer, a double, a boolean or a null. Immutable. Doubles are equal if their bits are equal; all NaNs are equal. */
public final class RespScalar implements RespValue, Comparable<RespScalar> {
    /** The null of RESP3, {@code _}. */
    public static final RespScalar NULL = new RespScalar(RespType.NULL, 0);

    /** The null of RESP2 in place of a string, {@code $-1}. */
    public static final RespScalar NULL_BULK_STRING = new RespScalar(RespType.NULL_BULK_STRING, 0);

    /** The null of RESP2 in place of an array, {@code *-1}. */
    public static final RespScalar NULL_ARRAY = new RespScalar(RespType.NULL_ARRAY, 0);

    /** {@code #t}. */
    public static final RespScalar TRUE = new RespScalar(RespType.BOOLEAN, 1);

    /** {@code #f}. */
    public static final RespScalar FALSE = new RespScalar(RespType.BOOLEAN, 0);

    /** The type, or for a double that a decoder will get, the {@code byte[]} of its text. */
    private final Object form;

    private final long bits;

    private RespScalar(Object form, long bits) {
        this.form = form;
        this.bits = bits;
    }

    /**
     * {@return an integer}
     *
     * @param value its value
     */
    public static RespScalar of(long value) {
        return new RespScalar(RespType.INTEGER, value);
    }

    /**
     * {@return a double}
     *
     * @param value its value
     */
    public static RespScalar of(double value) {
        return new RespScalar(RespType.DOUBLE, Double.doubleToLongBits(value));
    }

    /**
     * {@return a boolean}
     *
     * @param value its value
     */
    public static RespScalar of(boolean value) {
        return value ? TRUE : FALSE;
    }

    /**
     * {@return a double that keeps its text} Servers before 7.2 print other digits than we do, and a decoder of strings
     * gives theirs.
     */
    static RespScalar spelled(double value, byte[] text) {
        return new RespScalar(text, Double.doubleToLongBits(value));
    }

    /** {@return the text of a double, which must not be changed} */
    byte[] spelling() {
        if (form instanceof byte[] text) {
            return text;
        }
        byte[] text = new byte[DoublePrinter.MAX_LENGTH + IntegerPrinter.MAX_HEADER_LENGTH];
        return Arrays.copyOf(text, DoublePrinter.print(doubleValue(), text, 0));
    }

    @Override
    public RespType type() {
        return form instanceof RespType type ? type : RespType.DOUBLE;
    }

    @Override
    public long longValue() {
        return bitsOf(RespType.INTEGER);
    }

    /**
     * {@return the value of a double}
     *
     * @throws IllegalStateException if the type is another
     */
    public double doubleValue() {
        return Double.longBitsToDouble(bitsOf(RespType.DOUBLE));
    }

    /**
     * {@return the value of a boolean}
     *
     * @throws IllegalStateException if the type is another
     */
    public boolean booleanValue() {
        return bitsOf(RespType.BOOLEAN) != 0;
    }

    private long bitsOf(RespType expected) {
        if (type() != expected) {
            throw new IllegalStateException("is " + type() + " (expected: " + expected + ")");
        }
        return bits;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RespScalar that && type() == that.type() && bits == that.bits;
    }

    @Override
    public int hashCode() {
        // Never that of a RespText, because a hash table cannot order keys of two classes.
        return (31 * Long.hashCode(bits) + type().wireByte()) | Integer.MIN_VALUE;
    }

    /** Orders scalars by type, and then by value. The order keeps a hash table fast when they have one hash code. */
    @Override
    public int compareTo(RespScalar other) {
        if (type() != other.type()) {
            return type().compareTo(other.type());
        }
        return type() == RespType.DOUBLE
                ? Double.compare(doubleValue(), other.doubleValue())
                : Long.compare(bits, other.bits);
    }

    @Override
    public String toString() {
        return Notation.of(this);
    }
}
