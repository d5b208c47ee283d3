package io.clusterwire.resp.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArrayLinesTest {
    @ParameterizedTest
    @ValueSource(strings = {"0", "+5", "-5", "12345678", "123456789", "9223372036854775807", "-9223372036854775807"})
    void shouldReadAnIntegerWithAnyLeadingZeros(String text) {
        for (int zeros = 0; zeros < 25; zeros++) {
            assertThat(integer(text.replaceFirst("(?=\\d)", "0".repeat(zeros)))).isEqualTo(Long.parseLong(text));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", "+", "--1", "1x", "12345678x", "9223372036854775809", "18446744073709551617"})
    void shouldRefuseOtherIntegers(String text) {
        assertThat(integer(text)).isEqualTo(ArrayLines.NO_INTEGER);
    }

    @Test
    void shouldReadOnlyPlainCounts() {
        assertThat(count("0")).isZero();
        assertThat(count("2147483647")).isEqualTo(Integer.MAX_VALUE);
        assertThat(count("-1")).isEqualTo(ArrayLines.NO_COUNT);
        for (String text : List.of("", "00", "01", "+1", "-0", "-2", "-01", "?", "2147483648", "4294967297")) {
            assertThat(count(text)).as(text).isEqualTo(ArrayLines.NO_COUNT);
        }
    }

    @Test
    void shouldFindOnlyTheEndOfAShortLineThatHasArrived() {
        for (int text = 0; text < ArrayLines.LONGEST + Long.BYTES; text++) {
            byte[] line = ("12345678+" + "a".repeat(text) + "\r\n").getBytes(ISO_8859_1);
            boolean isShort = text < ArrayLines.LONGEST - Long.BYTES;
            assertThat(ArrayLines.end(line, 8, line.length)).as("%d", text).isEqualTo(isShort ? line.length : -1);
            assertThat(ArrayLines.end(line, 8, line.length - 1)).isEqualTo(-1);
        }
    }

    private static long integer(String text) {
        return ArrayLines.integer((":" + text + "77").getBytes(ISO_8859_1), 1, text.length());
    }

    private static int count(String text) {
        byte[] line = ("*" + text + "\r\n").getBytes(ISO_8859_1);
        return ArrayLines.count(line, 0, line.length);
    }
}
