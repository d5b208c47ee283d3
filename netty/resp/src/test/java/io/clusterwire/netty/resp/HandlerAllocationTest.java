package io.clusterwire.netty.resp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValueReader;
import io.clusterwire.testing.Allocation;
import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The handlers allocate the messages that they pass on, and nothing else. */
class HandlerAllocationTest {
    private static final int MESSAGES = 100;
    private static volatile Object kept;
    private static volatile Object promised;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAllocateOnlyTheRequest(boolean direct) {
        long request = Allocation.bytesPerCall(() -> kept = RespRequest.of(new byte[3], new byte[3], new byte[5]));
        assertThat(decoding(new RespRequestDecoder(), direct, "*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$5\r\nvalue\r\n"))
                .isEqualTo(request);
        assertThat(kept).isEqualTo(RespRequest.of("SET", "key", "value"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAllocateOnlyTheReply(boolean direct) {
        String wire = "$16\r\nvalue:0123456789\r\n";
        ByteBuf in = Unpooled.copiedBuffer(wire, US_ASCII);
        RespValueReader reader = new RespValueReader(push -> {});
        long reply = Allocation.bytesPerCall(() -> kept = reader.next(in.readerIndex(0)));
        kept = null;
        assertThat(decoding(new RespReplyDecoder(), direct, wire)).isEqualTo(reply);
        assertThat(kept).isEqualTo(RespText.bulk("value:0123456789"));
    }

    @Test
    void shouldReuseItsBufferWhileEachReadEndsInsideAMessage() {
        String message = "$93\r\n" + "x".repeat(93) + "\r\n";
        byte[] read = (message.substring(50) + message.repeat(9) + message.substring(0, 50)).getBytes(US_ASCII);
        List<ByteBuf> allocated = new ArrayList<>();
        EmbeddedChannel channel = new EmbeddedChannel(new RespReplyDecoder());
        channel.config().setAllocator(new AbstractByteBufAllocator() {
            @Override
            protected ByteBuf newHeapBuffer(int capacity, int max) {
                allocated.add(Unpooled.buffer(capacity, max));
                return allocated.getLast();
            }

            @Override
            protected ByteBuf newDirectBuffer(int capacity, int max) {
                throw new AssertionError();
            }

            @Override
            public boolean isDirectBufferPooled() {
                return false;
            }
        });
        channel.writeInbound(Unpooled.copiedBuffer(message.substring(0, 50), US_ASCII));
        for (int i = 0; i < 20; i++) {
            channel.writeInbound(Unpooled.wrappedBuffer(read));
        }
        assertThat(channel.inboundMessages()).hasSize(200).containsOnly(RespText.bulk("x".repeat(93)));
        assertThat(allocated).hasSize(1);
        channel.finishAndReleaseAll();
    }

    @Test
    void shouldGiveUpTheBufferOfALongMessageWhileEachReadEndsInsideAMessage() {
        String message = "$993\r\n" + "x".repeat(993) + "\r\n";
        byte[] read = (message.substring(500) + message.substring(0, 500)).getBytes(US_ASCII);
        UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(false);
        EmbeddedChannel channel = new EmbeddedChannel(new RespReplyDecoder());
        channel.config().setAllocator(allocator);
        channel.writeInbound(Unpooled.copiedBuffer("$400000\r\n", US_ASCII));
        channel.writeInbound(Unpooled.copiedBuffer("x".repeat(400_000) + "\r\n" + message.substring(0, 500), US_ASCII));
        assertThat(allocator.metric().usedHeapMemory()).isGreaterThan(400_000);
        for (int i = 0; i < 1_000; i++) {
            channel.writeInbound(Unpooled.wrappedBuffer(read));
        }
        assertThat(channel.inboundMessages()).hasSize(1_001);
        assertThat(allocator.metric().usedHeapMemory()).isLessThan(16_000);
        channel.finishAndReleaseAll();
    }

    static Stream<Object> messages() {
        return Stream.of(
                RespRequest.of("SET", "key", "value"),
                RespText.bulk("value"),
                RespText.simple("OK"),
                RespScalar.of(7),
                RespAggregate.array(RespText.bulk("value"), RespScalar.NULL));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void shouldAllocateOnlyTheBufferOfAnEncodedMessage(Object message) {
        ByteBuf out = Unpooled.buffer(1024);
        EmbeddedChannel channel = new EmbeddedChannel(
                new ChannelOutboundHandlerAdapter() {
                    @Override
                    public void write(ChannelHandlerContext context, Object encoded, ChannelPromise promise) {
                        kept = encoded;
                    }
                },
                new RespEncoder());
        channel.config().setAllocator(new AbstractByteBufAllocator() {
            @Override
            public ByteBuf ioBuffer(int capacity) {
                return out.clear();
            }

            @Override
            protected ByteBuf newHeapBuffer(int capacity, int max) {
                throw new AssertionError();
            }

            @Override
            protected ByteBuf newDirectBuffer(int capacity, int max) {
                throw new AssertionError();
            }

            @Override
            public boolean isDirectBufferPooled() {
                return false;
            }
        });
        assertThat(Allocation.bytesPerCall(() -> promised = channel.pipeline().write(message, channel.voidPromise())))
                .isZero();
        assertThat(kept).isSameAs(out);
        assertThat(promised).isSameAs(channel.voidPromise());
        assertThat(out.isReadable()).isTrue();
    }

    /** Returns the bytes for each message of a pipeline. What a whole read allocates is rounded away. */
    private static long decoding(ChannelHandler decoder, boolean direct, String message) {
        ByteBuf in = direct ? new UnpooledByteBufAllocator(true, true).directBuffer() : Unpooled.buffer();
        in.writeCharSequence(message.repeat(MESSAGES), US_ASCII);
        EmbeddedChannel channel = new EmbeddedChannel(decoder, new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object decoded) {
                kept = decoded;
            }
        });
        return Allocation.bytesPerCall(
                        () -> channel.pipeline().fireChannelRead(in.retain().readerIndex(0)))
                / MESSAGES;
    }
}
