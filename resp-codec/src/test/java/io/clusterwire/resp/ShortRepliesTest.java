package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.CharBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The writer's fast paths for lines and bulk strings give the same bytes on both sides of each of their limits. */
class ShortRepliesTest {
    private static void assertWrites(ByteBuf out, Consumer<RespWriter> reply, String expected) {
        reply.accept(new RespWriter().wrap(out.clear().writeByte('#')));
        assertThat(out.toString(UTF_8)).isEqualTo("#" + expected);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "READ_ONLY.*")
    void shouldWriteAnyCharacterAtAnyPlaceOfALine(BufferShape shape) {
        ByteBuf out = shape.of(new byte[100]);
        assertWrites(out, writer -> writer.simpleString("").error(""), "+\r\n-\r\n");
        for (int length = 1; length <= 10; length++) {
            for (int at = 0; at < length; at++) {
                // The low bytes of the last three are those of LF, CR and a letter.
                for (char c : "\0\t\f\016 \177\200é\u010a\u010d\u0141".toCharArray()) {
                    String line = "a".repeat(at) + c + "z".repeat(length - at - 1);
                    for (CharSequence text : List.of(line, CharBuffer.wrap(line))) {
                        assertWrites(out, writer -> writer.simpleString(text), "+" + line + "\r\n");
                        assertWrites(out, writer -> writer.error(text), "-" + line + "\r\n");
                    }
                }
                for (char c : "\r\n".toCharArray()) {
                    String line = "a".repeat(at) + c + "z".repeat(length - at - 1);
                    assertWrites(
                            out,
                            writer -> assertThatIllegalArgumentException().isThrownBy(() -> writer.simpleString(line)),
                            "");
                    assertWrites(
                            out,
                            writer -> writer.error(line),
                            "-" + line.replace(c, ' ').stripTrailing() + "\r\n");
                }
            }
        }
        out.release();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "READ_ONLY.*")
    void shouldWriteEveryLength(BufferShape shape) {
        ByteBuf out = shape.of(new byte[1100]);
        for (int length = 0; length <= 1030; length++) {
            String text = "abcdefg".repeat(150).substring(0, length);
            String bulk = "$" + length + "\r\n" + text + "\r\n";
            assertWrites(out, writer -> writer.bulkString(text.getBytes(UTF_8)), bulk);
            assertWrites(out, writer -> writer.value(RespText.bulk(text)), bulk);
            assertWrites(out, writer -> writer.simpleString(text), "+" + text + "\r\n");
            assertWrites(out, writer -> writer.value(RespText.error(text)), "-" + text + "\r\n");
        }
        out.release();
    }

    @Test
    void shouldStayWithinAFixedBuffer() {
        for (int length : new int[] {0, 2, 5, 6, 10, 100, 1000, 1024}) {
            String text = "x".repeat(length);
            assertNeedsOnlyItsLength(writer -> writer.simpleString(text), "+" + text + "\r\n");
            assertNeedsOnlyItsLength(
                    writer -> writer.bulkString(text.getBytes(UTF_8)), "$" + length + "\r\n" + text + "\r\n");
        }
    }

    private static void assertNeedsOnlyItsLength(Consumer<RespWriter> reply, String expected) {
        for (int spare = -2; spare < 20; spare++) {
            int capacity = 1 + expected.length() + spare;
            ByteBuf out = Unpooled.directBuffer(capacity, capacity);
            if (spare >= 0) {
                assertWrites(out, reply, expected);
            } else {
                assertThatExceptionOfType(IndexOutOfBoundsException.class)
                        .isThrownBy(() -> assertWrites(out, reply, expected));
                assertThat(out.toString(ISO_8859_1)).isEqualTo("#");
            }
            out.release();
        }
    }
}
