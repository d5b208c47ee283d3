package io.clusterwire.netty.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A channel that records messages, exceptions and events in one list, and checks at its end that every buffer was released. */
final class Pipeline extends ChannelInboundHandlerAdapter implements AutoCloseable {
    final EmbeddedChannel channel = new EmbeddedChannel();
    final List<Object> seen = new ArrayList<>();
    Consumer<Object> onMessage = message -> {};
    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(false);

    Pipeline(ChannelHandler handler) {
        channel.config().setAllocator(allocator);
        channel.pipeline().addLast(handler, this);
    }

    void receive(String bytes) {
        channel.writeInbound(allocator.buffer(bytes.length()).writeBytes(bytes.getBytes(ISO_8859_1)));
    }

    void receive(String bytes, int piece) {
        for (int i = 0; i < bytes.length(); i += piece) {
            receive(bytes.substring(i, Math.min(bytes.length(), i + piece)));
        }
    }

    String encode(Object message) {
        channel.writeOutbound(message);
        return consume(channel.readOutbound());
    }

    long memory() {
        return allocator.metric().usedHeapMemory() + allocator.metric().usedDirectMemory();
    }

    private static String consume(ByteBuf bytes) {
        String text = bytes.toString(ISO_8859_1);
        bytes.release();
        return text;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        seen.add(message instanceof ByteBuf bytes ? consume(bytes) : message);
        onMessage.accept(message);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        seen.add(cause);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        seen.add(event);
    }

    @Override
    public void close() {
        int before = seen.size();
        assertThat(channel.finish()).as("unexpected output").isFalse();
        assertThat(seen).hasSize(before);
        assertThat(memory()).as("bytes not released").isZero();
    }
}
