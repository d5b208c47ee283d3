package io.clusterwire.cli.simulate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.clusterwire.cli.console.ExitStatus;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.testing.Repetitions;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code nodes check} counts, {@code simulate} runs the protocol: both must name the same hosts and zones as fatal. */
class FatalLossProperties {
    private static final int SEEDS = Integer.getInteger("loss.seeds", Repetitions.of(12));
    private static final Set<String> FATAL = Set.of(
            Finding.SHARD_ON_ONE_HOST,
            Finding.QUORUM_ON_ONE_HOST,
            Finding.SHARD_IN_ONE_ZONE,
            Finding.QUORUM_IN_ONE_ZONE);

    @Test
    void shouldAgreeOnWhichLossesAreFatal() {
        Set<Boolean> outcomes = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Set<String> places = new TreeSet<>();
            String dump = cluster(new Random(31L * seed), places);
            Set<String> fatal = fatalPlaces(dump);
            for (String place : places) {
                String what = place.startsWith("z") ? "zone:" + place : place;
                CliRun run = CliRun.with(
                        dump.getBytes(UTF_8),
                        "simulate",
                        "--runs",
                        "1",
                        "--node-timeout",
                        "2000",
                        "--seed",
                        String.valueOf(seed),
                        "--fail",
                        what);

                assertThat(run.status())
                        .as("seed %d, %s of%n%s%s%s", seed, what, dump, run.out(), run.err())
                        .isEqualTo(fatal.contains(place) ? ExitStatus.FINDINGS : ExitStatus.OK);
                outcomes.add(fatal.contains(place));
            }
        }
        assertThat(outcomes).containsExactlyInAnyOrder(true, false);
    }

    private static Set<String> fatalPlaces(String dump) {
        JsonNode report = new ObjectMapper()
                .readTree(CliRun.with(dump.getBytes(UTF_8), "nodes", "check", "--format", "json")
                        .out());
        return report.findParents("code").stream()
                .filter(finding -> FATAL.contains(finding.get("code").asString()))
                .map(finding -> finding.get("details").get(Finding.DETAIL_PLACE).asString())
                .collect(Collectors.toSet());
    }

    /** Three to five shards on two to five hosts. A second replica may have failed, or have no copy. */
    private static String cluster(Random random, Set<String> places) {
        int shards = 3 + random.nextInt(3);
        int hosts = 2 + random.nextInt(4);
        int size = 2 * shards + random.nextInt(shards + 1);
        StringBuilder nodes = new StringBuilder();
        StringBuilder replies = new StringBuilder();
        for (int i = 0; i < size; i++) {
            int host = i < 2 ? i : random.nextInt(hosts);
            int shard = i % shards;
            int defect = i < 2 * shards ? -1 : random.nextInt(4);
            String address = "10.0.0." + (host + 1) + ":" + (7000 + i);
            String role = i < shards ? "master -" : (defect == 0 ? "slave,fail " : "slave ") + id(shard);
            String slots = i < shards ? " " + 16384 * i / shards + "-" + (16384 * (i + 1) / shards - 1) : "";
            nodes.append(id(i) + " " + address + "@" + (17000 + i) + ",,availability-zone=z" + host % 3
                    + (i == 0 ? " myself," : " ") + role + " 0 0 " + (shard + 1) + " connected" + slots + "\n");
            replies.append(defect == 1 ? address + "> info replication\nrole:slave\nmaster_link_status:down\n" : "");
            places.addAll(List.of("10.0.0." + (host + 1), "z" + host % 3));
        }
        return nodes.append(replies).toString();
    }

    private static String id(int number) {
        return Integer.toHexString(number + 1).repeat(40);
    }
}
