package io.clusterwire.examples.node;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.ThreadLocalRandom;

/** The two ports of a node: for clients, and 10000 above it for the cluster bus. */
public final class Ports {
    private static final int BUS_PORT_INCREMENT = 10_000;
    /** Client and bus ports are outside of the range from which Linux takes the ports of outgoing connections. */
    private static final int LOWEST = 10_500;

    private static final int HIGHEST = 22_500;
    private static final int TRIES = 1000;

    private Ports() {}

    /** {@return the port for the bus of a node that does not say otherwise} */
    static int bus(int port) {
        return port + BUS_PORT_INCREMENT;
    }

    /** {@return an address of this machine at which a node can be started} */
    public static InetSocketAddress freeAddress() throws IOException {
        InetAddress host = InetAddress.getLoopbackAddress();
        return new InetSocketAddress(host, free(host, 1));
    }

    /** {@return the first of some consecutive ports that are free, with their bus ports} */
    public static int free(InetAddress host, int count) throws IOException {
        for (int i = 0; i < TRIES; i++) {
            int first = ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST - count);
            boolean isFree = true;
            for (int port = first; port < first + count && isFree; port++) {
                isFree = isFree(host, port) && isFree(host, bus(port));
            }
            if (isFree) {
                return first;
            }
        }
        throw new IOException("no free ports at " + host + " from " + LOWEST + " to " + HIGHEST);
    }

    /** The test kit reserves the port of a node that is down by holding the UDP port of the same number. */
    static boolean isFree(InetAddress host, int port) {
        try (DatagramSocket reservation = new DatagramSocket(port, host);
                Socket socket = new Socket()) {
            // Must not listen: a process that another thread starts holds a copy of the socket for a moment.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(host, port));
            return reservation.isBound() && socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
