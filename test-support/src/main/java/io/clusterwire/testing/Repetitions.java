package io.clusterwire.testing;

/** Scales the tests that are slow only because they repeat their work. */
public final class Repetitions {
    private static final int DIVISOR = Boolean.getBoolean("test.short") ? 10 : 1;

    private Repetitions() {}

    /** {@return {@code full}, or a tenth of it in the short build} */
    public static int of(int full) {
        return Math.max(1, full / DIVISOR);
    }
}
