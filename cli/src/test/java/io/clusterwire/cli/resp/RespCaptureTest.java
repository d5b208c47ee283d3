package io.clusterwire.cli.resp;

import static io.clusterwire.cli.capture.Recording.command;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.clusterwire.cli.capture.Recording;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class RespCaptureTest {
    private final Recording recording = new Recording();
    // The ports do not show which side is the server.
    private final Recording.Link link = recording.link(40000, 50000);

    private List<String> pairs(String... options) {
        return recording
                .run(("resp " + String.join(" ", options)).strip().split(" ", -1))
                .out()
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .map(line -> line.replaceFirst(".*?( ms| -)  ", "").replace("  =>  ", " = "))
                .toList();
    }

    private Recording.Link get(int key) {
        return link.client(command("GET " + key)).server(":" + key + "\r\n");
    }

    @Test
    void shouldPairAndCountInARealSlotMove() {
        CliRun run = CliRun.with(Recording.REAL.get("valkey-redirects/clients.pcap"), "resp", "--format", "json");
        List<JsonNode> lines = Recording.json(run.out());
        assertThat(lines.stream()
                        .filter(line -> line.has("micros")
                                && !line.get("from").asString().endsWith(":41592")))
                .hasSize(23);
        assertThat(lines.get(1).toString())
                .contains("[\"SET\",\"{42}a\",\"1\"]", "MOVED 8000 127.0.0.1:21441", "\"micros\":4569");
        assertThat(lines.stream()
                        .filter(line -> line.has("count"))
                        .map(line -> line.get("count") + " "
                                + line.get("redirection").asString() + " " + line.get("slot") + " "
                                + line.get("from").asString()))
                .containsExactly(
                        "2 ask 8000 127.0.0.1:21441",
                        "2 moved 8000 127.0.0.1:21441",
                        "1 moved 8000 127.0.0.1:21440",
                        "1 moved 8000 127.0.0.1:21442");
        assertThat(run.err()).hasLineCount(1).contains("3 replication links");
        assertThat(run.status()).isZero();
    }

    @Test
    void shouldPairSegmentsInAnyOrder() {
        Random random = new Random(1);
        for (int round = 0; round < 100; round++) {
            recording.packets.clear();
            for (int key = 1; key <= 3; key++) {
                link.send(0, command("GET " + key).getBytes(ISO_8859_1), 1 + random.nextInt(25));
                link.send(1, (":" + key + "\r\n").getBytes(ISO_8859_1), 1 + random.nextInt(5));
            }
            Collections.shuffle(recording.packets, random);
            assertThat(pairs()).as("round " + round).containsExactly("GET 1 = :1", "GET 2 = :2", "GET 3 = :3");
        }
    }

    @Test
    void shouldNeverShiftPairsWhicheverPacketsAreMissing() {
        for (int missing = 0; missing < 256; missing++) {
            recording.packets.clear();
            IntStream.range(0, 6).forEach(this::get);
            for (int packet = 7; packet >= 0; packet--) {
                if ((missing >> packet & 1) != 0) {
                    recording.packets.remove(packet);
                }
            }
            assertThat(pairs())
                    .as("missing " + missing)
                    .endsWith("GET 4 = :4", "GET 5 = :5")
                    .allMatch(pair -> pair.matches("GET (.) = :\\1|.*captured.*"));
        }
    }

    @Test
    void shouldWarnOfAPipelineAtTheStart() {
        link.client(command("GET 2")).server(":1\r\n:2\r\n");
        assertThat(recording.run("resp").err()).contains("a reply can be shown with a later command");
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", ">"})
    void shouldNotTakePushesForReplies(String type) {
        link.open().client(command("SUBSCRIBE a b") + command("UNSUBSCRIBE") + command("LRANGE l 0 2"));
        for (String push :
                List.of("subscribe a :1", "subscribe b :2", "message a +m", "unsubscribe b :1", "unsubscribe a :0")) {
            int last = push.lastIndexOf(' ');
            link.server(type + 3 + command(push.substring(0, last)).substring(2) + push.substring(last + 1) + "\r\n");
        }
        link.server(command("message x y"));
        assertThat(pairs())
                .noneMatch(pair -> pair.contains("captured"))
                .map(pair -> pair.split(" ", 2)[0])
                .containsExactly("SUBSCRIBE", "(push)", "(push)", "UNSUBSCRIBE", "(push)", "LRANGE");
    }

    @Test
    void shouldFollowInlineCommandsWithoutReplies() {
        link.open()
                .client(
                        "\r\nCLIENT REPLY SKIP\r\nGET 1\r\nGET 2\r\nCLIENT REPLY OFF\r\nGET 3\r\nCLIENT REPLY ON\r\nBLPOP l 0\r\n")
                .server(":2\r\n+OK\r\n");
        assertThat(pairs())
                .hasSize(7)
                .contains("GET 2 = :2")
                .endsWith(
                        "GET 3 = (no reply captured)", "CLIENT REPLY ON = +\"OK\"", "BLPOP l 0 = (no reply captured)");
    }

    @Test
    void shouldKeepPairingAfterLargeAndCutMessages() {
        String value = "v".repeat(100_000);
        link.open()
                .client(command("SET k " + value))
                .server(":0\r\n")
                .client(command("MGET k"))
                .server(command(value));
        get(1);
        List<String> expected = List.of("SET k (incomplete) = :0", "MGET k = (incomplete)", "GET 1 = :1");
        assertThat(pairs("--limit reply=5000")).isEqualTo(expected);
        recording.snapLength = 100;
        assertThat(pairs()).isEqualTo(expected);
    }

    @Test
    void shouldSkipOtherProtocols() {
        link.open().client("POST / HTTP/1.1\r\n\r\n" + command("GET k")).server("HTTP/1.1 200 OK\r\n\r\n");
        recording
                .link(40001, 110)
                .open()
                .server("+OK POP3\r\n")
                .client("QUIT\r\n")
                .server("+OK\r\n");
        recording.link(40002, 11211).client("get k\r\n").server("END\r\n");
        recording.link(40003, 16379).client(Recording.publish("a"));
        assertThat(pairs()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "AUTH s3cret",
                "auth user s3cret",
                "HELLO 3 SETNAME auth AUTH user s3cret",
                "MIGRATE h 1 k 0 5 AUTH s3cret",
                "MIGRATE h 1 k 0 5 COPY AUTH2 user s3cret",
                "CONFIG SET port 1 RequirePass s3cret primaryauth s3cret",
                "ACL SETUSER u on >s3cret <s3cret #s3cret",
                "SENTINEL SET m auth-pass s3cret",
                "SENTINEL CONFIG SET sentinel-pass s3cret",
                "CLUSTER MIGRATESLOTS SLOTSRANGE 0 99 NODE a AUTH mover s3cret",
                "MIGRATE h 1 k 5 AUTH s3cret",
                "MIGRATE h 1 k 0 5 AUTH user s3cret",
                "ACL DRYRUN u AUTH s3cret",
                "ACL DRYRUN u ACL DRYRUN v CONFIG SET masterauth s3cret",
                "COMMAND GETKEYSANDFLAGS MIGRATE h 1 k 0 5 AUTH2 user s3cret",
                "MODULE LOADEX m.so CONFIG m.password s3cret",
                "FT.CONFIG SET OSS_GLOBAL_PASSWORD s3cret",
                "PROXY.CONNECT host AUTH s3cret",
                "EVAL redis.call(unpack(ARGV)) 0 MIGRATE h 1 k 0 5 AUTH s3cret",
                "EVAL redis.call([[MIGRATE]],1,2,3,4,5,[[AUTH]],ARGV[1]) 1 k s3cret",
                "SCRIPT LOAD redis.call([[MIGRATE]],1,2,3,4,5,[[AUTH]],[[s3cret]])"
            })
    void shouldMaskPasswords(String line) {
        link.open()
                .client(command(line) + line + "\r\n")
                .server("+OK\r\n-ERR unknown command, with args beginning with: 's3cret'\r\n");
        link.client(command("CONFIG GET *")).server(command("port 1 requirepass s3cret"));
        for (String format : List.of("notation", "tree", "json")) {
            assertThat(recording.run("resp", "--format", format).toString())
                    .contains("(masked)")
                    .doesNotContain("s3cret");
        }
        assertThat(pairs("--show-secrets")).hasSize(3).allMatch(pair -> pair.contains("s3cret"));
    }

    @Test
    void shouldNotShowAPasswordWhereverTheCaptureStarts() {
        String auth = command("AUTH user s3cret");
        for (int start = 0; start < auth.length(); start++) {
            recording.packets.clear();
            link.client(auth.substring(start)).server("+OK\r\n");
            assertThat(recording.run("resp").toString()).doesNotContain("cret");
            get(1);
            assertThat(pairs()).endsWith("GET 1 = :1").noneMatch(pair -> pair.contains("cret"));
        }
    }

    @Test
    void shouldMaskPasswordsInsideOtherMessages() {
        link.open().client("*1\r\n$11\r\nAUTH s3cret\r\n").server("-ERR unknown command 'AUTH s3cret'\r\n");
        link.client(command("SLOWLOG GET"))
                .server("*1\r\n*4\r\n:1\r\n:2\r\n:3\r\n" + command("MIGRATE h 1 k 0 5 AUTH s3cret"));
        link.client("MULTI\r\nGET k\r\nACL GENPASS\r\nACL SETUSER u <s3cret\r\nEXEC\r\n")
                .server("+OK\r\n" + "+QUEUED\r\n".repeat(3)
                        + "*3\r\n$5\r\nvalue\r\n$6\r\ns3cret\r\n-ERR Error in ACL SETUSER modifier '<s3cret'\r\n");
        link.client(command("SCRIPT LOAD migrate+auth")).server("+OK\r\n");
        link.client(command("EVALSHA 2e1da3bca0837a09ef93280937292ca1201fc586 1 k s3cret"))
                .server("+OK\r\n");
        link.client(command("MONITOR")).server("+OK\r\n+1700000000.000001 [0 10.0.0.3:1] \"auth\" \"a\\\"s3cret\"\r\n");
        assertThat(recording.run("resp").out())
                .contains("$\"value\"", "1 k (masked)", "[0 10.0.0.3:1]")
                .doesNotContain("s3cret");
    }

    @Test
    void shouldNotMaskData() {
        link.open()
                .client(command("HSET user password visible") + command("HGETALL user"))
                .server(":1\r\n" + command("password visible"));
        link.client(command("MGET auth visible")).server(command("auth visible"));
        assertThat(recording.run("resp").out()).doesNotContain("masked");
    }
}
