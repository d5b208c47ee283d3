package io.clusterwire.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.console.ExitStatus;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The jar with a real pipe or device as its standard output. */
@EnabledOnOs(OS.LINUX)
class StandardOutputIT {
    private static final String PROGRAM = "\"$JAVA\" -jar \"$JAR\" ";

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
}
