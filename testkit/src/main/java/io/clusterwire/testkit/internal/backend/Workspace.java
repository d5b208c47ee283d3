package io.clusterwire.testkit.internal.backend;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A temporary folder, and the processes that run in it. They outlive the application's shutdown hooks, which may still
 * need the cluster. A shell, the watchdog, ends and removes them when this JVM has ended, even by {@code kill -9}.
 * Thread-safe.
 */
final class Workspace implements AutoCloseable {
    static final boolean HAS_SHELL = File.separatorChar == '/';

    /**
     * Its input ends with the JVM. Each line has the ids of all current processes. The group of a process includes its
     * children, such as the writer of a snapshot. A dying process can still create a file.
     */
    private static final String WATCHDOG = """
            trap '' INT HUP TERM
            pids=
            while read -r line; do pids=$line; done
            for pid in $pids; do kill -9 "-$pid" || kill -9 "$pid"; done
            rm -rf "$0" || { sleep 1; rm -rf "$0"; }
            """;

    /** Runs a program after a line of input. If the JVM ends before the watchdog has the id, the program never runs. */
    private static final String GATE = "read -r clusterwire_gate && exec \"$0\" \"$@\"";

    /**
     * The words that run a command in a process group of its own, with the same process id. Ctrl+C and {@code timeout}
     * signal the whole group of the JVM. Linux has setsid, and macOS has Perl.
     */
    private static final List<String> OWN_GROUP = Setup.onPath("setsid")
            .map(setsid -> List.of(setsid.toString()))
            .or(() -> Setup.onPath("perl").map(perl -> List.of(perl.toString(), "-e", "setpgrp; exec @ARGV")))
            .orElse(List.of());

    final Path folder;
    private final @Nullable Process watchdog;
    private final Thread atExit = new Thread(this::deleteAfterHooks, "clusterwire-cleanup");
    private final Set<Process> processes = new HashSet<>();
    private boolean hasEnded;

    Workspace() throws IOException {
        folder = Files.createTempDirectory("clusterwire-").toRealPath();
        Runtime.getRuntime().addShutdownHook(atExit);
        watchdog = HAS_SHELL ? startQuietly(inOwnGroup(WATCHDOG, List.of(folder.toString()))) : null;
    }

    private static List<String> inOwnGroup(String script, List<String> arguments) {
        return Stream.of(OWN_GROUP, List.of("/bin/sh", "-c", script), arguments)
                .flatMap(List::stream)
                .toList();
    }

    /** Starts a script with an argument as {@code $0}. */
    static Process shell(String script, String argument) throws IOException {
        return startQuietly(List.of("/bin/sh", "-c", script, argument));
    }

    private static Process startQuietly(List<String> command) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** Waits for a process, also in a thread that was interrupted, and returns its status. */
    static int awaitExit(Process process) {
        boolean isInterrupted = false;
        while (process.isAlive()) {
            try {
                process.waitFor();
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return process.exitValue();
    }

    /** Ends a process and those that it has started, such as the writer of a snapshot. */
    static void kill(Process process) {
        List<ProcessHandle> children = process.isAlive() ? process.descendants().toList() : List.of();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        awaitExit(process);
    }

    /** Starts a process that ends with this workspace. The builder's input must be a pipe. Changes its command. */
    @SuppressWarnings("FutureReturnValueIgnored") // Without a watchdog, nothing needs to forget the id.
    synchronized Process start(ProcessBuilder builder) throws IOException {
        if (hasEnded) {
            throw new IOException("the cluster is closed");
        }
        if (watchdog != null) {
            builder.command(inOwnGroup(GATE, builder.command()));
        }
        Process process = builder.start();
        processes.add(process);
        inform();
        process.onExit().thenRun(this::inform); // The system may give the id to another process.
        if (watchdog != null) {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
        }
        return process;
    }

    private synchronized void inform() {
        processes.removeIf(process -> !process.isAlive());
        if (watchdog != null && !hasEnded) {
            String line =
                    processes.stream().map(process -> "" + process.pid()).collect(Collectors.joining(" ", "", "\n"));
            try {
                watchdog.getOutputStream().write(line.getBytes(US_ASCII));
                watchdog.getOutputStream().flush();
            } catch (IOException e) {
                throw new UncheckedIOException("the watchdog of the servers has ended", e);
            }
        }
    }

    static void delete(Path tree) throws IOException {
        if (Files.exists(tree)) {
            try (Stream<Path> files = Files.walk(tree)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    /**
     * Shutdown hooks run in parallel, and {@link File#deleteOnExit} takes effect after the last one. Windows has no
     * watchdog, and elsewhere the watchdog is too late for a script that looks at the folder as soon as the JVM ends.
     */
    private void deleteAfterHooks() {
        try (Stream<Path> files = Files.walk(folder)) {
            files.forEach(file -> file.toFile().deleteOnExit()); // The JVM deletes in reverse order.
        } catch (IOException | UncheckedIOException e) {
            // A server or close() has removed a file meanwhile. The watchdog or close() removes the rest.
        }
    }

    private synchronized void end() {
        processes.forEach(Workspace::kill);
        try {
            if (watchdog != null && watchdog.isAlive()) {
                inform();
                watchdog.getOutputStream().close();
                awaitExit(watchdog);
            }
            hasEnded = true;
            delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove " + folder, e);
        }
    }

    @Override
    public void close() {
        end();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            // The JVM is ending.
        }
    }
}
