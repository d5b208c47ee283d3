package io.clusterwire.netty.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GlobTest {

    private static boolean matches(String pattern, String text) {
        return new Glob(pattern.getBytes(US_ASCII)).matches(text.getBytes(US_ASCII));
    }

    @ParameterizedTest
    @CsvSource({
        "*, '', true",
        "'', a, false",
        "a*c, abbc, true",
        "a*c, abbcd, false",
        "*b*, abc, true",
        "h?llo, hello, true",
        "h?llo, hllo, false",
        "h[ae]llo, hallo, true",
        "h[^e]llo, hello, false",
        "h[a-c]llo, hbllo, true",
        "h[c-a]llo, hbllo, true",
        "h[a-c]llo, hdllo, false",
        "h\\*llo, h*llo, true",
        "h\\*llo, hello, false",
        "[\\]]x, ]x, true",
        "[a, a, true",
    })
    void patternMatchesAsInServers(String pattern, String text, boolean expected) {
        assertThat(matches(pattern, text)).isEqualTo(expected);
    }

    @Test
    void manyStarsNeedNoExponentialTime() {
        assertThat(matches("a*".repeat(50) + "b", "a".repeat(10_000))).isFalse();
    }
}
