package io.clusterwire.simulation;

import io.clusterwire.simulation.PodRestarts.Addresses;
import io.clusterwire.simulation.PodRestarts.Scope;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Searches {@link PodRestarts}, with the same system properties for its seeds as {@link RandomFaultsTest}. After
 * restarts at new or exchanged addresses, healthy primaries stay, replicas are elected, members reunite, and clusters
 * stay apart.
 */
class PodRestartsTest {
    private static final long FIRST = Long.getLong("simulation.first", 0);
    private static final long SEEDS = Long.getLong("simulation.seeds", 3);

    static Stream<Arguments> restarts() {
        return Stream.of(Scope.values())
                .flatMap(scope -> Stream.of(Addresses.values())
                        .flatMap(addresses ->
                                Stream.of(false, true).map(loses -> Arguments.of(scope, addresses, loses))));
    }

    private static void search(long seeds, Consumer<PodRestarts> scenario) {
        List<String> releases = ReusedAddressesTest.RELEASES;
        for (long seed = FIRST; seed < FIRST + seeds; seed++) {
            scenario.accept(new PodRestarts(seed, releases.get((int) (9 * seed % releases.size()))));
        }
    }

    @ParameterizedTest
    @MethodSource("restarts")
    void shouldSurviveARestartWithTheAddressOfASeed(Scope scope, Addresses addresses, boolean losesFolders) {
        search(SEEDS, pods -> pods.restart(scope, addresses, losesFolders, false));
    }

    @ParameterizedTest
    @MethodSource("restarts")
    void shouldSurviveTwoRestartsWithTheNameOfASeed(Scope scope, Addresses addresses, boolean losesFolders) {
        search(SEEDS, pods -> {
            pods.restart(scope, addresses, false, true);
            pods.restart(scope, addresses, losesFolders, true);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotFailAPrimaryThatHasMovedMeanwhile(boolean isCutOff) {
        search(5 * SEEDS, pods -> pods.returnAfterAMove(isCutOff));
    }
}
