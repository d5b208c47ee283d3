package io.clusterwire.cli.resp;

import static io.clusterwire.cli.capture.Recording.command;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.clusterwire.cli.capture.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Connections with protocol errors, unexpected replies or missing parts, and those that only look like RESP. No reply
 * in a damaged capture may be paired with the wrong command without a mark.
 */
@Tag("long")
class DamagedConnectionTest {
    private final Recording recording = new Recording();
    private final Recording.Link link = recording.link(40000, 7000);

    /** The lines without time and addresses; an uncertain one starts with a question mark. */
    private List<String> pairs() {
        return recording
                .run("resp")
                .out()
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .map(line -> (line.contains(" ? ") ? "? " : "")
                        + line.replaceFirst(".*?( ms| -)  ", "").replace("  =>  ", " = "))
                .toList();
    }

    @Test
    void shouldShowTheCommandsBeforeAProtocolErrorAndTheError() {
        link.open()
                .client("SET a 1\r\nSET b 2\r\nSET c \"3\r\n")
                .server("+OK\r\n+OK\r\n-ERR Protocol error: unbalanced quotes in request\r\n");
        assertThat(pairs())
                .containsExactly(
                        "SET a 1 = +\"OK\"",
                        "SET b 2 = +\"OK\"",
                        "(malformed command) = -\"ERR Protocol error: unbalanced quotes in request\"");
        assertThat(recording.run("resp").status()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET c \"3\r\n",
                "*x\r\n",
                "*2\r\n$3\r\nGET\r\n$x\r\n",
                "*2\r\n$3\r\nGET\r\n$1\r\nabc\r\n",
                "*1\r\n:1\r\n"
            })
    void shouldGoOnAfterAMalformedCommand(String malformed) {
        for (String before : List.of("", command("GET 1"))) {
            recording.packets.clear();
            link.open().client(before + malformed + command("GET 2"));
            link.server((before.isEmpty() ? "" : ":1\r\n") + "-ERR Protocol error: no\r\n:2\r\n");
            assertThat(pairs())
                    .map(pair -> pair.replace("? ", ""))
                    .endsWith("(malformed command) = -\"ERR Protocol error: no\"", "GET 2 = :2");
        }
    }

    @Test
    void shouldGoOnAfterAMalformedReply() {
        link.open()
                .client(command("GET 1") + command("GET 2") + command("GET 3"))
                .server(":1\r\n:x\r\n:3\r\n");
        recording.idle(1500);
        link.client(command("GET 4")).server(":4\r\n");
        assertThat(pairs())
                .containsExactly(
                        "GET 1 = :1",
                        "GET 2 = (no reply captured)",
                        "GET 3 = (no reply captured)",
                        "(command not captured) = :3",
                        "GET 4 = :4");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            value = {
                "SKIP;-NOPERM User u has no permissions to run the 'client|reply' command;false",
                "OFF;-ERR unknown command 'CLIENT';false",
                "SKIP;-NOPERM not for this user;true"
            })
    void shouldPairAllRepliesIfClientReplyIsRefused(String mode, String reply, boolean uncertain) {
        link.open()
                .client(command("CLIENT REPLY " + mode) + command("GET 1") + command("GET 2"))
                .server(reply + "\r\n:1\r\n:2\r\n");
        String mark = uncertain ? "? " : "";
        assertThat(pairs()).hasSize(3).endsWith(mark + "GET 1 = :1", mark + "GET 2 = :2");
        assertThat(recording.run("resp").err().contains("uncertain")).isEqualTo(uncertain);
        assertThat(recording.run("resp", "--format", "json").out().contains("\"uncertain\":true"))
                .isEqualTo(uncertain);
    }

    @Test
    void shouldNotTakeTheErrorOfALaterCommandForARefusal() {
        link.open()
                .client(command("CLIENT REPLY SKIP") + command("GET 1") + command("GET 2"))
                .server("-NOPERM No permissions to access a key\r\n");
        assertThat(pairs()).last().asString().startsWith("GET 2 = -\"NOPERM");
    }

    @Test
    void shouldSaySoIfACompleteConnectionHasAReplyTooMany() {
        link.open().client(command("GET 1")).server(":0\r\n").server(":1\r\n");
        assertThat(recording.run("resp").err()).contains("uncertain");
    }

