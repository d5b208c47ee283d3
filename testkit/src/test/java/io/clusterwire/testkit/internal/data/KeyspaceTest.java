package io.clusterwire.testkit.internal.data;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.slot.SlotHash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyspaceTest {
    private final Keyspace keyspace = new Keyspace();

    private void put(String key, long expiresAt) {
        keyspace.put(new Entry(key.getBytes(US_ASCII), new byte[0], expiresAt));
    }

    private static String text(byte[] key) {
        return new String(key, US_ASCII);
    }

    /** A call of scan ends only at the end of a bucket. */
    @Test
    void keysWithOneJavaHashCodeSpreadOverTheBuckets() {
        for (int bits = 0; bits < 1024; bits++) {
            String digits = Integer.toBinaryString(1024 + bits);
            put("{tag}" + digits.replace("0", "Aa").replace("1", "BB"), Entry.NO_EXPIRY);
        }
        List<Entry> bucket = new ArrayList<>();

        keyspace.scan(0, 1, bucket::add);

        assertThat(bucket).hasSizeBetween(1, 20);
    }

    /** With a hash tag, all keys share one table, which grows; without, there are thousands of small ones. */
    @ParameterizedTest
    @ValueSource(strings = {"", "{tag}"})
    void scanFindsAllLastingKeysWhileOthersComeAndGo(String prefix) {
        Random random = new Random(1);
        Set<String> lasting = new HashSet<>();
        for (int i = 0; i < 500; i++) {
            lasting.add(prefix + "lasting" + i);
        }
        lasting.forEach(key -> put(key, Entry.NO_EXPIRY));
        Set<String> found = new HashSet<>();
        long cursor = 0;
        int others = 0;
        do {
            cursor = keyspace.scan(cursor, 1 + random.nextInt(5), entry -> found.add(text(entry.key())));
            for (int i = random.nextInt(50); i > 0 && others < 3000; i--) {
                put(prefix + "other" + others++, Entry.NO_EXPIRY);
                keyspace.remove((prefix + "other" + random.nextInt(others)).getBytes(US_ASCII));
            }
        } while (cursor != 0);
        assertThat(found).containsAll(lasting);
    }

    @Test
    void countsFollowEveryChange() {
        Random random = new Random(2);
        Map<String, Long> expected = new HashMap<>();
        for (int i = 0; i < 20_000; i++) {
            String key = "{" + random.nextInt(20) + "}" + random.nextInt(20);
            if (random.nextBoolean()) {
                long expiresAt = random.nextBoolean() ? 5 : Entry.NO_EXPIRY;
                put(key, expiresAt);
                expected.put(key, expiresAt);
            } else {
                assertThat(keyspace.remove(key.getBytes(US_ASCII)) != null).isEqualTo(expected.remove(key) != null);
            }
        }
        assertThat(keyspace.size()).isEqualTo(expected.size());
        assertThat(keyspace.expiring()).isEqualTo((int)
                expected.values().stream().filter(at -> at == 5).count());
        for (int tag = 0; tag < 20; tag++) {
            int slot = SlotHash.slot(Integer.toString(tag));
            Set<String> keys = new TreeSet<>();
            keyspace.keys(slot, Integer.MAX_VALUE).forEach(key -> keys.add(text(key)));
            Set<String> expectedKeys = new TreeSet<>(expected.keySet());
            expectedKeys.removeIf(key -> SlotHash.slot(key) != slot);
            assertThat(keys).isEqualTo(expectedKeys).hasSize(keyspace.size(slot));
        }
    }

    @Test
    void keysOfSlotAreLimited() {
        List<byte[]> keys = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            put("{t}" + i, Entry.NO_EXPIRY);
        }
        keys.addAll(keyspace.keys(SlotHash.slot("t"), 3));
        assertThat(keys).hasSize(3);
        assertThat(keyspace.keys(SlotHash.slot("t"), 0)).isEmpty();
    }

    @Test
    void takingAllKeysEmptiesOtherKeyspace() {
        put("old", 1);
        Keyspace other = new Keyspace();
        other.put(new Entry(new byte[] {'a'}, new byte[0], Entry.NO_EXPIRY));
        keyspace.takeFrom(other);
        assertThat(keyspace.size()).isEqualTo(1);
        assertThat(keyspace.expiring()).isZero();
        assertThat(keyspace.get(new byte[] {'a'})).isNotNull();
        assertThat(other.size()).isZero();
        assertThat(other.get(new byte[] {'a'})).isNull();
    }
}
