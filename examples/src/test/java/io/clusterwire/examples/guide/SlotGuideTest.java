package io.clusterwire.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlotGuideTest {
    @Test
    void shouldHashAndGroupKeys() {
        assertThat(SlotGuide.hash()).containsExactly(12182, 0x31c3);
        assertThat(SlotHash.slot(SlotGuide.keyInSlot())).isEqualTo(7000);
        assertThat(SlotGuide.group())
                .isEqualTo(Map.of(8000, List.of("user:{42}:name", "user:{42}:mail"), 12182, List.of("foo")));
    }

    @ParameterizedTest
    @CsvSource({"user:{42}:name,42", "foo{{bar}},{bar", "foo{}{bar},foo{}{bar}", "foo{bar,foo{bar"})
    void shouldFindTags(String key, String hashed) {
        assertThat(SlotGuide.hashedPart(key)).isEqualTo(hashed);
    }

    @Test
    void shouldCombineSetsAndRoute() {
        assertThat(SlotGuide.uncovered()).hasToString("5461-6999 7001-10922");
        assertThat(SlotGuide.route()).isEqualTo("b:6379, c:6379");
    }

    @Test
    void shouldVisitEachSlot() {
        List<Integer> visited = new ArrayList<>();
        SlotGuide.visit(SlotSet.parse("0 7-8 16383"), visited::add);
        assertThat(visited).containsExactly(0, 7, 8, 16383);
    }

    @ParameterizedTest
    @CsvSource({"''", "0", "1 7-8 63-64", "16383", "0-16383"})
    void shouldConvertToABitSetAndBack(String ranges) {
        SlotSet slots = SlotSet.parse(ranges);
        BitSet bits = SlotGuide.toBitSet(slots);
        SlotSet again = SlotGuide.toSlotSet(bits);

        assertThat(bits.stream()).hasSize(slots.size()).allMatch(slots::contains);
        assertThat(again).isEqualTo(slots);
    }
}
