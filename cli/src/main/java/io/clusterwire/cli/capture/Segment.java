package io.clusterwire.cli.capture;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.util.NetUtil;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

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

    private static final int TCP = 6;
    private static final int NOT_IP = -1;

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    int memory() {
        return OVERHEAD + (payload.hasArray() ? payload.array().length : 0);
    }

    /** Returns the segment in a packet, or null if it has none. Packets that cannot be examined are counted in {@code losses}. */
    static @Nullable Segment of(PacketReader.Packet packet, Losses losses) {
        try {
            int ip = ipHeader(packet, losses);
            return switch (ip == NOT_IP ? 0 : packet.bytes().getUnsignedByte(ip) >> 4) {
                case 4 -> ofIpv4(packet, ip, losses);
                case 6 -> ofIpv6(packet, ip, losses);
                default -> null;
            };
        } catch (IndexOutOfBoundsException e) {
            losses.add(
                    packet.bytes().readableBytes() < packet.length() ? Loss.CUT : Loss.BAD_HEADER,
                    "packet " + packet.stamp().packet());
            return null;
        }
    }

    private static int ipHeader(PacketReader.Packet packet, Losses losses) {
        return switch (packet.linkType()) {
            case 0, 108 -> 4; // BSD loopback
            case 1 -> afterTags(packet.bytes(), 12, 14); // Ethernet
            case 12, 14, 101, 228, 229 -> 0; // raw IP
            case 113 -> afterTags(packet.bytes(), 14, 16); // Linux cooked v1
            case 276 -> afterTags(packet.bytes(), 0, 20); // Linux cooked v2
            default -> {
                losses.add(Loss.LINK_TYPE, "link type " + packet.linkType());
                yield NOT_IP;
            }
        };
    }

    private static int afterTags(ByteBuf bytes, int typeAt, int headerLength) {
        int type = bytes.getUnsignedShort(typeAt);
        int at = headerLength;
        while (type == 0x8100 || type == 0x88a8 || type == 0x9100) { // VLAN
            type = bytes.getUnsignedShort(at + 2);
            at += 4;
        }
        return type == 0x0800 || type == 0x86dd ? at : NOT_IP;
    }

    private static @Nullable Segment ofIpv4(PacketReader.Packet packet, int ip, Losses losses) {
        ByteBuf bytes = packet.bytes();
        if (bytes.getByte(ip + 9) != TCP) {
            return null;
        }
        if ((bytes.getShort(ip + 6) & 0x1fff) != 0) {
            losses.add(Loss.FRAGMENT, "packet " + packet.stamp().packet());
            return null;
        }
        return ofTcp(
                packet, ip + 12, 4, ip + 4 * (bytes.getByte(ip) & 15), end(packet, ip, bytes.getUnsignedShort(ip + 2)));
    }

    private static @Nullable Segment ofIpv6(PacketReader.Packet packet, int ip, Losses losses) {
        ByteBuf bytes = packet.bytes();
        int type = bytes.getUnsignedByte(ip + 6);
        int at = ip + 40;
        while (type != TCP) {
            int length = switch (type) {
                case 0, 43, 60 -> 8 + 8 * bytes.getUnsignedByte(at + 1); // options, routing
                case 44 -> 8; // fragment
                case 51 -> 8 + 4 * bytes.getUnsignedByte(at + 1); // authentication
                default -> 0;
            };
            if (length == 0) {
                return null;
            }
            if (type == 44 && bytes.getUnsignedShort(at + 2) >> 3 != 0) {
                if (bytes.getByte(at) == TCP) {
                    losses.add(Loss.FRAGMENT, "packet " + packet.stamp().packet());
                }
                return null;
            }
            type = bytes.getUnsignedByte(at);
            at += length;
        }
        return ofTcp(packet, ip + 8, 16, at, end(packet, ip + 40, bytes.getUnsignedShort(ip + 4)));
    }

    /** The declared length excludes the padding of the link. It is 0 where the network card cuts the segments. */
    private static int end(PacketReader.Packet packet, int start, int declared) {
        return declared == 0 ? packet.length() : start + declared;
    }

    private static Segment ofTcp(PacketReader.Packet packet, int hosts, int hostLength, int tcp, int end) {
        ByteBuf bytes = packet.bytes();
        int data = tcp + 4 * (bytes.getUnsignedByte(tcp + 12) >> 4);
        Objects.checkFromToIndex(tcp + 20, data, end);
        int captured = Math.min(end, bytes.writerIndex()) - data;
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
