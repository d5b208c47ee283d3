package io.clusterwire.cli.capture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.cli.CliRun;
import io.clusterwire.testing.TestData;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Builds captures for tests, and has those of real servers. Packets are one millisecond apart. */
public final class Recording {
    /** Captures of six servers each. Each truth.json was derived with tshark and compared with the logs of the servers. */
    public static final Map<String, byte[]> REAL = TestData.unzip(Recording.class, "captures.zip", 12);

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int START_SECONDS = 1_700_000_000;

    /** IP packets, which a test may reorder, repeat and remove. */
    public final List<byte[]> packets = new ArrayList<>();

    public int snapLength = Integer.MAX_VALUE;
    boolean ipv6;

    /** A connection from host 1 to host 2, whose sequence numbers wrap early. */
    public final class Link {
        private final int[] ports;
        private final int[] next = {-2 - packets.size(), Integer.MAX_VALUE - 20};

        private Link(int client, int server) {
            ports = new int[] {client, server};
        }

        public Link open() {
            return segment(0, Segment.SYN, new byte[0]).segment(1, Segment.SYN | Segment.ACK, new byte[0]);
        }

        public Link reset() {
            return segment(1, Segment.RST | Segment.ACK, new byte[0]);
        }

        public Link client(String text) {
            return send(0, text.getBytes(ISO_8859_1), 60_000);
        }

        public Link server(String text) {
            return send(1, text.getBytes(ISO_8859_1), 60_000);
        }

        public Link send(int side, byte[] bytes, int segmentLength) {
            for (int at = 0; at < bytes.length; at += segmentLength) {
                segment(side, Segment.ACK, Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + segmentLength)));
            }
            return this;
        }

        /** Removes the last packet from the capture. */
        public Link lose() {
            packets.remove(packets.size() - 1);
            return this;
        }

        Link rewind(int bytes) {
            next[0] -= bytes;
            return this;
        }

        private Link segment(int side, int flags, byte[] payload) {
            ByteBuf out = Unpooled.buffer();
            if (ipv6) {
                out.writeInt(6 << 28)
                        .writeShort(28 + payload.length)
                        .writeByte(60)
                        .writeByte(64);
                out.writeShort(0xfd00)
                        .writeZero(13)
                        .writeByte(1 + side)
                        .writeShort(0xfd00)
                        .writeZero(13)
                        .writeByte(2 - side);
                out.writeByte(6).writeZero(7); // destination options
            } else {
                out.writeShort(0x4500)
                        .writeShort(40 + payload.length)
                        .writeInt(0x4000)
                        .writeInt(0x40060000)
                        .writeInt(0x0a000001 + side)
                        .writeInt(0x0a000002 - side);
            }
            out.writeShort(ports[side])
                    .writeShort(ports[1 - side])
                    .writeInt(next[side])
                    .writeInt(next[1 - side]);
            packets.add(ByteBufUtil.getBytes(
                    out.writeByte(0x50).writeByte(flags).writeZero(6).writeBytes(payload)));
            next[side] += payload.length + ((flags & Segment.SYN) != 0 ? 1 : 0);
            return this;
        }
    }

    public Link link(int clientPort, int serverPort) {
        return new Link(clientPort, serverPort);
    }

    /** Lets time pass, with packets that are not IP. */
    public void idle(int millis) {
        packets.addAll(Collections.nCopies(millis, new byte[1]));
    }

    public byte[] pcap() {
        return pcap(ByteOrder.LITTLE_ENDIAN, false, 101);
    }

    byte[] pcap(ByteOrder order, boolean nanos, int linkType) {
        ByteBuffer out = allocate(order)
                .putInt(nanos ? 0xa1b23c4d : 0xa1b2c3d4)
                .putChar((char) 2)
                .putChar((char) 4)
                .putLong(0)
                .putInt(snapLength)
                .putInt(linkType);
        for (int i = 0; i < packets.size(); i++) {
            byte[] packet = packets.get(i);
            int captured = Math.min(packet.length, snapLength);
            out.putInt(START_SECONDS + i / 1000)
                    .putInt(i % 1000 * (nanos ? 1_000_000 : 1000))
                    .putInt(captured)
                    .putInt(packet.length)
                    .put(packet, 0, captured);
        }
        return ByteBufUtil.getBytes(Unpooled.wrappedBuffer(out.flip()));
    }

    /** Has an unused interface, an unknown block, and an interface with milliseconds and an offset. */
    byte[] pcapng(ByteOrder order, int linkType) {
        ByteBuffer out = allocate(order)
                .putInt(0x0a0d0d0a)
                .putInt(28)
                .putInt(0x1a2b3c4d)
                .putChar((char) 1)
                .putChar((char) 0)
                .putLong(-1)
                .putInt(28);
        out.putInt(1).putInt(20).putLong(0).putInt(20).putInt(77).putInt(12).putInt(12);
        out.putInt(1).putInt(40).putChar((char) linkType).putChar((char) 0).putInt(0);
        out.putChar((char) 9)
                .putChar((char) 1)
                .put(new byte[] {3, 0, 0, 0})
                .putChar((char) 14)
                .putChar((char) 8)
                .putLong(START_SECONDS)
                .putInt(40);
        for (int i = 0; i < packets.size(); i++) {
            int length = packets.get(i).length;
            byte[] padded = Arrays.copyOf(packets.get(i), (length + 3) & ~3);
            out.putInt(6)
                    .putInt(32 + padded.length)
                    .putInt(1)
                    .putInt(0)
                    .putInt(i)
                    .putInt(length)
                    .putInt(length)
                    .put(padded)
                    .putInt(32 + padded.length);
        }
        return ByteBufUtil.getBytes(Unpooled.wrappedBuffer(out.flip()));
    }

    private ByteBuffer allocate(ByteOrder order) {
        return ByteBuffer.allocate(100
                        + packets.stream()
                                .mapToInt(packet -> packet.length + 36)
                                .sum())
                .order(order);
    }

    public CliRun run(String... arguments) {
        return CliRun.with(pcap(), arguments);
    }

    public static List<JsonNode> json(String values) {
        return MAPPER.readerFor(JsonNode.class).<JsonNode>readValues(values).readAll();
    }

    /** Returns the RESP of a command whose words are separated by spaces. */
    public static String command(String line) {
        String[] words = line.split(" ", -1);
        return Arrays.stream(words)
                .map(word -> "$" + word.length() + "\r\n" + word + "\r\n")
                .collect(Collectors.joining("", "*" + words.length + "\r\n", ""));
    }

    /** Returns a light PUBLISH frame, a character for each byte. */
    public static String publish(String message) {
        ByteBuf header = Unpooled.buffer()
                .writeInt(25 + message.length())
                .writeInt(0x10000)
                .writeInt(0x80040000)
                .writeInt(1)
                .writeInt(message.length());
        return "RCmb" + header.toString(ISO_8859_1) + "c" + message;
    }
}
