package io.clusterwire.netty.node.internal.collection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class BufferMapTest {
    /** Stores get these maps, and may change them in every way. */
    @Test
    void shouldBehaveLikeALinkedHashMap() {
        Random random = new Random(1);
        Map<ByteBuffer, Integer> actual = new BufferMap<>();
        Map<ByteBuffer, Integer> expected = new LinkedHashMap<>();
        for (int step = 0; step < 2000; step++) {
            ByteBuffer key = ByteBuffer.wrap(new byte[] {(byte) step, (byte) random.nextInt(8)}, 1, 1);
            int value = random.nextInt(100);
            List<Function<Map<ByteBuffer, Integer>, Object>> operations = List.of(
                    map -> map.put(key, value),
                    map -> map.merge(key, value, Integer::sum),
                    map -> map.get(key),
                    map -> map.remove(key),
                    map -> map.keySet().contains(key),
                    map -> map.keySet().remove(key),
                    map -> map.values().removeIf(other -> other < value / 4),
                    map -> {
                        map.replaceAll((name, old) -> old + 1);
                        return map.keySet().size();
                    });
            Function<Map<ByteBuffer, Integer>, Object> operation = operations.get(random.nextInt(operations.size()));

            assertThat(operation.apply(actual)).isEqualTo(operation.apply(expected));
            assertThat(actual)
                    .containsExactlyEntriesOf(expected)
                    .isEqualTo(expected)
                    .hasSameHashCodeAs(expected);
        }
    }
}
