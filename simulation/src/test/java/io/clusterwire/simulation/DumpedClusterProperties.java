package io.clusterwire.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.testing.Repetitions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first loss of a trial hits the cluster that the dump shows, in any order of its lines. */
class DumpedClusterProperties {
    private static final int SEEDS = Integer.getInteger("dump.seeds", Repetitions.of(100));
    private static final List<String> FLAGS = List.of("slave", "slave", "slave", "slave,fail", "slave,fail?");
    private static final List<ServerVersion> RELEASES =
            List.of(ServerVersion.redis(7, 0, 15), ServerVersion.valkey(9, 1, 0));

    @Test
    void shouldSurviveTheLossOfAPrimaryOnlyWithAReplicaOfTheDump() {
        Set<Boolean> verdicts = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(Seeds.mix(seed));
            int shards = 3 + random.nextInt(2);
            List<String> lines = primaries(shards);
            for (int left = 2 + random.nextInt(2 * shards); left > 0; left--) {
                lines.add(replica(lines.size(), FLAGS.get(random.nextInt(FLAGS.size())), random.nextInt(shards)));
            }
            boolean hasReplica = lines.stream().anyMatch(line -> line.contains(" slave " + id(0)));
            verdicts.add(hasReplica);
            for (int order = 0; order < 2; order++) {
                Collections.shuffle(lines, random);
                ClusterView view = parse(lines);
                Simulation simulation =
                        Simulation.of(view).seed(seed).nodeTimeout(5000).release(RELEASES.get(seed % 2));
                String context = "seed " + seed + "\n" + String.join("", lines);

                FailureReport report = FailureTrial.run(simulation, List.of(cluster -> {
                    for (SimulatedNode node : cluster.nodes()) {
                        assertThat(node.state().primary())
                                .as(context)
                                .isEqualTo(view.nodes().get(node.index()).primaryId());
                    }
                    return Set.of(lines.indexOf(primaries(shards).get(0)));
                }));

                assertThat(report.isRecovered()).as(context).isEqualTo(hasReplica);
            }
        }
        assertThat(verdicts).containsExactlyInAnyOrder(true, false);
    }

    @Test
    void shouldGiveNoReplicaToTheSuccessorOfASuspectedPrimary() {
        List<String> lines = primaries(3);
        lines.set(0, lines.get(0).replace("master", "master,fail?"));
        for (int primary : new int[] {0, 1, 2, 2}) {
            lines.add(replica(lines.size(), "slave", primary));
        }
        for (int seed = 0; seed < 3; seed++) {
            FailureReport report =
                    FailureTrial.run(Simulation.of(parse(lines)).seed(seed), List.of(cluster -> Set.of(3)));

            assertThat(report.slotsDown()).hasToString("0-5460");
        }
    }

    @Test
    void shouldKeepMigrationOffAtRestartedReplicas() {
        List<String> lines = primaries(3);
        for (int primary : new int[] {1, 1, 2, 2}) {
            lines.add(replica(lines.size(), "slave", primary));
        }
        lines.add(replica(lines.size(), "slave,fail", 0));

        FailureReport report = FailureTrial.run(
                Simulation.of(parse(lines)),
                List.of(
                        cluster -> {
                            for (int replica : new int[] {3, 4}) {
                                cluster.stop(replica);
                                cluster.start(replica);
                            }
                            return Set.of(6);
                        },
                        cluster -> Set.of(0)));

        assertThat(report.slotsDown()).hasToString("0-5460");
    }

    /** Each row has further replicas in the order of their ids, with the number of their primary. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2 slave,fail; 2 slave; 2 slave | false
        2 slave; 2 slave,fail; 2 slave | true
        1 slave,fail; 2 slave; 2 slave | true
        1 slave,fail; 2 slave; 2 slave; 1 slave | false
        """)
    void shouldMoveNoReplicaIfTheSmallestIdOfTheLargestShardsIsDown(String replicas, boolean recovers) {
        List<String> lines = primaries(3);
        for (String replica : ("0 slave; 1 slave; " + replicas).split("; ", -1)) {
            lines.add(replica(lines.size(), replica.substring(2), replica.charAt(0) - '0'));
        }
        // The replicas of the row get the smallest ids.
        lines.replaceAll(line -> line.replace(id(3), id(13)).replace(id(4), id(14)));

        assertThat(recovers(lines, 1, Set.of(0), Set.of(3))).isEqualTo(recovers);
    }

    @Test
    void shouldBeBlockedByASpareReplicaThatFailsInTheTrial() {
        List<String> lines = withReplicasOf(2, 2, 2, 0, 1);

        assertThat(recovers(lines, 1, Set.of(3, 6), Set.of(0))).isFalse();
        assertThat(recovers(lines, 1, Set.of(4, 6), Set.of(0))).isTrue();
    }

    @Test
    void shouldGiveOneSpareReplicaToEitherOfTwoPrimaries() {
        List<String> lines = withReplicasOf(0, 1, 2, 2);
        Set<Boolean> verdicts = new HashSet<>();
        for (int seed = 0; seed < 8; seed++) {
            boolean first = recovers(lines, seed, Set.of(3, 4), Set.of(0));
            verdicts.add(first);

            assertThat(recovers(lines, seed, Set.of(3, 4), Set.of(1))).isNotEqualTo(first);
        }
        assertThat(verdicts).containsExactlyInAnyOrder(true, false);
    }

    @Test
    void shouldGiveTwoSpareReplicasToTwoPrimaries() {
        List<String> lines = withReplicasOf(0, 1, 2, 2, 2);
        for (int primary = 0; primary < 3; primary++) {
            assertThat(recovers(lines, 1, Set.of(3, 4), Set.of(primary))).isTrue();
        }
    }

    private static boolean recovers(List<String> lines, long seed, Set<Integer> first, Set<Integer> second) {
        Simulation simulation = Simulation.of(parse(lines)).seed(seed).nodeTimeout(3000);
        return FailureTrial.run(simulation, List.of(cluster -> first, cluster -> second))
                .isRecovered();
    }

    private static List<String> withReplicasOf(int... primaries) {
        List<String> lines = primaries(3);
        for (int primary : primaries) {
            lines.add(replica(lines.size(), "slave", primary));
        }
        return lines;
    }

    private static ClusterView parse(List<String> lines) {
        return NodesTextReader.NODES_CONF.parse(
                String.join("", lines).replace(" 10.0.0.1:6379@16379 ", " 10.0.0.1:6379@16379 myself,"));
    }

    private static List<String> primaries(int count) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String slots = 16_384 * i / count + "-" + (16_384 * (i + 1) / count - 1);
            lines.add(id(i) + " 10.0.0." + i + ":6379@16379 master - 0 0 " + (i + 1) + " connected " + slots + "\n");
        }
        return lines;
    }

    private static String replica(int number, String flags, int primary) {
        return id(number) + " 10.0.0." + number + ":6379@16379 " + flags + " " + id(primary) + " 0 0 0 connected\n";
    }

    private static String id(int number) {
        return Integer.toHexString(number + 1).repeat(40);
    }
}
