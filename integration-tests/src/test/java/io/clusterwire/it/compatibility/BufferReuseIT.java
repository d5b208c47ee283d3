package io.clusterwire.it.compatibility;

import static io.clusterwire.resp.ReplyDecoder.STRING;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.Address;
import io.clusterwire.examples.proxy.ClusterProxy;
import io.clusterwire.examples.store.ReplicatedStore;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.it.support.NeedsNetty42;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.testing.ChildJvm;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.ClusterExtension;
import io.clusterwire.testkit.TestCluster;
import io.netty.buffer.ByteBufAllocator;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs reuse their direct memory on both sides of 512 MB of heap, where Netty changes its way to allocate. */
@Live
class BufferReuseIT {
    private static final int ROUNDS = 200;
    private static final String VALUE = "0123456789".repeat(10_000);

    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(1, 0);

    @ParameterizedTest
    @CsvSource({
        "client, 256m",
        "client, 1g",
        "node, 256m",
        "node, 1g",
        "proxy, 256m",
        "proxy, 1g",
        "kit, 256m",
        "kit, 1g"
    })
    void shouldFreeNoMemoryForEachValue(String program, String heap) throws Exception {
        String server = LIVE.cluster().node(0).toString();
        assertThat(ChildJvm.countFreedBlocks(heap, Program.class, program, server))
                .isLessThan(ROUNDS / 4);
    }

    /** The control for all tests that expect few blocks: the log of the JVM still names them. */
    @Test
    @NeedsNetty42
    void shouldCountEachBlockThatIsFreed() throws Exception {
        assertThat(ChildJvm.countFreedBlocks("256m", DefaultAllocation.class)).isGreaterThanOrEqualTo(ROUNDS);
    }

    static final class DefaultAllocation {
        public static void main(String[] arguments) {
            for (int i = 0; i < ROUNDS; i++) {
                ByteBufAllocator.DEFAULT.directBuffer(VALUE.length()).release();
            }
        }
    }

    static final class Program {
        public static void main(String[] arguments) throws Exception {
            switch (arguments[0]) {
                case "client" -> useClient(arguments[1]);
                case "node" -> useNodeWithReplica();
                case "proxy" -> {
                    try (ClusterProxy proxy = new ClusterProxy(0, List.of(Address.parse(arguments[1])))) {
                        writeAndRead(proxy.port());
                    }
                }
                default -> {
                    try (TestCluster cluster = TestCluster.builder()
                            .primaries(1)
                            .replicas(0)
                            .proxied()
                            .start()) {
                        writeAndRead(cluster.node(0).port());
                    }
                }
            }
        }

        private static void useClient(String server) {
            try (ClusterClient client = ClusterClient.connect(server)) {
                for (int i = 0; i < ROUNDS; i++) {
                    client.call("SET", "page", VALUE).join();
                    assertThat(client.call(STRING, "GET", "page").join()).isEqualTo(VALUE);
                }
            }
        }

        private static void useNodeWithReplica() throws Exception {
            try (NettyNode node = NettyNode.builder(new ReplicatedStore()).start();
                    NettyNode replica = NettyNode.builder(new ReplicatedStore()).start()) {
                PlainClient.ask(node.address(), "CLUSTER ADDSLOTSRANGE 0 16383");
                replica.meet("127.0.0.1", node.address().getPort());
                PlainClient.await(() -> PlainClient.ask(replica.address(), "CLUSTER REPLICATE " + node.id())
                        .equals("+OK"));
                PlainClient.await(
                        () -> PlainClient.ask(node.address(), "SET first 1").equals("+OK"));
                PlainClient.await(
                        () -> PlainClient.ask(replica.address(), "DBSIZE").equals(":1"));
                writeAndRead(node.address().getPort());
            }
        }

        private static void writeAndRead(int port) throws Exception {
            try (PlainClient client = new PlainClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
                for (int i = 0; i < ROUNDS; i++) {
                    assertThat(client.call("SET page " + VALUE)).isEqualTo("+OK");
                    assertThat(client.call("GET page")).isEqualTo(VALUE);
                }
            }
        }
    }
}
