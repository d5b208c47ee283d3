package io.clusterwire.cli.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.clusterwire.cli.console.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Replies of Kvrocks 2.14: three primaries, of which one has a replica. The dump is of format 3. */
class KvrocksTest {
    private static final String FOLDER = "src/test/resources/io/clusterwire/cli/nodes/kvrocks/";

    @ParameterizedTest
    @ValueSource(strings = {"nodes", "nodes-resp3", "nodes-replica", "nodes-imported", "nodes-migrated", "slots"})
    void shouldReadEveryListingAndFindOnlyTheMissingReplicas(String name) throws IOException {
        JsonNode report = check(Files.readAllBytes(Path.of(FOLDER, name + ".bin")));

        assertThat(report.get("problems")).isEmpty();
        assertThat(report.at("/summary/slotsNotServed").asInt(-1)).isZero();
        assertThat(report.findValuesAsString("code")).containsOnly("no-replica", "loopback-address");
    }

    @ParameterizedTest
    @ValueSource(strings = {"info", "info-migrated"})
    void shouldReadClusterInfo(String name) throws IOException {
        JsonNode report = check(Files.readAllBytes(Path.of(FOLDER, name + ".bin")));

        assertThat(report.get("problems")).isEmpty();
        assertThat(report.at("/summary/state").asString()).isEqualTo("ok");
    }

    @Test
    void shouldReportAMigratingRange() throws IOException {
        JsonNode report = check(Files.readAllBytes(Path.of(FOLDER, "nodes-migrating.bin")));

        assertThat(report.findValuesAsString("code")).contains("open-slot");
        assertThat(report.findValuesAsString("slots")).contains("0-2000");
    }

    @Test
    void shouldReadEveryLineOfADumpOfFormat3() throws IOException {
        JsonNode report = check(Files.readAllBytes(Path.of(FOLDER, "collect-healthy.txt")));

        assertThat(report.get("problems")).isEmpty();
        assertThat(report.findValuesAsString("code")).containsOnly("no-replica", "loopback-address", "not-checked");
    }

    @Test
    void shouldCountTheKeysBetweenTheOtherFieldsOfInfoKeyspace() throws IOException {
        String dump = Files.readString(Path.of(FOLDER, "collect-healthy.txt")).replaceFirst("keys=0", "keys=7");

        assertThat(check(dump.getBytes(UTF_8)).findValuesAsString("message"))
                .anyMatch(message -> message.contains("has no keys: its primary has 7 keys."));
    }

    @ParameterizedTest
    @CsvSource({"shards.bin, ERR CLUSTER command", "nodes.conf, version 1"})
    void shouldSayWhatToCollectInsteadOfOtherText(String file, String found) {
        CliRun run = CliRun.of("nodes", "check", FOLDER + file);

        assertThat(run.status()).isEqualTo(ExitStatus.UNREADABLE);
        assertThat(run.err()).contains(found, "clusterwire nodes collect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hello", "hello-resp3-disabled"})
    void shouldDecodeTheGreeting(String name) {
        CliRun run = CliRun.of("resp", FOLDER + name + ".bin");

        assertThat(run.status()).as(run.err()).isZero();
        assertThat(run.out()).contains("4.0.0", "modules");
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void shouldCollectAHealthyClusterAsOk(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("cli"), """
            port=$4
            shift 4
            case $* in
                'CLUSTER NODES') sed "/:$port@/s/@1[12] /&myself,/" <<END
            aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa h:1@11 master - 1798514646822 1798514646823 1 connected 0-16383
            bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb h:2@12 slave aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa \
            1798514646822 1798514646823 1 connected
            END
                    ;;
                'CLUSTER INFO') echo cluster_state:ok ;;
                *replication) if [ "$port" = 1 ]; then echo role:master; else echo role:slave; fi ;;
                *keyspace) printf '%s\\n' '# Keyspace' last_dbsize_scan_timestamp:0 db0:keys=0 used_percent:0% ;;
                *memory) printf '%s\\n' '# Memory' used_memory_rss:37261312 used_memory_startup:33267712 ;;
                *persistence) echo loading:0 ;;
                *) echo ;;
            esac
            """);
        String script = CliRun.of("nodes", "collect", "h:1", "--cli", "sh cli").out();
        Process collect = new ProcessBuilder("sh", "-c", script)
                .directory(folder.toFile())
                .start();

        JsonNode report = check(collect.getInputStream().readAllBytes());

        assertThat(report.get("problems")).isEmpty();
        assertThat(report.at("/summary/views").asInt()).isEqualTo(2);
        assertThat(report.at("/summary/state").asString()).as(report.toString()).isEqualTo("ok");
        assertThat(report.toString()).doesNotContain("memory");
    }

    private static JsonNode check(byte[] text) {
        CliRun run = CliRun.with(text, "nodes", "check", "--format", "json");
        assertThat(run.status()).as(run.out() + run.err()).isEqualTo(run.out().contains("\"unknown\"") ? 3 : 0);
        return new ObjectMapper().readTree(run.out());
    }
}
