package io.clusterwire.client.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.slot.SlotSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScanCursorsTest {
    private static final SlotSet PENDING = SlotSet.parse("0-99");
    private static final List<ScanCursor> CURSORS = List.of(
            new ScanCursor("17", 0, PENDING, SlotSet.parse("0-9"), 5, "node:7000"),
            new ScanCursor("4", 0, PENDING, SlotSet.parse("0-9"), 5, "node:7000"),
            new ScanCursor("17", 0, PENDING, SlotSet.parse("0-9"), 6, "node:7000"),
            ScanCursor.before(PENDING, 1),
            ScanCursor.before(SlotSet.EMPTY, 0));

    @Test
    void shouldPrintAndParseTheSameWhateverCameBefore() {
        ScanCursors cursors = new ScanCursors();
        for (ScanCursor earlier : CURSORS) {
            for (ScanCursor cursor : CURSORS) {
                assertThat(cursors.text(earlier)).isEqualTo(earlier.text());
                String text = cursor.text();
                for (String given : List.of(
                        text,
                        "9" + text,
                        "x" + text,
                        "\u0663" + text,
                        cursor.at("").text(),
                        text + "1")) {
                    assertThat(cursors.parse(given)).as(given).isEqualTo(ScanCursor.parse(given));
                }
                assertThat(cursors.text(cursor)).isEqualTo(text);
            }
        }
    }
}
