package io.clusterwire.simulation;

import static io.clusterwire.simulation.TwoClusters.NODE_TIMEOUT;
import static io.clusterwire.simulation.TwoClusters.SIZE;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two clusters stay apart while their nodes take over each other's addresses. The search has the same properties for
 * its seeds as {@link RandomFaultsTest}.
 *
 * <p>The clusters must exchange no members and no epochs, and both must recover.
 */
class ReusedAddressesTest {
    private static final long FIRST = Long.getLong("simulation.first", 0);
    private static final long SEEDS = Long.getLong("simulation.seeds", 10);
    private static final int FAULTS_FROM = 4000;
    private static final int FAULTS_TO = 30_000;

    /** Each release at which a rule changes. */
    static final List<String> RELEASES = List.of(
            "redis-6.2.6",
            "redis-7.0.15",
            "redis-7.2.8",
            "redis-8.0.0",
            "valkey-7.2.5",
            "valkey-8.0.1",
            "valkey-8.1.0",
            "valkey-9.0.0",
            "valkey-9.1.0",
            "valkey-9.2.0");

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldStayApartLongAfterAPrimaryHasFailed(int side) {
        TwoClusters clusters = new TwoClusters(1, "valkey-9.1.0", "valkey-9.1.0");
        clusters.run(List.of(clusters.reuseAddress(side, 0, 1, 4000, 12_000, 16_000)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-7.0.15", "valkey-9.1.0"})
    void shouldReplaceAPrimaryWhoseAddressIsReusedAtOnce(String release) {
        TwoClusters clusters = new TwoClusters(1, release, release);
        Fault reuse = clusters.reuseAddress(0, 0, 1, 4000, 4100, 4200);
        clusters.run(List.of(Fault.of("lose node 0, whose address is reused", reuse.start(), reuse.begin())));
    }

    /** Even seeds give both clusters the same release. Odd seeds draw the release of the second cluster. */
    @Tag("long")
    @ParameterizedTest
    @FieldSource("RELEASES")
    void shouldStayApartUnderRandomFaults(String release) {
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            String second = seed % 2 == 0 ? release : RELEASES.get((int) (Seeds.mix(seed, 7) % RELEASES.size()));
            TwoClusters clusters = new TwoClusters(seed, release, second);
            List<Fault> faults = new ArrayList<>(Fault.draw(seed, SIZE, NODE_TIMEOUT, FAULTS_FROM, FAULTS_TO));
            faults.add(drawReuse(clusters, 0, Seeds.mix(seed, 8)));
            faults.add(drawReuse(clusters, 1, Seeds.mix(seed, 9)));
            clusters.run(faults);
        }
    }

    /** The address is reused at any time from the stop of a node until well after its failure is agreed. */
    private static Fault drawReuse(TwoClusters clusters, int side, long seed) {
        int stopped = (int) (Seeds.mix(seed, 0) % SIZE);
        int successor = (int) (Seeds.mix(seed, 1) % SIZE);
        long start = FAULTS_FROM + Seeds.mix(seed, 2) % (FAULTS_TO - FAULTS_FROM);
        long reuse = start + Seeds.mix(seed, 3) % (4 * NODE_TIMEOUT);
        long end = reuse + 1 + Seeds.mix(seed, 4) % (4 * NODE_TIMEOUT);
        return clusters.reuseAddress(side, stopped, successor, start, reuse, end);
    }
}
