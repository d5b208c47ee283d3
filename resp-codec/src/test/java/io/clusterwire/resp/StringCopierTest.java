package io.clusterwire.resp;

import static io.clusterwire.resp.ReplyDecoder.BYTES;
import static io.clusterwire.resp.ReplyDecoder.DOUBLE;
import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static io.clusterwire.resp.ReplyDecoder.listOf;
import static io.clusterwire.resp.ReplyDecoder.mapOf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One reader copies all short strings through one array, and no result depends on what that array held before. Nor does
 * it depend on the bytes after a string, although the copy includes them.
 */
class StringCopierTest {
    private final RespReader reader = new RespReader();

    @ParameterizedTest
    @EnumSource(names = {"HEAP", "DIRECT", "HEAP_SLICE", "DIRECT_SLICE"})
    void shouldCopyEachByteOfAnArrayOfEachLength(BufferShape shape) {
        byte[] all = new byte[2 * StringCopier.LONGEST];
        new Random(1).nextBytes(all);
        for (int length = 0; length <= all.length; length++) {
            byte[] payload = Arrays.copyOf(all, length);
            ByteBuf in = shape.of(bulk(new String(payload, ISO_8859_1)).getBytes(ISO_8859_1));
            assertThat(reader.read(in, BYTES)).isEqualTo(payload);
            assertThat(in.isReadable()).isFalse();
            in.release();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"HEAP", "DIRECT", "HEAP_SLICE", "DIRECT_SLICE"})
    void shouldFindTheOnlyByteThatIsNotAscii(BufferShape shape) {
        for (int length = 1; length <= StringCopier.LONGEST + 2; length++) {
            for (int at : new int[] {0, length / 2, Math.max(0, length - Long.BYTES), length - 1}) {
                String payload = "a".repeat(at) + "é" + "b".repeat(length - at - 1);
                String text = new String(payload.getBytes(ISO_8859_1), UTF_8);
                String ascii = "c".repeat(length);
                String strings = bulk(ascii) + bulk(payload) + bulk(ascii);
                ByteBuf in = shape.of((strings + "*3\r\n" + strings).getBytes(ISO_8859_1));
                assertThat(List.of(reader.read(in, STRING), reader.read(in, STRING), reader.read(in, STRING)))
                        .containsExactly(ascii, text, ascii);
                assertThat(reader.read(in, listOf(STRING))).containsExactly(ascii, text, ascii);
                in.release();
            }
        }
    }

    /** The copy of a short string includes later bytes of the array, which may belong to another buffer. */
    @ParameterizedTest
    @ValueSource(strings = {"7", "\u00ff", "\r\n"})
    void shouldIgnoreTheBytesAfterAString(String filler) {
        for (int length = 0; length <= 66; length++) {
            // The last byte starts a character of UTF-8, which no later byte may complete.
            for (String payload :
                    List.of("0".repeat(length), "0".repeat(length) + "1", "a".repeat(length) + "\u00c3")) {
                for (int after : new int[] {0, 1, 60 - length, 61 - length, 62 - length, 63 - length, 70}) {
                    assertOnlyPayloadIsRead(payload, filler.repeat(70).substring(0, Math.max(0, after)));
                }
            }
        }
    }

    /** The reply is a slice of an array that ends with {@code rest}. */
    private void assertOnlyPayloadIsRead(String payload, String rest) {
        byte[] bytes = payload.getBytes(ISO_8859_1);
        String text = new String(bytes, UTF_8);
        String one = bulk(payload);
        assertThat(reader.read(slice(one, rest), STRING)).isEqualTo(text);
        assertThat(reader.read(slice(one, rest), BYTES)).isEqualTo(bytes);
        assertThat(reader.read(slice("*1\r\n" + one, rest), listOf(STRING))).containsExactly(text);
        assertThat(reader.read(slice("*1\r\n" + one, rest), listOf(BYTES))).containsExactly(bytes);
        assertThat(reader.read(slice("%1\r\n" + one + one, rest), mapOf(STRING, STRING)))
                .isEqualTo(Map.of(text, text));
        List<RespValue> nested = children(reader.read(slice("*2\r\n*1\r\n" + one + one, rest), VALUE));
        assertThat(List.of(children(nested.get(0)).get(0), nested.get(1))).containsOnly(RespText.bulk(bytes));
        if (payload.endsWith("1")) {
            assertThat(reader.read(slice(one, rest), LONG)).isEqualTo(1);
            assertThat(reader.read(slice(one, rest), DOUBLE)).isEqualTo(1);
        }
    }

    private static ByteBuf slice(String reply, String rest) {
        return Unpooled.wrappedBuffer(("###" + reply + rest).getBytes(ISO_8859_1))
                .slice(3, reply.length());
    }

    @Test
    void shouldShareTheShortValuesOfNestedAggregates() {
        ByteBuf in = heap("*2\r\n*1\r\n$8\r\nendpoint\r\n*1\r\n$8\r\nendpoint\r\n");
        List<RespValue> nodes = children(reader.read(in, VALUE));
        assertThat(children(nodes.get(0)).get(0))
                .isEqualTo(RespText.bulk("endpoint"))
                .isSameAs(children(nodes.get(1)).get(0));
    }

    /** The elements of a flat list rarely repeat, so looking them up would only cost time. */
    @Test
    void shouldNotShareTheValuesOfAFlatList() {
        List<RespValue> ids = children(reader.read(heap("*2\r\n$2\r\nid\r\n$2\r\nid\r\n"), VALUE));
        assertThat(ids.get(0)).isEqualTo(ids.get(1)).isNotSameAs(ids.get(1));
    }

    @Test
    void shouldTellSharedValuesApartByTheirLength() {
        List<String> texts = List.of("", "\0", "\0\0", "a", "\0a", "a\0", "12345678", "123456789");
        StringBuilder reply = new StringBuilder("*1\r\n*8\r\n");
        texts.forEach(text -> reply.append(bulk(text)));
        assertThat(children(children(reader.read(heap(reply.toString()), VALUE)).get(0)))
                .isEqualTo(texts.stream().map(RespText::bulk).toList());
    }

    @Test
    void shouldGiveEachFunctionItsOwnBytes() {
        ReplyDecoder<List<List<byte[]>>> nested = listOf(listOf(BYTES.map(Function.identity())));
        List<byte[]> ids = reader.read(heap("*1\r\n*2\r\n$2\r\nid\r\n$2\r\nid\r\n"), nested)
                .get(0);
        assertThat(ids.get(0)).isEqualTo(ids.get(1)).isNotSameAs(ids.get(1));
    }

    private static List<RespValue> children(RespValue aggregate) {
        return ((RespAggregate) aggregate).children();
    }

    private static ByteBuf heap(String reply) {
        return BufferShape.HEAP.of(reply.getBytes(ISO_8859_1));
    }

    private static String bulk(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }
}
