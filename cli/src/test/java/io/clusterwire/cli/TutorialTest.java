package io.clusterwire.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The reports in the fourth tutorial of <em>Getting started</em> and in the handbook are those of the command line. */
class TutorialTest {
    private static final String TUTORIAL = "getting-started.md";

    @Test
    void shouldReportTheDumpAsThePageShows() throws IOException {
        CliRun run = CliRun.with(textAfter(TUTORIAL, "save these lines").getBytes(UTF_8), "nodes", "check");

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.out()).containsSubsequence(excerptAfter(TUTORIAL, "nodes check ../tutorial/nodes.txt"));
    }

    @Test
    void shouldReportTheSampleAsTheHandbookShows() throws IOException {
        assertThat(CliRun.of("nodes", "check", "--sample").out())
                .containsSubsequence(excerptAfter("operations/check-a-cluster.md", "nodes check --sample"))
                .containsSubsequence(excerptAfter(TUTORIAL, "nodes check --sample"));
    }

    /** Returns the parts of a block between its line ends and ellipses. */
    private static List<String> excerptAfter(String page, String words) throws IOException {
        return Pattern.compile("\\R|…")
                .splitAsStream(textAfter(page, words))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    private static String textAfter(String page, String words) throws IOException {
        var block = Pattern.compile("(?s)" + Pattern.quote(words) + ".*?```text\\R(.*?)\\s*```")
                .matcher(Files.readString(Path.of("../docs", page)));
        assertThat(block.find()).as("a block of text after: " + words).isTrue();
        return block.group(1).stripIndent().indent(0);
    }
}
