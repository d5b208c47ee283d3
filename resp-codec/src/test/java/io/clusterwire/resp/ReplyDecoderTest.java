package io.clusterwire.resp;

import static io.clusterwire.resp.ReplyDecoder.BOOLEAN;
import static io.clusterwire.resp.ReplyDecoder.BYTES;
import static io.clusterwire.resp.ReplyDecoder.DOUBLE;
import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static io.clusterwire.resp.ReplyDecoder.listOf;
import static io.clusterwire.resp.ReplyDecoder.mapOf;
import static io.clusterwire.resp.ReplyDecoder.tupleOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.clusterwire.testing.Allocation;
import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class ReplyDecoderTest {
    private static final String MISMATCH = "mismatch";

    private static volatile Object kept;

    /** Replies have a space for each CR LF. Several forms of one reply are separated by a semicolon and a space. */
    static Stream<Arguments> replies() {
        return Stream.of(
                arguments(BYTES, "$2 ab; +ab; =6 txt:ab; $? ;1 a ;1 b ;0; |1 +k *1 :1 $2 ab; |0 $2 ab", bytes("ab")),
                arguments(BYTES, "$0 ; +; $? ;0", bytes("")),
                arguments(BYTES, "$100 " + "x".repeat(100), bytes("x".repeat(100))),
                arguments(BYTES, ":-12; (-12; ,-12", bytes("-12")),
                arguments(BYTES, "$-1; *-1; _", null),
                arguments(BYTES, "*1 $1 a; %0; *? .", MISMATCH),
                arguments(BYTES, "-OOM; !3 OOM", "error OOM"),
                arguments(STRING, "$3 北; +北; $? ;3 北 ;0", "北"),
                arguments(STRING, "#t; :1", "1"),
                arguments(STRING, "+" + "x".repeat(100), "x".repeat(100)),
                arguments(LONG, ":-9223372036854775808; $20 -9223372036854775808", Long.MIN_VALUE),
                arguments(LONG, ":1; #t; ,1; (1; +1; $? ;1 1 ;0", 1L),
                arguments(LONG, "$-1; _", null),
                arguments(LONG, "(9223372036854775808; ,1.5; $3 1.5; $0 ; +OK; *1 :1", MISMATCH),
                arguments(DOUBLE, ",1.5; $3 1.5", 1.5),
                arguments(DOUBLE, ",-inf; $4 -inf", Double.NEGATIVE_INFINITY),
                arguments(DOUBLE, ":3; ,3; (3", 3.0),
                arguments(DOUBLE, "$1 x; $0 ", MISMATCH),
                arguments(BOOLEAN, "#t; :1; +OK; $1 1", true),
                arguments(BOOLEAN, "#f; :0; $1 0", false),
                arguments(BOOLEAN, ":2; :-1; $2 OK; +QUEUED", MISMATCH),
                arguments(
                        listOf(STRING),
                        "*3 $1 a $-1 $1 1; ~3 +a _ :1; *? +a _ ,1 .; *3 +a |1 +k +v _ >1 +push :1",
                        Arrays.asList("a", null, "1")),
                arguments(listOf(STRING), "*2 +a $3 1.5; %1 +a ,1.5; *1 *2 +a ,1.5", List.of("a", "1.5")),
                arguments(listOf(STRING), "*0; ~0; %0; *? .", List.of()),
                arguments(listOf(STRING), "*-1; _", null),
                arguments(listOf(STRING), "+a; *2 +a *1 +b; *2 *2 +a +b _; *2 *1 +a +b", MISMATCH),
                arguments(listOf(LONG), "*3 :1 -OOM *2 :1 :2; *2 *2 :1 :2 -OOM; -OOM", "error OOM"),
                arguments(
                        listOf(listOf(DOUBLE)),
                        "*2 *2 $1 1 $1 2 *-1; *2 *2 ,1 ,2 _",
                        Arrays.asList(List.of(1.0, 2.0), null)),
                arguments(
                        mapOf(STRING, DOUBLE),
                        "*4 +b $1 1 +a $1 2; %2 +b ,1 +a ,2; *2 *2 +b ,1 *2 +a ,2; %? +b :1 +a :0 +a :2 .",
                        Map.of("a", 2.0, "b", 1.0)),
                arguments(
                        mapOf(STRING, listOf(LONG)), "*1 *2 +s *2 :1 :2; %1 +s *2 :1 :2", Map.of("s", List.of(1L, 2L))),
                arguments(mapOf(STRING, STRING), "*3 +a +b +c; *? +a .; :1", MISMATCH),
                arguments(VALUE, "-OOM", RespText.error("OOM")),
                arguments(VALUE, "|1 +k +v *2 _ %1 :1 ~0", RespValue.parse("|{+\"k\" => +\"v\"} *[nil, %{:1 => ~[]}]")),
                arguments(
                        listOf(VALUE),
                        "*3 -OOM *2 :1 $-1 >1 +push :2",
                        List.of(RespText.error("OOM"), RespValue.parse("*[:1, $nil]"), RespScalar.of(2))));
    }

    @ParameterizedTest
    @MethodSource("replies")
    void shouldDecodeEachFormHoweverItIsCutAndStayInStep(ReplyDecoder<?> decoder, String forms, Object expected) {
        for (String form : forms.split("; ", -1)) {
            byte[] reply = wire(form);
            for (BufferShape shape : BufferShape.values()) {
                for (int piece : new int[] {1, 5, 1000}) {
                    ByteBuf in = shape.of(wire(form + " :7"));
                    int start = in.readerIndex();
                    int end = in.writerIndex();
                    RespReader reader = new RespReader().payloadsInParts(piece == 5);
                    List<Object> results = new ArrayList<>();
                    for (int written = start; results.isEmpty(); written += piece) {
                        assertThat(in.readerIndex()).isEqualTo(start);
                        tryRead(reader, in.writerIndex(Math.min(end, written)), decoder, results);
                        assertThat(results.isEmpty()).as(form).isEqualTo(written < start + reply.length);
                    }
                    assertThat(results.get(0)).as(form).isEqualTo(expected);
                    assertThat(reader.offset()).isEqualTo(reply.length);
                    assertThat(reader.read(in.writerIndex(end), LONG)).as(form).isEqualTo(7);
                    in.release();
                }
            }
        }
    }

    private static void tryRead(RespReader reader, ByteBuf in, ReplyDecoder<?> decoder, List<Object> results) {
        try {
            reader.tryRead(in, decoder, results::add);
        } catch (ErrorReplyException e) {
            results.add("error " + e.code());
        } catch (IllegalStateException e) {
            results.add(MISMATCH);
        }
    }

    @Test
    void shouldPassOnEachPushOnce() {
        byte[] bytes = wire(">1 +a |1 +k +v >1 +b *2 :1 >1 +c :2 >1 +d");
        for (int piece : new int[] {1, bytes.length}) {
            List<Object> seen = new ArrayList<>();
            RespReader reader =
                    new RespReader().pushes(push -> seen.add(Push.of(push).kind()));
            Pieces.read(
                    bytes,
                    (in, all) -> reader.tryRead(in, listOf(LONG), seen::add) ? true : null,
                    Pieces.of(piece, bytes.length));
            assertThat(seen).containsExactly("a", "b", "c", List.of(1L, 2L), "d");
        }
    }

    @Test
    void shouldKeepTheOrderOfAMapAndFindBinaryKeys() {
        byte[] reply = wire("%2 +b :1 +a :2");
        assertThat(mapOf(STRING, LONG).decode(reply).keySet()).containsExactly("b", "a");
        assertThat(mapOf(BYTES, LONG).decode(reply).get(bytes("a"))).isEqualTo(2);
    }

    @Test
    void shouldDecodeOneReplyOfAnySource() {
        ByteBuffer direct =
                ByteBuffer.allocateDirect(9).put(wire("x$1 a")).flip().position(1);
        assertThat(STRING.decode(direct.asReadOnlyBuffer())).isEqualTo("a");
        assertThat(STRING.decode(direct)).isEqualTo("a");
        assertThat(direct.position()).isEqualTo(1);
        assertThat(listOf(LONG).decode(RespValue.parse("~[:1, $\"2\"]"))).containsExactly(1L, 2L);
        assertThat(VALUE.decode(wire(">1 +a"))).isEqualTo(RespValue.parse(">[+\"a\"]"));
        assertThatIllegalArgumentException().isThrownBy(() -> LONG.decode(new byte[0]));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> listOf(LONG).decode(wire("*2 :1")))
                .withMessageContaining("incomplete");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LONG.decode(wire(":1 :2")))
                .withMessageContaining("4 bytes follow");
    }

    @Test
    void shouldSayWhatIsWrong() {
        assertThatExceptionOfType(ErrorReplyException.class)
                .isThrownBy(() -> STRING.decode(RespText.error("WRONGTYPE not a string")))
                .withMessage("WRONGTYPE not a string")
                .matches(e -> e.error().is(ErrorReply.WRONGTYPE));
        assertThatIllegalStateException()
                .isThrownBy(() -> mapOf(STRING, listOf(LONG)).decode(wire(":1")))
                .withMessage("The reply has INTEGER where the decoder expects mapOf(STRING, listOf(LONG)).");
        assertThatIllegalStateException()
                .isThrownBy(() -> LONG.decode(wire("$2 ab")))
                .withMessage("The reply has the text \"ab\" where the decoder expects LONG.");
        ByteBuf in = Unpooled.wrappedBuffer(wire("*1 :1"));
        RespReader reader = new RespReader();
        reader.next(in);
        assertThatIllegalStateException().isThrownBy(() -> reader.read(in, LONG));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RespReader().read(Unpooled.wrappedBuffer(wire("$5 ab")), BYTES));
    }

    @ParameterizedTest
    @EnumSource
    void shouldReadBytesOfEachLengthAndOnlyWhenTheyAreWhole(BufferShape shape) {
        for (int length = 0; length <= 110; length++) {
            byte[] payload = new byte[length];
            new Random(length).nextBytes(payload);
            ByteBuf whole = Unpooled.buffer();
            new RespWriter().wrap(whole).bulkString(payload).integer(7);
            byte[] wire = ByteBufUtil.getBytes(whole);
            int end = wire.length - ":7\r\n".length();

            ByteBuf in = shape.of(wire);
            int start = in.readerIndex();
            RespReader reader = new RespReader();
            assertThat(reader.read(in, BYTES)).isEqualTo(payload);
            assertThat(reader.offset()).isEqualTo(end);
            assertThat(reader.read(in, LONG)).isEqualTo(7);

            RespReader tight = new RespReader(RespLimits.DEFAULT.withReply(end - 1));
            assertThatExceptionOfType(RespException.class).isThrownBy(() -> tight.read(in.readerIndex(start), BYTES));
            assertThat(reader.tryRead(in.setIndex(start, start + end - 1), BYTES, bytes -> {}))
                    .isFalse();
            in.release();

            wire[end - 1] = 'x';
            ByteBuf malformed = shape.of(wire);
            assertThatExceptionOfType(RespException.class).isThrownBy(() -> new RespReader().read(malformed, BYTES));
            malformed.release();
        }
    }

    @Test
    void shouldFailForGoodOnMalformedBytesAndLimits() {
        RespLimits limits = RespLimits.DEFAULT.withReply(8);
        assertThat(new RespReader(limits).read(Unpooled.wrappedBuffer(wire("$2 ab")), BYTES))
                .hasSize(2);
        Map.of("$3 abc", "limit-reply", "+abcdefg", "limit-reply", "*9 :1 :2", "limit-reply", "*1 ?", "type")
                .forEach((reply, kind) -> {
                    RespReader reader = new RespReader(limits);
                    for (String input : List.of(reply, "$1 a")) {
                        assertThatExceptionOfType(RespException.class)
                                .isThrownBy(() -> reader.tryRead(Unpooled.wrappedBuffer(wire(input)), BYTES, b -> {}))
                                .matches(e -> e.kind().code().equals(kind), kind);
                    }
                    reader.reset();
                    assertThat(reader.read(Unpooled.wrappedBuffer(wire(":1")), LONG))
                            .isEqualTo(1);
                });
    }

    @ParameterizedTest
    @EnumSource(names = {"HEAP", "HEAP_SLICE"})
    void shouldAllocateOnlyTheArraysAndTheList(BufferShape shape) {
        long arraysAndList = Allocation.bytesPerCall(() -> {
            List<byte[]> list = new ArrayList<>(100);
            for (int i = 0; i < 100; i++) {
                list.add(new byte[16]);
            }
            kept = list;
        });
        ByteBuf in = shape.of(wire("*100" + " $16 0123456789abcdef".repeat(100)));
        RespReader reader = new RespReader();
        ReplyDecoder<List<byte[]>> decoder = listOf(BYTES);
        assertThat(Allocation.bytesPerCall(() -> kept = reader.read(in.readerIndex(0), decoder)))
                .isEqualTo(arraysAndList);
        assertThat(Allocation.bytesPerCall(() -> kept = reader.read(in.readerIndex(6), BYTES)))
                .isEqualTo(Allocation.bytesPerCall(() -> kept = new byte[16]));
    }

    @Test
    void shouldAllocateInProportionToTheBytesThatArrive() {
        RespReader reader = new RespReader();
        ReplyDecoder<List<byte[]>> decoder = listOf(BYTES);
        ByteBuf in = Unpooled.wrappedBuffer(wire("*2000000000 :1"));
        reader.tryRead(in, decoder, list -> {});
        reader.reset();
        assertThat(Allocation.bytesOf(() -> reader.tryRead(in, decoder, null))).isLessThan(10_000);

        reader.reset();
        ByteBuf pieces = Unpooled.wrappedBuffer(wire("*1000" + " $16 0123456789abcdef".repeat(1000)));
        List<Object> results = new ArrayList<>();
        assertThat(Allocation.bytesOf(() -> {
                    for (int end = pieces.capacity() % 500; end <= pieces.capacity(); end += 500) {
                        reader.tryRead(pieces.writerIndex(end), decoder, results::add);
                    }
                }))
                .isLessThan(200_000);
        assertThat(results).hasSize(1);
    }

    @Test
    void shouldBeLikeOnlyADecoderOfTheSameStructure() {
        List<ReplyDecoder<?>> first = differentDecoders();
        List<ReplyDecoder<?>> second = differentDecoders();
        for (int i = 0; i < first.size(); i++) {
            ReplyDecoder<?> plain = first.get(i).plain;
            assertThat(second).filteredOn(other -> plain.isLike(other.plain)).containsExactly(second.get(i));
        }
    }

    private static List<ReplyDecoder<?>> differentDecoders() {
        return List.of(
                STRING,
                BYTES,
                VALUE,
                ReplyDecoder.SPELLED_VALUE,
                listOf(STRING),
                listOf(listOf(STRING)),
                listOf(listOf(LONG)),
                mapOf(STRING, LONG),
                mapOf(STRING, STRING),
                mapOf(STRING, STRING.map(String::length)),
                tupleOf(STRING, STRING, (a, b) -> a),
                tupleOf(STRING, STRING, STRING, (a, b, c) -> a));
    }

    private static byte[] wire(String reply) {
        return bytes((reply + " ").replace(" ", "\r\n"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
