package io.clusterwire.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.testing.ChildJvm;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@SuppressWarnings("FutureReturnValueIgnored") // The output of the JVM shows what the callbacks did.
class CloseWaitTest {
    @Test
    void shouldLetTheJvmEndIfACallbackExitsAndAHookCloses() throws Exception {
        assertThat(ChildJvm.runToExit(7, Exiting.class)).contains("close has returned");
    }

    @Test
    @Tag("long")
    void shouldLetALongCallbackFinishIfAHookCloses() throws Exception {
        assertThat(ChildJvm.runToExit(7, Working.class)).containsSubsequence("the work is done", "close has returned");
    }

    private static ClusterClient closedByHook(Duration timeout) {
        ClusterClient client = new FakeNode()
                .client()
                .options(ClientOptions.DEFAULT.withTimeout(timeout))
                .connect();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            client.close();
            System.out.println("close has returned");
        }));
        return client;
    }

    static final class Exiting {
        private Exiting() {}

        public static void main(String[] arguments) {
            ClusterClient client = closedByHook(ChronoUnit.FOREVER.getDuration());
            client.driver.loop.execute(() -> client.call("GET", "k").whenComplete((reply, failure) -> System.exit(7)));
        }
    }

    static final class Working {
        /** Longer than the timeout, and than the 10 seconds that {@code close} allows for the end of the thread. */
        private static final long WORK_SECONDS = 12;

        private Working() {}

        public static void main(String[] arguments) throws InterruptedException {
            ClusterClient client = closedByHook(Duration.ofMillis(100));
            CountDownLatch started = new CountDownLatch(1);
            client.driver.loop.execute(() -> client.call("GET", "k").whenComplete((reply, failure) -> {
                started.countDown();
                String result = new CompletableFuture<String>()
                        .completeOnTimeout("the work is done", WORK_SECONDS, TimeUnit.SECONDS)
                        .join();
                System.out.println(result);
            }));
            started.await();
            System.exit(7);
        }
    }
}
