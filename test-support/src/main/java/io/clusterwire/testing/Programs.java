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
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/** Finds the programs that tests run. A method that finds none skips the calling test, with a reason that {@link SkippedTests} reports. */
public final class Programs {
    /** The system property that names server programs, separated by commas. {@code java} is the Java node, {@code redis} the fallback. */
    public static final String SERVERS = "live.server";

    /** The start of the reason of a test that is skipped for want of a program. */
    static final String MISSING = "missing program: ";

    private static final String INSTALL = "put Valkey or Redis 8 on the path, or pass -D" + SERVERS + "=PATH";

    private static @Nullable Path fallback;

    private Programs() {}

    /** {@return the server programs: those of the property, otherwise one from the path, otherwise Redis 7.0 from the class path} */
    public static List<String> servers() {
        if (File.separatorChar != '/') {
            throw missing("a server", "run the tests on Linux or macOS");
        }
        String named = System.getProperty(SERVERS, "");
        if (named.isBlank()) {
            return List.of(Stream.of("valkey-server", "redis-server")
                    .flatMap(name -> onPath(name).stream())
                    .filter(program -> !output(program, "--version").matches("(?s).* v=[1-6]\\..*"))
                    .findFirst()
                    .orElseGet(Programs::fallback)
                    .toString());
        }
        return Stream.of(named.split(",", -1))
                .map(String::strip)
                .map(name -> name.equals("redis") ? fallback().toString() : name)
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

    /** Unpacks the server of {@code org.signal:embedded-redis}, which has no command line. */
    private static synchronized Path fallback() {
        if (fallback != null) {
            return fallback;
        }
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT).replaceAll("^mac.*", "darwin");
        String processor =
                System.getProperty("os.arch").replace("aarch64", "arm64").replace("x86_64", "amd64");
        try (InputStream in = Programs.class.getResourceAsStream("/redis-server-7.0.15-" + system + "-" + processor)) {
            if (in == null) {
                throw missing("a server", INSTALL);
            }
            Path folder = Files.createTempDirectory("clusterwire-server");
            Path program = folder.resolve("redis-server");
            folder.toFile().deleteOnExit();
            program.toFile().deleteOnExit();
            Files.copy(in, program);
            if (!program.toFile().setExecutable(true)) {
                throw new IOException(program + " cannot be made executable");
            }
            fallback = program;
            return program;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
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
