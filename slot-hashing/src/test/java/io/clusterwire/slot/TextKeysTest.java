package io.clusterwire.slot;

import static io.clusterwire.slot.KeyShapes.assertHashesAsUtf8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Text has the slot of its UTF-8 bytes on both sides of each boundary between the paths of hashing. */
class TextKeysTest {
    private static final String ASCII = "abcdefghijklmnopqrstuvwxyz0123456789:ABCDEFGHIJKLMNOPQRSTUVWXYZ-_./@|~";

    @Test
    void shouldHashEveryChar() {
        for (int c = 0; c <= Character.MAX_VALUE; c++) {
            assertHashesAsUtf8("session:" + (char) c);
        }
    }

    @Test
    void shouldHashPairsOfEveryPlane() {
        // This step reaches every high and every low surrogate.
        for (int point = 0x1_0000; point <= Character.MAX_CODE_POINT; point += 1023) {
            assertHashesAsUtf8("session:" + Character.toString(point));
        }
    }

    @ParameterizedTest(name = "{index}")
    @ValueSource(strings = {"", "{", "}", "ü", "Ż", "北", "😀", "\ud83d", "\ude00", "\ude00\ud83d", "\ud83d😀\ude00"})
    void shouldHashACharacterAtEveryPosition(String inserted) {
        for (int length = 0; length <= ASCII.length(); length++) {
            for (int at = 0; at <= length; at++) {
                String text = ASCII.substring(0, at) + inserted + ASCII.substring(at, length);
                assertHashesAsUtf8(text);
                assertHashesAsUtf8("k{" + text + "}");
            }
        }
    }

    @Test
    void shouldHashEveryShortSequenceOfBracesAndSurrogates() {
        assertContinuations("", 5);
        assertContinuations("session:12345", 5);
    }

    private static void assertContinuations(String text, int more) {
        assertHashesAsUtf8(text);
        if (more > 0) {
            "a~{}\ud83d\ude00".chars().forEach(c -> assertContinuations(text + (char) c, more - 1));
        }
    }
}
