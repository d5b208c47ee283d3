package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ExitTest {
    @TempDir
    Path folder;

    @Test
    void shouldLetTheJvmEndIfTheLoopExitsAndAHookCloses() throws Exception {
        assertThat(runToExit(Exiting.class))
                .contains("the store is not stopped: the event loop is blocked in System.exit");
    }

    static final class Exiting {
        private Exiting() {}

        public static void main(String[] arguments) throws Exception {
            NettyNode node = NettyNode.builder(new TestStore()).start();
            Runtime.getRuntime().addShutdownHook(new Thread(node::close));
            node.eventLoop().execute(() -> System.exit(7));
        }
    }

    /** Runs a main class in another JVM, which must end by itself with status 7. Returns what it has printed. */
    private String runToExit(Class<?> main) throws Exception {
        Path output = folder.resolve("output");
        String classes = SmallProcessTest.classPath();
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
