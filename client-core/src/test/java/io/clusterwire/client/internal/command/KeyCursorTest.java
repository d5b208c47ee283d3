package io.clusterwire.client.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyCursorTest {
    private static final int SERVER = KeyCursor.stampOf("node", "run");

    @ParameterizedTest
    @ValueSource(strings = {"1", "7", "268435455"})
    void stampsAPositionWithinTheBitsOfADouble(String position) {
        KeyCursor cursor = new KeyCursor(SERVER, position);
        assertThat(Long.parseLong(cursor.text())).isBetween(1L << 52, (1L << 53) - 1);
        assertThat(KeyCursor.parse(cursor.text())).isEqualTo(cursor);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0",
                "",
                "07",
                "-7",
                "+7",
                "name",
                "268435456",
                "4503599627370495",
                "9007199254740992",
                "0000000000000007",
                "9854418507558944770"
            })
    void leavesOtherPositionsUnchanged(String position) {
        assertThat(new KeyCursor(SERVER, position).text()).isEqualTo(position);
        assertThat(KeyCursor.parse(position)).isEqualTo(new KeyCursor(KeyCursor.NO_STAMP, position));
    }

    @ParameterizedTest
    @ValueSource(strings = {"4503599627370496", "9007199254740991", "04503599627370496", "000004503599627370496"})
    void returnsAPositionThatLooksStampedToItsServer(String position) {
        assertThat(KeyCursor.parse(new KeyCursor(SERVER, position).text()))
                .isEqualTo(new KeyCursor(KeyCursor.NO_STAMP, position));
    }

    @Test
    void comparesTheRunsOnlyIfBothAreKnown() {
        assertThat(KeyCursor.fits(SERVER, SERVER)).isTrue();
        assertThat(KeyCursor.fits(KeyCursor.NO_STAMP, SERVER)).isTrue();
        assertThat(KeyCursor.fits(KeyCursor.stampOf("node", null), SERVER)).isTrue();
        assertThat(KeyCursor.fits(SERVER, KeyCursor.stampOf("node", null))).isTrue();
        assertThat(KeyCursor.fits(SERVER, KeyCursor.stampOf("node", "later"))).isFalse();
        assertThat(KeyCursor.fits(SERVER, KeyCursor.stampOf("other", "run"))).isFalse();
        assertThat(KeyCursor.fits(SERVER, KeyCursor.stampOf("other", null))).isFalse();
    }
}
