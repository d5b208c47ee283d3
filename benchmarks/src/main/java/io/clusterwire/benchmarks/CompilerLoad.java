package io.clusterwire.benchmarks;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.NullMarked;

/** How busy the JIT compiler of this JVM is. A warm-up of fixed length ends too early on a slow machine. */
@NullMarked
public final class CompilerLoad {
    private static final CompilationMXBean COMPILER = ManagementFactory.getCompilationMXBean();

    private final long startNanos = System.nanoTime();
    private final long startMillis = COMPILER.getTotalCompilationTime();

    /** {@return the time of the compilations that have ended since this object was created, in percent of that span} */
    public long percent() {
        return 100_000_000 * (COMPILER.getTotalCompilationTime() - startMillis) / (System.nanoTime() - startNanos + 1);
    }
}
