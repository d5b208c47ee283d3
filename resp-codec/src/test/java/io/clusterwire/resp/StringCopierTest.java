package io.clusterwire.resp;

import static io.clusterwire.resp.ReplyDecoder.BYTES;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static io.clusterwire.resp.ReplyDecoder.listOf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One reader copies all short strings through one array, and no result depends on what that array held before. */
class StringCopierTest {
    private final RespReader reader = new RespReader();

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
