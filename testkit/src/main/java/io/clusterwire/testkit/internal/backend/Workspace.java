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

/** A temporary folder, and the processes that run in it. A shell ends and removes them when this JVM ends, even by {@code kill -9}. Thread-safe. */
final class Workspace implements AutoCloseable {
    static final boolean HAS_SHELL = File.separatorChar == '/';

    /** Its input ends with the JVM. Each line has the ids of all current processes. A dying one can still create a file. */
    private static final String WATCHDOG = """
            trap '' INT HUP TERM
            pids=
            while read -r line; do pids=$line; done
            [ -z "$pids" ] || kill -9 $pids
            rm -rf "$0" || { sleep 1; rm -rf "$0"; }
            """;

    final Path folder;
    private final @Nullable Process watchdog;
    private final Thread atExit = new Thread(this::end, "clusterwire-cleanup");
    private final Set<Process> processes = new HashSet<>();
    private boolean hasEnded;

    Workspace() throws IOException {
        folder = Files.createTempDirectory("clusterwire-").toRealPath();
        Runtime.getRuntime().addShutdownHook(atExit);
        watchdog = HAS_SHELL ? shell(WATCHDOG, folder.toString()) : null;
    }

    /** Starts a script with an argument as {@code $0}. */
    static Process shell(String script, String argument) throws IOException {
        return new ProcessBuilder("/bin/sh", "-c", script, argument)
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

    @SuppressWarnings("FutureReturnValueIgnored") // Without a watchdog, nothing needs to forget the id.
    synchronized Process start(ProcessBuilder builder) throws IOException {
        if (hasEnded) {
            throw new IOException("the cluster is closed");
        }
        Process process = builder.start();
        processes.add(process);
        inform();
        process.onExit().thenRun(this::inform); // The system may give the id to another process.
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
