package io.clusterwire.client.internal.wire;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.RespType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Frames are written with | for each line end. */
class ReplyFrameTest {
    private static ReplyFrame frame(String lines) {
        ByteBuf bytes = Unpooled.copiedBuffer("+OK|".replace("|", "\r\n") + lines.replace("|", "\r\n"), US_ASCII);
        return new ReplyFrame(RespLimits.DEFAULT).set(bytes, 5, bytes.readableBytes() - 5);
    }

    @ParameterizedTest
    @CsvSource({"+OK|, SIMPLE_STRING", "$1|x|, BULK_STRING", "*1|:1|, ARRAY", ">2|+a|+b|, PUSH"})
    void readsItsValueWithoutASliceAndLeavesTheIndexes(String lines, RespType expected) {
        byte[] bytes = (":0|" + lines + ":2|").replace("|", "\r\n").getBytes(US_ASCII);
        ByteBuf buffer = new UnpooledHeapByteBuf(UnpooledByteBufAllocator.DEFAULT, bytes.length, bytes.length) {
            @Override
            public ByteBuf slice(int index, int length) {
                throw new AssertionError("a further class of buffers reaches the reader");
            }
        };
        buffer.writeBytes(bytes).readerIndex(1);

        ReplyFrame frame = new ReplyFrame(RespLimits.DEFAULT).set(buffer, 4, bytes.length - 8);

        assertEquals(expected, frame.value().type());
        assertEquals(lines.replace("|", "\r\n"), frame.copy().toString(US_ASCII));
        assertEquals(1, buffer.readerIndex());
        assertEquals(bytes.length, buffer.writerIndex());
    }

    @ParameterizedTest
    @CsvSource({"_|, true", "$-1|, true", "*-1|, true", ":-1|, false", "$1|-|, false", "*1|_|, false", "*0|, false"})
    void recognizesNull(String lines, boolean expected) {
        assertEquals(expected, frame(lines).isNull());
    }

    @ParameterizedTest
    @CsvSource({
        ">2|+pong|+|, true, true",
        "*3|$7|message|$1|x|$1|y|, false, true",
        "*2|$4|pong|$0||, false, false",
        "*2|+pong|+|, false, false",
        "$4|pong|, false, false",
        ":1|, false, false"
    })
    void recognizesPushes(String lines, boolean onAnyConnection, boolean toSubscriber) {
        assertEquals(onAnyConnection, frame(lines).isPush(false));
        assertEquals(toSubscriber, frame(lines).isPush(true));
    }

    @ParameterizedTest
    @CsvSource({
        ">3|$9|subscribe|$1|x|:1|, true",
        ">3|+sunsubscribe|+x|:1|, true",
        ">3|$7|message|$9|subscribe|$1|x|, false",
        ">3|$8|smessage|$9|subscribe|$1|x|, false",
        "*3|$10|ssubscribe|$7|message|:1|, true",
        ">3|+scribe|+subscribe|:1|, false",
        ">0|, false"
    })
    void recognizesChangesOfSubscriptions(String lines, boolean expected) {
        assertEquals(expected, frame(lines).changesSubscription());
    }
}
