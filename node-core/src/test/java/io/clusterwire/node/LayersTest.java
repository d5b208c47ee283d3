package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LayersTest {
    private static final Path SOURCES = Path.of("src/main/java/io/clusterwire/node");
    private static final List<String> BOTTOM_UP = List.of(
            ".internal.host",
            ".internal.state",
            ".internal.wire",
            ".internal.membership",
            ".internal.failover",
            ".internal",
            "");

    /** Matches the package declaration first, then the imports. */
    private static final Pattern PACKAGE = Pattern.compile("io\\.clusterwire\\.node\\b((?:\\.[a-z]+)*)");

    @Test
    void shouldImportOnlyFromLowerPackages() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                List<Integer> layers = PACKAGE.matcher(Files.readString(file))
                        .results()
                        .map(match -> BOTTOM_UP.indexOf(match.group(1)))
                        .toList();
                assertThat(layers).as("%s", file).allMatch(layer -> layer >= 0 && layer <= layers.get(0));
            }
        }
    }
}
