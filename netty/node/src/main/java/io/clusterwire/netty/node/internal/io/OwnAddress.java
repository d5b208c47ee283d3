package io.clusterwire.netty.node.internal.io;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;

/** Compares IP addresses with those of this machine. */
public final class OwnAddress {
    private OwnAddress() {}

    /**
     * Replaces the node's saved address if it does not listen there any more, because clients get that address until
     * another node has connected. A node that listens on all interfaces then has no address, like a new node: clients
     * use the one that they have connected to.
     */
    public static ClusterView correct(ClusterView saved, InetAddress bound) {
        ClusterNode self = saved.myself().orElse(null);
        byte[] ip =
                self == null || self.host() == null ? null : NetUtil.createByteArrayFromIpAddressString(self.host());
        if (self == null || ip == null || listensAt(ip, bound)) {
            return saved;
        }
        String host = bound.isAnyLocalAddress() ? null : NetUtil.toAddressString(bound);
        return saved.withNode(self.toBuilder().host(host).build());
    }

    /** Whether an address is known to belong to no interface of this machine. */
    static boolean isOfOtherHost(InetAddress address) {
        try {
            return !address.isLoopbackAddress()
                    && !address.isAnyLocalAddress()
                    && NetworkInterface.getByInetAddress(address) == null;
        } catch (SocketException e) {
            return false;
        }
    }

    private static boolean listensAt(byte[] ip, InetAddress bound) {
        try {
            InetAddress address = InetAddress.getByAddress(ip);
            return bound.isAnyLocalAddress()
                    ? NetworkInterface.getByInetAddress(address) != null
                    : address.equals(bound);
        } catch (SocketException | UnknownHostException e) {
            return false; // The first PING of a member brings the address back.
        }
    }
}
