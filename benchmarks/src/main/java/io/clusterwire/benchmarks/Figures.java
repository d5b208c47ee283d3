package io.clusterwire.benchmarks;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Prints measured figures with two significant digits, because a third differs from run to run. */
@NullMarked
public final class Figures {
    private Figures() {}

    /** {@return a figure such as 0.94, 2.0 or 1,400} */
    public static String of(double value) {
        if (value == 0 || !Double.isFinite(value)) {
            return value == 0 ? "0" : Double.toString(value);
        }
        BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(2));
        return String.format(
                Locale.ROOT, "%,." + Math.max(0, rounded.scale() + 2 - rounded.precision()) + "f", rounded);
    }

    /** {@return the error of a value, rounded up to the value's last digit, and to at most two significant digits} */
    public static String error(double value, double error) {
        if (value == 0 || !Double.isFinite(value) || !Double.isFinite(error)) {
            return of(error);
        }
        BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(2));
        BigDecimal shown = BigDecimal.valueOf(error)
                .round(MathContext.DECIMAL32) // 0.4000000000000001 must not become 0.5.
                .setScale(rounded.scale() + 2 - rounded.precision(), RoundingMode.CEILING)
                .round(new MathContext(2, RoundingMode.CEILING));
        return String.format(Locale.ROOT, "%,." + Math.max(0, shown.scale()) + "f", shown);
    }

    /** {@return a number of bytes, without a fraction} */
    public static String bytes(double value) {
        return value < 10 ? Long.toString(Math.round(value)) : of(value);
    }

    /** {@return the median of sorted samples, and their range in parentheses} */
    public static String medianAndRange(double[] sorted) {
        return of(sorted[sorted.length / 2]) + " (" + of(sorted[0]) + " to " + of(sorted[sorted.length - 1]) + ")";
    }
}
