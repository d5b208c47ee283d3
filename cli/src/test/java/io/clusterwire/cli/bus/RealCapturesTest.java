package io.clusterwire.cli.bus;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.clusterwire.cli.capture.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class RealCapturesTest {
    private static List<JsonNode> read(String name, String options) {
        return Recording.json(CliRun.with(Recording.REAL.get(name), ("bus --format json" + options).split(" ", -1))
                .out());
    }

    private static Map<String, Long> byType(List<JsonNode> frames) {
        return frames.stream()
                .collect(Collectors.groupingBy(frame -> frame.get("typeName").asString(), Collectors.counting()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"valkey-crash", "valkey-manual", "valkey-freeze", "valkey-mid-frame", "redis-crash"})
    void shouldAgreeWithTheTruth(String folder) {
        JsonNode truth = Recording.json(
                        new String(Recording.REAL.get(folder + "/truth.json"), ISO_8859_1).replace(" (light)", ""))
                .get(0);
        String file = folder + "/" + truth.get("file").asString();
        List<JsonNode> frames = read(file, "");
        assertThat(frames).hasSize(truth.get("frames").asInt());
        assertThat(frames.stream().map(frame -> frame.get("packet").asInt())).isSorted();
        byType(frames)
                .forEach((type, count) -> assertThat(count)
                        .as(type)
                        .isEqualTo(truth.get("framesByType").path(type).asLong()));

        Map<String, JsonNode> events = read(file, " --timeline").stream()
                .collect(Collectors.toMap(event -> event.get("event").asString(), event -> event));
        assertThat(ports(events.get("votes").get("by")))
                .isEqualTo(truth.get("voters").toString());
        JsonNode taken = events.get("slots-taken");
        assertThat(taken.at("/node/address").asString()).isEqualTo("127.0.0.1:" + truth.get("winner"));
        assertThat(taken.at("/other/address").asString()).isEqualTo("127.0.0.1:" + truth.get("oldPrimary"));
        assertThat(taken.get("epoch")).isEqualTo(truth.get("epoch"));
        assertThat(taken.get("slots")).isEqualTo(truth.get("slots"));
        long nanos = Long.parseLong(
                truth.at("/firstFrameOfWinnerAsPrimary/time").asString().replace(".", ""));
        assertThat(Instant.parse(taken.get("time").asString())).isEqualTo(Instant.ofEpochSecond(0, nanos));
        if (truth.get("failed").isEmpty()) {
            assertThat(events)
                    .containsKey("manual-failover")
                    .doesNotContainKeys("silent", "suspected", "fail", "no-vote");
        } else {
            assertThat(events.get("suspected").get("packet")).isEqualTo(truth.at("/firstSuspicion/packet"));
            assertThat(ports(events.get("fail").get("by")))
                    .isEqualTo(truth.get("failSenders").toString());
            assertThat(ports(events.get("silent")))
                    .isEqualTo(ports(events.get("no-vote").get("by")))
                    .isEqualTo(truth.get("failed").toString());
        }
        assertThat(CliRun.with(Recording.REAL.get(file), "bus").status()).isZero();
    }

    private static String ports(JsonNode nodes) {
        return nodes.findValuesAsString("address").stream()
                .map(address -> address.replace("127.0.0.1:", ""))
                .sorted()
                .collect(Collectors.joining(",", "[", "]"));
    }

    @Test
    void shouldPrintTheTimelineOfTheManual() throws IOException {
        CliRun run = CliRun.with(Recording.REAL.get("valkey-crash/bus.pcap"), "bus", "--timeline");
        assertThat(Files.readString(Path.of("../docs/operations/packet-captures.md")))
                .contains("failover.pcap: " + run.out() + "```");
    }

    @Test
    void shouldReadTheStartsOfCutFrames() {
        String file = "valkey-crash/bus-snaplen-256.pcap";
        assertThat(byType(read(file, "")))
                .isEqualTo(Map.of(
                        "PING", 69L, "PONG", 74L, "FAIL", 4L, "FAILOVER_AUTH_REQUEST", 4L, "FAILOVER_AUTH_ACK", 2L));
        CliRun run = CliRun.with(Recording.REAL.get(file), "bus", "--timeline");
        assertThat(run.out())
                .contains("an unidentified node is declared FAIL", "21403 gets 2 votes in epoch 7")
                .doesNotContain("takes");
        assertThat(run.err()).contains("153 packets cut", "-s 0");
        assertThat(run.status()).isEqualTo(1);
    }

    @Test
    void shouldShowSuspicionAndMaskTheSecret() {
        byte[] file = Recording.REAL.get("redis-crash/bus.pcap");
        String secret = read("redis-crash/bus.pcap", " --show-secrets")
                .get(0)
                .at("/ext/1/value")
                .asString();
        assertThat(CliRun.with(file, "bus", "--show-secrets").out())
                .contains("internal-secret " + secret, "fail? 127.0.0.1:21452");
        for (String command : List.of(
                "bus",
                "bus --format json",
                "bus --format json --family valkey --lenient",
                "bus --format hex",
                "bus --format hex --family valkey --lenient")) {
            assertThat(CliRun.with(file, command.split(" ", -1)).out())
                    .contains("(masked)")
                    .doesNotContain(
                            secret.substring(0, 16), HexFormat.of().formatHex(secret.getBytes(ISO_8859_1), 0, 16));
        }
    }
}
