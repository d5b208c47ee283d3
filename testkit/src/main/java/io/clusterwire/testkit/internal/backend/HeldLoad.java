package io.clusterwire.testkit.internal.backend;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a running server in the state LOADING. DEBUG RELOAD reads an RDB file without keys from a named pipe, which a shell fills slowly. The server keeps
 * its data and its clients. Not thread-safe.
 */
final class HeldLoad {
    /**
     * Writes a header, auxiliary fields of 1 KiB while the file {@code hold} exists, and an end without a checksum. The server handles requests after each
     * field. A snapshot that was there is back in its place as soon as the server has opened the pipe.
     */
    private static final String FEEDER = """
            [ ! -f "$0" ] || mv "$0" snapshot.aside
            mkfifo "$0" || exit
            {
                rm "$0"
                [ ! -f snapshot.aside ] || mv snapshot.aside "$0"
                printf REDIS0009
                while [ -e hold ]; do printf '\\372\\001x\\104\\000%1024s' ''; sleep 0.02; done
                printf '\\377\\0\\0\\0\\0\\0\\0\\0\\0'
            } > "$0"
            """;

    /** A loading replica would refuse the commands of its primary and lose them, so it must not log in. */
    private static final Map<String, String> SETTINGS = Map.of(
            "loading-process-events-interval-bytes", "1024",
            "masteruser", ServerConfig.UNKNOWN_USER,
            "masterauth", ServerConfig.UNKNOWN_USER);

    private final ServerProcess server;
    private final Path folder;
    private final Map<String, String> formerSettings;
    private @Nullable Path pipe;
    private @Nullable Process feeder;

    private HeldLoad(ServerProcess server, Path folder, Map<String, String> formerSettings) {
        this.server = server;
        this.folder = folder;
        this.formerSettings = formerSettings;
    }

    /** Returns when the server replies LOADING. After a failure, the server is as before. */
    static HeldLoad start(ServerProcess server, Path folder) throws IOException {
        try (KitConnection connection = server.connect()) {
            connection.ask("DEBUG", "SLEEP", 0); // Is it allowed?
            HeldLoad load = new HeldLoad(server, folder, connection.swapSettings(SETTINGS));
            try {
                load.begin(connection);
            } catch (IOException | RuntimeException e) {
                Closeable undo = load::finish;
                try (undo) {
                    throw e;
                }
            }
            return load;
        }
    }

    private void begin(KitConnection connection) throws IOException {
        server.await("the end of the replication", () -> ServerProcess.leavePrimary(connection));
        Path file = folder.resolve(connection.setting("dbfilename"));
        pipe = file;
        Files.writeString(folder.resolve("hold"), "");
        feeder = server.backend
                .workspace()
                .start(new ProcessBuilder("/bin/sh", "-c", FEEDER, file.toString())
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(
                                server.logFile().toFile())));
        server.await("the named pipe", () -> Poll.unless(isPipe(file), "it is missing"));
        connection.write(List.of(List.of("DEBUG", "RELOAD", "NOSAVE", "NOFLUSH")));
        server.await("the loading", () -> loadingIs("1"));
    }

    /** Looks at the file only once, because the shell may move a snapshot aside at any time. */
    static boolean isPipe(Path file) throws IOException {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class).isOther();
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private Optional<String> loadingIs(String value) throws IOException {
        try (KitConnection connection = server.connect()) {
            return Poll.unless(connection.info("loading").equals(value), "INFO lacks loading:" + value);
        }
    }

    /** Returns when the server executes commands again. */
    void finish() throws IOException {
        Files.deleteIfExists(folder.resolve("hold"));
        server.await("the end of the loading", () -> loadingIs("0"));
        abandon();
        if (pipe != null && isPipe(pipe)) { // The server has not opened it.
            Files.delete(pipe);
            if (Files.exists(folder.resolve("snapshot.aside"))) {
                Files.move(folder.resolve("snapshot.aside"), pipe);
            }
        }
        try (KitConnection connection = server.connect()) {
            connection.swapSettings(formerSettings);
        }
    }

    /** Ends the shell. For a server that has ended or has finished loading: an incomplete file would end it. */
    void abandon() {
        if (feeder != null) {
            Workspace.kill(feeder);
        }
    }
}
