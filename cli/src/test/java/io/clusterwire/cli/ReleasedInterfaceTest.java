package io.clusterwire.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The released commands, options, exit statuses and JSON members. More may be added; none may go. */
class ReleasedInterfaceTest {
    private static CliRun run(String arguments) {
        return CliRun.of(Stream.of(arguments.split(" ", -1))
                .filter(word -> !word.equals("."))
                .map(word -> word.replace("@", "src/test/resources/released/").replace('~', ' '))
                .toArray(String[]::new));
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/released/options.txt", delimiter = '|')
    void keepsOptions(String command, String options) {
        CliRun help = run(command + " --help");
        assertThat(help.out()).contains(("Usage: clusterwire " + command).replace(".", ""));
        for (String option : options.split(" ", -1)) {
            assertThat(help.out())
                    .containsPattern("(?m)^  (-\\w, |    )?" + option.replaceAll("^(-\\w)=", "$1") + "((?<==)|[\\s,])");
        }
    }

    @ParameterizedTest(name = "{1}")
    @CsvFileSource(resources = "/released/runs.txt", delimiter = '|')
    void keepsExitStatusesAndJsonMembers(int status, String arguments, String members) throws IOException {
        CliRun run = run(arguments);
        assertThat(run.status()).as(run.err()).isEqualTo(status);
        if (members != null) {
            Set<String> found = new TreeSet<>();
            for (String line : run.lines()) {
                collect(new ObjectMapper().readTree(line), "", found);
            }
            assertThat(found).contains(members.split(" ", -1));
        }
    }

    private static void collect(JsonNode value, String path, Set<String> found) {
        found.add(path + ":" + value.getNodeType().name().toLowerCase(Locale.ROOT));
        value.forEachEntry((name, member) -> collect(member, path + "." + name, found));
        if (value.isArray()) {
            value.forEach(element -> collect(element, path + "[]", found));
        }
    }
}