    @Test
    void shouldGiveNoReplyToACommandThatTheServerHadNotReceived() {
        link.client(command("GET 0")).server(":0\r\n").client(command("GET 1"));
        recording.packets.subList(0, 1).clear();
        recording.packets.add(0, recording.packets.remove(1));
        link.server(":1\r\n");
        assertThat(pairs()).containsExactly("(command not captured) = :0", "GET 1 = :1");
    }

    @Test
    void shouldNotTakeTheConfirmationsOfATransactionForReplies() {
        String confirmation = "*3\r\n$9\r\nsubscribe\r\n$1\r\nb\r\n:2\r\n";
        link.open()
                .client("MULTI\r\nSUBSCRIBE a b\r\nEXEC\r\nGET 1\r\n")
                .server("+OK\r\n+QUEUED\r\n*1\r\n" + confirmation + confirmation + "-ERR no\r\n");
        assertThat(pairs()).endsWith("GET 1 = -\"ERR no\"");
    }

    /** Pipelines of any depth, with any packets missing: a wrong pair is marked as uncertain. */
    @Test
    void shouldNeverBeWrongInSilence() {
        for (int seed = 0; seed < Integer.getInteger("capture.seeds", 200); seed++) {
            Random random = new Random(seed);
            recording.packets.clear();
            link.open();
            int sent = 0;
            int answered = 0;
            while (answered < 12) {
                boolean send = sent < 12 && (sent == answered || random.nextBoolean());
                StringBuilder bytes = new StringBuilder();
                for (int count = 1 + random.nextInt(3); count > 0 && (send ? sent < 12 : answered < sent); count--) {
                    bytes.append(send ? command("GET " + sent++) : ":" + answered++ + "\r\n");
                }
                link.send(send ? 0 : 1, bytes.toString().getBytes(ISO_8859_1), 1000);
                if (answered < 12 && random.nextInt(6) == 0) {
                    link.lose();
                }
            }
            List<String> pairs = pairs();
            assertThat(pairs)
                    .as("seed %d", seed)
                    .allMatch(pair -> pair.matches("GET (\\d+) = :\\1|.*captured.*|\\? .*"));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            value = {
                "25685;;-rw-r--r--    1 0  0  1024 Feb 19  2016 one.zip",
                "110;;-ERR too many connections",
                "110;USER name;+OK",
                "110;QUIT;+OK",
                "4222;PING;+OK",
                "4222;PUB subject 0;-ERR 'Unknown Protocol Operation'",
                "6667;PING server;:server PONG",
                "11211;get key;",
                "21;TYPE I;",
                "9000;--- a/file;+added line"
            })
    void shouldNotPrintOtherProtocols(int port, String request, String reply) {
        for (boolean fromStart : List.of(true, false)) {
            recording.packets.clear();
            Recording.Link other = fromStart ? recording.link(40000, port).open() : recording.link(40000, port);
            other.client(request == null ? "" : request + "\r\n").server(reply == null ? "" : reply + "\r\n");
            assertThat(pairs()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-ERR max number of clients reached", "-DENIED Running in protected mode"})
    void shouldPrintTheRefusalOfAConnection(String error) {
        link.open().server(error + "\r\n");
        assertThat(pairs()).singleElement().asString().contains(error.substring(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET k 1\r\n", "*2\r\n$8\r\nMY.FETCH\r\n$1\r\nk\r\n"})
    void shouldReadRequestsAlone(String request) {
        link.client(request).server("+OK\r\n").lose().client(request);
        assertThat(pairs()).hasSize(2).allMatch(pair -> pair.endsWith("(no reply captured)"));
    }

    @Test
    void shouldNotKeepRequestsWhoseRepliesAreNotCaptured() {
        for (int i = 0; i < 200; i++) {
            link.client(command("GET k").repeat(1200)).server(":1\r\n").lose();
        }
        CliRun run = recording.run("resp");
        assertThat(run.out().lines().reduce((first, last) -> last).orElseThrow())
                .startsWith("240000 commands, 240000 without");
        assertThat(run.err()).contains("1 connection with requests only").hasLineCount(1);
        assertThat(run.status()).isZero();
    }

    @Test
    void shouldReadSeveralFiles(@TempDir Path folder) throws IOException {
        link.open().client(command("GET 1")).server(":1\r\n");
        String capture = Files.write(folder.resolve("a.pcap"), recording.pcap()).toString();
        String cut = Files.writeString(folder.resolve("cut"), ":2\r\n$5\r\n").toString();
        String raw = Files.writeString(folder.resolve("raw"), "*1\r\n:3\r\n").toString();

        CliRun text = CliRun.of("resp", capture, cut, "missing", raw);
        CliRun json = CliRun.of("resp", "--format", "json", capture, cut, raw);

        assertThat(text.out()).contains("==> " + capture + " <==\n", "GET 1", "==> " + raw + " <==\n*");
        assertThat(text.err()).contains(cut + ": incomplete", "missing: no such file");
        assertThat(text.status()).isEqualTo(2);
        assertThat(Recording.json(json.out()))
                .map(line -> line.findValuesAsString("file"))
                .containsExactly(List.of(capture), List.of(cut), List.of(raw));
        assertThat(json.status()).isEqualTo(3);
    }

    @Test
    void shouldTrustAClientThatNeverPipelines() {
        link.open();
        for (int key = 0; key < 20; key++) {
            link.client(command("GET " + key)).server(":" + key + "\r\n");
            if (key == 17) {
                link.lose();
            }
        }
        assertThat(pairs()).endsWith("GET 17 = (no reply captured)", "GET 18 = :18", "GET 19 = :19");
    }

    @Test
    void shouldGoOnAfterAMalformedFirstReplyOnTheDefaultPort() {
        recording
                .link(40000, 6379)
                .open()
                .client("PING\r\n")
                .server("?\r\n")
                .client("PING\r\n")
                .server("+PONG\r\n");
        assertThat(pairs()).singleElement().asString().endsWith("PING = +\"PONG\"");
    }

    @Test
    void shouldTakeConfirmationsForPushesWhileRepliesAreOff() {
        String confirmation = "*3\r\n$9\r\nsubscribe\r\n$1\r\na\r\n:1\r\n";
        link.open()
                .client(command("CLIENT REPLY SKIP") + "SUBSCRIBE a a\r\nGET 1\r\n")
                .server(confirmation + confirmation + "-ERR no\r\n");
        assertThat(pairs())
                .map(pair -> pair.split(" ", 2)[0])
                .containsExactly("CLIENT", "SUBSCRIBE", "(push)", "(push)", "GET");
    }

    @Test
    void shouldFollowClientReplyInATransaction() {
        link.open()
                .client(command("MULTI") + "CLIENT REPLY OFF\r\nDISCARD\r\nCLIENT REPLY SKIP\r\nMULTI\r\nGET 1\r\n")
                .server("+OK\r\n+QUEUED\r\n+OK\r\n+QUEUED\r\n");
        assertThat(pairs())
                .contains("CLIENT REPLY OFF = +\"QUEUED\"")
                .endsWith("MULTI = (no reply captured)", "GET 1 = +\"QUEUED\"");
    }

    @Test
    void shouldGiveAllItsConfirmationsToAnUnsubscribeWithoutChannels() {
        link.open().client(command("SUBSCRIBE a b") + "UNSUBSCRIBE\r\nUNSUBSCRIBE\r\nGET 1\r\n");
        for (String push : List.of("subscribe a:1", "subscribe b:2", "unsubscribe a:1", "unsubscribe b:0")) {
            link.server(
                    "*3" + command(push.split(":", 2)[0]).substring(2) + push.substring(push.indexOf(':')) + "\r\n");
        }
        link.server("*3\r\n$11\r\nunsubscribe\r\n$-1\r\n:0\r\n:1\r\n");
        assertThat(pairs())
                .map(pair -> pair.split(" ", 2)[0])
                .containsExactly("SUBSCRIBE", "(push)", "UNSUBSCRIBE", "(push)", "UNSUBSCRIBE", "GET");
    }

    @Test
    void shouldNotTurnRepliesOnByAQueuedCommand() {
        link.open()
                .client(command("CLIENT REPLY OFF") + "MULTI\r\nCLIENT REPLY ON\r\nRESET\r\nGET 1\r\n")
                .server("+RESET\r\n:1\r\n");
        assertThat(pairs()).endsWith("RESET = +\"RESET\"", "GET 1 = :1");
    }
}
