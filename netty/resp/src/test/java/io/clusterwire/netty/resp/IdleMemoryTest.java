package io.clusterwire.netty.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespText;
import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** After a large message, a handler keeps nothing of its size. */
class IdleMemoryTest {
    private static final int LARGE = 8 << 20;

    private static String largeValue() {
        return "*1\r\n$" + LARGE + "\r\n" + "x".repeat(LARGE) + "\r\n";
    }

    @Test
    void anEncoder() {
        assertKeepsLittle(new RespEncoder(), pipeline -> {
            // The writer works in the array of a heap buffer, if that has some space left.
            pipeline.channel.config().setAllocator(new AbstractByteBufAllocator() {
                @Override
                protected ByteBuf newHeapBuffer(int capacity, int max) {
                    return Unpooled.buffer(capacity + 1024, max);
                }

                @Override
                protected ByteBuf newDirectBuffer(int capacity, int max) {
                    return newHeapBuffer(capacity, max);
                }

                @Override
                public boolean isDirectBufferPooled() {
                    return false;
                }
            });
            assertThat(pipeline.encode(RespText.bulk(new byte[LARGE]))).hasSizeGreaterThan(LARGE);
        });
    }

    @Test
    void aRequestDecoder() {
        assertKeepsLittle(new RespRequestDecoder(), pipeline -> receive(pipeline, largeValue()));
        assertKeepsLittle(new RespRequestDecoder(), pipeline -> receive(pipeline, largeValue() + "*1\r\n$"));
    }

    @Test
    void aRequestDecoderAfterManyArguments() {
        String request = "*500000\r\n" + "$0\r\n\r\n".repeat(500_000);
        assertKeepsLittle(new RespRequestDecoder(), pipeline -> receive(pipeline, request));
        assertKeepsLittle(new RespRequestDecoder(), pipeline -> receive(pipeline, request + "*1"));
    }

    @Test
    void aReplyDecoder() {
        assertKeepsLittle(new RespReplyDecoder(), pipeline -> receive(pipeline, largeValue()));
        assertKeepsLittle(new RespReplyDecoder(), pipeline -> receive(pipeline, largeValue() + "*1\r\n$"));
        assertKeepsLittle(
                new RespReplyDecoder(), pipeline -> receive(pipeline, "*999999\r\n" + ":1\r\n".repeat(999_999)));
    }

    private static void receive(Pipeline pipeline, String bytes) {
        pipeline.receive(bytes, 1 << 16);
        assertThat(pipeline.seen).hasSize(1).noneMatch(Throwable.class::isInstance);
        pipeline.seen.clear();
    }

    private static void assertKeepsLittle(ChannelHandler handler, Consumer<Pipeline> load) {
        try (Pipeline pipeline = new Pipeline(handler)) {
            long before = usedHeap();
            load.accept(pipeline);
            assertThat(usedHeap() - before).isLessThan(LARGE / 4);
            assertThat(pipeline.memory()).isLessThan(1 << 17);
        }
    }

    private static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
