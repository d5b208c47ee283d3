package io.clusterwire.it.support;

import io.clusterwire.testkit.internal.backend.ServerChoice;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The server programs of the live tests, which the system property {@value #PROPERTY} names. There, {@code java} means
 * the Java node of this project, and {@code redis} a server of release 7.0 or later from the path.
 *
 * <p>Several programs are used in turn, which creates a cluster of mixed versions.
 */
final class ServerBinaries {

    /** The system property that names the paths of {@code redis-server} or {@code valkey-server} programs. */
    private static final String PROPERTY = "live.server";

    private static final String JAVA_NODE_FILE = "java-node";

    /** Starts a Java node with the settings of redis.conf that it supports. */
    @SuppressWarnings("InlineFormatString") // Read like a file.
    private static final String JAVA_NODE = """
            #!/bin/sh
            [ "$1" != --version ] || exit 0
            setting() { sed -n "s/^$1 //p" "$conf" | tail -n 1; }
            conf=$1
            exec 'JAVA' -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx300m -cp 'CLASSES' io.clusterwire.examples.Main node --dir . \\
                --port "$(setting port)" --node-timeout "$(setting cluster-node-timeout)"
            """;

    private ServerBinaries() {}

    /** Finds the programs with given names. */
    static List<Path> find(List<String> names, Path directory) throws IOException {
        List<Path> programs = new ArrayList<>();
        for (String name : names) {
            Path program = switch (name.strip()) {
                case "redis" -> installed(directory);
                case "java" -> javaNode(directory);
                default -> Path.of(name.strip()).toAbsolutePath();
            };
            if (!Files.isExecutable(program)) {
                throw new IOException(PROPERTY + ": " + program + " (expected: the path of a server program)");
            }
            programs.add(program);
        }
        return programs;
    }

    private static Path javaNode(Path directory) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        // Surefire passes the class path of tests in a property of its own.
        String classes = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        // A node runs in its own folder.
        classes = Stream.of(classes.split(File.pathSeparator, -1))
                .map(entry -> new File(entry).getAbsolutePath())
                .collect(Collectors.joining(File.pathSeparator));
        Path program = Files.writeString(
                directory.resolve(JAVA_NODE_FILE),
                JAVA_NODE.replace("JAVA", java).replace("CLASSES", classes.replace("'", "'\\''")));
        if (!program.toFile().setExecutable(true)) {
            throw new IOException(program + " cannot be made executable");
        }
        return program;
    }

    private static Path installed(Path directory) throws IOException {
        Optional<Path> server = ServerChoice.installed();
        return server.isPresent() ? server.get() : javaNode(directory);
    }
}
