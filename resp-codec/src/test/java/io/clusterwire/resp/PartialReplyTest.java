package io.clusterwire.resp;

import static io.clusterwire.resp.ReplyDecoder.BYTES;
import static io.clusterwire.resp.ReplyDecoder.DOUBLE;
import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static io.clusterwire.resp.ReplyDecoder.arrayOf;
import static io.clusterwire.resp.ReplyDecoder.listOf;
import static io.clusterwire.resp.ReplyDecoder.mapOf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.OpaqueByteBuf;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

/** Replies at which the builder stops and continues. A space in a reply stands for CR LF. */
class PartialReplyTest {
    @Test
    void shouldGiveTheSameKeysOfTypeValueUnderBothProtocols() {
        Map<RespValue, Double> scores = Map.of(RespText.bulk("a"), 1.0, RespText.bulk("b"), 2.0);
        for (String reply : List.of("*4 $1 a $1 1 $1 b $1 2 ", "*2 *2 $1 a ,1 *2 $1 b ,2 ", "%2 $1 a ,1 $1 b ,2 ")) {
            assertThat(mapOf(VALUE, DOUBLE).decode(wire(reply))).isEqualTo(scores);
            assertThat(mapOf(VALUE, DOUBLE).decode(VALUE.decode(wire(reply)))).isEqualTo(scores);
            assertThat(mapOf(VALUE, VALUE).decode(wire(reply))).containsOnlyKeys(scores.keySet());
            assertThat(mapOf(VALUE.map(RespValue::text), VALUE).decode(wire(reply)))
                    .containsOnlyKeys("a", "b");
        }
        assertThat(mapOf(VALUE, LONG).decode(wire("*1 *2 +a :1 "))).isEqualTo(Map.of(RespText.simple("a"), 1L));
    }

    @Test
    void shouldTakeAnArrayOfTwoForAKeyUnlessAllElementsArePairs() {
        RespValue key = RespValue.parse("*[:1, :2]");
        assertThat(mapOf(VALUE, LONG).decode(wire("*2 *2 :1 :2 :3 "))).isEqualTo(Map.of(key, 3L));
        assertThat(mapOf(VALUE, VALUE).decode(wire("%1 *2 :1 :2 *2 :1 :2 "))).isEqualTo(Map.of(key, key));
    }

    @Test
    void shouldNotRestartAReplyAtAnUnusualToken() {
        String strings = "$20 01234567890123456789 ".repeat(2000);
        for (String unusual : List.of("-ERR ", "|1 +k +v :1 ", ">1 +push :1 ", "$? ;1 a ;0 ", "(1 ")) {
            OpaqueByteBuf in = new OpaqueByteBuf(buffer("*2001 " + strings + unusual));
            OpaqueByteBuf usual = new OpaqueByteBuf(buffer("*2001 " + strings + ":1 "));
            assertThat(new RespReader().read(in, listOf(VALUE))).hasSize(2001);
            assertThat(new RespReader().read(usual, listOf(VALUE))).hasSize(2001);
            assertThat(in.bytesRead()).isLessThan(usual.bytesRead() + 500);
        }
    }

    @Test
    void shouldReadInLinearTimeWhateverTheCallsAre() {
        List<ReplyDecoder<?>> decoders = List.of(listOf(LONG), listOf(STRING), VALUE);
        List<BiPredicate<RespReader, ByteBuf>> callers = List.of(
                (reader, in) -> reader.tryRead(in, listOf(LONG), list -> {}),
                (reader, in) -> reader.tryRead(in, decoders.get(in.writerIndex() % 3), list -> {}),
                (reader, in) -> reader.itemLength(in) >= 0 || reader.tryRead(in, VALUE, list -> {}));
        byte[] reply = wire("*5000 " + ":12345 ".repeat(5000));
        for (BiPredicate<RespReader, ByteBuf> caller : callers) {
            RespReader reader = new RespReader();
            OpaqueByteBuf in = new OpaqueByteBuf(Unpooled.wrappedBuffer(reply));
            for (int end : Pieces.of(100, reply.length)) {
                assertThat(caller.test(reader, in.writerIndex(end))).isEqualTo(end == reply.length);
            }
            assertThat(in.bytesRead()).isLessThan(12L * reply.length);
        }
    }

