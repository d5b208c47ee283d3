package io.clusterwire.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.testing.ChildJvm;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class CloseWaitTest {
    private static final Duration SHORT = Duration.ofMillis(1);

    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicInteger polls = new AtomicInteger();

    /** The client ends after the fourth poll. */
    private BooleanSupplier shuttingDown(boolean answer) {
        return () -> {
            if (polls.incrementAndGet() == 4) {
                ended.countDown();
            }
            return answer;
        };
    }

    @Test
    void shouldWaitForALongCallbackWhileTheJvmRuns() throws Exception {
        assertThat(CloseWait.await(ended, SHORT, SHORT, shuttingDown(false), () -> true))
                .isTrue();
    }

    @Test
    void shouldGiveUpAfterTheTimeoutAndTheExtraTimeInAShutdown() throws Exception {
        Duration part = Duration.ofMillis(125);
        assertThat(CloseWait.await(ended, part, part, shuttingDown(true), () -> false))
                .isFalse();
        assertThat(polls).hasValue(3);
    }

    @Test
    void shouldKeepWaitingWithTheLongestTimeout() throws Exception {
        assertThat(CloseWait.await(ended, ChronoUnit.FOREVER.getDuration(), SHORT, shuttingDown(true), () -> false))
                .isTrue();
    }

    @Test
    void shouldLetTheJvmEndIfACallbackExitsAndAHookCloses() throws Exception {
        assertThat(ChildJvm.runToExit(7, Exiting.class)).contains("close has returned");
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback ends the JVM.
    static final class Exiting {
        private Exiting() {}

        public static void main(String[] arguments) {
            ClusterClient client = new FakeNode()
                    .client()
                    .options(ClientOptions.DEFAULT.withTimeout(ChronoUnit.FOREVER.getDuration()))
                    .connect();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                client.close();
                System.out.println("close has returned");
            }));
            client.driver.loop.execute(() -> client.call("GET", "k").whenComplete((reply, failure) -> System.exit(7)));
        }
    }
}
