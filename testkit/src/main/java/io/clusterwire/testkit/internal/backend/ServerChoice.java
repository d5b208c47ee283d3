package io.clusterwire.testkit.internal.backend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which back end a cluster has, from its builder and from the environment. */
public final class ServerChoice {
    private static final String PROPERTY = "clusterwire.testkit.servers";
    private static final String VARIABLE = "CLUSTERWIRE_TESTKIT_SERVERS";
    private static final String ADVICE =
            "install a current server, pass its file to servers(), or call servers() without a file and add the test dependency "
                    + EmbeddedServer.ARTIFACT + " (Redis 7.0 for Linux and macOS)";
    private static final Pattern VERSION = Pattern.compile("(?m)^[\\w ]*[Ss]erver v=\\S+");
    private static final Set<Path> ANNOUNCED = ConcurrentHashMap.newKeySet();

    private ServerChoice() {}

    /**
     * {@return the server programs; none for Java nodes}
     *
     * @param requested those of the builder: null if it leaves the back end open, empty for any server
     */
    public static List<Path> programs(@Nullable List<Path> requested) {
        String property = System.getProperty(PROPERTY, "");
        List<Path> programs = property.isBlank()
                ? programs(requested, VARIABLE, System.getenv().getOrDefault(VARIABLE, ""))
                : programs(requested, PROPERTY, property);
        programs.forEach(ServerChoice::announce);
        return programs;
    }

    /** Logs which server a program is, once. Throws if it is too old. */
    private static void announce(Path program) {
        if (ANNOUNCED.contains(program)) {
            return;
        }
        String version = version(program);
        if (isOld(version)) {
            throw new IllegalStateException(program + " is " + version + ", and the kit needs 7.0 or later: " + ADVICE);
        }
        if (ANNOUNCED.add(program)) {
            String source = EmbeddedServer.is(program) ? EmbeddedServer.ARTIFACT : program.toString();
            System.getLogger("io.clusterwire.testkit")
                    .log(Level.INFO, "The test kit runs " + version + " from " + source);
        }
    }

    /** {@return a server from the path that is not too old, or else the embedded one} */
    public static Optional<Path> available() {
        return Stream.of("valkey-server", "redis-server")
                .flatMap(name -> Setup.onPath(name).stream())
                .filter(program -> !isOld(version(program)))
                .findFirst()
                .or(EmbeddedServer::find);
    }

    private static boolean isOld(String version) {
        return version.matches(".* v=[1-6]\\..*");
    }

    /**
     * Returns a text such as "Redis server v=7.0.15". A program that prints none, or does not end, may still be a
     * script that starts a server.
     */
    private static String version(Path program) {
        try {
            Process process = new ProcessBuilder(program.toString(), "--version")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (InputStream in = process.getInputStream()) {
                process.getOutputStream().close();
                process.onExit()
                        .completeOnTimeout(process, 10, TimeUnit.SECONDS)
                        .join();
                Matcher version = VERSION.matcher(new String(in.readNBytes(in.available()), ISO_8859_1));
                return version.find() ? version.group() : "a server";
            } finally {
                Workspace.kill(process);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    static List<Path> programs(@Nullable List<Path> requested, String source, String value) {
        if (requested != null && !requested.isEmpty()) {
            requested.forEach(program -> executable("", program));
            return requested;
        }
        if (!value.isBlank() && !value.strip().equals("java")) {
            return Stream.of(value.split(",", -1))
                    .map(name -> find(source + ": ", name.strip()))
                    .toList();
        }
        if (requested == null) {
            return List.of();
        }
        return List.of(available()
                .or(Setup::installedServer) // It is too old, and the error will say so.
                .orElseThrow(() ->
                        new IllegalStateException("neither valkey-server nor redis-server is on the path: " + ADVICE)));
    }

    private static Path find(String source, String name) {
        if (name.contains(File.separator)) {
            return executable(source, Path.of(name).toAbsolutePath());
        }
        // Among servers, "java" would be the JVM.
        return Setup.onPath(name)
                .filter(program -> !name.equals("java"))
                .orElseThrow(() -> new IllegalStateException(source + "no server '" + name
                        + "' on the path (expected: java alone, or server programs separated by commas)"));
    }

    private static Path executable(String source, Path program) {
        if (!Files.isRegularFile(program) || !Files.isExecutable(program)) {
            throw new IllegalStateException(
                    source + "no program at " + program + " (expected: the file valkey-server or redis-server)");
        }
        return program;
    }
}
