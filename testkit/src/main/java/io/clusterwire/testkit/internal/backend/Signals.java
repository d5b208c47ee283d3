package io.clusterwire.testkit.internal.backend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Suspends and resumes processes. Also works in a thread that was interrupted. */
final class Signals {
    private static final long POLL_NANOS = 200_000;

    private Signals() {}

    /** Sends SIGSTOP or SIGCONT, and returns whether that has succeeded. */
    static boolean send(Process process, boolean suspends) throws IOException {
        String command = suspends ? "kill -STOP $0" : "kill -CONT $0";
        return Workspace.awaitExit(Workspace.shell(command, "" + process.pid())) == 0;
    }

    /**
     * Waits until SIGSTOP has taken effect. Linux hands it to the main thread, and the other threads go on serving
     * requests until that one gets a processor. Returns at once on systems without {@code /proc}.
     */
    static void awaitSuspended(Process process, Duration limit) throws IOException {
        Path stat = Path.of("/proc", "" + process.pid(), "stat");
        long start = System.nanoTime();
        while (isActive(stat)) {
            if (System.nanoTime() - start > limit.toNanos()) {
                throw new IOException(
                        "process " + process.pid() + " still runs " + limit.toMillis() + " ms after SIGSTOP");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static boolean isActive(Path stat) throws IOException {
        try {
            // "PID (NAME) STATE …", where R is running, and S and D are sleeping.
            String line = Files.readString(stat, ISO_8859_1);
            return "RSD".indexOf(line.charAt(line.lastIndexOf(')') + 2)) >= 0;
        } catch (IOException e) {
            if (Files.isReadable(stat)) {
                throw e;
            }
            return false; // The process has ended, or there is no such file on this system.
        }
    }
}
