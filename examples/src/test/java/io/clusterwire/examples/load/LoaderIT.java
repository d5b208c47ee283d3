package io.clusterwire.examples.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The loader's counts, compared with the data of real servers. */
class LoaderIT {
    @AutoClose
    private TestCluster cluster;

    @BeforeEach
    void start() {
        cluster = TestCluster.builder()
                .servers(Programs.server())
                .replicas(0)
                .setting("appendonly", "yes")
                .setting("appendfsync", "always") // a killed primary keeps each write that it has confirmed
                .start();
    }

    @Test
    void continuesAfterEachKindOfError() {
        String input = """
                SET a text
                INCR a
                NOSUCH a
                RENAME a b
                SET a
                MULTI
                APPEND a 1
                LPUSH a x
                EXEC
                MULTI
                APPEND a 2
                SET a
                EXEC
                MULTI
                APPEND a 3
                INCR b
                EXEC
                MULTI
                EXEC
                APPEND a 4
                SET a other NX
                """;
        Outcome outcome = load(new ByteArrayInputStream(input.getBytes(UTF_8)), LoadCommand.OPTIONS.timeout());
        assertThat(outcome.succeeded()).isFalse();
        assertThat(outcome.summary()).isEqualTo("errors: 7, replies: 21");
        assertThat(outcome.messages()).map(line -> number(line, "line")).containsExactly(2L, 3L, 4L, 5L, 8L, 10L, 14L);
        assertThat(outcome.messages().get(1))
                .contains("NOSUCH: unknown command")
                .doesNotContain("CallOptions");
        assertThat(cluster.primaryOf("a").text("GET", "a")).isEqualTo("text14");
    }

    @Test
    void endsWithTrueCountsWhenAPrimaryDies() throws Exception {
        TestNode victim = cluster.primaryOf("a");
        InputStream input = endless("INCR a\nINCR b\n");
        FutureTask<Outcome> load = new FutureTask<>(() -> load(input, Duration.ofSeconds(5)));
        new Thread(load).start();
        cluster.await("the first writes", () -> counter("a") > 5000);
        victim.kill();
        Outcome outcome = load.get(2, TimeUnit.MINUTES);
        victim.start();
        cluster.awaitStable();

        assertThat(outcome.succeeded()).isFalse();
        assertThat(outcome.summary()).as("%s", outcome).startsWith("errors: 0,");
        assertThat(outcome.messages()).hasSize(2);
        long replies = number(outcome.summary(), "replies:");
        long firstFailed = number(outcome.messages().get(0), "stopped at command");
        long sent = number(outcome.messages().get(1), "sent:");
        long unknown = number(outcome.messages().get(1), "outcome:");
        assertThat(counter("a") + counter("b")).isBetween(replies, replies + unknown);
        assertThat(counter("a")).isBetween(firstFailed / 2, firstFailed / 2 + unknown);
        assertThat(counter("b")).isBetween((firstFailed - 1) / 2, sent / 2);
        assertThat(sent).isBetween(firstFailed, firstFailed + Window.MAX_COMMANDS);
    }

    private Outcome load(InputStream input, Duration timeout) {
        try (ClusterClient client = ClusterClient.builder(cluster.node(0).toString())
                .options(LoadCommand.OPTIONS.withTimeout(timeout))
                .connect()) {
            return Outcome.of(input, 1 << 20, client);
        }
    }

    private long counter(String key) {
        return Long.parseLong(Objects.requireNonNullElse(cluster.primaryOf(key).text("GET", key), "0"));
    }

    private static long number(String text, String label) {
        return Long.parseLong(text.replaceFirst(".*?" + label + " (\\d+).*", "$1"));
    }

    private static InputStream endless(String commands) {
        return new ByteArrayInputStream(commands.repeat(1000).getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                int read = super.read(bytes, offset, length);
                pos %= count;
                return read;
            }
        };
    }
}
