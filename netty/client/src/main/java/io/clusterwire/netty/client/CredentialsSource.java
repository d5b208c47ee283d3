package io.clusterwire.netty.client;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls the user's supplier on one thread, so that older credentials never replace newer ones. Thread-safe. */
final class CredentialsSource {
    private static final long WAIT_SECONDS = 3;

    private final Supplier<Credentials> supplier;
    private final long intervalMillis;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new BlockingThreads("clusterwire-credentials"));

    private volatile Consumer<Credentials> listener = credentials -> {};
    private volatile boolean hasCredentials;
    private final AtomicBoolean isFailing = new AtomicBoolean();
    private @Nullable Future<?> latest;

    CredentialsSource(Supplier<Credentials> supplier, Duration interval) {
        this.supplier = supplier;
        intervalMillis = TimeUnit.MILLISECONDS.convert(interval);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // It runs until the client is closed, and failures are logged.
    void start(Consumer<Credentials> newListener) {
        listener = newListener;
        thread.scheduleWithFixedDelay(this::request, intervalMillis, intervalMillis, TimeUnit.MILLISECONDS);
    }

    /** Waits until the listener has the current credentials. Throws only if there are no earlier ones to use instead. */
    void refresh() throws InterruptedException, ExecutionException, TimeoutException {
        try {
            request().get(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            if (!hasCredentials) {
                throw e;
            }
        } catch (TimeoutException e) {
            String message = "the supplier of credentials has not returned within " + WAIT_SECONDS + " s";
            if (!isFailing.getAndSet(true)) {
                Driver.LOG.log(Level.WARNING, message);
            }
            if (!hasCredentials) {
                throw (TimeoutException) new TimeoutException(message).initCause(e);
            }
        }
    }

    /** Connections that are opened together share one call of the supplier. */
    private synchronized Future<?> request() {
        if (latest == null || latest.isDone()) {
            latest = thread.submit(this::fetch);
        }
        return latest;
    }

    private void fetch() {
        try {
            listener.accept(Objects.requireNonNull(supplier.get(), "the supplier of credentials returned null"));
            hasCredentials = true;
            if (isFailing.getAndSet(false)) {
                Driver.LOG.log(Level.INFO, "the supplier of credentials no longer fails");
            }
        } catch (Throwable e) {
            if (hasCredentials && !thread.isShutdown() && !isFailing.getAndSet(true)) {
                Driver.LOG.log(Level.WARNING, "the supplier of credentials failed; the last ones stay in use", e);
            }
            throw e;
        }
    }

    void close() {
        thread.shutdownNow();
    }
}
