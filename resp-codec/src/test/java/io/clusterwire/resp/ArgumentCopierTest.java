package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ArgumentCopierTest {
    /** Both sides of a word, a block, the longest argument that is fetched, and the window. */
    private static final int[] LENGTHS = {0, 1, 7, 8, 9, 63, 64, 65, 240, 255, 256, 257, 503, 511, 512, 513, 1100};

    private final RespRequestReader reader = new RespRequestReader();

    @ParameterizedTest
    @EnumSource(BufferShape.class)
    void shouldCopyArgumentsOfAnyLengthUpToTheEndOfABuffer(BufferShape shape) throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < 400; i++) {
            byte[][] words = new byte[1 + random.nextInt(8)][];
            for (int k = 0; k < words.length; k++) {
                words[k] = new byte[LENGTHS[random.nextInt(1 + random.nextInt(LENGTHS.length))]];
                random.nextBytes(words[k]);
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            RespWriter.writeCommand(bytes, List.of(words));
            RespWriter.writeCommand(bytes, List.of(words));
            ByteBuf in = shape.of(bytes.toByteArray());
            while (in.isReadable()) {
                reader.next(in);
                assertThat(Arrays.deepEquals(reader.copyArguments(in), words))
                        .as("request %d", i)
                        .isTrue();
            }
            in.release();
        }
    }

    @Test
    void shouldReturnNoEarlierBytesForABufferThatLacksTheRequest() {
        ByteBuf in = Unpooled.directBuffer().writeBytes("AUTH secret\r\n\r\nECHO 123456\r\n".getBytes(US_ASCII));
        reader.next(in);
        assertThat(reader.copyArguments(in)[1]).asString(US_ASCII).isEqualTo("secret");
        reader.next(in);
        assertThat(reader.copyArguments(in)).isEmpty();
        reader.next(in);
        assertThatThrownBy(() -> reader.copyArguments(in.capacity(21))).isInstanceOf(IndexOutOfBoundsException.class);
        in.release();
    }
}
