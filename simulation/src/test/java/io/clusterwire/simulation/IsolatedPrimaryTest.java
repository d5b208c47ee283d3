package io.clusterwire.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ServerVersion;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How often an isolated primary and its successor accept writes at the same time: measured with servers of Redis 7.0.15 in 36 of 82 trials. */
@Tag("long")
class IsolatedPrimaryTest {
    private static final int RUNS = 100;

    @ParameterizedTest
    @CsvSource({"redis-7.0.15, 15000, 25, 55", "redis-7.0.15, 2000, 0, 8", "valkey-9.1.0, 15000, 30, 65"})
    void shouldAcceptWritesBesideItsSuccessorAsOftenAsServersDo(String release, long nodeTimeout, int min, int max) {
        long runs = LongStream.range(0, RUNS)
                .filter(seed -> hasTwoPrimaries(ServerVersion.parse(release), nodeTimeout, seed))
                .count();

        System.out.println(
                release + ", node timeout " + nodeTimeout + ": two primaries in " + runs + " of " + RUNS + " runs");
        assertThat(runs).isBetween((long) min, (long) max);
    }

    private static boolean hasTwoPrimaries(ServerVersion release, long nodeTimeout, long seed) {
        boolean[] found = {false};
        long start = 5000 + nodeTimeout + Seeds.mix(seed) % nodeTimeout;
        Simulation.of(3, 1)
                .seed(seed)
                .release(release)
                .nodeTimeout(nodeTimeout)
                .at(start, "isolate a primary", cluster -> cluster.isolate(0))
                .always("no property, but a look at each event", cluster -> {
                    found[0] |= !cluster.contested().isEmpty();
                    return true;
                })
                .run(start + 3 * nodeTimeout);
        return found[0];
    }
}
