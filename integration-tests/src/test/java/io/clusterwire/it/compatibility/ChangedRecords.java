package io.clusterwire.it.compatibility;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds released records whose components have changed. Revapi accepts a new component beside the old constructor,
 * but record patterns then stop compiling.
 *
 * <p>{@code .ci/api-check} runs this program with three class paths: the released jars, the new jars, and the
 * dependencies. The exit status is 1 if a record has changed.
 */
final class ChangedRecords {
    private ChangedRecords() {}

    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        int changed = 0;
        try (var released = ApiClasses.loader(arguments[0], arguments[2]);
                var current = ApiClasses.loader(arguments[1], arguments[2])) {
            List<Class<?>> records = ApiClasses.of(arguments[0], released).stream()
                    .filter(Class::isRecord)
                    .toList();
            for (Class<?> type : records) {
                String before = components(type);
                String after = components(Class.forName(type.getName(), false, current));
                if (!after.equals(before)) {
                    System.out.println("changed record: " + type.getCanonicalName() + before + " is now " + after);
                    changed++;
                }
            }
            System.out.println(changed + " of " + records.size() + " released records have changed");
        }
        System.exit(changed == 0 ? 0 : 1);
    }

    private static String components(Class<?> type) {
        if (!type.isRecord()) {
            return "no record";
        }
        return Stream.of(type.getRecordComponents())
                .map(component -> component.getType().getTypeName() + " " + component.getName())
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
