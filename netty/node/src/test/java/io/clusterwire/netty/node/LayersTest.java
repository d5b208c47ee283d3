package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Reads the sources, without their comments and texts. */
class LayersTest {
    private static final Path SOURCES = Path.of("src/main/java/io/clusterwire/netty/node");
    private static final List<String> BOTTOM_UP = List.of(
            "internal/collection",
            "internal/rdb",
            "internal/io",
            "internal/member",
            "internal/client",
            "internal/migration",
            "internal/command",
            "");
    /** Public types that depend only on each other, so that all layers can use them. */
    private static final Set<String> VALUES = Set.of("CommandDescription", "CommandException", "Glob");

    private static final Map<String, Integer> LAYERS = new HashMap<>();
    private static final Map<String, Set<String>> USES = new HashMap<>();

    @BeforeAll
    static void readSources() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = file.getFileName().toString().replace(".java", "");
                String folder = SOURCES.relativize(file.getParent()).toString().replace('\\', '/');
                assertThat(BOTTOM_UP).contains(folder);
                LAYERS.put(name, VALUES.contains(name) ? -1 : BOTTOM_UP.indexOf(folder));
                if (name.equals("StoredValue")) { // It exposes its codec, and so belongs to that layer.
                    LAYERS.put(name, BOTTOM_UP.indexOf("internal/rdb"));
                }
                String code = Files.readString(file).replaceAll("(?s)/\\*.*?\\*/|\"[^\"\\n]*\"|//[^\\n]*", "");
                USES.put(name, new HashSet<>(List.of(code.split("\\W+", -1))));
            }
        }
        USES.values().forEach(words -> words.retainAll(LAYERS.keySet()));
    }

    @Test
    void shouldUseOnlyLowerLayers() {
        assertThat(USES.get("NettyNode")).contains("Member");
        USES.forEach(
                (name, used) -> assertThat(used).as(name).allMatch(other -> LAYERS.get(other) <= LAYERS.get(name)));
    }

    @Test
    void shouldHaveNoCycleOfMoreThanEightClasses() {
        for (String name : USES.keySet()) {
            assertThat(reachable(name, new HashSet<>()).stream()
                            .filter(other -> reachable(other, new HashSet<>()).contains(name)))
                    .as("the cycle of %s", name)
                    .hasSizeLessThanOrEqualTo(8);
        }
    }

    private static Set<String> reachable(String name, Set<String> found) {
        if (found.add(name)) {
            USES.get(name).forEach(other -> reachable(other, found));
        }
        return found;
    }
}
