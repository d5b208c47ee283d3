package io.clusterwire.testing;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.function.Consumer;

/** Checks that memory is linear in the input. Under the fuzzer, it checks time too: a build must pass on any machine. */
public final class Cost {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int LONG = 1 << 17;
    /** Much more than a linear reader needs for {@link #LONG} bytes, but less than a quadratic one needs. */
    private static final long LIMIT_NANOS = 1_000_000_000;

    private static final int SPARE_BYTES = 1 << 16;
    private static final int SAMPLE = 256;

    private Cost() {}

    /**
     * Reads an input, and one in 256 inputs also repeated up to 128 KiB.
     *
     * @param input the bytes to read
     * @param bytesPerByte how many bytes of memory may be allocated for a byte of input, beyond a fixed amount
     * @param read reads a whole input; it must not throw an exception
     * @throws AssertionError if reading allocates more, or takes more than a second of CPU time under the fuzzer
     */
    public static void assertLinear(byte[] input, int bytesPerByte, Consumer<byte[]> read) {
        assertMemory(input, bytesPerByte, read);
        if (input.length == 0 || Arrays.hashCode(input) % SAMPLE != 0) {
            return;
        }
        byte[] repeated = new byte[Math.max(1, LONG / input.length) * input.length];
        for (int i = 0; i < repeated.length; i += input.length) {
            System.arraycopy(input, 0, repeated, i, input.length);
        }
        long start = THREADS.getCurrentThreadCpuTime();
        assertMemory(repeated, bytesPerByte, read);
        long nanos = THREADS.getCurrentThreadCpuTime() - start;
        if (Fuzzer.isFuzzing() && nanos > LIMIT_NANOS) {
            throw new AssertionError(nanos + " ns for the input repeated to " + repeated.length + " bytes");
        }
    }

    private static void assertMemory(byte[] input, int bytesPerByte, Consumer<byte[]> read) {
        long allocated = Allocation.bytesOf(() -> read.accept(input));
        long limit = SPARE_BYTES + (long) bytesPerByte * input.length;
        if (allocated > limit) {
            throw new AssertionError(
                    allocated + " bytes allocated for " + input.length + " bytes (expected: at most " + limit + ")");
        }
    }
}
