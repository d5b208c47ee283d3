package io.clusterwire.testkit.internal.backend;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Waits for a state that can only be asked for. */
public final class Poll {
    private static final long MAX_PAUSE = 50;

    private Poll() {}

    /** Looks at the state once. */
    public interface Check {
        /** {@return what is still missing; empty at the end of the wait} An exception or a failed assertion counts as something missing, except a {@link PermanentException}. */
        Optional<String> problem() throws Exception;
    }

    /** Repeats a check, and throws {@link IllegalStateException} with the last problem and the details if the time is up or the thread is interrupted. */
    public static void until(String what, Duration limit, Check check, Supplier<String> details) {
        long start = System.nanoTime();
        try {
            for (long pause = 2; ; pause = Math.min(2 * pause, MAX_PAUSE)) {
                Optional<String> problem;
                Throwable cause = null;
                try {
                    problem = check.problem();
                } catch (InterruptedException | PermanentException e) {
                    throw e;
                } catch (Exception | AssertionError e) {
                    problem = Optional.of(e.toString());
                    cause = e;
                }
                if (problem.isEmpty()) {
                    return;
                }
                if (System.nanoTime() - start > limit.toNanos()) {
                    throw new IllegalStateException(
                            "waited " + limit.toMillis() + " ms for " + what + ": " + problem.get() + "\n"
                                    + details.get(),
                            cause);
                }
                Thread.sleep(pause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for " + what, e);
        }
    }

    /** {@return a problem, unless a condition holds} */
    public static Optional<String> unless(boolean condition, String problem) {
        return condition ? Optional.empty() : Optional.of(problem);
    }
}
