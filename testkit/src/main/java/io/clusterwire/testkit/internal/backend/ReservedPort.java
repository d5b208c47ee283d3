package io.clusterwire.testkit.internal.backend;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * A free client port, with its bus port. No other test cluster takes it while its node is down, in any process: all hold the UDP port of the same number.
 */
final class ReservedPort implements AutoCloseable {
    static final int BUS_OFFSET = 10_000;
    /** Client and bus ports do not overlap, and are below the range that Linux uses for outgoing connections. */
    private static final int LOWEST = 12_000;

    private static final int TRIES = 500;
    private static final Duration FREE_LIMIT = Duration.ofSeconds(5);

    final int number;
    private final DatagramSocket lock;

    /** Throws {@link BindException} if one of the ports is in use. */
    ReservedPort(int number) throws IOException {
        this(number, false);
    }

    private ReservedPort(int number, boolean waits) throws IOException {
        this.number = number;
        lock = new DatagramSocket(number, NetUtil.LOCALHOST4);
        try {
            if (waits) {
                awaitFree();
            }
            requireFree(number);
            requireFree(number + BUS_OFFSET);
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    /** Waits a little for ports that no cluster has reserved: the servers of an earlier JVM end shortly after it. */
    static ReservedPort fixed(int number) throws IOException {
        return new ReservedPort(number, true);
    }

    static boolean isTaken(int port) throws IOException {
        try {
            requireFree(port);
            return false;
        } catch (BindException e) {
            return true;
        }
    }

    /**
     * Does not listen: a process that another thread starts holds a copy of the socket for a moment, which would then
     * keep the node from its port.
     */
    private static void requireFree(int port) throws IOException {
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(NetUtil.LOCALHOST4, port));
        }
    }

    static ReservedPort take() throws IOException {
        for (int tries = 1; ; tries++) {
            try {
                return new ReservedPort(LOWEST + ThreadLocalRandom.current().nextInt(BUS_OFFSET));
            } catch (BindException e) {
                if (tries == TRIES) {
                    throw new IOException("no free port from " + LOWEST + " to " + (LOWEST + BUS_OFFSET - 1), e);
                }
            }
        }
    }

    /**
     * Waits a little for the ports of a node that has ended: a process that another thread starts can still hold copies
     * of its sockets.
     */
    void awaitFree() {
        long deadline = System.nanoTime() + FREE_LIMIT.toNanos();
        while (System.nanoTime() - deadline < 0) {
            try {
                requireFree(number);
                requireFree(number + BUS_OFFSET);
                return;
            } catch (IOException e) {
                LockSupport.parkNanos(10_000_000); // If the port stays in use, the node reports that.
            }
        }
    }

    boolean isClosed() {
        return lock.isClosed();
    }

    @Override
    public void close() {
        lock.close();
    }
}
