package io.clusterwire.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Ends the JVM, with the running tests and all stacks, if no test starts or ends for {@code test.hangSeconds}. Unlike
 * JUnit's timeouts, this covers jqwik, extensions and constructors, and leaves each test on its thread.
 */
public final class HangWatch implements TestExecutionListener {
    private final long seconds = Long.getLong("test.hangSeconds", 0);
    private final Set<String> running = new ConcurrentSkipListSet<>();
    private CompletableFuture<Boolean> hangs = new CompletableFuture<>();

    @Override
    public void executionStarted(TestIdentifier test) {
        running.add(test.getUniqueId());
        restartTimer();
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        running.remove(test.getUniqueId());
        restartTimer();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The action ends the JVM.
    private synchronized void restartTimer() {
        hangs.cancel(false);
        if (seconds > 0 && !running.isEmpty()) {
            hangs = new CompletableFuture<Boolean>().completeOnTimeout(true, seconds, TimeUnit.SECONDS);
            hangs.thenRun(this::halt);
        }
    }

    private void halt() {
        PrintStream console = new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8);
        running.forEach(test -> console.println("HANG: no progress for " + seconds + " s (test.hangSeconds): " + test));
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            console.println("HANG: thread " + thread.getName());
            Arrays.stream(stack).limit(25).forEach(frame -> console.println("HANG:     at " + frame));
        });
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
        Runtime.getRuntime().halt(1); // A shutdown hook could hang as the test does.
    }
}
