package io.clusterwire.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.node.NodeHost;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runnable jar, started as a user starts it. */
@Tag("long")
class JarIT {

    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = TestCluster.builder().servers(Programs.server()).replicas(0).start();
    }

    @AfterAll
    static void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private record Run(int status, String out, String err) {}

    @Test
    void helpIsThereForEveryCommand() throws Exception {
        assertThat(run("", "--help").out()).contains("tour", "client", "reshard", "Example:");
        for (String command : List.of("tour", "client", "reshard")) {
            Run help = run("", command, "--help");
            assertThat(help.status()).isZero();
            assertThat(help.out()).contains("Usage: clusterwire-examples " + command, "Example:");
        }
    }

    @Test
    void theJarNamesTheLicencesOfTheDatabases() throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(Path.of("target/clusterwire-examples.jar"))) {
            assertThat(Files.readString(jar.getPath("META-INF/THIRD-PARTY.txt")))
                    .containsPattern("MPL 2.0.*h2-mvstore")
                    .containsPattern("Apache.*caffeine")
                    .containsPattern("Apache.*sqlite-jdbc");
            assertThat(Files.readString(jar.getPath("META-INF/DATABASES.txt")))
                    .contains("public domain", "META-INF/maven/org.xerial/sqlite-jdbc/LICENSE.zentus");
            assertThat(jar.getPath("META-INF/maven/org.xerial/sqlite-jdbc/LICENSE"))
                    .isNotEmptyFile();
            assertThat(jar.getPath("META-INF/maven/org.xerial/sqlite-jdbc/LICENSE.zentus"))
                    .isNotEmptyFile();
        }
    }

    @Test
    void theTourShowsEverything() throws Exception {
        Run tour = run("", "tour");
        assertThat(tour.status()).as(tour.err()).isZero();
        assertThat(tour.out())
                .contains("Six servers", "10000 of 10000 keys written")
                .contains("MGET Sofia Lisbon  ->  *[$\"hello from Sofia\", $\"hello from Lisbon\"]")
                .contains(">[$\"message\", $\"news\", $\"sent to every server\"]")
                .containsPattern("keys moved: .* replies -\"ASK 0 .*, the client reads \\$\"1\"")
                .containsPattern("slot moved: .* replies -\"MOVED 0 .*, the client reads \\$\"1\"")
                .containsPattern("200 slots and 4\\d{3} keys in .*; replies that were wrong: 0")
                .contains("1000 of 1000 keys read back", "is back, as slave", "All servers have ended");
    }

    @Test
    void theClientWorksWithAClusterOfTheUsersOwn() throws Exception {
        String seed = cluster.node(0).toString();
        Run set = run("", "client", seed, "SET", "foo", "bar");
        assertThat(set).isEqualTo(new Run(0, "+\"OK\"\n", ""));
        Run lines = run("GET foo\nSUNION a b\n", "client", seed, "--protocol=2");
        assertThat(lines.status()).isEqualTo(1);
        assertThat(lines.out()).isEqualTo("$\"bar\"\n");
        assertThat(lines.err())
                .startsWith("clusterwire-examples: SUNION a b: ")
                .contains("slots 15495 and 3300")
                .hasLineCount(1);
        Run error = run("", "client", seed, "INCR", "foo");
        assertThat(error.status()).isEqualTo(1);
        assertThat(error.out()).startsWith("-\"ERR value is not an integer");
    }

    @Test
    void whatDoesNotWorkIsSaidInALine() throws Exception {
        Run nobody = run("", "client", "127.0.0.1:1", "PING");
        assertThat(nobody.status()).isEqualTo(1);
        assertThat(nobody.out()).isEmpty();
        assertThat(nobody.err()).matches("clusterwire-examples: PING: no reply .*\n");
        assertThat(run("", "client", "no port").status()).isEqualTo(64);
        assertThat(run("").status()).isEqualTo(64);
        assertThat(run("", "client", "127.0.0.1:1", "--protocol=4", "PING").err())
                .contains("--protocol: 4 (expected: 2 or 3)");
    }

    @Test
    void aNodeSavesItsDataWhenItIsTerminated(@TempDir Path folder) throws Exception {
        InetSocketAddress address = NodeHost.freeAddress();
        String port = "" + address.getPort();
        Process node = new ProcessBuilder(command("node", "--port", port, "--dir", folder.toString()))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("out").toFile())
                .start();
        Await.until("the start of the node", Duration.ofMinutes(2), () -> {
            try (Connection connection =
                    new Connection(new Address("127.0.0.1", address.getPort()), Duration.ofSeconds(5))) {
                return connection.text("PING").equals("PONG");
            }
        });
        node.destroy();
        node.waitFor();
        assertThat(folder.resolve("dump.rdb")).isNotEmptyFile();
    }

    private static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        String servers = System.getProperty(Programs.SERVERS);
        if (servers != null) {
            command.add("-D" + Programs.SERVERS + "=" + servers);
        }
        command.addAll(List.of("-jar", "target/clusterwire-examples.jar"));
        command.addAll(List.of(arguments));
        return command;
    }

    private static Run run(String input, String... arguments) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("clusterwire-jar");
        Path in = Files.writeString(folder.resolve("in"), input);
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        try {
            int status = new ProcessBuilder(command(arguments))
                    .redirectInput(in.toFile())
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile())
                    .start()
                    .waitFor();
            return new Run(
                    status,
                    Files.readString(out, StandardCharsets.UTF_8),
                    Files.readString(err, StandardCharsets.UTF_8));
        } finally {
            for (Path file : List.of(in, out, err, folder)) {
                Files.deleteIfExists(file);
            }
        }
    }
}
