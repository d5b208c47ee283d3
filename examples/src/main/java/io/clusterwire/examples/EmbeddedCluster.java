package io.clusterwire.examples;

import io.clusterwire.examples.internal.ServerBinaries;
import io.clusterwire.testkit.internal.backend.ServerProcess;
import io.clusterwire.testkit.internal.backend.Setup;
import io.clusterwire.testkit.internal.control.Cluster;
import io.clusterwire.testkit.internal.control.Formation;
import io.clusterwire.testkit.internal.control.Goals;
import io.clusterwire.testkit.internal.control.Survey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Real servers in cluster mode, on free ports of the loopback address, with their files in a temporary
 * folder. They end when this JVM ends, even if it is killed, and the folder is removed.
 *
 * <p>The servers come from the system property {@code live.server} or from the path; without any, Java nodes run. They write a log and
 * {@code nodes.conf} but no data. Linux and macOS. Thread-safe.
 *
 * <p>For tests, use {@link io.clusterwire.testkit.TestCluster}: it is published and has more faults.
 */
public final class EmbeddedCluster implements AutoCloseable {

    /** The address of all servers. */
    public static final String HOST = "127.0.0.1";

    /** The distance from the port for clients to the port of the cluster bus. */
    public static final int BUS_PORT_OFFSET = 10_000;

    /** How long a cluster may take to form, or to agree after a change. */
    public static final Duration AGREE_LIMIT = Duration.ofSeconds(60);

    private static final String PING_PERIOD = "repl-ping-replica-period";

    /** The defaults of servers, where the test kit has others. */
    private static final Map<String, String> DEFAULTS = Map.of("cluster-announce-bus-port", "0", PING_PERIOD, "10");

    /** Read at each start of a server. A later line replaces an earlier one. */
    private final List<Map.Entry<String, String>> configuration = new CopyOnWriteArrayList<>(DEFAULTS.entrySet());

    private final List<ServerNode> nodes = new CopyOnWriteArrayList<>();
    private final Cluster cluster;

    private EmbeddedCluster(Map<String, String> settings) throws IOException {
        settings.forEach((name, value) -> configuration.add(Map.entry(name, value)));
        List<Path> programs = new ArrayList<>();
        cluster = new Cluster(new Setup(programs, configuration, Duration.ofSeconds(2), "", false, AGREE_LIMIT, false));
        try {
            programs.addAll(ServerBinaries.find(cluster.backend.folder()));
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw e;
        }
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
        EmbeddedCluster cluster = new EmbeddedCluster(settings);
        try {
            cluster.form(primaries * (1 + replicas), primaries);
            return cluster;
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** CLUSTER SLOTS lists a replica only after the first ping of its primary, so pings are frequent until then. */
    private void form(int servers, int primaries) throws IOException {
        if (primaries < 1 || servers < primaries) {
            throw new IllegalArgumentException(
                    primaries + " primaries among " + servers + " servers (expected: at least 1, at most all)");
        }
        String period = configuration.stream()
                .filter(line -> line.getKey().matches("(?i)repl-ping-(replica|slave)-period"))
                .reduce((earlier, later) -> later)
                .orElseThrow()
                .getValue();
        configuration.add(Map.entry(PING_PERIOD, "1"));
        try {
            Formation.start(cluster, servers, primaries);
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
        configuration.remove(configuration.size() - 1);
        cluster.nodes().forEach(node -> nodes.add(new ServerNode((ServerProcess) node)));
        for (ServerNode node : nodes) {
            try (Connection connection = node.connect()) {
                connection.call("CONFIG", "SET", PING_PERIOD, period); // A Java node lacks the setting.
            }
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
        ServerNode node = new ServerNode((ServerProcess) cluster.add());
        nodes.add(node);
        return node;
    }

    /**
     * Waits until every running server reports the state ok and lists all running servers as connected and healthy, and all report the same
     * owners of slots.
     */
    public void awaitAgreement() {
        List<ServerNode> living = nodes.stream().filter(ServerNode::isAlive).toList();
        if (living.isEmpty()) {
            return;
        }
        cluster.run(control -> {
            Goals goals = new Goals(control);
            control.await("agreement of " + living, () -> {
                Survey survey = control.survey();
                return survey.withRole(true).size() + survey.withRole(false).size() < living.size()
                        ? Optional.of("a server is suspended or has not joined")
                        : goals.agreed();
            });
        });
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
        cluster.close();
    }
}
