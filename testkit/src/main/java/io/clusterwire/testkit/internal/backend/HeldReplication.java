package io.clusterwire.testkit.internal.backend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps the data of a running replica as it is. After CLIENT PAUSE WRITE, a server reads the stream of its primary but
 * executes no write of it.
 */
final class HeldReplication {
    private static final Duration PAUSE = Duration.ofDays(365);
    private static final Duration WATCH_PERIOD = Duration.ofMillis(50);

    private final ServerProcess server;
    private final String password;

    private HeldReplication(ServerProcess server, String password) {
        this.server = server;
        this.password = password;
    }

    /** The caller holds the lock of the server. After a failure, the server is as before. */
    static HeldReplication start(ServerProcess server) throws IOException {
        try (Connection connection = server.connect()) {
            HeldReplication held = new HeldReplication(server, connection.setting("masterauth"));
            // A replica that has lost its link would load a snapshot in spite of the pause, so it must not log in
            // again.
            connection.ask("CONFIG", "SET", "masterauth", "clusterwire-paused");
            try {
                connection.ask("CLIENT", "PAUSE", PAUSE.toMillis(), "WRITE");
            } catch (IllegalStateException e) {
                connection.ask("CONFIG", "SET", "masterauth", held.password);
                throw e;
            }
            Thread watcher = new Thread(held::endAtPromotion, "clusterwire-kit-paused-replica");
            watcher.setDaemon(true);
            watcher.start();
            return held;
        }
    }

    /**
     * The pause outlasts an election, and would block the clients of the new primary. Reading nodes.conf leaves no
     * trace in the server's statistics.
     */
    private void endAtPromotion() {
        while (true) {
            LockSupport.parkNanos(WATCH_PERIOD.toNanos());
            synchronized (server) {
                if (!server.isHeldBy(this)) {
                    return;
                }
                try {
                    if (server.isResponsive() && isPromoted()) {
                        server.pauseReplication(false);
                    }
                } catch (IOException | IllegalStateException e) {
                    // The test has blocked the server for now. The kit's next operation tries too, and reports the
                    // error.
                }
            }
        }
    }

    private boolean isPromoted() throws IOException {
        if (!Files.readString(server.nodesConf(), ISO_8859_1).contains("myself,master")) {
            return false;
        }
        try (Connection connection = server.connect()) {
            return connection.info("role").equals("master"); // The file can be older than the role.
        }
    }

    void finish() throws IOException {
        try (Connection connection = server.connect()) {
            connection.ask("CONFIG", "SET", "masterauth", password);
            connection.ask("CLIENT", "UNPAUSE");
        }
    }
}
