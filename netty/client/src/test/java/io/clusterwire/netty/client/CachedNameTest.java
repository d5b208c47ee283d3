package io.clusterwire.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.testing.Certificates;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The node node.test, which has the key b, restarts at a new IP. The result of its lookup never changes. */
@Timeout(120)
class CachedNameTest {
    private static final InetSocketAddress OLD = new InetSocketAddress("192.0.2.1", 6379);
    private static final InetSocketAddress NEW = new InetSocketAddress("192.0.2.2", 6379);
    private static final InetSocketAddress OTHER = new InetSocketAddress("192.0.2.3", 6379);
    private static final InetSocketAddress TUNNEL = new InetSocketAddress("192.0.2.4", 6379);

    @AutoClose
    private final FakeNode moved = new FakeNode();

    @AutoClose
    private final FakeNode other = new FakeNode();

    @TempDir
    private Path folder;

    private final BlockingQueue<SocketAddress> attempts = new LinkedBlockingQueue<>();
    private volatile InetSocketAddress reachableAt;

    @ParameterizedTest
    @ValueSource(strings = {"node.test", "localhost"})
    void shouldReachTheNodeAtItsListedIp(String seed) throws Exception {
        ClusterClient client = connect(seed, OLD, UnaryOperator.identity());
        restart(client);
        assertThat(client.call("GET", "b").get().text()).isEqualTo("b");
    }

    @Test
    void shouldVerifyTheNameAtTheListedIp() throws Exception {
        ClusterClient client = connect("localhost", OLD, UnaryOperator.identity());
        client.call("GET", "b").get();
        moved.tls = server(Certificates.otherHost(folder));
        restart(client);
        assertThat(FakeNode.failure(client.call("GET", "b"))).hasStackTraceContaining("matching node.test");
    }

    @Test
    void shouldNotBypassATunnel() throws Exception {
        assertStaysAt(TUNNEL, connect("localhost", TUNNEL, UnaryOperator.identity()));
    }

    @Test
    void shouldNotBypassAMappingToTheFormerIp() throws Exception {
        assertStaysAt(
                OLD, connect("localhost", OLD, node -> node.getHostString().equals("node.test") ? OLD : node));
    }

    private void assertStaysAt(InetSocketAddress address, ClusterClient client) throws Exception {
        restart(client);
        CompletableFuture<?> call = client.call(CallOptions.DEFAULT.withTimeout(Duration.ofMinutes(1)), "GET", "b");
        for (int i = 0; i < 3; i++) {
            assertThat(attempts.take()).isEqualTo(address);
        }
        client.closeAsync(Duration.ZERO).get();
        assertThat(FakeNode.failure(call).reason()).isEqualTo(Reason.CLOSED);
    }

    /** The client learns the new IP before it opens its second connection to the node. */
    private void restart(ClusterClient client) throws Exception {
        client.call("GET", "b").get();
        FakeNode.Request last = moved.next("GET");
        other.replies.put("CLUSTER SLOTS", topology(NEW));
        moved.replies.put("CLUSTER SLOTS", "-LOADING\r\n");
        reachableAt = NEW;
        other.replies.put("GET a", "-MOVED 15495 localhost:6380\r\n");
        CompletableFuture<?> redirected = client.call("GET", "a");
        while (client.primaries().get().size() < 3) {
            Thread.sleep(10);
        }
        redirected.cancel(false);
        attempts.clear();
        last.channel().close().sync();
    }

    private ClusterClient connect(String seed, InetSocketAddress found, UnaryOperator<InetSocketAddress> mapping)
            throws IOException {
        reachableAt = found;
        Certificates right = Certificates.local(folder);
        moved.tls = server(right);
        other.tls = moved.tls;
        moved.replies.put("CLUSTER MYID", "+moved\r\n");
        other.replies.put("CLUSTER MYID", "+other\r\n");
        List.of(moved, other).forEach(node -> node.replies.put("CLUSTER SLOTS", topology(OLD)));
        Path trusted = Files.writeString(
                folder.resolve("trusted"),
                Files.readString(right.certificate())
                        + Files.readString(Certificates.otherHost(folder).certificate()));
        ClientBuilder builder = ClusterClient.builder(seed)
                .tls(SslContextBuilder.forClient()
                        .trustManager(trusted.toFile())
                        .build())
                .addressMapping(mapping)
                .transport(other.transport.clone().handler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        channel.pipeline().addLast(new Network());
                    }
                }));
        builder.resolver = name ->
                List.of(!name.isUnresolved() ? name : name.getHostString().equals("node.test") ? found : OTHER);
        return builder.connect();
    }

    private static SslContext server(Certificates files) throws IOException {
        return SslContextBuilder.forServer(
                        files.certificate().toFile(), files.key().toFile())
                .build();
    }

    /** The topology with the new IP also has a third shard, which shows the test that the client has it. */
    private static String topology(InetSocketAddress ip) {
        String entry = "*3\r\n:%s\r\n:%s\r\n*4\r\n+%s\r\n:%s\r\n+%s\r\n*2\r\n+ip\r\n+%s\r\n";
        String otherIp = OTHER.getHostString();
        return "*3\r\n"
                + entry.formatted(0, 8191, "node.test", 6379, "moved", ip.getHostString())
                + entry.formatted(8192, 14999, "localhost", 6379, "other", otherIp)
                + entry.formatted(15000, 16383, "localhost", ip.equals(NEW) ? 6380 : 6379, "other", otherIp);
    }

    /** Leads to the fake nodes. No packet leaves for the addresses of this test. */
    private final class Network extends ChannelOutboundHandlerAdapter {
        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // It is the promise.
        public void connect(ChannelHandlerContext context, SocketAddress to, SocketAddress from, ChannelPromise done) {
            if (to.equals(OTHER)) {
                context.connect(other.address, done);
                return;
            }
            attempts.add(to);
            if (to.equals(reachableAt)) {
                context.connect(moved.address, done);
            } else {
                done.setFailure(new ConnectException("no route to " + to));
            }
        }
    }
}
