package io.clusterwire.testkit.internal.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class SignalsTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private Process echo;

    @BeforeEach
    void start() throws IOException {
        echo = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Echo.class.getName())
                .start();
        request();
        assertThat(echo.getInputStream().read()).isOne();
    }

    @AfterEach
    void end() {
        Workspace.kill(echo);
    }

    private void request() throws IOException {
        echo.getOutputStream().write(1);
        echo.getOutputStream().flush();
    }

    @Test
    void noThreadOfASuspendedProcessReplies() throws Exception {
        for (int i = 0; i < 40; i++) {
            assertThat(Signals.send(echo, true)).isTrue();
            Signals.awaitSuspended(echo, LIMIT);
            request();
            TimeUnit.MILLISECONDS.sleep(10);
            assertThat(echo.getInputStream().available()).isZero();
            assertThat(Signals.send(echo, false)).isTrue();
            assertThat(echo.getInputStream().read()).isOne();
        }
    }

    @Test
    void waitsForARunningProcessUpToTheLimitAndNotForOneThatHasEnded() throws IOException {
        assertThatThrownBy(() -> Signals.awaitSuspended(echo, Duration.ofMillis(5)))
                .hasMessageContaining("still runs 5 ms after SIGSTOP");
        Workspace.kill(echo);
        Signals.awaitSuspended(echo, LIMIT);
    }

    /** Replies in another thread than the one that gets signals. Busy threads delay that one. */
    static final class Echo {
        private Echo() {}

        public static void main(String[] arguments) throws IOException {
            for (int i = 0; i < 6; i++) {
                Thread busy = new Thread(() -> {
                    while (true) {
                        Thread.onSpinWait();
                    }
                });
                busy.setDaemon(true);
                busy.start();
            }
            for (int b = System.in.read(); b >= 0; b = System.in.read()) {
                System.out.write(b);
                System.out.flush();
            }
        }
    }
}
