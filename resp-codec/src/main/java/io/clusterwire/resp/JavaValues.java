package io.clusterwire.resp;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A collection or map that {@link RespValue#ofJava} is converting, with the children that are done. */
record JavaValues(Object source, RespType type, List<?> children, List<RespValue> done) {
    static RespValue convert(@Nullable Object root) {
        List<JavaValues> path = new ArrayList<>();
        RespValue value = start(root, path);
        while (value == null || !path.isEmpty()) {
            JavaValues open = path.getLast();
            if (value != null) {
                open.done.add(value);
            }
            value = open.done.size() < open.children.size()
                    ? start(open.children.get(open.done.size()), path)
                    : RespAggregate.of(open.type, false, path.removeLast().done);
        }
        return value;
    }

    /** Converts a scalar. A collection or map is added to the path instead, and gives null. */
    private static @Nullable RespValue start(@Nullable Object value, List<JavaValues> path) {
        if (value == null) {
            return RespScalar.NULL;
        } else if (value instanceof Boolean truth) {
            return RespScalar.of(truth.booleanValue());
        } else if (value instanceof byte[] bytes) {
            return RespText.bulk(bytes);
        } else if (value instanceof CharSequence || value instanceof BigDecimal) {
            return RespText.bulk(value.toString());
        } else if (value instanceof Number number) {
            return number(number);
        } else if (value instanceof Map<?, ?> map) {
            requireRoom(map, path);
            path.add(ofEntries(map, map.entrySet()));
            return null;
        } else if (value instanceof Collection<?> collection) {
            requireRoom(collection, path);
            path.add(ofCollection(collection));
            return null;
        }
        throw new IllegalArgumentException(value.getClass().getTypeName()
                + " (expected: null, byte[], text, a number, a boolean, a collection or a map)");
    }

    private static RespValue number(Number number) {
        if (number instanceof BigInteger big) {
            return RespText.bigNumber(big);
        }
        boolean isFloatingPoint = number instanceof Double || number instanceof Float;
        boolean fitsLong = number.doubleValue() == (double) number.longValue();
        if (isFloatingPoint || !fitsLong) {
            return RespScalar.of(number.doubleValue());
        }
        return RespScalar.of(number.longValue());
    }

    /** Throws if {@code source} would exceed the limit of nesting, or contains itself. */
    @SuppressWarnings("ReferenceEquality") // equals does not end on a cycle.
    private static void requireRoom(Object source, List<JavaValues> path) {
        if (path.size() == RespLimits.DEFAULT.depth()) {
            throw nestingError("too deep nesting");
        }
        if (path.stream().anyMatch(outer -> outer.source == source)) {
            throw nestingError("endless nesting in a cycle");
        }
    }

    private static IllegalArgumentException nestingError(String found) {
        return new IllegalArgumentException(
                found + " (expected: a depth of at most " + RespLimits.DEFAULT.depth() + " levels)");
    }

    private static JavaValues ofCollection(Collection<?> collection) {
        // Jedis returns a RESP3 map as a list of entries.
        if (!collection.isEmpty() && collection.stream().allMatch(Map.Entry.class::isInstance)) {
            return ofEntries(collection, collection);
        }
        RespType type = collection instanceof Set ? RespType.SET : RespType.ARRAY;
        return new JavaValues(collection, type, collection.stream().toList(), new ArrayList<>());
    }

    private static JavaValues ofEntries(Object source, Collection<?> entries) {
        List<?> keysAndValues = entries.stream()
                .map(entry -> (Map.Entry<?, ?>) entry)
                .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()))
                .toList();
        return new JavaValues(source, RespType.MAP, keysAndValues, new ArrayList<>());
    }
}
