package io.clusterwire.cli.console;

import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.IntSupplier;

/**
 * The standard streams of a command and the properties of the terminal.
 *
 * @param in standard input
 * @param out results and findings
 * @param err error messages and hints
 * @param colour whether results may be coloured: only if standard output is a terminal, and never with {@code NO_COLOR}
 * @param interactive whether standard input and output are a terminal
 * @param columns returns the number of columns to which sentences are wrapped, 0 for no limit
 */
public record Terminal(
        InputStream in, Output out, Output err, boolean colour, boolean interactive, IntSupplier columns) {
    private static final int DEFAULT_COLUMNS = 80;

    /** Returns streams that are not a terminal. */
    public static Terminal plain(InputStream in, OutputStream out, OutputStream err) {
        return new Terminal(in, new Output(out), Output.ofComplaints(err), false, false, () -> 0);
    }

    /** Returns the streams of this process. */
    public static Terminal ofProcess(
            InputStream in, OutputStream out, OutputStream err, Map<String, String> environment) {
        boolean interactive = isInteractive();
        boolean terminal = interactive || isOutputATerminal();
        String noColor = environment.get("NO_COLOR");
        boolean colour = terminal && (noColor == null || noColor.isEmpty()) && !"dumb".equals(environment.get("TERM"));
        String setting = environment.getOrDefault("COLUMNS", "");
        IntSupplier columns = setting.matches("[1-9][0-9]{0,3}")
                ? () -> Integer.parseInt(setting)
                : () -> terminal ? askTerminal() : 0;
        return new Terminal(in, new Output(out), Output.ofComplaints(err), colour, interactive, columns);
    }

    /** Writes one message on standard error, as one line. */
    public void complain(String message) {
        err.line("clusterwire: " + EscapedText.harmless(message));
        err.flush();
    }

    @SuppressWarnings("SystemConsoleNull") // Java 25 returns null without a terminal.
    private static boolean isInteractive() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    /**
     * Asks the program test, since {@link System#console} needs standard input to be a terminal too. Starting a program
     * is slow, so files and pipes, which have no device number, and {@code /dev/null} are ruled out first.
     */
    private static boolean isOutputATerminal() {
        try {
            long device = deviceNumber("/dev/stdout");
            return device != 0
                    && device != deviceNumber("/dev/null")
                    && new ProcessBuilder("test", "-t", "1").inheritIO().start().waitFor() == 0;
        } catch (IOException | UnsupportedOperationException notPosix) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static long deviceNumber(String file) throws IOException {
        return (long) Files.getAttribute(Path.of(file), "unix:rdev");
    }

    /** Asks the program stty, since Java has no method for the size of a terminal. */
    private static int askTerminal() {
        try {
            Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(new File("/dev/tty"))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String[] size = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
                    .strip()
                    .split(" ", -1);
            return size.length == 2 && size[1].matches("[1-9][0-9]{0,3}") ? Integer.parseInt(size[1]) : DEFAULT_COLUMNS;
        } catch (IOException e) {
            return DEFAULT_COLUMNS;
        }
    }
}
