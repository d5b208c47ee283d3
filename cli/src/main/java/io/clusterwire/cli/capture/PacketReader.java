package io.clusterwire.cli.capture;

import io.clusterwire.cli.console.CliException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the packets of a pcap or pcapng file, one at a time. The Java libraries for these formats either need the native libpcap (Pcap4J) or do
 * not read pcapng (pkts).
 */
final class PacketReader {
    /** Bytes that {@link #recognises} needs. */
    static final int MAGIC_BYTES = 12;

    private static final int MAX_BLOCK = 16 << 20;
    private static final int MAX_INTERFACES = 1 << 16;
    private static final int PCAP_MICROS = 0xa1b2c3d4;
    private static final int PCAP_NANOS = 0xa1b23c4d;
    private static final int BYTE_ORDER_MARK = 0x1a2b3c4d;
    private static final int SECTION = 0x0a0d0d0a;
    private static final int INTERFACE = 1;
    private static final int OBSOLETE_PACKET = 2;
    private static final int SIMPLE_PACKET = 3;
    private static final int ENHANCED_PACKET = 6;
    private static final int OPTION_RESOLUTION = 9;
    private static final int OPTION_OFFSET = 14;

    /** A packet: {@code bytes} were captured of the {@code length} on the wire. */
    record Packet(Stamp stamp, int linkType, ByteBuf bytes, int length) {}

    private record Interface(int linkType, int snapLength, BigInteger ticksPerSecond, long offsetSeconds) {
        long nanos(long ticks) {
            return BigInteger.valueOf(ticks)
                            .multiply(BigInteger.valueOf(Stamp.SECOND))
                            .divide(ticksPerSecond)
                            .longValue()
                    + offsetSeconds * Stamp.SECOND;
        }
    }

    private final InputStream in;
    private final List<Interface> interfaces = new ArrayList<>();
    private ByteOrder order = ByteOrder.BIG_ENDIAN;
    private boolean pcapng;
    private long position;
    private long blockStart;
    private Stamp last = new Stamp(0, 0);

    /** Creates a reader for a stream whose start it {@link #recognises}. */
    PacketReader(InputStream in) {
        this.in = in;
    }

    static boolean recognises(byte[] start) {
        ByteBuffer bytes = ByteBuffer.wrap(Arrays.copyOf(start, MAGIC_BYTES));
        return isPcap(bytes.getInt(0)) || (bytes.getInt(0) == SECTION && is(bytes.getInt(8), BYTE_ORDER_MARK));
    }

    private static boolean isPcap(int word) {
        return is(word, PCAP_MICROS) || is(word, PCAP_NANOS);
    }

    private static boolean is(int word, int magic) {
        return word == magic || Integer.reverseBytes(word) == magic;
    }

    /** Returns the stamp of the last packet; its number is 0 if there was none. */
    Stamp last() {
        return last;
    }

    /**
     * Returns the next packet, or null at the end.
     *
     * @throws EOFException if the file ends inside a header or packet
     * @throws CliException if the file is malformed
     */
    @Nullable
    Packet next() throws IOException {
        Packet packet = null;
        while (packet == null) {
            blockStart = position;
            byte[] start = in.readNBytes(MAGIC_BYTES);
            if (start.length == 0) {
                return null;
            }
            ByteBuffer head = whole(start, MAGIC_BYTES);
            if (isPcap(head.getInt(0))
                    && (blockStart == 0 || is(head.getInt(4), 0x00020004) || is(head.getInt(4), 0x00040002))) {
                fileHeader(head); // also that of a further file, as cat joins them
            } else if (pcapng || (head.getInt(0) == SECTION && recognises(start))) {
                packet = block(head);
            } else {
                packet = pcapRecord(head);
            }
        }
        return packet;
    }

    // magic, version, zone | accuracy, snap length, link type
    private void fileHeader(ByteBuffer head) throws IOException {
        startFile(false, head.get(0) == (byte) 0xa1);
        ByteBuffer rest = read(12);
        int digits = is(head.getInt(0), PCAP_NANOS) ? 9 : 6;
        interfaces.add(new Interface(rest.getInt(8) & 0xffff, rest.getInt(4), BigInteger.TEN.pow(digits), 0));
    }

    private void startFile(boolean isPcapng, boolean bigEndian) {
        pcapng = isPcapng;
        order = bigEndian ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
        interfaces.clear();
    }

