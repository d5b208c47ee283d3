package io.clusterwire.netty.node.internal.io;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.channel.Channel;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Estimates how many files the process can still open. Clients are refused first, then connections of the bus. The rest is for nodes.conf, the store and
 * the application. Without a known limit, nothing is refused. Thread-safe.
 */
public final class Descriptors {
    /** Netty accepts up to 16 connections of a port at once, and frees the descriptors of closed ones at its next selection. */
    private static final int MAX_RESERVE = 64;
    /** Counting takes as long as there are open files. */
    private static final long COUNT_PERIOD = TimeUnit.SECONDS.toNanos(1);

    private static final long LIMIT = readLimit();
    private static final long RESERVE = Math.min(MAX_RESERVE, LIMIT / 6);
    /** The open channels of all nodes in this JVM. */
    private static final AtomicInteger CHANNELS = new AtomicInteger();

    private static long others;
    private static long nextCount = System.nanoTime();

    private Descriptors() {}

    private static long readLimit() {
        try {
            return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                            && system.getMaxFileDescriptorCount() > 0
                    ? system.getMaxFileDescriptorCount()
                    : Long.MAX_VALUE;
        } catch (LinkageError e) {
            return Long.MAX_VALUE; // A runtime image without the module jdk.management.
        }
    }

    public static long limit() {
        return LIMIT;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Adding a listener cannot fail.
    static void count(Channel channel) {
        CHANNELS.incrementAndGet();
        channel.closeFuture().addListener(done -> CHANNELS.decrementAndGet());
    }

    public static boolean admitsClient() {
        return free() > 2 * RESERVE;
    }

    public static boolean admitsNode() {
        return free() > RESERVE;
    }

    public static boolean allowsConnecting() {
        return free() > RESERVE / 2;
    }

    private static synchronized long free() {
        if (LIMIT != Long.MAX_VALUE && System.nanoTime() - nextCount >= 0) {
            nextCount = System.nanoTime() + COUNT_PERIOD;
            others = Math.max(0, countOpen() - CHANNELS.get());
        }
        return LIMIT - others - CHANNELS.get();
    }

    private static long countOpen() {
        try {
            return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                    .getOpenFileDescriptorCount();
        } catch (InternalError e) {
            return LIMIT; // Counting needs a descriptor too.
        }
    }
}
