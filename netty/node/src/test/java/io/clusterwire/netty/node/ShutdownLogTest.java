package io.clusterwire.netty.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.testing.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The JDK's logging removes its handlers while a shutdown hook closes the node. To avoid that race, it has none here.
 */
class ShutdownLogTest {
    @TempDir
    Path folder;

    /** Closes a primary whose replica is down, and whose store cannot save. Arguments: the logger, and who closes. */
    static final class Main extends ScriptedStore {
        @Override
        public void stop(boolean save) {
            throw new IllegalStateException("the disk is full");
        }

        public static void main(String[] arguments) throws IOException {
            NodeBuilder builder = switch (arguments[0]) {
                case "default" -> NettyNode.builder(new Main());
                case "named", "off" -> NettyNode.builder(new Main()).logger(System.getLogger(arguments[0]));
                default -> new NodeFixture() {}.builder(new Main());
            };
            String primary = "a".repeat(40);
            String saved = primary + " 127.0.0.1:1@2 myself,master - 0 0 1 connected 0-16383\n" + "b".repeat(40)
                    + " :0@0 slave,noaddr " + primary + " 0 0 1 disconnected\n";
            NettyNode node = builder.bind().start(NodesTextReader.NODES_CONF.parse(saved));
            Thread.setDefaultUncaughtExceptionHandler((thread, failedSave) -> {});
            try {
                if (arguments[1].equals("hook")) {
                    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
                } else {
                    node.close();
                }
            } finally {
                System.exit(0);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "default, hook, true",
        "named, hook, true",
        "off, hook, false",
        "own, hook, false",
        "default, main, false"
    })
    void shouldPrintOnlyWhatTheShutdownCanDrop(String logger, String closer, boolean prints) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.util.logging.config.file="
                                + Files.writeString(folder.resolve("logging.properties"), "off.level=OFF"),
                        "-cp",
                        ChildJvm.classPath(),
                        Main.class.getName(),
                        logger,
                        closer)
                .start();
        try {
            String errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(errors).isZero();
            if (prints) {
                assertThat(errors)
                        .contains("a replica has not caught up", "the disk is full")
                        .doesNotContain("INFO");
            } else {
                assertThat(errors).doesNotContain("a replica has not caught up", "the disk is full");
            }
        } finally {
            process.destroyForcibly();
        }
    }
}
