package io.clusterwire.nodes.dump;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The stages of the dump reader use each other in one direction. */
class LayersTest {
    private static final Path SOURCES = Path.of("src/main/java/io/clusterwire/nodes/internal/dump");
    private static final List<String> STAGES = List.of("syntax", "lines", "split", "parse");
    private static final Pattern STAGE = Pattern.compile("io\\.clusterwire\\.nodes\\.internal\\.dump\\.([a-z]+)");
    private static final Pattern ABOVE = Pattern.compile("io\\.clusterwire\\.nodes\\.(?:dump|check|plan)\\.([\\w*]+)");

    @Test
    void shouldUseOnlyEarlierStages() throws IOException {
        for (Path file : files()) {
            int stage = STAGES.indexOf(SOURCES.relativize(file).getName(0).toString());

            assertThat(stage).as("the stage of %s", file).isNotNegative();
            assertThat(names(STAGE, file)).as("%s", file).isSubsetOf(STAGES.subList(0, stage + 1));
        }
    }

    @Test
    void shouldUseOnlyTwoRecordsOfTheExportedPackage() throws IOException {
        for (Path file : files()) {
            assertThat(names(ABOVE, file)).as("%s", file).isSubsetOf("Dump", "Trouble");
        }
    }

    @Test
    void shouldExportNoStage() throws IOException {
        assertThat(Files.readString(Path.of("src/main/java/module-info.java"))).doesNotContain("internal.dump");
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> tree = Files.walk(SOURCES)) {
            List<Path> files = tree.filter(Files::isRegularFile).toList();
            assertThat(files).isNotEmpty();
            return files;
        }
    }

    private static List<String> names(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
