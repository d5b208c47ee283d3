package io.clusterwire.cli;

import io.clusterwire.cli.console.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * One command run inside the test's JVM.
 *
 * @param status exit status
 * @param out standard output
 * @param err standard error
 */
public record CliRun(int status, String out, String err) {
    /** Runs {@code clusterwire args...} with empty standard input. */
    public static CliRun of(String... args) {
        return with(new byte[0], args);
    }

    /** Runs {@code clusterwire args...} with {@code input} on standard input. */
    public static CliRun with(byte[] input, String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = Terminal.plain(new ByteArrayInputStream(input), out, err);
        int status = Main.run(args, terminal);
        terminal.err().flush();
        return new CliRun(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Runs {@code clusterwire args...} on {@code terminal} and returns the exit status. */
    public static int on(Terminal terminal, String... args) {
        return Main.run(args, terminal);
    }

    /** Lines of standard output, without their ends. */
    public String[] lines() {
        return out.lines().toArray(String[]::new);
    }
}
