package io.clusterwire.testkit.internal.backend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps the data of a running replica as it is: its link stays up, but delivers nothing until the end. CLIENT PAUSE
 * WRITE would be simpler, but also holds back PUBLISH, PFCOUNT and scripts of the replica's clients.
 */
final class HeldReplication {
    /**
     * The silence must neither end the link nor keep the replica from an election. If the link breaks, the replica must
     * not log in again.
     */
    private static final Map<String, String> SETTINGS = Map.of(
            "repl-timeout", "" + Duration.ofDays(365).toSeconds(),
            "cluster-replica-validity-factor", "0",
            "masterauth", "clusterwire-paused");

    private static final Duration WATCH_PERIOD = Duration.ofMillis(50);

    private final ServerProcess server;
    private final Map<String, String> formerSettings;

    private HeldReplication(ServerProcess server, Map<String, String> formerSettings) {
        this.server = server;
        this.formerSettings = formerSettings;
    }

    /** The caller holds the lock of the server. After a failure, the server is as before. */
    static HeldReplication start(ServerProcess server) throws IOException {
        HeldReplication held;
        try (KitConnection connection = server.connect()) {
            Optional<ServerProcess> primary = server.backend.serverAt(connection.info("master_port"));
            if (primary.isPresent() && (server.link == null || !server.link.isUsedBy(connection))) {
                server.await("the replication link", () -> InterceptedLink.install(server, primary.get()));
            }
            held = new HeldReplication(server, connection.swapSettings(SETTINGS));
            try {
                if (server.link != null && server.link.isUsedBy(connection)) {
                    server.link.hold(server.nodesConf().resolveSibling("held-replication"));
                } else {
                    server.await("the end of the replication", () -> ServerProcess.leavePrimary(connection));
                }
            } catch (IOException | RuntimeException e) {
                Closeable undo = held::finish;
                try (undo) {
                    throw e;
                }
            }
        }
        Thread.ofPlatform().daemon().name("clusterwire-kit-paused-replica").start(held::endAtPromotion);
        return held;
    }

    /**
     * A new primary needs its settings back, because it can become a replica again. Reading nodes.conf leaves no trace
     * in the server's statistics.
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
        try (KitConnection connection = server.connect()) {
            return connection.info("role").equals("master"); // The file can be older than the role.
        }
    }

    void finish() throws IOException {
        try (KitConnection connection = server.connect()) {
            if (server.link != null) {
                server.link.release(); // First, because the former repl-timeout would end a silent link.
            }
            connection.swapSettings(formerSettings);
        }
    }
}
