package io.clusterwire.testkit.internal.backend;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Redis server in an artifact that users can add to their tests. The classes of that artifact are not used.
 * Thread-safe.
 */
public final class EmbeddedServer {
    static final String ARTIFACT = "org.signal:embedded-redis:0.9.1";

    private static @Nullable Path unpacked;

    private EmbeddedServer() {}

    /**
     * {@return the program, if the class path has one for this machine} It is unpacked once, and removed when the JVM
     * ends or is killed.
     */
    public static synchronized Optional<Path> find() {
        if (unpacked == null) {
            String name = resource(System.getProperty("os.name"), System.getProperty("os.arch"));
            unpacked = Stream.of(
                            EmbeddedServer.class.getClassLoader(),
                            Thread.currentThread().getContextClassLoader())
                    .filter(Objects::nonNull)
                    .flatMap(loader -> Stream.ofNullable(loader.getResource(name)))
                    .findFirst()
                    .map(EmbeddedServer::unpack)
                    .orElse(null);
        }
        return Optional.ofNullable(unpacked);
    }

    static String resource(String system, String processor) {
        return "redis-server-7.0.15-" + system.toLowerCase(Locale.ROOT).replaceAll("^mac.*", "darwin") + "-"
                + processor.replace("aarch64", "arm64").replace("x86_64", "amd64");
    }

    static synchronized boolean is(Path program) {
        return program.equals(unpacked);
    }

    private static Path unpack(URL resource) {
        try (InputStream in = resource.openStream()) {
            Path program = new Workspace().folder.resolve("redis-server");
            Files.copy(in, program);
            if (!program.toFile().setExecutable(true) || !Files.isExecutable(program)) {
                throw new IOException(
                        program + " is not executable: set java.io.tmpdir to a folder that allows programs");
            }
            return program;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot unpack the server of " + ARTIFACT + ": " + e.getMessage(), e);
        }
    }
}
