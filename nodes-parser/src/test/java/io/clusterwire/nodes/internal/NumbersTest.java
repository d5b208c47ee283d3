package io.clusterwire.nodes.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NumbersTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "77777777"})
    void shouldReadEveryByteAtEveryPositionLikeTheJdk(String after) {
        for (int length = 1; length <= 18; length++) {
            for (int at = 0; at < length; at++) {
                for (char c = 0; c < 256; c++) {
                    StringBuilder text = new StringBuilder("987654321012345678".substring(0, length));
                    text.setCharAt(at, c);
                    long expected = c >= '0' && c <= '9' ? Long.parseLong(text.toString()) : -1;
                    byte[] bytes = ("1" + text + after).getBytes(ISO_8859_1);
                    assertThat(Numbers.shortLong(bytes, 1, 1 + length)).isEqualTo(expected);
                    assertThat(Numbers.limited(bytes, 1, 1 + length, 65535)).isEqualTo(Math.min(expected, 65536));
                }
            }
        }
    }
}
