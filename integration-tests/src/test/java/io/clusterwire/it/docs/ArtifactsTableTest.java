package io.clusterwire.it.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The table of <em>What to depend on</em> describes each library of the BOM. */
class ArtifactsTableTest {
    private static final String DEPENDENCY =
            "<dependency>\\s*<groupId>.*\\s*<artifactId>(?:clusterwire-)?(.*)</artifactId>";

    static List<String> libraries() throws IOException {
        return findAll(DEPENDENCY, read("bom", "pom.xml"));
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void shouldNameTheJavaModule(String library) throws IOException {
        assertThat(namesInCell(library, 2))
                .isEqualTo(findAll("(?m)^module (\\S+)", read(library, "src/main/java/module-info.java")));
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void shouldNameTheDependenciesThatNoOtherOneBrings(String library) throws IOException {
        Set<String> expected = new HashSet<>(dependencies(library));
        expected.removeAll(Set.of("jspecify", "netty-common"));
        for (String dependency : dependencies(library)) {
            if (libraries().contains(dependency)) {
                dependencies(dependency).forEach(expected::remove);
            }
        }
        assertThat(namesInCell(library, 3)).containsExactlyInAnyOrderElementsOf(expected);
    }

    /** Returns those without a scope that are not optional. */
    private static List<String> dependencies(String library) throws IOException {
        return findAll(DEPENDENCY + "\\s*(?:<version>.*\\s*)?</dependency>", read(library, "pom.xml"));
    }

    private static List<String> namesInCell(String library, int column) throws IOException {
        List<String> rows = findAll("(\\| `clusterwire-" + library + "`.*)", read("docs", "artifacts.md"));
        assertThat(rows).as("the row of %s", library).hasSize(1);
        return findAll("`(.*?)`", rows.get(0).split("\\|", -1)[column]);
    }

    private static String read(String module, String file) throws IOException {
        return Files.readString(Path.of("..", module.replace("netty-", "netty/"), file));
    }

    private static List<String> findAll(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