    // seconds, fraction, captured length | length, bytes
    private Packet pcapRecord(ByteBuffer head) throws IOException {
        int captured = within("the length of a packet", head.getInt(8), 0, MAX_BLOCK);
        ByteBuffer rest = read(4 + captured);
        Interface source = interfaces.get(0);
        long nanos = Integer.toUnsignedLong(head.getInt(0)) * Stamp.SECOND + source.nanos(head.getInt(4));
        return packet(source, nanos, inNetworkOrder(rest, 4, captured), rest.getInt(0));
    }

    // type, length, first word of the body | rest of the body, length
    private @Nullable Packet block(ByteBuffer head) throws IOException {
        int type = head.getInt(0);
        if (type == SECTION) {
            startFile(true, head.get(8) == 0x1a);
            head.order(order);
        }
        int least = switch (type) {
            case ENHANCED_PACKET, OBSOLETE_PACKET -> 32;
            case INTERFACE -> 20;
            case SIMPLE_PACKET -> 16;
            default -> 12;
        };
        int length = within("the length of a block", head.getInt(4), least, MAX_BLOCK);
        ByteBuffer rest = read(length - 12);
        int end = length - 16;
        within("the repeated length of a block", end < 0 ? head.getInt(8) : rest.getInt(end), length, length);
        if (type == INTERFACE) {
            within("the number of interfaces", interfaces.size() + 1, 1, MAX_INTERFACES);
            interfaces.add(describedInterface(head.getChar(8), rest, end));
        } else if (type == ENHANCED_PACKET || type == OBSOLETE_PACKET) {
            Interface source = source(type == ENHANCED_PACKET ? head.getInt(8) : head.getChar(8));
            long ticks = (long) rest.getInt(0) << 32 | Integer.toUnsignedLong(rest.getInt(4));
            int captured = within("the length of a packet", rest.getInt(8), 0, end - 16);
            return packet(source, source.nanos(ticks), inNetworkOrder(rest, 16, captured), rest.getInt(12));
        } else if (type == SIMPLE_PACKET) {
            Interface source = source(0);
            int onWire = within("the length of a packet", head.getInt(8), 0, MAX_BLOCK);
            int captured = Math.min(Math.min(onWire, end), source.snapLength > 0 ? source.snapLength : end);
            // This block has no time of its own.
            return packet(source, last.nanos(), inNetworkOrder(rest, 0, captured), onWire);
        }
        return null;
    }

    private Interface describedInterface(int linkType, ByteBuffer rest, int end) {
        int resolution = 6;
        long offset = 0;
        int at = 4;
        while (at + 4 <= end && rest.getChar(at) != 0) {
            int length = within("the length of an option", rest.getChar(at + 2), 0, end - at - 4);
            if (rest.getChar(at) == OPTION_RESOLUTION && length == 1) {
                resolution = rest.get(at + 4);
            } else if (rest.getChar(at) == OPTION_OFFSET && length == 8) {
                offset = rest.getLong(at + 4);
            }
            at += 4 + ((length + 3) & ~3);
        }
        BigInteger base = resolution < 0 ? BigInteger.TWO : BigInteger.TEN;
        return new Interface(linkType, rest.getInt(0), base.pow(resolution & 0x7f), offset);
    }

    private static ByteBuf inNetworkOrder(ByteBuffer block, int index, int length) {
        return Unpooled.wrappedBuffer(block.slice(index, length).order(ByteOrder.BIG_ENDIAN));
    }

    private Interface source(int number) {
        return interfaces.get(within("the interface of a packet", number, 0, interfaces.size() - 1));
    }

    private Packet packet(Interface source, long nanos, ByteBuf bytes, int length) {
        last = new Stamp(last.packet() + 1, nanos);
        return new Packet(last, source.linkType, bytes, Math.max(bytes.readableBytes(), Math.min(length, MAX_BLOCK)));
    }

    private int within(String what, int value, int least, int most) {
        if (value < least || value > most) {
            throw CliException.unreadable(
                    "malformed capture at byte " + blockStart + ": " + what + " is " + Integer.toUnsignedString(value)
                            + " (expected: " + least + (least == most ? "" : " to " + most) + ")");
        }
        return value;
    }

    private ByteBuffer read(int length) throws IOException {
        return whole(in.readNBytes(length), length);
    }

    private ByteBuffer whole(byte[] bytes, int length) throws EOFException {
        if (bytes.length < length) {
            throw new EOFException();
        }
        position += length;
        return ByteBuffer.wrap(bytes).order(order);
    }
}
