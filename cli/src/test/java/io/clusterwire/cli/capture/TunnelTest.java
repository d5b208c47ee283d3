package io.clusterwire.cli.capture;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TunnelTest {
    private final Recording recording = new Recording();

    private void record() {
        recording.packets.clear();
        recording
                .link(40000, 6379)
                .open()
                .client(Recording.command("GET inner"))
                .server(":1\r\n");
        recording.link(40001, 16379).open().client(Recording.publish("news"));
    }

    /** Puts a packet into an outer IP packet, after a header in hex. MACS stands for two Ethernet addresses, TYPE for the EtherType of the packet. */
    static byte[] wrap(byte[] inner, boolean ipv6, int protocol, String header) {
        byte[] start = HexFormat.of()
                .parseHex(header.replace("MACS", "02".repeat(12))
                        .replace("TYPE", inner[0] >> 4 == 6 ? "86dd" : "0800")
                        .replace(" ", ""));
        int length = start.length + inner.length;
        ByteBuf out = Unpooled.buffer();
        if (ipv6) {
            out.writeInt(6 << 28)
                    .writeShort(length)
                    .writeByte(protocol)
                    .writeByte(64)
                    .writeZero(32);
        } else {
            out.writeShort(0x4500)
                    .writeShort(20 + length)
                    .writeInt(0)
                    .writeByte(64)
                    .writeByte(protocol)
                    .writeZero(10);
        }
        return ByteBufUtil.getBytes(out.writeBytes(start).writeBytes(inner));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "IP-in-IP,4,''",
        "IPv6-in-IP,41,''",
        "VXLAN,17,c350 12b5 0000 0000 08000000 00000100 MACS TYPE",
        "VXLAN of Linux with a VLAN tag,17,c350 2118 0000 0000 88000007 00000100 MACS 8100 0001 TYPE",
        "VXLAN on any port,17,c350 1a80 0000 0000 08000000 00000100 MACS TYPE",
        "Geneve with options,17,c350 17c1 0000 0000 02406558 00000100 01028001 00010002 MACS TYPE",
        "Geneve without Ethernet,17,c350 17c1 0000 0000 0000 TYPE 00000100",
        "GRE,47,0000 TYPE",
        "GRE with key and sequence number,47,3000 6558 00000001 00000002 MACS TYPE"
    })
    void shouldDecodeWhatIsInside(String name, int protocol, String header) {
        for (int versions = 0; versions < 4; versions++) {
            boolean outerIpv6 = versions > 1;
            recording.ipv6 = versions % 2 == 1;
            record();
            List<CliRun> plain = List.of(recording.run("resp"), recording.run("bus"));
            recording.packets.replaceAll(packet -> wrap(packet, outerIpv6, protocol, header));

            assertThat(List.of(recording.run("resp"), recording.run("bus"))).isEqualTo(plain);
            assertThat(plain.get(0).out()).contains("GET inner");
        }
    }

    @Test
    void shouldPrintOnceWhatIsCapturedInsideAndOutsideATunnel() {
        record();
        List<byte[]> both = recording.packets.stream()
                .flatMap(packet -> List.of(packet, wrap(packet, false, 4, "")).stream())
                .toList();
        recording.packets.clear();
        recording.packets.addAll(both);

        assertThat(recording.run("resp").out()).containsOnlyOnce("GET inner");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "IPsec,50,00000001 00000001",
        "IPsec,17,1194 1194 0000 0000 00000001",
        "WireGuard,17,ca6c ca6c 0000 0000 04000000 00000001",
        "GTP,17,0868 0868 0000 0000 30ff0000 00000001",
        "ERSPAN,47,1000 88be 00000001",
        "GRE,47,3001 880b 00000001 00000001",
        "MPLS,17,c350 12b5 0000 0000 08000000 00000100 MACS 8847 00001140"
    })
    void shouldNameWhatItSkips(String name, int protocol, String header) {
        record();
        recording.packets.replaceAll(packet -> wrap(packet, false, protocol, header));

        assertThat(recording.run("resp").err()).contains(name + " (7 packets)").doesNotContain("reads the client port");
    }

    @Test
    void shouldStopAtDeepNesting() {
        record();
        for (int depth = 0; depth < 9; depth++) {
            assertThat(recording.run("resp").out()).contains("GET inner");
            recording.packets.replaceAll(packet -> wrap(packet, false, 4, ""));
        }
        assertThat(recording.run("resp").err()).contains("more than 8 tunnels");
    }

    @Test
    void shouldKeepTheTunnelInTheSuggestedFilter() {
        record();
        recording.packets.replaceAll(
                packet -> wrap(packet, false, 17, "c350 12b5 0000 0000 08000000 00000100 MACS TYPE"));
        recording.snapLength = 110;

        assertThat(recording.run("resp").err())
                .contains("cut by the snapshot length", "'tcp port 6379 or udp port 4789'");
    }
}
