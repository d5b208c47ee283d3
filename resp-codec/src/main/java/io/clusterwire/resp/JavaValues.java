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
            JavaValues open = path.get(path.size() - 1);
            if (value != null) {
                open.done.add(value);
            }
            value = open.done.size() < open.children.size()
                    ? start(open.children.get(open.done.size()), path)
                    : RespAggregate.of(open.type, false, path.remove(path.size() - 1).done);
        }
        return value;
    }

    /** Converts a scalar. A collection or map is added to the path instead, and gives null. */
    @SuppressWarnings("ReferenceEquality") // equals does not end on a cycle.
    private static @Nullable RespValue start(@Nullable Object value, List<JavaValues> path) {
        if (value == null || value instanceof Boolean) {
            return value == null ? RespScalar.NULL : RespScalar.of((boolean) value);
        } else if (value instanceof byte[] || value instanceof CharSequence || value instanceof BigDecimal) {
            return value instanceof byte[] bytes ? RespText.bulk(bytes) : RespText.bulk(value.toString());
        } else if (value instanceof BigInteger number) {
            return RespText.bigNumber(number);
        } else if (value instanceof Number n) {
            boolean isDouble = n instanceof Double || n instanceof Float || n.doubleValue() != (double) n.longValue();
            return isDouble ? RespScalar.of(n.doubleValue()) : RespScalar.of(n.longValue());
        } else if (!(value instanceof Collection || value instanceof Map)) {
            throw new IllegalArgumentException(value.getClass().getTypeName()
                    + " (expected: null, byte[], text, a number, a boolean, a collection or a map)");
        }
        int limit = RespLimits.DEFAULT.depth();
        if (path.size() == limit || path.stream().anyMatch(outer -> outer.source == value)) {
            String found = path.size() == limit ? "too deep nesting" : "endless nesting in a cycle";
            throw new IllegalArgumentException(found + " (expected: a depth of at most " + limit + " levels)");
        }
        Collection<?> all = value instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>) value;
        boolean isMap = all.isEmpty() ? value instanceof Map : all.stream().allMatch(Map.Entry.class::isInstance);
        Stream<?> children = isMap
                ? all.stream().map(e -> (Map.Entry<?, ?>) e).flatMap(e -> Stream.of(e.getKey(), e.getValue()))
                : all.stream();
        RespType type = isMap ? RespType.MAP : value instanceof Set ? RespType.SET : RespType.ARRAY;
        path.add(new JavaValues(value, type, children.toList(), new ArrayList<>()));
        return null;
    }
}
