package io.clusterwire.resp;

import static io.clusterwire.resp.ReplyDecoder.LONG;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A channel keeps its place in an unfinished write in the buffer's own NIO view. These reads leave that view alone. */
@Tag("released-behaviour")
class UnfinishedWriteTest {
    private static final ReplyDecoder<Long> RECORD = ReplyDecoder.arrayOf(array -> array.get(1, LONG));

    /** A leak detector would hide the view. */
    private final ByteBuf in = new UnpooledByteBufAllocator(true, true).directBuffer();

    private final RespReader reader = new RespReader();

    @AfterEach
    void release() {
        in.release();
    }

    @ParameterizedTest
    @ValueSource(strings = {"*-1\r\n", "$-1\r\n", "_\r\n"})
    void shouldReadANullInPlaceOfARecord(String reply) {
        whileWriting(reply, () -> assertThat(reader.read(in, RECORD)).isNull());
        whileWriting(
                reply,
                () -> assertThat(reader.read(in, ReplyDecoder.listOf(RECORD))).isNull());
    }

    @Test
    void shouldRejectAnIntegerInPlaceOfARecord() {
        whileWriting(
                ":1\r\n",
                () -> assertThatThrownBy(() -> reader.read(in, RECORD)).isInstanceOf(IllegalStateException.class));
    }

    private void whileWriting(String reply, Runnable read) {
        in.clear().writeCharSequence(reply + "+OK\r\n".repeat(20), US_ASCII);
        ByteBuffer unsent = in.internalNioBuffer(3, in.writerIndex() - 3);
        ByteBuffer expected = unsent.duplicate();

        read.run();

        assertThat(unsent).isEqualTo(expected);
        assertThat(in.readerIndex()).isEqualTo(reply.length());
    }
}
