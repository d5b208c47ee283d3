package io.clusterwire.resp;

import static io.clusterwire.resp.ReplyDecoder.BOOLEAN;
import static io.clusterwire.resp.ReplyDecoder.BYTES;
import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static io.clusterwire.resp.ReplyDecoder.arrayOf;
import static io.clusterwire.resp.ReplyDecoder.listOf;
import static io.clusterwire.resp.ReplyDecoder.mapOf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.util.List;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

/** Replies that nearly fit a decoder, or that arrive in parts. A space in a reply stands for CR LF. */
class UnusualRepliesTest {
    @Test
    void shouldAcceptOnlyOkAsTrue() {
        for (String reply : List.of("+OX ", "+XK ")) {
            assertThatIllegalStateException().isThrownBy(() -> BOOLEAN.decode(wire(reply)));
        }
    }

    @Test
    void shouldNotTakeOtherTextForTheSmallestInteger() {
        for (String reply : List.of("$2 -x ", "$0  ", "$20 -9223372036854775809 ")) {
            assertThatIllegalStateException().isThrownBy(() -> LONG.decode(wire(reply)));
            assertThatIllegalStateException().isThrownBy(() -> LONG.decode(VALUE.decode(wire(reply))));
        }
    }

    @Test
    void shouldRefuseMoreBytesAfterANullOrABoolean() {
        for (String reply : List.of("_x ", "#tt ")) {
            assertThatExceptionOfType(RespException.class).isThrownBy(() -> VALUE.decode(wire(reply)));
        }
    }

    @Test
    void shouldNotTakeAnElementForAReply() {
        RespReader reader = new RespReader();
        ByteBuf in = Unpooled.directBuffer().writeBytes(wire("*1 $3 abc "));
        assertThat(reader.next(in)).isEqualTo(RespType.ARRAY);
        assertThatIllegalStateException().isThrownBy(() -> reader.read(in, BYTES));
        in.release();
    }

    @Test
    void shouldSortKeysOfBytesWithoutASign() {
        assertThat(mapOf(BYTES, LONG).decode(wire("%2 +ÿ :1 +a :2 ")).values()).containsExactly(2L, 1L);
    }

    @Test
    void shouldKeepNoSpellingInAValue() {
        for (String reply : List.of(",1.10 ", ">1 +push ,1.10 ")) {
            RespValue value = new RespValueReader(push -> {}).next(buffer(reply));
            assertThat(STRING.decode(value)).isEqualTo("1.1");
        }
    }

    @Test
    void shouldTakeOnlyCountedArraysOfTwoForPairs() {
        for (String reply : List.of("*1 ~2 +a +b ", "*1 *? +a +b . ", "*2 *2 +a +b *3 +c +d +e ")) {
            assertThatIllegalStateException().isThrownBy(() -> listOf(STRING).decode(wire(reply)));
        }
    }

    @Test
    void shouldPairElementsOnlyIfTheFirstIsAnOrdinaryScalar() {
        ReplyDecoder<Integer> size = arrayOf(ReplyDecoder.Elements::size);
        assertThat(listOf(size).decode(wire("*0 "))).isEmpty();
        assertThat(listOf(size).decode(wire("*2 _ *1 +a "))).containsExactly(null, 1);
        assertThatExceptionOfType(ErrorReplyException.class)
                .isThrownBy(() -> listOf(size).decode(wire("*2 -ERR *1 +a ")));
        assertThat(mapOf(size, size).decode(wire("%1 *0 *1 +a "))).containsEntry(0, 1);
    }

    @Test
    void shouldForgetThePartOfAReplyThatWasSeenAfterAWholeOne() {
        List<BiPredicate<RespReader, ByteBuf>> calls =
                List.of((reader, in) -> reader.tryRead(in, VALUE, value -> {}), RespReader::skip, (reader, in) -> {
                    int length = reader.itemLength(in);
                    in.skipBytes(Math.max(0, length));
                    return length >= 0;
                });
        for (BiPredicate<RespReader, ByteBuf> call : calls) {
            for (String part : List.of("*2 :1 +a", "+" + "a".repeat(100))) {
                RespReader reader = new RespReader();
                ByteBuf in = buffer("+OK " + part);
                assertThat(call.test(reader, in)).isTrue();
                assertThat(call.test(reader, in)).isFalse();
                assertThat(call.test(reader, in.writeBytes(wire(" +b ")))).isTrue();
                assertThat(reader.next(in)).isEqualTo(RespType.SIMPLE_STRING);
                assertThat(reader.payloadLength()).isOne();
                assertThat(reader.endsItem()).isTrue();
            }
        }
    }

    @Test
    void shouldNotCountLaterRepliesForTheLimitOfOne() {
        RespReader reader = new RespReader(RespLimits.DEFAULT.withReply(16));
        assertThat(reader.read(buffer("(12 " + "+OK ".repeat(10)), STRING)).isEqualTo("12");
    }

    @Test
    void shouldForgetAHalfBuiltValueOnReset() {
        RespReader reader = new RespReader().pushes(push -> {
            throw new IllegalStateException("from the listener");
        });
        assertThatIllegalStateException().isThrownBy(() -> reader.read(buffer("*2 :1 >1 +push :2 "), VALUE));
        reader.reset();
        assertThat(reader.read(buffer("(12 "), STRING)).isEqualTo("12");
    }

    @Test
    void shouldContinueWithThePartsOfAStringThatWasSkippedInPart() {
        RespReader reader = new RespReader().payloadsInParts(true);
        ByteBuf in = buffer("$5 abc");
        assertThat(reader.skip(in)).isFalse();
        assertThat(reader.next(in.writeBytes(wire("de ")))).isEqualTo(RespType.BULK_STRING);
        assertThat(reader.payloadLength()).isEqualTo(2);
    }

    @Test
    void shouldCountTheBytesOfALongReplyThatEndsEarly() {
        ReplyStream replies = new ReplyStream(new ByteArrayInputStream(wire("$500000 " + "x".repeat(100_000))));
        assertThatExceptionOfType(EOFException.class)
                .isThrownBy(() -> replies.read(BYTES))
                .withMessage("The stream ended after 100009 bytes of the reply.");
    }

    private static byte[] wire(String reply) {
        return reply.replace(" ", "\r\n").getBytes(ISO_8859_1);
    }

    private static ByteBuf buffer(String reply) {
        return Unpooled.buffer().writeBytes(wire(reply));
    }
}
