package io.clusterwire.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespValue;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a plain close, the system would keep sending a write that the client has given up. */
@Timeout(120)
class ResetTest {
    @AutoClose
    private final FakeNode node = new FakeNode();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldResetAConnectionOnlyIfItsWriteIsUnanswered(boolean isAnswered) throws Exception {
        node.replies.put("SET", isAnswered ? "+OK\r\n" : "");
        ClusterClient client = node.client().connect();
        CompletableFuture<RespValue> write = client.call("SET", "k", "v");
        Channel peer = node.next("SET").channel();
        if (isAnswered) {
            write.get();
        }
        Channel channel = node.clientChannels.stream()
                .filter(one -> peer.remoteAddress().equals(one.localAddress()))
                .findFirst()
                .orElseThrow();
        CompletableFuture<Integer> linger = new CompletableFuture<>();
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void close(ChannelHandlerContext context, ChannelPromise promise) throws Exception {
                linger.complete(channel.config().getOption(ChannelOption.SO_LINGER));
                super.close(context, promise);
            }
        });
        client.closeAsync(Duration.ZERO).get();
        assertThat(linger.get()).isEqualTo(isAnswered ? -1 : 0);
    }
}
