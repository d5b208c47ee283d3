package io.clusterwire.resp.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BufferCopyTest {
    private int words;

    /** Copying by words is slower, and pays only where it saves the view of a short copy from direct memory. */
    @ParameterizedTest
    @CsvSource({"false, 8", "false, 32", "false, 1024", "true, 33", "true, 1024"})
    void shouldCopyResultsAtOnce(boolean direct, int count) {
        byte[] bytes = new byte[1 + count];
        new Random(1).nextBytes(bytes);
        ByteBuf part = (direct ? Unpooled.directBuffer() : Unpooled.buffer()).writeBytes(bytes);
        CompositeByteBuf source = new CompositeByteBuf(UnpooledByteBufAllocator.DEFAULT, direct, 2) {
            @Override
            public long getLongLE(int index) {
                words++;
                return super.getLongLE(index);
            }
        };
        source.addComponents(true, part.readRetainedSlice(4), part);
        byte[] expected = Arrays.copyOfRange(bytes, 1, bytes.length);

        assertThat(BufferCopy.copyOf(source, 1, count)).isEqualTo(expected);

        assertThat(words).isZero();
        source.release();
    }
}
