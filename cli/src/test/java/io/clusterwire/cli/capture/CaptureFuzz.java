package io.clusterwire.cli.capture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.clusterwire.testing.FuzzTarget;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Any file gets output or a sentence from both commands, never an internal error, invalid JSON or a control character. */
final class CaptureFuzz implements FuzzTarget {
    @Override
    public List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        for (boolean variant : List.of(false, true)) {
            Recording recording = new Recording();
            recording.ipv6 = variant;
            Recording.Link resp = recording.link(40000, 6379);
            (variant ? resp.open() : resp)
                    .client(Recording.command("AUTH a") + "CONFIG GET x\r\n")
                    .server("-MOVED 1 :2\r\n%1\r\n+a\r")
                    .server("\n$1\r\nb\r\n")
                    .client(Recording.command("SUBSCRIBE a"))
                    .server(">3\r\n$9\r\nsubscribe\r\n$1\r\na\r\n:1\r\n")
                    .reset();
            recording
                    .link(40001, 16379)
                    .send(0, Recording.publish("RCmb").repeat(3).getBytes(ISO_8859_1), 40);
            seeds.add(recording.pcap());
            seeds.add(recording.pcapng(ByteOrder.BIG_ENDIAN, 101));
            recording.packets.replaceAll(
                    packet -> TunnelTest.wrap(packet, variant, 17, "c350 17c1 0000 0000 00006558 00000100 MACS TYPE"));
            seeds.add(recording.pcap());
        }
        Recording.REAL.forEach((name, bytes) -> {
            if (name.matches(".*(any|256|clients)\\.pcap")) {
                seeds.add(Arrays.copyOf(bytes, 6000));
            }
        });
        return seeds;
    }

    @Override
    public void check(byte[] input) {
        for (String command : List.of("bus", "bus --timeline", "resp")) {
            boolean json = (Arrays.hashCode(input) & 1) == 0;
            CliRun run = CliRun.with(input, (command + (json ? " --format json" : "")).split(" ", -1));
            assertThat(run.status()).isBetween(0, 3);
            assertThat(run.err()).doesNotContain("internal error", "-Xmx");
            assertThat(run.out() + run.err()).doesNotContainPattern("[\\x00-\\x09\\x0b-\\x1f]");
            if (json && PacketReader.recognises(input)) {
                assertThat(Recording.json(run.out())).allMatch(line -> line.has("time"));
            }
        }
    }
}
