package io.clusterwire.benchmarks;

import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.TestCluster;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** How long a test waits for three primaries with a replica each. Each operation gets a new cluster. */
@NullMarked
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1, timeUnit = TimeUnit.SECONDS)
@Measurement(iterations = 10, time = 1, timeUnit = TimeUnit.SECONDS)
@SuppressWarnings("NullAway.Init") // JMH calls the setup.
public class TestKitBenchmark {
    /** The file of a server program, or {@code java}. */
    @Param("java")
    public String server = "java";

    @Param({"start", "reset", "resetAfterKill"})
    public String operation = "start";

    private ClusterBuilder builder;
    private TestCluster cluster;

    @Setup(Level.Iteration)
    public void prepare() {
        builder = server.equals("java")
                ? TestCluster.builder()
                : TestCluster.builder().servers(Path.of(server));
        if (!operation.equals("start")) {
            cluster = builder.start();
            cluster.primaryOf("key").text("SET", "key", "value");
        }
        if (operation.equals("resetAfterKill")) {
            cluster.primaryOf("key").kill();
        }
    }

    @Benchmark
    public void clusterwire() {
        if (operation.equals("start")) {
            cluster = builder.start();
        } else {
            cluster.reset();
        }
    }

    @TearDown(Level.Iteration)
    public void close() {
        cluster.close();
    }
}
