package io.clusterwire.netty.node.internal.io;

import io.clusterwire.nodes.ClusterNode;
import io.netty.util.NetUtil;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The log of a node. Each line starts with its address. */
public final class NodeLog {
    private final Logger logger;
    /** The levels that also go to standard error during a shutdown, which resets the levels of the JDK's logging. */
    private final List<Level> rescued;

    private volatile String prefix = "";
    private long quietUntil = System.nanoTime();

    public NodeLog(Logger logger) {
        this.logger = logger;
        boolean usesJdkLogging =
                "java.logging".equals(logger.getClass().getModule().getName());
        rescued = Stream.of(Level.WARNING, Level.ERROR)
                .filter(level -> usesJdkLogging && logger.isLoggable(level))
                .toList();
    }

    public void name(InetSocketAddress address) {
        prefix = "node " + text(address) + ": ";
    }

    public void line(Level level, String line) {
        write(() -> {
            logger.log(level, prefix + line);
            if (rescued.contains(level) && isShuttingDown()) {
                System.err.println(level + ": " + prefix + line);
            }
        });
    }

    /** Warns of something that peers repeat ten times a second: at most every ten seconds, and otherwise at the level DEBUG. */
    public void rarely(String line) {
        boolean isDue = System.nanoTime() - quietUntil >= 0;
        if (isDue) {
            quietUntil = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        }
        line(isDue ? Level.WARNING : Level.DEBUG, line);
    }

    public void error(String line, Throwable cause) {
        write(() -> {
            logger.log(Level.ERROR, prefix + line, cause);
            if (rescued.contains(Level.ERROR) && isShuttingDown()) {
                System.err.println(Level.ERROR + ": " + prefix + line);
                cause.printStackTrace();
            }
        });
    }

    /** The JDK's logging removes its handlers in a shutdown hook, which runs beside the one that closes the node. */
    private static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread()); // Only its exception shows a shutdown.
            return false;
        } catch (IllegalStateException shuttingDown) {
            return true;
        }
    }

    @SuppressWarnings("CatchAndPrintStackTrace") // There is no other log.
    private static void write(Runnable line) {
        try {
            line.run();
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            e.printStackTrace();
        }
    }

    /** Replaces line ends by blanks. */
    public static String oneLine(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }

    /** Returns {@code host:port}, or words that say that the node has none. */
    public static String address(ClusterNode node) {
        return node.host() == null ? "an unknown address" : node.host() + ":" + node.port();
    }

    /** Returns {@code ip:port}. */
    public static String text(@Nullable SocketAddress address) {
        return address instanceof InetSocketAddress ip
                ? NetUtil.toSocketAddressString(NetUtil.toAddressString(ip.getAddress()), ip.getPort())
                : "?:0";
    }
}
