package io.clusterwire.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@link RespWriter} lets a buffer grow beyond 16 MiB. */
class LongBufferTest {
    private static final int MIB = 1 << 20;
    private static final byte[] VALUE = new byte[100_000];
    private static final String TEXT = "é".repeat(50_000);

    static Stream<Named<Consumer<RespWriter>>> writes() {
        byte[] small = new byte[200];
        ByteBuf source = Unpooled.wrappedBuffer(VALUE);
        return Stream.of(
                Named.of(
                        "short commands",
                        writer -> writer.command(2).argument("ECHO").argument(small)),
                Named.of("bytes", writer -> writer.bulkString(VALUE)),
                Named.of("text", writer -> writer.bulkString(TEXT)),
                Named.of("buffers", writer -> writer.bulkString(source, 0, VALUE.length)));
    }

    /** Growth by a quarter copies at most five times the length. Steps of 4 MiB would copy eight times. */
    @ParameterizedTest
    @MethodSource("writes")
    void shouldCopyInProportionToTheLength(Consumer<RespWriter> write) {
        for (ByteBuf out : new ByteBuf[] {Unpooled.buffer(), Unpooled.directBuffer()}) {
            RespWriter writer = new RespWriter().wrap(out);
            long copied = 0;
            while (out.writerIndex() <= 64 * MIB) {
                int before = out.capacity();
                write.accept(writer);
                if (out.capacity() != before) {
                    copied += before;
                    assertThat(out.capacity()).isLessThanOrEqualTo(before + before / 4 + 4 * MIB);
                }
            }
            assertThat(copied).isLessThan(5L * out.writerIndex());
            out.release();
        }
    }

    @Test
    void shouldGrowAShorterBufferAsNettyDoes() {
        ByteBuf out = Unpooled.buffer(15 * MIB).writerIndex(15 * MIB);
        new RespWriter().wrap(out).bulkString(VALUE);
        assertThat(out.capacity()).isEqualTo(16 * MIB);
    }

    @Test
    void shouldNotGrowABufferThatHasRoom() {
        int capacity = 20 * MIB;
        ByteBuf out = Unpooled.buffer(capacity).writerIndex(capacity - lengthOf(writer -> writer.bulkString(VALUE)));
        new RespWriter().wrap(out).bulkString(VALUE);
        assertThat(out.capacity()).isEqualTo(capacity);
    }

    @ParameterizedTest
    @MethodSource("writes")
    void shouldWriteUpToTheMaximumCapacityAndNoFurther(Consumer<RespWriter> write) {
        int full = 17 * MIB;
        ByteBuf item = Unpooled.buffer();
        write.accept(new RespWriter().wrap(item));
        int end = full + item.readableBytes();
        Stream<IntFunction<ByteBuf>> kinds = Stream.of(
                max -> Unpooled.buffer(full, max),
                max -> Unpooled.directBuffer(full, max),
                max -> new BoundedComposite(max).capacity(full));
        kinds.forEach(kind -> {
            ByteBuf fitting = kind.apply(end).writerIndex(full);
            write.accept(new RespWriter().wrap(fitting));
            assertThat(fitting.readerIndex(full)).isEqualTo(item);
            fitting.release();

            ByteBuf tooShort = kind.apply(end - 1).writerIndex(full);
            RespWriter writer = new RespWriter().wrap(tooShort);
            assertThatThrownBy(() -> write.accept(writer)).isInstanceOf(IndexOutOfBoundsException.class);
            assertThat(tooShort.writerIndex()).isEqualTo(full);
            writer.integer(7);
            assertThat(new RespReader().read(tooShort.readerIndex(full), ReplyDecoder.LONG))
                    .isEqualTo(7);
            tooShort.release();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldWriteIfOnlyTheSpareRoomIsRefused(boolean lacksMemory) {
        int full = 20 * MIB;
        ByteBuf out = new UnpooledHeapByteBuf(UnpooledByteBufAllocator.DEFAULT, full, Integer.MAX_VALUE) {
            @Override
            public ByteBuf ensureWritable(int bytes) {
                if (bytes > MIB && lacksMemory) {
                    throw new OutOfMemoryError("refused");
                } else if (bytes > MIB) {
                    throw new IllegalStateException("refused");
                }
                return super.ensureWritable(bytes);
            }
        };
        RespWriter writer = new RespWriter().wrap(out.setIndex(full, full)).bulkString(VALUE);
        assertThat(new RespReader().read(out, ReplyDecoder.BYTES)).isEqualTo(VALUE);

        assertThatThrownBy(() -> writer.bulkString(new byte[5 * MIB])).hasMessage("refused");
        assertThat(out.isReadable()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("writes")
    void shouldReportARefusedGrowthThatHasEmptiedTheBuffer(Consumer<RespWriter> write) {
        int full = 20 * MIB;
        RespWriter writer = new RespWriter().wrap(new EmptiedOnce(full).writerIndex(full));
        assertThatThrownBy(() -> write.accept(writer))
                .isInstanceOf(OutOfMemoryError.class)
                .hasMessage("refused");
    }

    private static int lengthOf(Consumer<RespWriter> write) {
        ByteBuf out = Unpooled.buffer();
        write.accept(new RespWriter().wrap(out));
        return out.readableBytes();
    }

    /** Refuses its first growth as a buffer of Netty 4.2.2 does: it keeps its indexes, but has lost its memory. */
    private static final class EmptiedOnce extends UnpooledHeapByteBuf {
        private int growths;

        EmptiedOnce(int capacity) {
            super(UnpooledByteBufAllocator.DEFAULT, capacity, Integer.MAX_VALUE);
        }

        @Override
        public int capacity() {
            return growths == 1 ? 0 : super.capacity();
        }

        @Override
        public ByteBuf capacity(int wanted) {
            if (++growths == 1) {
                throw new OutOfMemoryError("refused");
            }
            return super.capacity(wanted);
        }
    }

    private static final class BoundedComposite extends CompositeByteBuf {
        BoundedComposite(int maxCapacity) {
            super(UnpooledByteBufAllocator.DEFAULT, false, 16);
            maxCapacity(maxCapacity);
        }
    }
}
