package io.clusterwire.resp;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The rules for the keys of {@link ReplyDecoder#mapOf}. */
final class MapKeys {
    /** The most pairs of a map with an aggregate as a key. Colliding aggregates are compared one by one. */
    static final int MAX_WITH_AGGREGATES = 1024;

    private MapKeys() {}

    /** {@return an empty map with room for so many entries} */
    static Map<@Nullable Object, @Nullable Object> newMap(ReplyDecoder<?> keys, int size) {
        return keys == ReplyDecoder.BYTES
                ? new TreeMap<>((a, b) -> Arrays.compareUnsigned((byte[]) a, (byte[]) b))
                : new LinkedHashMap<>(size + (size + 2) / 3);
    }

    /** {@return whether a decoder builds a map from so many children whose keys must pass {@link #requireOrdered}} */
    static boolean needOrder(ReplyDecoder<?> decoder, int children) {
        return decoder.form == OpenValue.Form.MAP
                ? children / 2 > MAX_WITH_AGGREGATES && !decoder.ofChild(0).isScalar()
                : decoder.form == OpenValue.Form.PAIRS_TO_MAP
                        && children > MAX_WITH_AGGREGATES
                        && !decoder.ofChild(0).ofChild(0).isScalar();
    }

    static boolean isOrdered(@Nullable Object key) {
        return key == null || key instanceof Comparable;
    }

    static void requireOrdered(boolean isOrdered) {
        if (!isOrdered) {
            throw new IllegalStateException("The reply has a map of more than " + MAX_WITH_AGGREGATES
                    + " pairs with an aggregate as a key. Read it with listOf(VALUE).");
        }
    }

    /** {@return whether a map of so many pairs can have lost one, because invalid UTF-8 has made two keys equal} */
    static boolean areMerged(Object children, int pairs) {
        return children instanceof LinkedHashMap<?, ?> map
                && map.size() < pairs
                && map.keySet().stream().anyMatch(MapKeys::isReplaced);
    }

    /** {@return whether a key is a text that may have been invalid UTF-8} */
    static boolean isReplaced(@Nullable Object key) {
        return key instanceof String text && text.indexOf(0xfffd) >= 0;
    }

    static void refuseIfMerged(boolean areMerged) {
        if (areMerged) {
            throw new IllegalStateException("The reply has keys that are not UTF-8, and keys that are equal as text."
                    + " Read them with mapOf(BYTES, ...).");
        }
    }
}
