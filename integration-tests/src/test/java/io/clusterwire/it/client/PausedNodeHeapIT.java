package io.clusterwire.it.client;

import static io.clusterwire.resp.ReplyDecoder.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.examples.Address;
import io.clusterwire.examples.proxy.ClusterProxy;
import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.testing.ChildJvm;
import io.clusterwire.testkit.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A process with 128 MB of heap sends MGETs for three nodes. One node answers none of them, because a write before them
 * is paused. The replies of the others wait.
 */
@Live
@Tag("long")
class PausedNodeHeapIT {
    /** Five keys each at the nodes of a and b, and the key c at the paused node. */
    private static final String[] MGET = IntStream.range(0, 12)
            .mapToObj(i -> i == 0 ? "MGET" : i == 1 ? "c" : (i % 2 == 0 ? "{a}" : "{b}") + i)
            .toArray(String[]::new);

    @AutoClose
    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = LiveServers.builder().replicas(0).start();
    }

    @ParameterizedTest
    @CsvSource({
        "G1, default, 800, 10000, served",
        "Serial, default, 800, 10000, served",
        "Serial, default, 1000, 30000, served OVERLOAD",
        "G1, default, 30000, 400, served OVERLOAD",
        "G1, given, 1000, 30000, served OVERLOAD",
        "Serial, proxy, 500, 30000, served OVERLOAD"
    })
    void shouldFailReadsOnlyIfTheHeapHasNoRoom(String collector, String kind, int reads, int length, String outcomes)
            throws Exception {
        for (int i = 2; i < MGET.length; i++) {
            cluster.primaryOf(MGET[i]).call("SET", MGET[i], "x".repeat(length));
        }
        List<String> options = List.of(
                "-Xmx128m", "-XX:+Use" + collector + "GC", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError");

        String output = ChildJvm.runToExit(
                0, options, Program.class, cluster.primaryOf("c").toString(), kind, "" + reads);

        assertThat(output.lines().filter(line -> line.startsWith("outcome ")).map(line -> line.substring(8)))
                .containsOnly(outcomes.split(" "));
    }

    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws IOException {
            Address paused = Address.parse(arguments[0]);
            int reads = Integer.parseInt(arguments[2]);
            List<String> outcomes;
            try (Connection operator = new Connection(paused, Duration.ofMinutes(1))) {
                operator.call("CLIENT", "PAUSE", "120000", "WRITE");
                try {
                    outcomes = arguments[1].equals("proxy")
                            ? readThroughProxy(paused, reads, operator)
                            : read(arguments, reads, operator);
                } finally {
                    operator.call("CLIENT", "UNPAUSE");
                }
            }
            outcomes.stream().distinct().forEach(outcome -> System.out.println("outcome " + outcome));
        }

        private static List<String> read(String[] arguments, int reads, Connection operator) throws IOException {
            ClientOptions usual = ClientOptions.DEFAULT.withTimeout(Duration.ofMinutes(2));
            ClientOptions options = arguments[1].equals("given") ? usual.withMaxUnfinishedBytes(1 << 20) : usual;
            try (ClusterClient client =
                    ClusterClient.builder(arguments[0]).options(options).connect()) {
                client.ready().join();
                CompletableFuture<?> write = client.call("SET", "c", "x");
                List<CompletableFuture<String>> outcomes = new ArrayList<>();
                for (int i = 1; i <= reads; i++) {
                    outcomes.add(client.call(MGET)
                            .handle((_, e) -> e == null
                                    ? "served"
                                    : ((ClientException) e).reason().name()));
                    if (i % (reads / 100) == 0) {
                        // The healthy nodes serve other commands, after they have answered their parts.
                        assertThat(client.call(LONG, "EXISTS", "{a}2", "{b}3").join())
                                .isEqualTo(2);
                    }
                }
                operator.call("CLIENT", "UNPAUSE");
                write.join();
                return outcomes.stream().map(CompletableFuture::join).toList();
            }
        }

        /** Each client of the proxy has one read, so that no window of the proxy bounds them. */
        private static List<String> readThroughProxy(Address seed, int reads, Connection operator) throws IOException {
            List<String> outcomes = new ArrayList<>();
            try (ClusterProxy proxy = new ClusterProxy(0, List.of(seed));
                    Connection writer = ProxyIT.connect(proxy);
                    Connection other = ProxyIT.connect(proxy)) {
                writer.send(out -> out.command("SET", "c", "x"));
                writer.flush();
                while (!operator.text("INFO", "clients").contains("blocked_clients:1")) {
                    Thread.onSpinWait();
                }
                List<Connection> readers = new ArrayList<>();
                for (int i = 0; i < reads; i++) {
                    readers.add(ProxyIT.connect(proxy));
                    readers.getLast().send(out -> out.command(MGET));
                    readers.getLast().flush();
                    assertThat(other.call("EXISTS", "{a}2", "{b}3").longValue()).isEqualTo(2);
                }
                operator.call("CLIENT", "UNPAUSE");
                while (!readers.isEmpty()) {
                    try (Connection reader = readers.removeLast()) {
                        outcomes.add(reader.receive().isError() ? "OVERLOAD" : "served");
                    }
                }
            }
            return outcomes;
        }
    }
}
