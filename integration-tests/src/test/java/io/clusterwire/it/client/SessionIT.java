package io.clusterwire.it.client;

import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.Batch;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.netty.client.Session;
import io.clusterwire.testkit.ClusterExtension;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions and transactions of the published client. docs/client/guide.md shows the retry loop. */
@Live
@Timeout(180)
@SuppressWarnings("FutureReturnValueIgnored") // Later calls show the effect.
class SessionIT {
    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(1, 0);

    private String address;
    private ClusterClient other;

    @BeforeEach
    void connect() {
        address = LIVE.cluster().uris().get(0);
        other = ClusterClient.connect(address);
    }

    @AfterEach
    void close() {
        other.close();
    }

    @Test
    void shouldRunATransactionUnlessItsWatchedKeyHasChanged() {
        ClusterClient client = other;
        client.call("SET", "stock", "5").join();
        assertThat(sellOne(client)).isTrue();
        try (Session session = client.session("stock")) {
            session.call("WATCH", "stock").join();
            assertThat(client.transaction(new Batch().add("DECR", "stock")).join())
                    .hasToString("*[:3]");
            assertThat(reason(session.transaction(new Batch().add("DEL", "stock"))))
                    .isEqualTo(Reason.TRANSACTION_ABORTED);
        }
        assertThat(client.transaction(new Batch()).join()).hasToString("*[]");
    }

    /** The client refuses the key of another slot, and the server the key that the user may not use. */
    @ParameterizedTest
    @ValueSource(strings = {"app:price", "admin:{7}:closed"})
    void shouldRunNoTransactionAfterARefusedWatch(String refusedKey) {
        String stock = "app:{7}:stock";
        LIVE.cluster().node(0).text("ACL", "SETUSER", "app", "on", ">secret", "~app:*", "+@all");
        other.call("SET", stock, "10").join();
        try (ClusterClient client = ClusterClient.builder(
                                LIVE.cluster().addresses().get(0))
                        .options(ClientOptions.DEFAULT.withPassword("app", "secret"))
                        .connect();
                Session session = client.session(stock)) {
            session.call("WATCH", stock, refusedKey);
            assertThat(session.call(LONG, "GET", stock).join()).isEqualTo(10);
            other.call("DECRBY", stock, "5").join();
            assertThat(reason(session.transaction(new Batch().add("SET", stock, "9"))))
                    .isEqualTo(Reason.TRANSACTION_ABORTED);

            session.call("WATCH", stock);
            assertThat(session.transaction(new Batch().add("DECR", stock)).join())
                    .hasToString("*[:4]");
        }
    }

    @Test
    @SuppressWarnings("deprecation") // The replacement of NioEventLoopGroup is not in Netty 4.1.
    void shouldSellOnceIfTheReplyToExecIsLost() {
        other.call("SET", "stock", "10").join();
        EventLoopGroup group = new NioEventLoopGroup(1);
        Bootstrap transport =
                new Bootstrap().group(group).channel(NioSocketChannel.class).handler(new LosesReplyToExec());
        try (ClusterClient client =
                ClusterClient.builder(address).transport(transport).connect()) {
            assertThatThrownBy(() -> sellOne(client)).cause().isInstanceOfSatisfying(ClientException.class, lost -> {
                assertThat(lost.reason()).isEqualTo(Reason.CONNECTION_LOST);
                assertThat(lost.mayBeExecuted()).isTrue();
            });
        } finally {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
        assertThat(other.call(LONG, "GET", "stock").join()).isEqualTo(9);
    }

    @ChannelHandler.Sharable
    private static final class LosesReplyToExec extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            if (((ByteBuf) bytes).toString(UTF_8).contains("*1\r\n+OK")) {
                ((ByteBuf) bytes).release();
                context.close();
            } else {
                context.fireChannelRead(bytes);
            }
        }
    }

    static boolean sellOne(ClusterClient client) {
        for (int attempt = 1; ; attempt++) {
            try (Session session = client.session("stock")) {
                session.call(STRING, "WATCH", "stock").join();
                long stock = session.call(LONG, "GET", "stock").join();
                Batch sale = new Batch().add("SET", "stock", Long.toString(stock - 1));
                if (stock > 0) {
                    session.transaction(sale).join();
                }
                return stock > 0;
            } catch (CompletionException e) {
                boolean aborted = e.getCause() instanceof ClientException failure
                        && failure.reason() == Reason.TRANSACTION_ABORTED;
                if (!aborted || attempt == 10) {
                    throw e;
                }
            }
        }
    }

    private static Reason reason(CompletableFuture<?> call) {
        return ((ClientException) catchThrowable(call::join).getCause()).reason();
    }
}
