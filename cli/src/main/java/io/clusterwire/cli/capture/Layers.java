package io.clusterwire.cli.capture;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** Finds the TCP segment in a packet: after the link header, the IP header and any tunnels. A header beyond the packet throws an index error. */
final class Layers {
    private static final int MAX_TUNNELS = 8;
    private static final int NOT_IP = -1;

    private static final int IP_IN_IP = 4;
    private static final int TCP = 6;
    private static final int UDP = 17;
    private static final int IPV6_IN_IP = 41;
    private static final int GRE = 47;
    private static final int ETHERNET = 0x6558;
    private static final int GENEVE_PORT = 6081;

    private final PacketReader.Packet packet;
    private final ByteBuf bytes;
    private final Summary summary;

    // The IP packet that was read last: its addresses, protocol and payload.
    private int hosts;
    private int hostLength;
    private int protocol;
    private int payload;
    private int end;
    private boolean fragmented;
    /** The end of the bytes that all packets around it contain. */
    private int limit;

    private Layers(PacketReader.Packet packet, Summary summary) {
        this.packet = packet;
        this.bytes = packet.bytes();
        this.summary = summary;
        this.limit = bytes.writerIndex();
    }

    /** Returns the segment in a packet, or null if it has none. Packets that cannot be examined are counted in the summary. */
    static @Nullable Segment segment(PacketReader.Packet packet, Summary summary) {
        Layers layers = new Layers(packet, summary);
        try {
            return layers.segment();
        } catch (IndexOutOfBoundsException e) {
            layers.count(packet.bytes().readableBytes() < packet.length() ? Loss.CUT : Loss.BAD_HEADER);
            return null;
        }
    }

    private @Nullable Segment segment() {
        int ip = afterLink();
        for (int tunnels = 0; ip != NOT_IP && readIp(ip); tunnels++) {
            limit = Math.min(limit, end);
            if (protocol == TCP) {
                return Segment.of(packet, hosts, hostLength, payload, end, limit);
            }
            ip = tunnels == MAX_TUNNELS ? skip("more than " + MAX_TUNNELS + " tunnels") : afterTunnel();
            if (ip != NOT_IP) {
                summary.tunnel(
                        protocol == UDP ? "udp port " + bytes.getUnsignedShort(payload + 2) : "proto " + protocol);
                if (fragmented) {
                    count(Loss.FRAGMENT);
                }
            }
        }
        return null;
    }

    private int afterLink() {
        return switch (packet.linkType()) {
            case 0, 108 -> 4; // BSD loopback
            case 1 -> afterEthernet(0);
            case 12, 14, 101, 228, 229 -> 0; // raw IP
            case 113 -> afterTags(bytes.getUnsignedShort(14), 16); // Linux cooked v1
            case 276 -> afterTags(bytes.getUnsignedShort(0), 20); // Linux cooked v2
            default -> {
                summary.losses.add(Loss.LINK_TYPE, "link type " + packet.linkType());
                yield NOT_IP;
            }
        };
    }

    private int afterEthernet(int at) {
        return afterTags(bytes.getUnsignedShort(at + 12), at + 14);
    }

    private int afterTags(int firstType, int start) {
        int type = firstType;
        int at = start;
        while (type == 0x8100 || type == 0x88a8 || type == 0x9100) { // VLAN
            type = bytes.getUnsignedShort(at + 2);
            at += 4;
        }
        return switch (type) {
            case 0x0800, 0x86dd -> at;
            case 0x8847, 0x8848 -> skip("MPLS");
            case 0x8864 -> skip("PPPoE");
            case 0x88be, 0x22eb -> skip("ERSPAN");
            case 0x88e5 -> skip("MACsec");
            case 0x88e7 -> skip("provider backbone bridging");
            case 0x894f -> skip("NSH");
            default -> NOT_IP;
        };
    }

    /** Reads an IP header. Returns false if there is none, or the packet does not have the start of its payload. */
    private boolean readIp(int ip) {
        int version = bytes.getUnsignedByte(ip) >> 4;
        if (version == 4) {
            hosts = ip + 12;
            hostLength = 4;
            protocol = bytes.getUnsignedByte(ip + 9);
            payload = ip + 4 * Math.max(5, bytes.getByte(ip) & 15);
            end = end(ip, bytes.getUnsignedShort(ip + 2));
            fragmented = (bytes.getShort(ip + 6) & 0x2000) != 0;
            return isFirstFragment(bytes.getShort(ip + 6) & 0x1fff);
        }
        return version == 6 && readIpv6(ip);
    }

