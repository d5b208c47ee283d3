package io.clusterwire.testkit.internal.backend;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which back end a cluster has, from its builder and from the environment. */
public final class ServerChoice {
    private static final String PROPERTY = "clusterwire.testkit.servers";
    private static final String VARIABLE = "CLUSTERWIRE_TESTKIT_SERVERS";

    private ServerChoice() {}

    /**
     * {@return the server programs; none for Java nodes}
     *
     * @param requested those of the builder: null if it leaves the back end open, empty for any server
     */
    public static List<Path> programs(@Nullable List<Path> requested) {
        String property = System.getProperty(PROPERTY, "");
        return property.isBlank()
                ? programs(requested, VARIABLE, System.getenv().getOrDefault(VARIABLE, ""))
                : programs(requested, PROPERTY, property);
    }

    static List<Path> programs(@Nullable List<Path> requested, String source, String value) {
        if (requested != null && !requested.isEmpty()) {
            requested.forEach(program -> executable("", program));
            return requested;
        }
        if (!value.isBlank() && !value.strip().equals("java")) {
            return Stream.of(value.split(",", -1))
                    .map(name -> find(source + ": ", name.strip()))
                    .toList();
        }
        if (requested == null) {
            return List.of();
        }
        return List.of(
                Setup.installedServer()
                        .orElseThrow(
                                () -> new IllegalStateException(
                                        "neither valkey-server nor redis-server is on the path: install one, or pass its file to servers()")));
    }

    private static Path find(String source, String name) {
        if (name.contains(File.separator)) {
            return executable(source, Path.of(name).toAbsolutePath());
        }
        // Among servers, "java" would be the JVM.
        return Setup.onPath(name)
                .filter(program -> !name.equals("java"))
                .orElseThrow(() -> new IllegalStateException(source + "no server '" + name
                        + "' on the path (expected: java alone, or server programs separated by commas)"));
    }

    private static Path executable(String source, Path program) {
        if (!Files.isRegularFile(program) || !Files.isExecutable(program)) {
            throw new IllegalStateException(
                    source + "no program at " + program + " (expected: the file valkey-server or redis-server)");
        }
        return program;
    }
}
