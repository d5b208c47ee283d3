package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RespValueReaderTest {
    private static final List<String> ITEMS = List.of(
            "$0\r\n\r\n",
            "$8\r\n12345678\r\n",
            "$100\r\n" + "x".repeat(100) + "\r\n",
            ":-0\r\n",
            ":007\r\n",
            ":999999999\r\n",
            ":1234567890123456789\r\n",
            ":-9223372036854775808\r\n",
            "+\r\n",
            "-ERR no\r\n",
            "$-1\r\n",
            "*-1\r\n",
            "_\r\n",
            "#t\r\n",
            ",1.5\r\n",
            "(123\r\n",
            "=6\r\ntxt:ab\r\n",
            "!3\r\nERR\r\n",
            "*0\r\n",
            "%0\r\n",
            "%1\r\n$1\r\na\r\n:1\r\n",
            "~2\r\n:1\r\n:2\r\n",
            "*2\r\n*1\r\n:1\r\n*1\r\n*1\r\n+x\r\n",
            "$?\r\n;2\r\nab\r\n;0\r\n",
            "*?\r\n:1\r\n*1\r\n:2\r\n.\r\n",
            "%?\r\n:1\r\n:2\r\n.\r\n",
            "|1\r\n+k\r\n:1\r\n|0\r\n:2\r\n",
            "|1\r\n+k\r\n*1\r\n:1\r\n*1\r\n:2\r\n",
            ">2\r\n+kind\r\n*1\r\n:1\r\n:3\r\n",
            "|1\r\n+k\r\n:1\r\n>2\r\n+kind\r\n:1\r\n:3\r\n");

    static Stream<String> nestedItems() {
        String plain = "$3\r\nabc\r\n";
        return ITEMS.stream()
                .flatMap(item -> Stream.of(
                        "*3\r\n" + plain + item + plain,
                        "*2\r\n*2\r\n" + plain + item + "*2\r\n" + item + plain,
                        "%2\r\n" + plain + item + plain + "~1\r\n" + item));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    private static ByteBuf buffer(String text) {
        return Unpooled.copiedBuffer(text, ISO_8859_1);
    }

    @ParameterizedTest
    @MethodSource("nestedItems")
    void shouldReadTheSameInAnyPieces(String reply) {
        byte[] twice = bytes(reply + reply);
        for (int protocol = 2; protocol <= 3; protocol++) {
            List<Object> whole = Pieces.values(twice, RespLimits.DEFAULT, protocol, twice.length);
            assertThat(Pieces.values(twice, RespLimits.DEFAULT, protocol, Pieces.of(1, twice.length)))
                    .isEqualTo(whole);
            assertThat(Pieces.values(twice, RespLimits.DEFAULT, protocol, Pieces.of(7, twice.length)))
                    .isEqualTo(whole);
        }
    }

    @Test
    void shouldReadOtherStreamAfterReset() {
        RespValueReader reader = new RespValueReader(push -> {});
        assertThat(reader.next(Unpooled.copiedBuffer("|1\r\n+a\r\n:1\r\n*2\r\n:1\r\n", ISO_8859_1)))
                .isNull();
        reader.reset();
        assertThat(reader.isBetweenItems()).isTrue();
        assertThat(reader.next(Unpooled.copiedBuffer(":2\r\n", ISO_8859_1))).isEqualTo(RespScalar.of(2));
    }

    @Test
    void shouldDistinguishStringCopierWithZeros() {
        RespValue reply = new RespValueReader(push -> {})
                .next(buffer("*5\r\n$1\r\na\r\n$2\r\n\0a\r\n$2\r\na\0\r\n$1\r\na\r\n$8\r\n\0\0\0\0\0\0\0a\r\n"));
        assertThat(reply)
                .isEqualTo(RespAggregate.array(
                        RespText.bulk("a"),
                        RespText.bulk("\0a"),
                        RespText.bulk("a\0"),
                        RespText.bulk("a"),
                        RespText.bulk("\0\0\0\0\0\0\0a")));
    }

    @Test
    void shouldLiftPushOutOfReply() {
        byte[] bytes = bytes("*2\r\n:1\r\n>1\r\n+m\r\n:2\r\n");
        assertThat(Pieces.values(bytes, RespLimits.DEFAULT, 3, bytes.length)).hasToString("[>[+\"m\"], *[:1, :2]]");
    }

    @Test
    void shouldContinueAfterPushConsumerFailed() {
        RespValueReader reader = new RespValueReader(push -> {
            throw new IllegalStateException("consumer");
        });
        ByteBuf in = buffer("*2\r\n:1\r\n>1\r\n+m\r\n:2\r\n");
        assertThatThrownBy(() -> reader.next(in)).hasMessage("consumer");
        assertThat(reader.next(in)).hasToString("*[:1, :2]");
    }

    @Test
    void shouldCountReplyTowardsLimitAfterPushConsumerFailed() {
        RespValueReader reader = new RespValueReader(RespLimits.DEFAULT.withReply(22), push -> {
            throw new IllegalStateException("consumer");
        });
        ByteBuf in = buffer("*2\r\n:1\r\n>1\r\n+m\r\n:22222\r\n");
        assertThatThrownBy(() -> reader.next(in)).hasMessage("consumer");
        assertThatThrownBy(() -> reader.next(in))
                .isInstanceOfSatisfying(
                        RespException.class, e -> assertThat(e.offset()).isEqualTo(22));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 15, 16, 17, 1023, 1024, 1025})
    void shouldReadDeepNesting(int depth) {
        byte[] bytes = bytes("*2\r\n".repeat(depth) + "+x\r\n" + ":1\r\n".repeat(depth));
        List<Object> whole = Pieces.values(bytes, RespLimits.DEFAULT, 3, bytes.length);
        assertThat(whole).hasSize(1);
        assertThat(whole.get(0).equals("err:limit-depth")).isEqualTo(depth > 1024);
        assertThat(Pieces.values(bytes, RespLimits.DEFAULT, 3, Pieces.of(1, bytes.length)))
                .isEqualTo(whole);
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 16, 17, 99, 100, 1000, 20_000})
    void shouldReadAggregateOfAnySizeInPieces(int size) {
        byte[] bytes = bytes("*" + size + "\r\n" + ":1\r\n".repeat(size));
        for (int piece : new int[] {64, 4096, bytes.length}) {
            List<Object> values = Pieces.values(bytes, RespLimits.DEFAULT, 3, Pieces.of(piece, bytes.length));
            assertThat(values).hasSize(1);
            assertThat(((RespAggregate) values.get(0)).size()).isEqualTo(size);
        }
    }

    static RespLimits limits(String name) {
        return switch (name) {
            case "bulk" -> RespLimits.DEFAULT.withBulk(100);
            case "elements" -> RespLimits.DEFAULT.withElements(100);
            case "depth" -> RespLimits.DEFAULT.withDepth(3);
            case "line" -> RespLimits.DEFAULT.withLine(3);
            default -> RespLimits.DEFAULT.withReply(4);
        };
    }

    @ParameterizedTest
    @CsvSource({
        "bulk, '$100\r\nX\r\n'",
        "bulk, '$?\r\n;98\r\nY\r\n;2\r\nab\r\n;0\r\n'",
        "elements, '*100\r\nZ'",
        "elements, '%50\r\nZ'",
        "depth, '*1\r\n*1\r\n*0\r\n'",
        "line, '+abc\r\n'",
        "line, '(123\r\n'",
        "reply, ':1\r\n'"
    })
    void shouldAcceptValuesAtTheLimit(String limit, String reply) {
        String expanded =
                reply.replace("X", "x".repeat(100)).replace("Y", "x".repeat(98)).replace("Z", ":1\r\n".repeat(100));
        assertThat(new RespValueReader(limits(limit), push -> {}).next(buffer(expanded)))
                .isNotNull();
    }

    @ParameterizedTest
    @CsvSource({
        "bulk, '$101\r\n', limit-bulk",
        "bulk, '$?\r\n;99\r\nY\r\n;2\r\n', limit-bulk",
        "elements, '*101\r\n', limit-count",
        "elements, '%51\r\n', limit-count",
        "depth, '*1\r\n*1\r\n*1\r\n*0\r\n', limit-depth",
        "line, '+abcd', limit-line",
        "line, '(1234\r\n', limit-line",
        "reply, '+OK\r\n', limit-reply",
        "reply, '*1\r\n:', limit-reply"
    })
    void shouldRejectValuesAboveTheLimit(String limit, String reply, String kind) {
        byte[] bytes = bytes(reply.replace("Y", "x".repeat(99)));
        for (int piece : new int[] {1, bytes.length}) {
            assertThat(Pieces.values(bytes, limits(limit), 3, Pieces.of(piece, bytes.length)))
                    .containsExactly("err:" + kind);
        }
    }

    @Test
    void shouldNameTheLimitInTheError() {
        assertThatThrownBy(() -> new RespValueReader(limits("bulk"), push -> {}).next(buffer("$101\r\n")))
                .hasMessage("string exceeds limit bulk: \"$101\\r\\n\" (expected: at most 100 bytes) at byte 0");
    }

    @Test
    void shouldReportWhereReplyExceedsTheLimit() {
        RespValueReader reader = new RespValueReader(RespLimits.DEFAULT.withReply(10), push -> {});
        List<RespValue> replies = new ArrayList<>();
        ByteBuf in = buffer("+OK\r\n$8\r\n01234567\r\n");
        assertThatThrownBy(() -> {
                    while (true) {
                        replies.add(reader.next(in));
                    }
                })
                .isInstanceOfSatisfying(
                        RespException.class, e -> assertThat(e.offset()).isEqualTo(15));
        assertThat(replies).hasToString("[+\"OK\"]");
    }

    @Test
    void shouldFollowABufferThatGrowsDuringAPush() {
        ByteBuf in = Unpooled.buffer(64);
        new RespWriter().wrap(in).protocol(3).push(1).bulkString("news").bulkString("0123456789");
        RespValueReader growing = new RespValueReader(push -> {
            byte[] freed = in.array();
            in.capacity(4096);
            Arrays.fill(freed, (byte) 0); // as the next user of pooled memory would
        });
        assertThat(growing.next(in)).isEqualTo(RespText.bulk("0123456789"));
    }
}
