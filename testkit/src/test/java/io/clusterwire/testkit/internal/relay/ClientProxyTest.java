package io.clusterwire.testkit.internal.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClientProxyTest {
    /** During the registration, a bind belongs to the global executor, and Netty forbids that thread to wait for it. */
    @Test
    @SuppressWarnings("deprecation") // The group that both Netty lines have.
    void shouldListenOnTheGlobalExecutor() throws Exception {
        CompletableFuture<Boolean> registering = new CompletableFuture<>();
        CompletableFuture<Boolean> mayFinish = new CompletableFuture<>();
        ClientProxy proxy = new ClientProxy(new NioEventLoopGroup(1) {
            @Override
            public ChannelFuture register(Channel channel) {
                channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
                    @Override
                    public void handlerAdded(ChannelHandlerContext context) {
                        registering.complete(true);
                        mayFinish.join();
                    }
                });
                ChannelFuture registered = super.register(channel);
                registering.join();
                return registered;
            }
        });
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        try {
            Future<Boolean> listening = GlobalEventExecutor.INSTANCE.submit(() -> {
                proxy.listen(address, address, end);
                return true;
            });
            registering.get();
            assertThat(listening.await(200)).isFalse();
            mayFinish.complete(true);
            assertThat(listening.get()).isTrue();
        } finally {
            mayFinish.complete(true);
            end.complete(true);
            proxy.close();
        }
    }
}
