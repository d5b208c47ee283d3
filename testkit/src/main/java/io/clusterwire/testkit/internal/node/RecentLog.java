package io.clusterwire.testkit.internal.node;

import io.netty.util.NetUtil;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.text.MessageFormat;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps the last lines of a node's log. Unless they are printed, warnings also go to the log of the application, and the rest at the level DEBUG. Thread-safe. */
public final class RecentLog implements Logger {
    private static final int MAX_LINES = 200;

    private final Logger application = System.getLogger(JavaNode.class.getName());
    private final Deque<String> lines = new ArrayDeque<>();
    private @Nullable Consumer<String> printer;
    private String prefix = "";

    RecentLog() {}

    /** Starts the lines of the store with the address, as those of the host start. */
    synchronized void name(InetSocketAddress address) {
        prefix = "node "
                + NetUtil.toSocketAddressString(NetUtil.toAddressString(address.getAddress()), address.getPort())
                + ": ";
    }

    /** {@return the last lines, oldest first} */
    public synchronized List<String> lines() {
        return List.copyOf(lines);
    }

    /** Prints all further lines. Unlike the JDK's logging, that still works while the JVM shuts down. */
    public synchronized void printTo(Consumer<String> printer) {
        this.printer = printer;
    }

    @Override
    public String getName() {
        return application.getName();
    }

    @Override
    public boolean isLoggable(Level level) {
        return level.getSeverity() >= Level.INFO.getSeverity();
    }

    @Override
    public synchronized void log(Level level, @Nullable ResourceBundle bundle, String text, @Nullable Throwable cause) {
        String message = text.startsWith(prefix) ? text : prefix + text;
        if (isLoggable(level)) {
            lines.add(Instant.now() + " " + level + " " + message + (cause == null ? "" : " (" + cause + ")"));
            if (lines.size() > MAX_LINES) {
                lines.remove();
            }
            if (printer != null) {
                printer.accept(lines.getLast());
                return;
            }
        }
        application.log(level == Level.INFO ? Level.DEBUG : level, message, cause);
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... parameters) {
        String text = parameters == null ? format : new MessageFormat(format, Locale.ROOT).format(parameters);
        log(level, bundle, text, (Throwable) null);
    }
}
