package io.clusterwire.resp;

import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static io.clusterwire.resp.ReplyDecoder.listOf;
import static io.clusterwire.resp.ReplyDecoder.mapOf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.clusterwire.testing.BufferShape;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A hash table stays fast if keys with one hash code have one class and a total order. */
class CollidingKeysTest {
    @Test
    void scalarsAndTextsHaveATotalOrderAndNoCommonHashCode() {
        List<RespScalar> scalars = Stream.of(":0", ":1", ":-1", ":4294967297", ",0", ",-0", ",nan", "#t", "#f", "nil")
                .map(text -> (RespScalar) RespValue.parse(text))
                .toList();
        List<RespText> texts = List.of(
                RespText.bulk("abc"),
                RespText.simple("abc"),
                RespText.bulk("\u00ff".repeat(9)),
                RespText.verbatim("txt", "abc"),
                RespText.verbatim("mkd", "abc"),
                (RespText) RespValue.parse("$?[\"a\", \"bc\"]"),
                (RespText) RespValue.parse("$?[\"ab\", \"c\"]"));
        assertTotalOrder(scalars);
        assertTotalOrder(texts);
        assertThat(scalars).allMatch(scalar -> scalar.hashCode() < 0);
        assertThat(texts).allMatch(text -> text.hashCode() >= 0);
    }

    private static <T extends Comparable<T>> void assertTotalOrder(List<T> values) {
        for (T a : values) {
            for (T b : values) {
                assertThat(a.compareTo(b) == 0).as("%s and %s", a, b).isEqualTo(a.equals(b));
                assertThat(Integer.signum(a.compareTo(b))).isEqualTo(-Integer.signum(b.compareTo(a)));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"%, ''", "*, *2"})
    void aggregatesAreKeysOnlyOfSmallMaps(String type, String pair) throws IOException {
        for (int size : new int[] {1024, 1025}) {
            String reply = reply(type, pair, size, i -> "*1\r\n:" + i);
            for (ReplyDecoder<? extends Map<?, ?>> decoder : List.of(
                    mapOf(VALUE, LONG), mapOf(VALUE, LONG.map(Long::intValue)), mapOf(VALUE.map(List::of), LONG))) {
                ReplyStream replies = new ReplyStream(new ByteArrayInputStream(bytes(reply + "+OK\r\n")));
                if (size == 1024) {
                    assertThat(replies.read(decoder).size()).isEqualTo(size);
                } else {
                    assertThatIllegalStateException()
                            .isThrownBy(() -> replies.read(decoder))
                            .withMessageContaining("1024");
                }
                assertThat(replies.read(STRING)).isEqualTo("OK");
                new EntryPoints(reply, RespLimits.DEFAULT, 3)
                        .assertSameOutcome(decoder, BufferShape.OPAQUE, new Random(size));
            }
        }
    }

    @Test
    void otherKeysHaveNoLimit() {
        byte[] lists = bytes(reply("%", "", 2000, i -> "*1\r\n:" + i));
        assertThatIllegalStateException()
                .isThrownBy(() -> mapOf(listOf(LONG), LONG).decode(lists));
        assertThat(mapOf(listOf(STRING).map(String::valueOf), LONG).decode(lists))
                .hasSize(2000);
        byte[] scalars = bytes(reply("%", "", 2000, i -> (i % 2 == 0 ? ":" : "+") + i));
        assertThat(mapOf(VALUE, LONG).decode(scalars)).hasSize(2000);
        assertThat(mapOf(STRING.map(List::of), LONG).decode(scalars)).hasSize(2000);
    }

    @ParameterizedTest
    @CsvSource({"%, ''", "*, *2"})
    void functionsOfScalarKeysHaveNoLimit(String type, String pair) {
        String reply = reply(type, pair, 2000, i -> "+" + i);
        ReplyDecoder<? extends Map<?, ?>> decoder = mapOf(VALUE.map(List::of), LONG);
        assertThat(decoder.decode(bytes(reply)).size()).isEqualTo(2000);
        new EntryPoints(reply, RespLimits.DEFAULT, 3).assertSameOutcome(decoder, BufferShape.OPAQUE, new Random(1));
    }

    private static String reply(String type, String pair, int size, IntFunction<String> key) {
        return IntStream.range(0, size)
                .mapToObj(i -> (pair.isEmpty() ? "" : pair + "\r\n") + key.apply(i) + "\r\n:1\r\n")
                .collect(Collectors.joining("", type + size + "\r\n", ""));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}
