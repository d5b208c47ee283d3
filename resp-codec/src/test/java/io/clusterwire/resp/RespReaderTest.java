package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.resp.RespException.Kind;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RespReaderTest {
    private final RespReader reader = new RespReader();

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, US_ASCII);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 64})
    void shouldReturnPayloadsInParts(int piece) {
        String stream =
                "$10\r\n0123456789\r\n=9\r\ntxt:verba\r\n$0\r\n\r\n!3\r\nERR\r\n$?\r\n;4\r\nabcd\r\n;0\r\n:1\r\n";
        reader.payloadsInParts(true);
        StringBuilder seen = new StringBuilder();
        List<Object> tokens = Pieces.read(
                stream.getBytes(US_ASCII),
                (in, all) -> {
                    RespType type = reader.next(in);
                    boolean isPart = type != RespType.NEED_MORE && type != RespType.END && type != RespType.INTEGER;
                    if (isPart && !reader.isStreamed()) {
                        seen.append(in.toString(reader.payloadIndex(), reader.payloadLength(), US_ASCII));
                        seen.append(reader.isLastPart() ? "|" : "");
                    }
                    return type == RespType.NEED_MORE ? null : type;
                },
                Pieces.of(piece, stream.length()));
        assertThat(seen).hasToString("0123456789|verba||ERR|abcd|");
        assertThat(tokens).endsWith(RespType.END, RespType.INTEGER);
        assertThat(reader.offset()).isEqualTo(stream.length());
    }

    @Test
    void shouldReturnTheValuesOfTokens() {
        ByteBuf in = bytes(":-5\r\n#t\r\n#f\r\n,1.5\r\n%3\r\n");
        assertThat(reader.next(in)).isEqualTo(RespType.INTEGER);
        assertThat(reader.longValue()).isEqualTo(-5);
        assertThat(reader.next(in)).isEqualTo(RespType.BOOLEAN);
        assertThat(reader.booleanValue()).isTrue();
        assertThat(reader.next(in)).isEqualTo(RespType.BOOLEAN);
        assertThat(reader.booleanValue()).isFalse();
        assertThat(reader.next(in)).isEqualTo(RespType.DOUBLE);
        assertThat(reader.doubleValue()).isEqualTo(1.5);
        assertThat(reader.next(in)).isEqualTo(RespType.MAP);
        assertThat(reader.count()).isEqualTo(3);
        reader.reset();
        assertThat(reader.next(bytes("*?\r\n"))).isEqualTo(RespType.ARRAY);
        assertThat(reader.count()).isEqualTo(-1);
    }

    @Test
    void shouldReturnAnEmptyPayloadOnceWhereverItIsSplit() {
        String text = "$0\r\n\r\n+after it\r\n";
        for (int split = 0; split <= text.length(); split++) {
            RespReader parts = new RespReader().payloadsInParts(true);
            ByteBuf in = bytes(text);
            in.writerIndex(split);
            List<String> tokens = new ArrayList<>();
            for (int end : new int[] {split, text.length()}) {
                in.writerIndex(end);
                for (RespType type = parts.next(in); type != RespType.NEED_MORE; type = parts.next(in)) {
                    tokens.add(type + " " + parts.isLastPart());
                }
            }
            assertThat(tokens).as("split at %d", split).containsExactly("BULK_STRING true", "SIMPLE_STRING true");
        }
    }

    @Test
    void shouldRejectLastPartWithoutCrLf() {
        reader.payloadsInParts(true);
        assertThat(reader.next(bytes("$3\r\nab"))).isEqualTo(RespType.BULK_STRING);
        assertThatThrownBy(() -> reader.next(bytes("cXY"))).isInstanceOfSatisfying(RespException.class, e -> {
            assertThat(e.kind()).isEqualTo(Kind.CRLF);
            assertThat(e.offset()).isEqualTo(7);
        });
    }

    @Test
    void shouldReturnDepthAndPushOfTokens() {
        ByteBuf in = bytes("*2\r\n+a\r\n>2\r\n+m\r\n*1\r\n:1\r\n+b\r\n*1\r\n+c\r\n");
        StringBuilder seen = new StringBuilder();
        for (RespType type = reader.next(in); type != RespType.NEED_MORE; type = reader.next(in)) {
            seen.append((char) type.wireByte()).append(reader.depth()).append(reader.isOutOfBand() ? "!" : "");
            seen.append(reader.nesting.depth()).append(reader.endsItem() ? "." : " ");
        }
        assertThat(seen).hasToString("*01 +11 >1!2 +2!2 *2!3 :3!1 +10.*01 +10.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*?\r\n|1\r\n+a\r\n:1\r\n>1\r\n+m\r\n.\r\n", // the attribute describes the push
                "*?\r\n|1\r\n+a\r\n*?\r\n.\r\n:1\r\n.\r\n",
                "*1\r\n>2\r\n|1\r\n+a\r\n*2\r\n:1\r\n:2\r\n+k\r\n:1\r\n:5\r\n",
                "|1\r\n*?\r\n>1\r\n+m\r\n.\r\n:1\r\n>1\r\n+k\r\n",
                "%?\r\n*?\r\n:1\r\n.\r\n%?\r\n.\r\n.\r\n",
                "*2\r\n*?\r\n>1\r\n$?\r\n;1\r\na\r\n;0\r\n|0\r\n:1\r\n.\r\n>1\r\n=4\r\ntxt:\r\n:2\r\n"
            })
    void shouldEndItemWithItsLastToken(String text) {
        ByteBuf in = bytes(text);
        while (reader.next(in) != RespType.NEED_MORE) {
            assertThat(reader.endsItem()).isEqualTo(!in.isReadable());
        }
        assertThat(in.isReadable()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "'*?\r\n*1\r\n|1\r\n+a\r\n:1\r\n.\r\n', attr",
        "'*?\r\n|0\r\n|0\r\n.\r\n', attr",
        "'%?\r\n+a\r\n>1\r\n+m\r\n.\r\n', map-odd",
        "'%?\r\n%1\r\n+a\r\n:1\r\n.\r\n', map-odd",
        "'*1\r\n>1\r\n>1\r\n+a\r\n', push",
        "'>1\r\n$-1\r\n', push",
        "'*?\r\n>1\r\n*0\r\n', push",
        "'*?\r\n$?\r\n.\r\n', stream"
    })
    void shouldRejectMisplacedTokens(String text, String kind) {
        ByteBuf in = bytes(text);
        assertThatThrownBy(() -> {
                    while (reader.next(in) != RespType.NEED_MORE) {
                        assertThat(reader.endsItem()).isFalse();
                    }
                })
                .isInstanceOfSatisfying(
                        RespException.class, e -> assertThat(e.kind().code()).isEqualTo(kind));
    }

    @Test
    void shouldSkipRestOfReply() {
        ByteBuf in = bytes("*3\r\n:1\r\n*1\r\n:2\r\n$1\r\na\r\n+OK\r\n");
        assertThat(reader.next(in)).isEqualTo(RespType.ARRAY);
        assertThat(reader.next(in)).isEqualTo(RespType.INTEGER);
        assertThat(reader.skip(in)).isTrue();
        assertThat(reader.next(in)).isEqualTo(RespType.SIMPLE_STRING);
    }

    @Test
    void shouldConsumeArrivedPartOfSkippedPayload() {
        ByteBuf in = bytes("$10\r\n01234");
        assertThat(reader.skip(in)).isFalse();
        assertThat(in.isReadable()).isFalse();
        assertThat(reader.skip(bytes("56789\r\n"))).isTrue();
        assertThat(reader.next(bytes("$3\r\nab")))
                .as("parts are an option again")
                .isEqualTo(RespType.NEED_MORE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 100})
    void shouldMeasureItemsWithoutConsumingThem(int piece) {
        String stream = "*2\r\n$5\r\nhello\r\n:1\r\n+OK\r\n>1\r\n$1\r\na\r\n";
        List<Integer> lengths = new ArrayList<>();
        ByteBuf in = Unpooled.buffer();
        for (int end : Pieces.of(piece, stream.length())) {
            in.writeBytes(stream.substring(in.writerIndex(), end).getBytes(US_ASCII));
            for (int length = reader.itemLength(in); length >= 0; length = reader.itemLength(in)) {
                lengths.add(length);
                in.skipBytes(length);
            }
        }
        assertThat(lengths).containsExactly(19, 5, 11);
    }

    @Test
    void shouldContinueInBufferWhoseReadBytesWereDiscarded() {
        ByteBuf in = bytes("+OK\r\n+" + "a".repeat(100));
        assertThat(reader.next(in)).isEqualTo(RespType.SIMPLE_STRING);
        assertThat(reader.next(in)).isEqualTo(RespType.NEED_MORE);
        in.discardReadBytes().writeBytes(bytes("b\r\n"));
        assertThat(reader.next(in)).isEqualTo(RespType.SIMPLE_STRING);
        assertThat(reader.payloadLength()).isEqualTo(101);
        assertThat(reader.offset()).isEqualTo(5 + 104);
    }

    /** The fast paths read eight bytes at once. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "$1\r\na\r\n:1234\r\n:1\r\n",
                "$12\r\n0123456789ab\r\n:-12\r\n",
                "$0\r\n\r\n*2\r\n:12345678\r\n:123456789012\r\n",
                "*3\r\n$10\r\n0123456789\r\n:00123\r\n+OK\r\n"
            })
    @Tag("long")
    void shouldReadDamagedBytesTheSameWholeAndByteByByte(String text) {
        byte[] stream = text.getBytes(US_ASCII);
        for (int at = 0; at < stream.length; at++) {
            byte valid = stream[at];
            for (char damage : "\r\n\0$*:;+-,%?_ 0129/a\u007f".toCharArray()) {
                stream[at] = (byte) damage;
                assertThat(Pieces.values(stream, RespLimits.DEFAULT, 3, stream.length))
                        .as("%d at %d", (int) damage, at)
                        .isEqualTo(Pieces.values(stream, RespLimits.DEFAULT, 3, Pieces.of(1, stream.length)));
            }
            stream[at] = valid;
        }
    }

    @Test
    void shouldThrowTheSameErrorUntilReset() {
        assertThatThrownBy(() -> reader.next(bytes("?"))).isInstanceOf(RespException.class);
        assertThatThrownBy(() -> reader.next(bytes("+OK\r\n")))
                .isInstanceOfSatisfying(
                        RespException.class, e -> assertThat(e.offset()).isZero());
        assertThatThrownBy(() -> reader.skip(bytes("+OK\r\n"))).isInstanceOf(RespException.class);
        reader.reset();
        assertThat(reader.next(bytes("+OK\r\n"))).isEqualTo(RespType.SIMPLE_STRING);
        assertThat(reader.offset()).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource({
        "'(12  3\r\nrest', 'invalid big number: \"(12  3\\r\\n\" (expected: decimal digits) at byte 0'",
        "'HTTP\t', 'unknown type: \"HTTP\\t\" (expected: a type of RESP3) at byte 0'",
    })
    void shouldDescribeErrors(String text, String message) {
        assertThatThrownBy(() -> reader.next(bytes(text))).hasMessage(message);
    }

    @Test
    void shouldQuoteAtMost64Bytes() {
        assertThatThrownBy(() -> reader.next(bytes("x".repeat(100))))
                .hasMessageContaining(": \"" + "x".repeat(64) + "\"... (");
    }

    @Test
    void shouldRejectOtherProtocols() {
        assertThatIllegalArgumentException().isThrownBy(() -> reader.protocol(4));
    }
}