    @Test
    void shouldReadDeepNestingWithoutRecursion() {
        int depth = 200_000;
        RespReader reader = new RespReader(RespLimits.DEFAULT.withDepth(depth));
        String reply = "*1 ".repeat(depth) + ":1 ";
        ByteBuf in = buffer(reply.repeat(3));
        RespValue value = reader.read(in, VALUE);
        assertThat(value.toString().length()).isEqualTo(3 * depth + 2);
        RespType first = reader.read(in, arrayOf(array -> array.get(0, VALUE).type()));
        assertThat(first).isEqualTo(RespType.ARRAY);
        assertThatThrownBy(() -> reader.read(in, listOf(LONG))).isInstanceOf(IllegalStateException.class);
        assertThat(in.isReadable()).isFalse();
    }

    @Test
    void shouldKeepElementsAfterTheirBufferHasChanged() {
        ReplyDecoder<ReplyDecoder.Elements> elements = arrayOf(array -> array);
        byte[] bytes = wire("*2 $1 a *1 :7 ");
        ByteBuf in = Unpooled.wrappedBuffer(bytes);
        List<ReplyDecoder.Elements> kept = List.of(elements.decode(bytes), new RespReader().read(in, elements));
        in.setZero(0, bytes.length).release();
        for (ReplyDecoder.Elements array : kept) {
            array.get(0, BYTES)[0] = 'x';
            assertThat(array.get(0, STRING)).isEqualTo("a");
            assertThat(array.get(1, listOf(LONG))).containsExactly(7L);
            assertThatThrownBy(() -> array.get(-1, STRING)).isInstanceOf(IndexOutOfBoundsException.class);
        }
    }

    @Test
    void shouldConfineWhatAFunctionThrowsToItsReply() throws IOException {
        for (Error error : List.of(new AssertionError(), new StackOverflowError())) {
            ReplyDecoder<Object> failing = STRING.map(text -> {
                throw error;
            });
            List<ReplyDecoder<?>> decoders = List.of(
                    listOf(failing),
                    arrayOf(array -> array.get(1, failing)),
                    VALUE.map(value -> failing.decode(wire("+a "))));
            for (ReplyDecoder<?> decoder : decoders) {
                for (String text : List.of("a", "a".repeat(100_000))) {
                    String replies = "*2 +a $" + text.length() + " " + text + " :7 ";
                    RespReader reader = new RespReader();
                    ByteBuf in = buffer(replies);
                    assertThat(reader.tryRead(in.slice(0, 9), decoder, result -> {}))
                            .isFalse();
                    assertThatThrownBy(() -> reader.read(in, decoder)).isSameAs(error);
                    assertThat(reader.read(in, LONG)).isEqualTo(7);
                    ReplyStream stream = new ReplyStream(new ByteArrayInputStream(wire(replies)));
                    assertThatThrownBy(() -> stream.read(decoder)).isSameAs(error);
                    assertThat(stream.read(LONG)).isEqualTo(7);
                }
            }
        }
    }

    @Test
    void shouldLetAFunctionReadTheNextReply() {
        RespReader reader = new RespReader();
        ByteBuf in = buffer("*2 :1 (2 *1 (10 *1 :20 :3 ");
        ReplyDecoder<Long> sum =
                LONG.map(number -> number + reader.read(in, listOf(LONG)).get(0));
        assertThat(reader.read(in, listOf(sum))).containsExactly(11L, 22L);
        assertThat(reader.read(in, LONG)).isEqualTo(3);
    }

    @Test
    void shouldDeliverEachInnerPushOnceIfTheListenerThrows() {
        List<String> seen = new ArrayList<>();
        RespReader reader = new RespReader().pushes(push -> {
            seen.add(((RespAggregate) push).child(0).text());
            assertThat(seen.size()).isNotEqualTo(2);
        });
        ByteBuf in = buffer("*2 >1 +a :1 >1 +b >1 +c :2 ");
        assertThatThrownBy(() -> reader.read(in, VALUE)).isInstanceOf(AssertionError.class);
        assertThat(reader.read(in, listOf(LONG))).containsExactly(1L, 2L);
        assertThat(seen).containsExactly("a", "b", "c");
    }

    private static byte[] wire(String reply) {
        return reply.replace(" ", "\r\n").getBytes(ISO_8859_1);
    }

    private static ByteBuf buffer(String reply) {
        return Unpooled.wrappedBuffer(wire(reply));
    }
}
