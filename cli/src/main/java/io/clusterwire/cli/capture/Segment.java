package io.clusterwire.cli.capture;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.util.NetUtil;
import java.util.Objects;

/**
 * A TCP segment. Checksums are not verified: a capture on the sender is taken before the network card computes them.
 *
 * @param payload the captured bytes of the payload
 * @param length the length of the payload on the wire
 */
record Segment(Stamp stamp, Flow flow, int sequence, int acknowledged, int flags, ByteBuf payload, int length) {
    static final int FIN = 1;
    static final int SYN = 2;
    static final int RST = 4;
    static final int ACK = 16;

    /** Estimate of the memory that a waiting segment and its connection take besides the packet. */
    private static final int OVERHEAD = 768;

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    int memory() {
        return OVERHEAD + (payload.hasArray() ? payload.array().length : 0);
    }

    /** Reads the segment between {@code tcp} and {@code end}; the packet has its bytes up to {@code limit}. */
    static Segment of(PacketReader.Packet packet, int hosts, int hostLength, int tcp, int end, int limit) {
        ByteBuf bytes = packet.bytes();
        int data = tcp + 4 * (bytes.getUnsignedByte(tcp + 12) >> 4);
        Objects.checkFromToIndex(tcp + 20, data, end);
        int captured = limit - data;
        Flow flow = new Flow(
                address(bytes, hosts, hostLength, tcp), address(bytes, hosts + hostLength, hostLength, tcp + 2));
        return new Segment(
                packet.stamp(),
                flow,
                bytes.getInt(tcp + 4),
                bytes.getInt(tcp + 8),
                bytes.getByte(tcp + 13),
                captured > 0 ? bytes.slice(data, captured) : Unpooled.EMPTY_BUFFER,
                end - data);
    }

    private static Address address(ByteBuf bytes, int host, int hostLength, int port) {
        return new Address(
                NetUtil.bytesToIpAddress(ByteBufUtil.getBytes(bytes, host, hostLength)), bytes.getUnsignedShort(port));
    }
}
