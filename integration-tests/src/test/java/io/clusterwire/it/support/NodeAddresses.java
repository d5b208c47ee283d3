package io.clusterwire.it.support;

import io.clusterwire.examples.node.Ports;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** Addresses for nodes that a test starts without the test kit. Thread-safe. */
public final class NodeAddresses {
    /** The kit's client ports. Within this range, no client port is the bus port of another one. */
    private static final int LOWEST = 12_000;

    private static final int HIGHEST = 21_999;
    /** The garbage collector would close a socket without a reference. */
    private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

    private NodeAddresses() {}

    /**
     * Returns a free address, and holds its UDP port until this JVM ends. The kit's clusters in parallel tests then
     * leave the address alone while its node starts or restarts.
     */
    public static synchronized InetSocketAddress reserve() throws IOException {
        while (true) {
            InetSocketAddress address = Ports.freeAddress();
            if (address.getPort() >= LOWEST && address.getPort() <= HIGHEST) {
                try {
                    RESERVATIONS.add(new DatagramSocket(address));
                    return address;
                } catch (BindException e) {
                    // Another test has just reserved it.
                }
            }
        }
    }
}
