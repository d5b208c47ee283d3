package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class ExitTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"in a task", "in stop", "while the hook waits"})
    void shouldLetTheJvmEndIfTheLoopExitsAndAHookCloses(String when) throws Exception {
        assertThat(runToExit(Exiting.class, when))
                .contains("the store is not stopped: the event loop is blocked in System.exit");
    }

    static final class Exiting {
        private Exiting() {}

        public static void main(String[] arguments) throws Exception {
            NettyNode node = NettyNode.builder(new TestStore() {
                        @Override
                        public void stop(boolean save) {
                            System.exit(7);
                        }
                    })
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(node::close));
            switch (arguments[0]) {
                case "in a task" -> node.eventLoop().execute(() -> System.exit(7));
                case "in stop" -> node.close();
                default -> System.exit(7); // The hook stops the store.
            }
        }
    }

    /** Runs a main class in another JVM, which must end by itself with status 7. Returns what it has printed. */
    private String runToExit(Class<?> main, String argument) throws Exception {
        Path output = folder.resolve("output");
        String classes = SmallProcessTest.classPath();
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        classes,
                        main.getName(),
                        argument)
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
