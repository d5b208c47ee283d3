package io.clusterwire.it.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each code block in the Javadoc of the stable libraries and the client is a part of {@link JavadocExamples}, wherever
 * its lines break. Grammars and tables are in a plain {@code <pre>}.
 */
class JavadocExamplesTest {
    private static final Path COMPILED = Path.of("src/test/java/io/clusterwire/it/docs/JavadocExamples.java");
    private static final Pattern EXAMPLE = Pattern.compile("(?s)<pre>\\{@code(.*?)}</pre>");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "slot-hashing",
                "resp-codec",
                "nodes-parser",
                "cluster-bus-codec",
                "command-routing",
                "netty/resp",
                "client-core",
                "netty/client"
            })
    void shouldShowCodeThatIsCompiled(String module) throws IOException {
        String compiled = DocumentationTest.dense(Files.readString(COMPILED));
        int count = 0;
        try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".java")).toList()) {
                Matcher block = EXAMPLE.matcher(Files.readString(file));
                while (block.find()) {
                    String example = block.group(1).replaceAll("(?m)^ *\\*", "");
                    assertThat(compiled.contains(DocumentationTest.dense(example)))
                            .as("%s: %s lacks the example%s", file, COMPILED.getFileName(), example)
                            .isTrue();
                    count++;
                }
            }
        }
        assertThat(count).as("examples in %s", module).isPositive();
    }
}
