package io.clusterwire.simulation;

import io.clusterwire.nodes.ServerVersion;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Clusters under random faults keep the laws that hold always, and recover afterwards. {@code -Dsimulation.seeds=10000} tries more seeds than the build
 * does; {@code -Dsimulation.first=…} begins at another one.
 *
 * <p>Each epoch must have one winner, with the data of its own shard.
 */
@Tag("long")
class RandomFaultsTest {
    private static final long FIRST = Long.getLong("simulation.first", 0);
    private static final long SEEDS = Long.getLong("simulation.seeds", 30);
    private static final int FAULTS_FROM = 8000;
    private static final int FAULTS_TO = 40_000;

    static Stream<String> releases() {
        return Stream.of("redis-7.0.15", "valkey-8.0.1", "valkey-9.1.0");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void shouldRecoverWithOneReplicaEach(String release) {
        run(release, 3, 1);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void shouldRecoverWithTwoReplicasEach(String release) {
        run(release, 3, 2);
    }

    private static void run(String release, int primaries, int replicas) {
        LongStream.range(FIRST, FIRST + SEEDS)
                .forEach(seed -> Simulation.of(primaries, replicas)
                        .seed(seed)
                        .release(ServerVersion.parse(release))
                        .nodeTimeout(2000)
                        .latency(1, 20)
                        .encodeEach(4)
                        .randomFaults(FAULTS_FROM, FAULTS_TO)
                        .eventually(40_000, "all slots are served", Cluster::isServingAll)
                        .eventually(60_000, "all nodes agree", Cluster::agrees)
                        .run(FAULTS_TO));
    }
}
