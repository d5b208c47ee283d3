package io.clusterwire.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientOptions;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class CloseWaitTest {
    private static final Duration SHORT = Duration.ofMillis(1);

    @TempDir
    Path folder;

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
        assertThat(runToExit(Exiting.class)).contains("close has returned");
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

    /** Runs a main class in another JVM, which must end by itself with status 7. Returns what it has printed. */
    private String runToExit(Class<?> main) throws Exception {
        Path output = folder.resolve("output");
        // Maven runs the tests on the module path, with their classes patched into the module.
        String classes = String.join(
                File.pathSeparator,
                System.getProperty("java.class.path"),
                System.getProperty("jdk.module.path", "."),
                "target/test-classes");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        classes,
                        main.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES))
                    .as("the JVM has ended")
                    .isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isEqualTo(7);
            return Files.readString(output);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }
}