    private boolean readIpv6(int ip) {
        hosts = ip + 8;
        hostLength = 16;
        protocol = bytes.getUnsignedByte(ip + 6);
        payload = ip + 40;
        end = end(payload, bytes.getUnsignedShort(ip + 4));
        fragmented = false;
        while (true) {
            int length = switch (protocol) {
                case 0, 43, 60 -> 8 + 8 * bytes.getUnsignedByte(payload + 1); // options, routing
                case 44 -> 8; // fragment
                case 51 -> 8 + 4 * bytes.getUnsignedByte(payload + 1); // authentication
                default -> 0;
            };
            if (length == 0) {
                return true;
            }
            int offset = protocol == 44 ? bytes.getUnsignedShort(payload + 2) : 0;
            fragmented |= (offset & 1) != 0;
            protocol = bytes.getUnsignedByte(payload);
            payload += length;
            if (!isFirstFragment(offset >> 3)) {
                return false;
            }
        }
    }

    /** The fragments of a tunnel are counted with the first, which alone shows that it is one. */
    private boolean isFirstFragment(int offset) {
        if (offset != 0 && protocol == TCP) {
            count(Loss.FRAGMENT);
        }
        return offset == 0;
    }

    /** The declared length excludes the padding of the link. It is 0 where the network card cuts the segments. */
    private int end(int start, int declared) {
        return declared == 0 ? packet.length() : start + declared;
    }

    /** Returns the index of the IP header inside the payload. */
    private int afterTunnel() {
        return switch (protocol) {
            case IP_IN_IP, IPV6_IN_IP -> payload;
            case GRE -> afterGre();
            case UDP -> afterUdp();
            case 50, 51 -> skip("IPsec");
            case 97 -> skip("EtherIP");
            case 115 -> skip("L2TP");
            case 137 -> skip("MPLS");
            default -> NOT_IP;
        };
    }

    // flags and version, type | checksum, key and sequence number if their flags are set
    private int afterGre() {
        int flags = bytes.getUnsignedShort(payload);
        int type = bytes.getUnsignedShort(payload + 2);
        return (flags & 0x4007) != 0
                ? skip("GRE")
                : after(type, payload + 4 + 4 * Integer.bitCount(flags & 0xb000), "GRE");
    }

    private int after(int type, int at, String tunnel) {
        return switch (type) {
            case ETHERNET -> afterEthernet(at);
            case 0x0800, 0x86dd -> at;
            case 0x88be, 0x22eb -> skip("ERSPAN");
            default -> skip(tunnel);
        };
    }

    private int afterUdp() {
        int at = payload + 8;
        if (Math.min(end, limit) < at + 8) {
            return NOT_IP;
        }
        int port = bytes.getUnsignedShort(payload + 2);
        int first = bytes.getInt(at);
        // VXLAN: flags, 3 reserved bytes | network id, 1 reserved byte. Overlay networks choose their own ports; Cilium
        // and others use the reserved bits.
        if (port == 4789 || port == 8472 || (first == 0x08000000 && limit >= at + 23 && bytes.getByte(at + 7) == 0)) {
            return afterEthernet(at + 8);
        }
        // Geneve: version and length of the options, flags, type | network id | options
        if (port == GENEVE_PORT || ((first & 0xc03fffff) == ETHERNET && bytes.getByte(at + 7) == 0)) {
            return after(first & 0xffff, at + 8 + 4 * (first >>> 24 & 0x3f), "Geneve");
        }
        if (first == 0x04000000 && end - at >= 32) {
            return skip("WireGuard");
        }
        return switch (port) {
            case 1194 -> skip("OpenVPN");
            case 1701 -> skip("L2TP");
            case 2152 -> skip("GTP");
            case 4500 -> skip("IPsec");
            case 4790 -> skip("VXLAN-GPE");
            case 6635 -> skip("MPLS");
            case 37008 -> skip("TZSP");
            default -> NOT_IP;
        };
    }

    private int skip(String encapsulation) {
        summary.skipped(encapsulation);
        return NOT_IP;
    }

    private void count(Loss loss) {
        summary.losses.add(loss, "packet " + packet.stamp().packet());
    }
}
