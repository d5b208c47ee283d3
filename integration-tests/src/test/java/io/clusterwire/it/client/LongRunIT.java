package io.clusterwire.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.testkit.ClusterExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Random disturbances of a cluster under load, one after the other, for the minutes that the system property {@code live.minutes} says. After each,
 * what the client was told is compared with what the servers hold. The property {@code live.seed} repeats an order.
 */
@EnabledIfSystemProperty(named = "live.minutes", matches = "\\d+", disabledReason = "run it with .ci/long-run MINUTES")
class LongRunIT {
    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(3, 1);

    private static final int LONGEST_SECONDS = 15;

    @Test
    void shouldKeepTheLawsWhateverHappens() throws Exception {
        long seed = Long.getLong("live.seed", System.nanoTime());
        Random random = new Random(seed);
        List<Disturbance> possible = possible();
        long start = System.nanoTime();
        Duration limit = Duration.ofMinutes(Integer.getInteger("live.minutes"));
        long commands = 0;
        for (int number = 1; System.nanoTime() - start < limit.toNanos(); number++) {
            Disturbance disturbance = possible.get(random.nextInt(possible.size()));
            Laws.Result result =
                    Laws.run(LIVE.cluster(), disturbance, Clients.CLUSTERWIRE, 1 + random.nextInt(LONGEST_SECONDS));
            commands += result.commands();
            System.out.printf(
                    "%d s, %d %s: %s; %d commands so far (seed %d)%n",
                    Duration.ofNanos(System.nanoTime() - start).toSeconds(),
                    number,
                    disturbance,
                    result,
                    commands,
                    seed);
            result.assertLawful(disturbance);
        }
        assertThat(commands).isPositive();
    }

    private static List<Disturbance> possible() {
        List<Disturbance> possible = new ArrayList<>();
        String chosen = System.getProperty("live.disturbance", "");
        for (Disturbance disturbance : Disturbance.values()) {
            if ((chosen.isEmpty() || chosen.equals(disturbance.name())) && disturbance.isPossible(LIVE.cluster())) {
                possible.add(disturbance);
            }
        }
        return possible;
    }
}
