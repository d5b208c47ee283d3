package io.clusterwire.cli.capture;

import static io.clusterwire.cli.capture.Recording.publish;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.clusterwire.testing.Fuzzer;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class CaptureTest {
    private final Recording recording = new Recording();
    private final Recording.Link link = recording.link(40000, 80);

    private static List<String> messages(CliRun run) {
        return run.out()
                .lines()
                .map(line -> line.replaceAll(".*message \"|\"$", ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "1,000000000000000000000000TYPE",
        "1,00000000000000000000000088a8000181000002TYPE",
        "113,0000030400060000000000000000TYPE",
        "276,TYPE000000000001030400060000000000000000",
        "0,02000000",
        "108,00000002",
        "101,''"
    })
    void shouldReadEveryLinkInEveryFormat(int linkType, String header) {
        for (boolean ipv6 : List.of(false, true)) {
            recording.packets.clear();
            recording.ipv6 = ipv6;
            link.open().client(publish("a"));
            byte[] start = HexFormat.of().parseHex(header.replace("TYPE", ipv6 ? "86dd" : "0800"));
            recording.packets.replaceAll(ip -> ByteBufUtil.getBytes(Unpooled.wrappedBuffer(start, ip, new byte[6])));
            for (ByteOrder order : List.of(ByteOrder.BIG_ENDIAN, ByteOrder.LITTLE_ENDIAN)) {
                for (byte[] file : List.of(
                        recording.pcap(order, false, linkType),
                        recording.pcap(order, true, linkType),
                        recording.pcapng(order, linkType))) {
                    CliRun run = CliRun.with(file, "bus");
                    assertThat(run.err()).isEmpty();
                    assertThat(run.out())
                            .hasLineCount(1)
                            .startsWith("2023-11-14T22:13:20.002000Z  "
                                    + (ipv6 ? "[fd00::1]:40000 > [fd00::2]:80" : "10.0.0.1:40000 > 10.0.0.2:80"));
                }
            }
        }
    }

    @Test
    void shouldReadJoinedAndCompressedFiles() throws IOException {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (String message : List.of("a", "b", "c", "d")) {
            link.client(publish(message));
            try (OutputStream gzip = new GZIPOutputStream(joined)) {
                gzip.write(message.equals("c") ? recording.pcapng(ByteOrder.BIG_ENDIAN, 101) : recording.pcap());
            }
            link.lose();
        }
        assertThat(messages(CliRun.with(joined.toByteArray(), "bus"))).containsExactly("a", "b", "c", "d");
    }

    @Test
    void shouldJoinShuffledAndOverlappingSegments() {
        Random random = new Random(1);
        byte[] stream = (publish("a") + publish("RCmb") + publish("c")).getBytes(ISO_8859_1);
        for (int round = 0; round < 100; round++) {
            recording.packets.clear();
            link.send(0, stream, 1 + random.nextInt(40)).rewind(stream.length).send(0, stream, 1 + random.nextInt(40));
            Collections.shuffle(recording.packets, random);
            link.lose();
            CliRun run = recording.run("bus");
            assertThat(messages(run)).containsExactly("a", "RCmb", "c");
            assertThat(run.err()).isEmpty();
        }
    }

    @Test
    void shouldLoseOnlyTheFrameWithAMissingSegment() {
        for (int lost = 1; lost < 9; lost++) {
            recording.packets.clear();
            List<String> expected = new ArrayList<>(List.of("RCmb0", "RCmb1", "RCmb2", "RCmb3"));
            expected.forEach(message -> link.send(0, publish(message).getBytes(ISO_8859_1), 10));
            recording.link(40001, 80).client(publish("later"));
            recording.packets.remove(lost);
            expected.remove(lost / 3);
            expected.add("later");
            CliRun run = recording.run("bus");
            assertThat(messages(run)).isEqualTo(expected);
            assertThat(run.err()).contains("1 gap", "tcpdump -i any -s 0 -B");
            assertThat(run.status()).isEqualTo(1);
        }
    }

    @Test
    void shouldNotTakeDataForFrames() {
        link.open().client("POST / HTTP/1.1\r\n\r\n").client(publish("upload"));
        recording.link(40001, 6379).client(Recording.command("SET k " + publish("value")));
        recording.link(40002, 16379).client((publish(publish("inner") + "tail") + publish("next")).substring(3));
        CliRun run = recording.run("bus");
        assertThat(messages(run)).containsExactly("next");
        assertThat(run.status()).isZero();
    }

    @Test
    void shouldSeparateConnectionsBetweenTheSamePorts() {
        link.open().client(publish("a") + "RCm").reset();
        recording.link(40000, 80).open().client(publish("b"));
        CliRun run = recording.run("bus");
        assertThat(messages(run)).containsExactly("a", "b");
        assertThat(run.status()).isEqualTo(3);
    }

    @Test
    void shouldPrintWhatPrecedesTheDamage() {
        link.client(publish("a"));
        int first = recording.pcap().length;
        link.client(publish("b"));
        byte[] file = recording.pcap();
        for (int length = first + 1; length < file.length; length += 5) {
            CliRun run = CliRun.with(Arrays.copyOf(file, length), "bus");
            assertThat(messages(run)).containsExactly("a");
            assertThat(run.err()).contains("truncated after 1 packet", "-U -w new.pcap 'tcp port 80'");
            assertThat(run.status()).isEqualTo(3);
        }
        file[first + 11] = 0x7f;
        CliRun run = CliRun.with(file, "bus");
        assertThat(messages(run)).containsExactly("a");
        assertThat(run.err()).contains("malformed capture at byte " + first);
        assertThat(run.status()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bus", "resp"})
    void shouldSayWhyNothingIsReadable(String command) {
        assertThat(recording.run(command).err()).contains("traffic in 0 packets");
        link.client("\027\3\3\0\5abcde");
        assertThat(recording.run(command).err()).contains("1 connection encrypted with TLS", "tcpdump -i");
        assertThat(recording.run(command).status()).isEqualTo(2);
        assertThat(CliRun.with(recording.pcap(ByteOrder.BIG_ENDIAN, false, 127), command)
                        .err())
                .contains("link type 127");
        for (int snapLength : List.of(30, 42)) {
            recording.snapLength = snapLength;
            assertThat(recording.run(command).err()).contains("1 packet cut", "-s 0");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLimitOnlyOpenConnections(boolean refused) {
        link.open().client(publish("a") + "RC");
        for (int port = 1; port <= 32768; port++) {
            Recording.Link other = recording.link(port, 81).open();
            if (refused) {
                other.lose().reset();
            }
        }
        link.client(publish("b").substring(2) + publish("c"));
        CliRun run = recording.run("bus");
        assertThat(String.join("", messages(run))).isEqualTo(refused ? "abc" : "ac");
        assertThat(run.err().contains("limit of 32768 open connections")).isEqualTo(!refused);
    }

    @Test
    void shouldLimitTheMemoryOfUnfinishedFrames() {
        String frame = publish("x".repeat(4 << 20)); // takes a buffer of 8 MiB
        List<Recording.Link> links = new ArrayList<>();
        for (int port = 1; port <= 9; port++) {
            links.add(0, recording.link(port, 81).open().client(frame.substring(0, frame.length() - 1)));
        }
        links.forEach(each -> each.client("x"));
        CliRun run = recording.run("bus");
        assertThat(run.out()).hasLineCount(8);
        assertThat(run.err()).contains("1 connection interrupted at the limit");
        assertThat(run.status()).isEqualTo(1);
    }

    @Test
    void shouldSkipAFrameAboveTheLimit() {
        link.client(publish("x".repeat((16 << 20) - 24)) + publish("b"));
        CliRun run = recording.run("bus");
        assertThat(messages(run)).containsExactly("b");
        assertThat(run.err()).contains("1 frame above the limit of 16 MiB");
    }

    @Test
    void shouldPassChecksWithChangedCaptures() {
        Fuzzer.replay(new CaptureFuzz(), Integer.getInteger("fuzz.changes", 300));
    }
}
