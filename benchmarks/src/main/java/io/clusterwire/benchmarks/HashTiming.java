package io.clusterwire.benchmarks;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Warmup;

/**
 * How JMH measures hashing. The speed of its few methods differs more between JVMs than between iterations. With {@code -Xbatch}, an iteration waits for the compiler, so the short
 * warm-up also ends with compiled code on a slow machine.
 */
@NullMarked
@Warmup(iterations = 4, time = 200, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 5, time = 100, timeUnit = TimeUnit.MILLISECONDS)
@Fork(value = 3, jvmArgs = "-Xbatch")
public abstract class HashTiming extends Timing {}
