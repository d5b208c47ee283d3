package io.clusterwire.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.node.OneNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadCommandTest {
    @Test
    void shouldReadTheSeedFromAFile(@TempDir Path folder) throws IOException {
        try (OneNode cluster = new OneNode()) {
            int port = cluster.address().getPort();
            Path seed = Files.writeString(folder.resolve("seed.txt"), "redis://127.0.0.1:" + port + "\n");
            Path commands = Files.writeString(folder.resolve("commands.txt"), "SET k v\n");
            StringWriter text = new StringWriter();
            PrintWriter out = new PrintWriter(text);
            assertThat(Main.run(out, out, "load", "@" + seed, commands.toString()))
                    .isZero();
            assertThat(text.toString()).contains("errors: 0, replies: 1");
        }
    }
}
