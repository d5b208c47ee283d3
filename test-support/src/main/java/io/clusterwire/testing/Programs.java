package io.clusterwire.testing;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/**
 * Finds the programs that tests run. A method that finds none skips the calling test, with a reason that
 * {@link TestReports} reports.
 */
public final class Programs {
    /** The system property that names server programs, separated by commas. {@code java} is the Java node, {@code redis} the fallback. */
    public static final String SERVERS = "live.server";

    /** The start of the reason of a test that is skipped for want of a program. */
    static final String MISSING = "missing program: ";

    private static final String INSTALL = "put Valkey or Redis 8 on the path, or pass -D" + SERVERS + "=PATH";

    private Programs() {}

    /** {@return the server programs: those of the property, otherwise one from the path, otherwise Redis 7.0 from the class path} */
    public static List<String> servers() {
        if (File.separatorChar != '/') {
            throw missing("a server", "run the tests on Linux or macOS");
        }
        String named = System.getProperty(SERVERS, "");
        if (named.isBlank()) {
            return List.of(fromKit("ServerChoice", "available"));
        }
        return Stream.of(named.split(",", -1))
                .map(String::strip)
                .map(name -> name.equals("redis") ? fromKit("EmbeddedServer", "find") : name)
                .toList();
    }

    /** {@return the first real server of {@link #servers()}} */
    public static Path server() {
        return realServer().orElseThrow(() -> missing("a real server", INSTALL));
    }

    /** {@return the program of {@link #server()}, if it was built with TLS} */
    public static Path tlsServer() {
        Path server = server();
        // Settings are checked in order, so the second one ends the server before it opens a port.
        if (!output(server, "--tls-cluster", "no", "--no-such-setting", "1").contains("no-such-setting")) {
            throw missing("a server with TLS", INSTALL);
        }
        return server;
    }

    /** {@return valkey-cli or redis-cli: that of the property {@code live.cli}, the one beside the server, or one from the path} */
    public static Path cli() {
        String named = System.getProperty("live.cli", "");
        if (!named.isBlank()) {
            return Path.of(named);
        }
        List<String> names = List.of("valkey-cli", "redis-cli");
        return Stream.concat(
                        realServer().stream().flatMap(server -> names.stream().map(server::resolveSibling)),
                        names.stream().flatMap(name -> onPath(name).stream()))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> missing("valkey-cli or redis-cli", INSTALL));
    }

    /** {@return the program with this name from the path} */
    public static Path require(String name) {
        return onPath(name).orElseThrow(() -> missing(name, "put it on the path"));
    }

    private static Optional<Path> realServer() {
        return servers().stream()
                .filter(name -> !name.equals("java"))
                .map(Path::of)
                .findFirst();
    }

    private static Optional<Path> onPath(String name) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(folder -> new File(folder, name))
                .filter(file -> file.isFile() && file.canExecute())
                .map(File::toPath)
                .findFirst();
    }

    /** Lets the test kit find a server. It is called by name, because the kit's own tests depend on this module. */
    private static String fromKit(String type, String method) {
        try {
            Optional<?> program = (Optional<?>) Class.forName("io.clusterwire.testkit.internal.backend." + type)
                    .getMethod(method)
                    .invoke(null);
            return program.orElseThrow(() -> missing("a server", INSTALL)).toString();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the test kit cannot look for a server", e);
        }
    }

    /** Runs a program to its end and returns all that it printed. */
    static String output(Path program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(arguments));
        try (InputStream in =
                new ProcessBuilder(command).redirectErrorStream(true).start().getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static TestAbortedException missing(String what, String remedy) {
        return new TestAbortedException(MISSING + what + " (" + remedy + ")");
    }
}
