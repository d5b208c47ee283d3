package io.clusterwire.testkit.internal.backend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.nodes.ServerVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a server program reports about itself before it is started.
 *
 * @param version a text such as "Redis server v=7.0.15". A program that prints none, or does not end, may still be a
 *     script that starts a server
 * @param protectsBus whether the server refuses cluster mode without TLS, unless {@link #BUS_PROTECTION} is {@code no}.
 *     Most other servers do not start with that setting
 */
public record ServerProgram(String version, boolean protectsBus) {
    /** The setting of redis/redis#15722. Redis 8.12 turns it on; patch releases of older lines have it off. */
    public static final String BUS_PROTECTION = "cluster-bus-port-protected-mode";

    private static final Pattern VERSION = Pattern.compile("(?m)^[\\w ]*[Ss]erver v=\\S+");
    private static final Pattern REDIS_RELEASE = Pattern.compile("Redis server v=(\\d{1,9})\\.(\\d{1,9})\\..*");
    private static final String REDIS_DEVELOPMENT_BUILD = "Redis server v=255.255.255";
    private static final int OUTPUT_LIMIT_SECONDS = 10;

    /** ETXTBSY in the message of a failed start. The text after the number depends on the locale. */
    private static final Pattern FILE_BUSY = Pattern.compile("error: 26\\b");

    private static final int START_ATTEMPTS = 100;
    private static final int RETRY_MILLIS = 20;

    /** A test of an upgrade may replace the file between two starts of a node. */
    private record Revision(Path file, long modifiedMillis) {}

    private static final Map<Revision, ServerProgram> KNOWN = new ConcurrentHashMap<>();

    /** Runs the program, unless this JVM has done that before. Thread-safe. */
    public static ServerProgram of(Path file) {
        Revision revision = new Revision(file, file.toFile().lastModified());
        return KNOWN.computeIfAbsent(revision, unknown -> examine(file));
    }

    /** Whether the server is older than 7.0, and lacks settings that the kit needs. */
    boolean isTooOld() {
        return version.matches(".* v=[1-6]\\..*");
    }

    private static ServerProgram examine(Path file) {
        try {
            Matcher line = VERSION.matcher(output(
                    new ProcessBuilder(file.toString(), "--version").redirectError(ProcessBuilder.Redirect.DISCARD)));
            String version = line.find() ? line.group() : "a server";
            boolean protectsBus =
                    version.equals(REDIS_DEVELOPMENT_BUILD) ? refusesPlainBus(file) : isRedis812OrLater(version);
            return new ServerProgram(version, protectsBus);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Redis numbers a pre-release with the odd minor version before that of the release: 8.11 for 8.12. */
    private static boolean isRedis812OrLater(String version) {
        Matcher release = REDIS_RELEASE.matcher(version);
        return release.matches()
                && ServerVersion.redis(Integer.parseInt(release.group(1)), Integer.parseInt(release.group(2)), 0)
                        .isAtLeast(8, 11, 0);
    }

    /** All development builds have one version, so only a start can tell. Without a port, every server ends at once. */
    private static boolean refusesPlainBus(Path file) throws IOException {
        try (Workspace workspace = new Workspace()) {
            ProcessBuilder start = new ProcessBuilder(
                            file.toAbsolutePath().toString(),
                            "--bind",
                            Node.HOST,
                            "--port",
                            "0",
                            "--cluster-enabled",
                            "yes")
                    .directory(workspace.folder.toFile())
                    .redirectErrorStream(true);
            start.environment().put("LC_ALL", "C"); // A locale that is not installed could end the server first.
            return output(start).contains(BUS_PROTECTION);
        }
    }

    /**
     * Linux runs no file that is open for writing. If another thread starts a process while a program is unpacked, that
     * process has the file open for a moment.
     */
    private static Process start(ProcessBuilder command) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return command.start();
            } catch (IOException e) {
                if (attempt == START_ATTEMPTS
                        || !FILE_BUSY.matcher(String.valueOf(e.getMessage())).find()) {
                    throw e;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
            }
        }
    }

    private static String output(ProcessBuilder command) throws IOException {
        Process process = start(command);
        try (InputStream in = process.getInputStream()) {
            process.getOutputStream().close();
            process.onExit()
                    .completeOnTimeout(process, OUTPUT_LIMIT_SECONDS, TimeUnit.SECONDS)
                    .join();
            return new String(in.readNBytes(in.available()), ISO_8859_1);
        } finally {
            Workspace.kill(process);
        }
    }
}
