package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.PlainClient;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without direct memory for a write, Netty only fails its promise. The connection would go on with a gap. */
@SuppressWarnings("FutureReturnValueIgnored") // The store under test ignores the result.
class FailedWriteTest extends NodeFixture {
    @ParameterizedTest
    @ValueSource(strings = {"reply", "feed", "feed-without-promise"})
    void aFailedWriteIsLoggedAndClosesTheConnection(String command) throws Exception {
        NettyNode node = serving(builder(new TestStore() {
            @Override
            public void execute(Request request) {
                Channel channel = request.channel();
                channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
                    @Override
                    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
                        ReferenceCountUtil.release(message);
                        promise.setFailure(new OutOfMemoryError("no direct memory"));
                    }
                });
                if (command.equals("reply")) {
                    request.reply().integer(1);
                } else {
                    request.markReplica();
                    ChannelPromise promise = command.equals("feed") ? channel.newPromise() : channel.voidPromise();
                    channel.eventLoop().execute(() -> channel.writeAndFlush(Unpooled.copyInt(1), promise));
                }
            }
        }));

        assertThat(connect(node).call(command)).isEqualTo(PlainClient.CLOSED);

        awaitLog("no direct memory");
        assertThat(connect(node).call("PING")).isEqualTo("+PONG");
    }

    @Test
    void aWriteThatTheStoreCancelsLeavesTheConnectionOpen() throws Exception {
        NettyNode node = serving(builder(new TestStore() {
            @Override
            public void execute(Request request) {
                Channel channel = request.channel();
                request.markReplica();
                channel.eventLoop().execute(() -> {
                    channel.write(Unpooled.copyInt(1)).cancel(false);
                    channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {':', '2', '\r', '\n'}));
                });
            }
        }));

        assertThat(connect(node).call("feed")).isEqualTo(":2");
    }
}
