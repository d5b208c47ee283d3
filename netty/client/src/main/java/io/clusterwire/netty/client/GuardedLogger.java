package io.clusterwire.netty.client;

import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/** Calls the application's logging, so that nothing that a handler throws stops the client. */
final class GuardedLogger implements System.Logger {
    private final System.Logger logger = System.getLogger(GuardedLogger.class.getPackageName());

    @Override
    public String getName() {
        return logger.getName();
    }

    @Override
    public boolean isLoggable(Level level) {
        return logger.isLoggable(level);
    }

    /** By default, the message would be passed on as a format. */
    @Override
    public void log(Level level, String message) {
        log(level, null, message, (Throwable) null);
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
        try {
            logger.log(level, bundle, message, thrown);
        } catch (Throwable ignored) {
            // There is no other log for this failure.
        }
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... parameters) {
        try {
            logger.log(level, bundle, format, parameters);
        } catch (Throwable ignored) {
            // There is no other log for this failure.
        }
    }
}
