package io.clusterwire.netty.node.internal.io;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** The memory that some connections may use together. Above the limit, the one that uses most is closed. */
public final class MemoryBudget {
    private static final int MAX_BUFFER = 1 << 30;
    /** The property {@code io.netty.maxDirectMemory}, or else {@code -XX:MaxDirectMemorySize}; 0 without both. */
    private static final long DIRECT_LIMIT = readDirectLimit();
    /** {@link ChannelBuffers} rounds sizes up by as much as a quarter, and reads and writes need two chunks of 4 MiB. */
    private static final long DIRECT_SHARE = DIRECT_LIMIT / 5 * 4 - (8 << 20);
    /** The bytes of all paced connections: the clients and buses of a JVM share its direct memory. */
    private static final AtomicLong PACED_BYTES = new AtomicLong();

    private final long limit;
    private final Set<BoundedConnection> connections = new HashSet<>();
    private long used;

    public MemoryBudget(long limit) {
        this.limit = limit;
    }

    private static long readDirectLimit() {
        long ofNetty = Long.getLong("io.netty.maxDirectMemory", 0);
        if (ofNetty > 0) {
            return ofNetty;
        }
        try {
            return Long.parseLong(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption("MaxDirectMemorySize")
                    .getValue());
        } catch (LinkageError | RuntimeException e) {
            return 0; // Another JVM, or a runtime image without the module jdk.management.
        }
    }

    /** Whether an option of the JVM permits less direct memory than the connections may use. */
    public boolean exceedsDirectMemory() {
        return DIRECT_LIMIT > 0 && limit > DIRECT_LIMIT;
    }

    boolean fitsDirectMemory(int moreBytes) {
        return PACED_BYTES.get() + moreBytes <= DIRECT_SHARE;
    }

    /** The size of the largest request, reply or frame. While a buffer grows, it exists twice. */
    public int maxBuffer() {
        return maxBuffer(limit);
    }

    public static int maxBuffer(long limit) {
        return (int) Math.min(limit / 2, MAX_BUFFER);
    }

    void add(BoundedConnection connection) {
        connections.add(connection);
    }

    void remove(BoundedConnection connection) {
        if (connections.remove(connection)) {
            count(-connection.memory());
        }
    }

    private void count(long bytes) {
        used += bytes;
        if (exceedsDirectMemory()) {
            PACED_BYTES.addAndGet(bytes);
        }
    }

    void changed(long bytes) {
        count(bytes);
        while (used > limit) {
            BoundedConnection largest =
                    Collections.max(connections, Comparator.comparingLong(BoundedConnection::memory));
            remove(largest);
            largest.abort("it uses " + largest.memory() + " bytes of memory (expected: at most " + limit
                    + " for all connections)");
        }
    }
}
