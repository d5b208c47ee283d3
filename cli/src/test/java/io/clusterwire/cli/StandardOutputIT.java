package io.clusterwire.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.cli.console.ExitStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The jar with a real pipe, device or terminal as its standard output. */
@EnabledOnOs(OS.LINUX)
class StandardOutputIT {
    private static final String PROGRAM = "\"$JAVA\" -jar \"$JAR\" ";
    private static final String CHECK = PROGRAM + "nodes check ";
    private static final String COLOUR = "\033[";
    private static final int COLUMNS = 60;

    @TempDir
    private Path folder;

    /** The input has no end, so only the closed pipe ends the command. */
    @ParameterizedTest
    @ValueSource(strings = {"slot", "slot --format json", "resp", "resp --format json"})
    void shouldEndQuietlyAfterHead(String command) throws Exception {
        JarRun run = JarRun.inShell(
                "yes '+OK\r' 2> /dev/null | { " + PROGRAM + command + "; echo status $? >&2; } | head -n 1");

        assertThat(run.out()).contains("OK").hasLineCount(1);
        assertThat(run.err()).isEqualTo("status 0\n");
    }

    /** A short output fails at the end, many values between two of them, and a long value inside of Jackson. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodes check --sample",
                "nodes check --sample --format json",
                "slot --tag-for 0-16383 --format json",
                "slot --format json $(printf %0100000d 0)"
            })
    void shouldReportAFullDisk(String command) throws Exception {
        JarRun run = JarRun.inShell(PROGRAM + command + " > /dev/full");

        assertThat(run.status()).isEqualTo(ExitStatus.UNREADABLE);
        assertThat(run.err()).isEqualTo("clusterwire: standard output cannot be written: No space left on device\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {CHECK + "dump", CHECK + "< dump", "cat dump | " + CHECK})
    void shouldColourAndWrapForATerminal(String line) throws Exception {
        String shown = onTerminal(line);

        assertThat(shown).contains(COLOUR);
        assertThat(withoutColour(shown)).isEqualTo(onTerminal("export COLUMNS=" + COLUMNS + "; " + line + " | cat"));
    }

    @ParameterizedTest
    @ValueSource(strings = {CHECK + "dump | cat", "cat dump | " + CHECK + "> report; cat report"})
    void shouldNeitherColourNorWrapForAPipeOrAFile(String line) throws Exception {
        String shown = onTerminal(line);

        assertThat(shown).doesNotContain(COLOUR).isEqualTo(onTerminal("export COLUMNS=9999; " + line));
    }

    @ParameterizedTest
    @ValueSource(strings = {"NO_COLOR=1 ", "TERM=dumb "})
    void shouldOnlyWrapIfColourIsUnwanted(String setting) throws Exception {
        assertThat(onTerminal("cat dump | " + setting + CHECK))
                .isEqualTo(onTerminal("cat dump | COLUMNS=" + COLUMNS + " " + CHECK + "| cat"));
    }

    /** Returns what a terminal shows. The file {@code dump} has a cluster that serves half of the slots. */
    private String onTerminal(String line) throws Exception {
        assumeTrue(JarRun.inShell("script --version").status() == 0, "the program script of util-linux");
        Files.writeString(
                folder.resolve("dump"),
                "a".repeat(40) + " 192.0.2.1:6379@16379 myself,master - 0 0 1 connected 0-8191\n");
        Files.writeString(folder.resolve("session"), "stty cols " + COLUMNS + "\n" + line + "\n");
        String shown = JarRun.inShell("cd '" + folder + "' && unset COLUMNS NO_COLOR"
                        + " && SHELL=/bin/sh TERM=xterm script -qc 'sh session' /dev/null")
                .out();
        assertThat(shown).contains("8192-16383");
        return shown;
    }

    private static String withoutColour(String text) {
        return text.replaceAll("\\e\\[[0-9;]*m", "");
    }
}
