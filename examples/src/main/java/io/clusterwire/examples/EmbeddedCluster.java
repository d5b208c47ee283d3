package io.clusterwire.examples;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Real servers in cluster mode, on free ports of the loopback address, with their files in a temporary
 * folder. They end when this JVM ends, even if it is killed, and the folder is removed.
 *
 * <p>The servers come from the system property {@code live.server} or from the path; without any, Java nodes run. They write a log and
 * {@code nodes.conf} but no data. Linux and macOS. Thread-safe.
 */
public final class EmbeddedCluster implements AutoCloseable {

    /** The address of all servers. */
    public static final String HOST = "127.0.0.1";

    /** The distance from the port for clients to the port of the cluster bus. */
    public static final int BUS_PORT_OFFSET = 10_000;

    /** How long a cluster may take to form, or to agree after a change. */
    public static final Duration AGREE_LIMIT = Duration.ofSeconds(60);

    // Both ports are below the range that Linux uses for outgoing connections.
    private static final int LOWEST_PORT = 10_500;
    private static final int HIGHEST_PORT = 22_500;
    private static final int PORT_TRIES = 50;

    private final Path folder;
    private final ServerBinaries binaries;
    private final Map<String, String> settings;
    private final Watchdog watchdog;
    private final Thread atExit = new Thread(this::end, "end of embedded cluster");
    private final List<ServerNode> nodes = new CopyOnWriteArrayList<>();

    private EmbeddedCluster(Map<String, String> settings) throws IOException {
        folder = Files.createTempDirectory("clusterwire-").toRealPath();
        watchdog = new Watchdog(folder);
        Runtime.getRuntime().addShutdownHook(atExit);
        this.settings = settings;
        binaries = ServerBinaries.find(folder);
    }

    /**
     * Starts a cluster and waits until all its members report the state ok. In {@link #nodes()}, the primaries come first, with the slots
     * distributed evenly, then one replica of each primary, then the next one of each.
     *
     * @param primaries number of primaries, at least 1
     * @param replicas number of replicas of each primary
     * @throws IOException if a server cannot be started
     * @throws IllegalStateException if the cluster does not form in time
     */
    public static EmbeddedCluster start(int primaries, int replicas) throws IOException {
        return start(primaries, replicas, Map.of());
    }

    /** Starts a cluster as {@link #start(int, int)} does, with additional settings of {@code redis.conf}, which replace the defaults. */
    public static EmbeddedCluster start(int primaries, int replicas, Map<String, String> settings) throws IOException {
        EmbeddedCluster cluster = unformed(primaries * (1 + replicas), settings);
        try {
            ClusterFormation.form(cluster.nodes, primaries);
            return cluster;
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** Starts servers in cluster mode that do not know each other and own no slots. */
    public static EmbeddedCluster unformed(int servers, Map<String, String> settings) throws IOException {
        EmbeddedCluster cluster = new EmbeddedCluster(settings);
        try {
            for (int i = 0; i < servers; i++) {
                cluster.addNode();
            }
            return cluster;
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** The servers, alive or not, in the order in which they were first started. */
    public List<ServerNode> nodes() {
        return List.copyOf(nodes);
    }

    /** Returns the server at this index of {@link #nodes()}. */
    public ServerNode node(int index) {
        return nodes.get(index);
    }

    /** Starts one more server, which does not belong to the cluster yet. */
    public ServerNode addNode() throws IOException {
        for (int tries = 0; ; tries++) {
            int port = freePort();
            Path own = Files.createDirectories(folder.resolve(String.valueOf(port)));
            ServerNode node = new ServerNode(this, binaries.of(nodes.size()), own, port, configuration(port));
            nodes.add(node);
            try {
                node.start();
                return node;
            } catch (IOException e) {
                nodes.remove(node);
                // Another process may have taken the port in the meantime.
                if (tries == PORT_TRIES || !node.endOfLog().contains("TCP listening socket")) {
                    throw e;
                }
            }
        }
    }

    /**
     * Waits until every running server reports the state ok and lists all running servers as connected and healthy, and all report the same
     * owners of slots.
     */
    public void awaitAgreement() {
        List<ServerNode> living = nodes.stream().filter(ServerNode::isAlive).toList();
        ClusterFormation.awaitAgreement(living);
    }

    /** Copies the logs and {@code nodes.conf} of all servers into a new folder. */
    public void copyLogs(Path target) throws IOException {
        Files.createDirectories(target);
        for (ServerNode node : nodes) {
            for (Path file : List.of(node.log(), node.nodesConf())) {
                if (Files.exists(file)) {
                    Path copy = target.resolve(node.port() + "-" + file.getFileName());
                    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    /** Ends all servers and removes their folder. A second call has no effect. */
    @Override
    public void close() {
        end();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            // The JVM is ending and runs the hook itself.
        }
    }

    /** Sends the current processes to the watchdog. */
    void processesChanged() {
        watchdog.watch(
                nodes.stream().map(ServerNode::pidOrNone).filter(pid -> pid > 0).toList());
    }

    private void end() {
        watchdog.close();
        Await.until(
                "the end of the servers",
                ServerNode.START_LIMIT,
                () -> nodes.stream().noneMatch(ServerNode::isAlive));
        remove(folder);
    }

    private static void remove(Path folder) {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, String> configuration(int port) throws IOException {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("port", String.valueOf(port));
        all.put("bind", HOST);
        all.put("cluster-enabled", "yes");
        all.put("cluster-config-file", "nodes.conf");
        all.put("cluster-node-timeout", "2000");
        all.put("save", "\"\"");
        all.put("repl-diskless-sync", "yes");
        all.put("repl-diskless-sync-delay", "0");
        if (settings.containsKey("tls-cert-file")) {
            all.put("tls-port", String.valueOf(freePort()));
            all.put("cluster-port", String.valueOf(port + BUS_PORT_OFFSET));
        }
        if (settings.containsKey("requirepass")) {
            all.put("masterauth", settings.get("requirepass"));
        }
        all.putAll(settings);
        return all;
    }

    private int freePort() throws IOException {
        for (int tries = 0; tries < 10 * PORT_TRIES; tries++) {
            int port = ThreadLocalRandom.current().nextInt(LOWEST_PORT, HIGHEST_PORT);
            if (nodes.stream()
                            .noneMatch(node -> node.port() == port
                                    || node.busPort() == port
                                    || node.port() == port + BUS_PORT_OFFSET)
                    && isFree(port)
                    && isFree(port + BUS_PORT_OFFSET)) {
                return port;
            }
        }
        throw new IOException("no free port between " + LOWEST_PORT + " and " + HIGHEST_PORT);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
