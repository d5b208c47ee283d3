package io.clusterwire.benchmarks.clients;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/** One way to use a client: each thread repeats a round that sends some commands and waits for all their replies. */
record Load(String client, int threads, int depth, Runnable round) {
    /** @param latencies the duration of each round in nanoseconds, sorted */
    @SuppressWarnings("ArrayRecordComponent") // Millions of values, never compared.
    record Sample(long commands, long cpuNanos, long nanos, long bytes, long[] latencies) {
        double cpuMicros() {
            return cpuNanos / 1e3 / commands;
        }

        Sample without(long foreignCpuNanos) {
            return new Sample(commands, cpuNanos - foreignCpuNanos, nanos, bytes, latencies);
        }

        double bytesOfEach() {
            return (double) bytes / commands;
        }

        double perSecond() {
            return commands * 1e9 / nanos;
        }

        double p99Micros() {
            return latencies[(int) ((99L * latencies.length - 1) / 100)] / 1e3;
        }
    }

    private static final OperatingSystemMXBean SYSTEM =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    /** Returns a load whose round says whether its results were right. */
    static Load checked(String client, int threads, int depth, BooleanSupplier round) {
        return new Load(client, threads, depth, () -> {
            if (!round.getAsBoolean()) {
                throw new IllegalStateException(client + ": wrong reply");
            }
        });
    }

    /** The processor time is that of the whole process, so it includes event loops and garbage collection. */
    Sample measure(ExecutorService pool, long millis) throws InterruptedException, ExecutionException {
        long bytesStart = THREADS.getTotalThreadAllocatedBytes();
        long cpuStart = SYSTEM.getProcessCpuTime();
        long start = System.nanoTime();
        Callable<LongStream> task = () -> repeatUntil(start + millis * 1_000_000);
        List<Future<LongStream>> results = pool.invokeAll(Collections.nCopies(threads, task));
        long nanos = System.nanoTime() - start;
        long cpuNanos = SYSTEM.getProcessCpuTime() - cpuStart;
        long bytes = THREADS.getTotalThreadAllocatedBytes() - bytesStart;
        LongStream.Builder all = LongStream.builder();
        for (Future<LongStream> result : results) {
            result.get().forEach(all);
        }
        long[] latencies = all.build().sorted().toArray();
        return new Sample((long) latencies.length * depth, cpuNanos, nanos, bytes, latencies);
    }

    private LongStream repeatUntil(long end) {
        LongStream.Builder latencies = LongStream.builder();
        long now = System.nanoTime();
        do {
            long before = now;
            round.run();
            now = System.nanoTime();
            latencies.add(now - before);
        } while (now - end < 0);
        return latencies.build();
    }
}
