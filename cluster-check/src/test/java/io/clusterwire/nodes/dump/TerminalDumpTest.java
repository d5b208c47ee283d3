package io.clusterwire.nodes.dump;

import static io.clusterwire.nodes.dump.Dumps.entries;
import static io.clusterwire.nodes.dump.Dumps.problems;
import static io.clusterwire.nodes.dump.Dumps.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.TopologyException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replies as redis-cli prints them on a terminal. */
class TerminalDumpTest {
    private static final String ENTRY = """
            1) 1) (integer) 0
               2) (integer) 5
               3) 1) "a"
                  2) (integer) 1
                  3) "54bbde0d83dc401e6a9aebce5d38a6f0312dcafe"
            """;

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            delimiter = ';',
            value = {
                "2) x;6 entry 2, entry x | an array",
                "2) (integer) 1x;6 1x | an integer",
                "2) \"x;6 \\\"x | a string with its closing quote",
                "2) \";6 \\\" | a string with its closing quote",
                "2) 1) 1) \"x\";0 entry 2 | first slot, last slot and primary, found 1 elements",
                "`2) 1) 1) \"x\"\n   2) (integer) 1\n   3) 1) \"x\"`;6 entry 2, first slot ARRAY | an integer",
                "2~ 1) (integer) 6;6 2~ 1) (integer) 6 | the end of the reply",
                "3) x;6 3) | element 2",
            })
    void shouldReportWhatIsWrongWithALine(String line, String problem) {
        Dump dump = read(ENTRY + line + "\n");

        assertThat(problems(dump).get(0)).isEqualTo(problem);
        assertThat(entries(dump)).isEqualTo(entries(read(ENTRY)));
    }

    @Test
    void shouldReadRepliesWithMargins() {
        String copied = "\n" + ENTRY.indent(4).replace("\n", "    \n\n") + "  \n\n";

        Dump dump = read(copied);

        assertThat(dump.problems()).isEmpty();
        assertThat(entries(dump)).isEqualTo(entries(read(ENTRY)));
    }

    @Test
    void shouldReadMetadata() {
        Dump dump = read(ENTRY + """
                      4) 1# "ip" => "b"
                         2# "x => \\" => y" => "c\\x00 => d"
                         3# hostname => "e"
                         4# "zone" =>
                            "f"
                         5# "none" => ""
                """);

        assertThat(dump.problems()).isEmpty();
        assertThat(dump.format()).isEqualTo("slots-tty3");
        assertThat(entries(dump).get(0).nodes().get(0).metadata())
                .isEqualTo(Map.of("ip", "b", "x => \" => y", "c\0 => d", "hostname", "e", "zone", "f", "none", ""));
    }

    @Test
    void shouldLeaveOutMetadataWithoutAValue() {
        Dump dump = read(ENTRY + """
                      4) 1# "ip" => "b"
                         2# "x"
                         3# "y => z
                         4# "y" => 1) "z"
                         5# "zone" => "c"
                """);

        assertThat(problems(dump))
                .containsExactly(
                        "7 \\\"x\\\" | key => value",
                        "8 \\\"y => z | key => value",
                        "9 entry 1, node 1, metadata ARRAY | a string");
        assertThat(entries(dump).get(0).nodes().get(0).metadata()).isEqualTo(Map.of("ip", "b", "zone", "c"));
    }

    @ParameterizedTest
    @CsvSource({
        "(empty array),slots-tty2",
        "(empty list or set),slots-tty2",
        "(empty hash),slots-tty3",
        "1# \"ip\" => \"b\",slots-tty3",
    })
    void shouldReadTheProtocolVersion(String metadata, String format) {
        Dump dump = read(ENTRY + "      4) " + metadata + "\n");

        assertThat(dump.problems()).isEmpty();
        assertThat(dump.format()).isEqualTo(format);
    }

    @ParameterizedTest
    @ValueSource(strings = {"(true)", "(false)", "(empty set)", "1~ \"x\""})
    void shouldRecogniseTypesOfResp3(String value) {
        assertThat(read(ENTRY + "2) " + value + "\n").format()).isEqualTo("slots-tty3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1) ", "1# \"a\" => "})
    void shouldLimitTheDepth(String level) {
        assertThat(entries(read(ENTRY + "2) " + level.repeat(63) + "x\n"))).hasSize(1);
        assertThatThrownBy(() -> read(ENTRY + "2) " + level.repeat(64) + "x\n"))
                .isInstanceOfSatisfying(TopologyException.class, e -> {
                    assertThat(e.problem().code()).isEqualTo(Problem.BAD_REPLY);
                    assertThat(e.problem().line()).isEqualTo(6);
                    assertThat(e.problem().place()).isEqualTo("column " + (4 + 63 * level.length()));
                });
    }
}
