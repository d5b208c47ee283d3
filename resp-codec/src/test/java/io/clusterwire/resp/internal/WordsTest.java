package io.clusterwire.resp.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WordsTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "9999", "\r\n\r\n", "ÿÿÿÿ"})
    void shouldReadEveryHeaderWhateverFollows(String after) {
        for (int number = 0; number <= 9999; number++) {
            String line = (number % 2 == 0 ? "$" : "*") + number + "\r\n";
            long word = word(line + after);
            assertThat(Words.isHeader(word)).isTrue();
            assertThat(Words.headerNumber(word)).isEqualTo(number);
            assertThat(Words.headerLength(word)).isEqualTo(line.length());
        }
    }

    @Test
    void shouldRefuseEveryOtherLine() {
        for (String line : new String[] {"", "-1", "+1", "00", "01", "10000", "1:", "/", "1 ", "1\r", "?", "1±"}) {
            assertThat(Words.isHeader(word("$" + line + "\r\n"))).as(line).isFalse();
        }
    }

    private static long word(String text) {
        return ArrayLines.word(text.getBytes(ISO_8859_1), 0);
    }
}
