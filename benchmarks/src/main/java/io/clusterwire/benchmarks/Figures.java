package io.clusterwire.benchmarks;

import java.math.BigDecimal;
import java.math.MathContext;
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

    /** {@return a number of bytes, without a fraction} */
    public static String bytes(double value) {
        return value < 10 ? Long.toString(Math.round(value)) : of(value);
    }

    /** {@return the median of sorted samples, and their range in parentheses} */
    public static String medianAndRange(double[] sorted) {
        return of(sorted[sorted.length / 2]) + " (" + of(sorted[0]) + "-" + of(sorted[sorted.length - 1]) + ")";
    }
}
