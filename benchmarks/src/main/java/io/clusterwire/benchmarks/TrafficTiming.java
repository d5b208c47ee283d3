package io.clusterwire.benchmarks;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures all kinds of traffic in one JVM, as they occur in an application. Before the first measurement, every
 * library has done every kind of work, so the compiler cannot specialize its code for one input.
 */
@NullMarked
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@OperationsPerInvocation(TrafficTiming.BATCH)
@Warmup(iterations = 1, time = 25, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 4, time = 25, timeUnit = TimeUnit.MILLISECONDS)
@Fork(0)
public abstract class TrafficTiming {
    /** Replies or commands in one call of a benchmark method. */
    static final int BATCH = 16;

    private static final int ROUNDS = 100;
    private static final long SLICE_NANOS = 2_000_000;

    private static final int QUIET_PERCENT = 5;

    private static boolean isWarm;

    /** The mix of {@link TrafficBuffers}. Give each mix a JVM of its own, as {@code quick.sh} does. */
    @Param({"direct", "client"})
    public String buffer = "client";

    /** Creates the input of one kind of work. */
    abstract void prepare(String work);

    abstract String kind();

    /** Makes the next call of any method start with the first reply or command. */
    abstract void rewind();

    private record Work(TrafficTiming state, Method method) {}

    @Setup
    public void warmUpAndPrepare() throws Exception {
        if (!isWarm) {
            warmUp();
            isWarm = true;
        }
        prepare(kind());
    }

    private void warmUp() throws Exception {
        List<Work> all = new ArrayList<>();
        for (Class<? extends TrafficTiming> type : List.of(
                ReadTrafficBenchmark.class,
                WriteTrafficBenchmark.class,
                ReadRequestTrafficBenchmark.class,
                WriteReplyTrafficBenchmark.class)) {
            for (String kind : choices(type, "kind")) {
                TrafficTiming state = type.getConstructor().newInstance();
                state.buffer = buffer;
                state.prepare(kind);
                for (Method method : type.getMethods()) {
                    if (method.isAnnotationPresent(Benchmark.class)) {
                        all.add(new Work(state, method));
                    }
                }
            }
        }
        for (int round = 1; round <= ROUNDS; round++) {
            // The first slices are short, so that the profiles have seen every kind when the compiler starts.
            run(all, SLICE_NANOS * round / ROUNDS);
        }
        for (int round = 0; round < ROUNDS; round++) {
            CompilerLoad compiler = new CompilerLoad();
            run(all, 5 * SLICE_NANOS);
            if (compiler.percent() < QUIET_PERCENT) {
                return;
            }
        }
    }

    private static void run(List<Work> all, long sliceNanos) throws ReflectiveOperationException {
        for (Work work : all) {
            long end = System.nanoTime() + sliceNanos;
            do {
                work.method.invoke(work.state);
            } while (System.nanoTime() < end);
        }
    }

    static String[] choices(Class<?> type, String parameter) throws NoSuchFieldException {
        return type.getField(parameter).getAnnotation(Param.class).value();
    }
}
