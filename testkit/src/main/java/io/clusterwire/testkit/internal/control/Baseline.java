package io.clusterwire.testkit.internal.control;

import io.clusterwire.testkit.internal.backend.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The state in which each test finds a cluster, and the way back to it. Thread-safe. */
public final class Baseline {
    /** A node that takes longer, for example in an endless script, is replaced. */
    private static final Duration QUICK_LIMIT = Duration.ofSeconds(5);

    private static final List<String> UNPAUSE = List.of("CLIENT", "UNPAUSE");

    /** A node that lacks one of the commands in these lists has nothing to undo. */
    private static final List<List<String>> CLEAR_CODE =
            List.of(List.of("SCRIPT", "FLUSH"), List.of("FUNCTION", "FLUSH"));

    /** RESETSTAT is last, so that it also clears the errors of the others. */
    private static final List<List<String>> CLEAR_STATISTICS = List.of(
            List.of("LATENCY", "RESET"),
            List.of("ACL", "LOG", "RESET"),
            List.of("COMMANDLOG", "RESET", "large-request"),
            List.of("COMMANDLOG", "RESET", "large-reply"),
            List.of("SLOWLOG", "RESET"),
            List.of("CONFIG", "RESETSTAT"));

    private final Formation formation;
    private final Cluster cluster;
    private final @Nullable Runnable seed;
    private final boolean keepsData;
    private final Map<Node, Configuration> configurations = new HashMap<>();
    private List<Object> topology = List.of();
    private volatile boolean isDisturbed;

    /** The seed fills the empty cluster. Call {@link #establish} next. */
    public Baseline(Formation formation, @Nullable Runnable seed, boolean keepsData) {
        this.keepsData = keepsData;
        this.formation = formation;
        this.seed = seed;
        cluster = formation.cluster;
    }

    /** Notes a fault whose consequences, such as an election, may still be to come. */
    public void disturbed() {
        isDisturbed = true;
    }

    /** {@return whether there was a fault since the last reset} */
    public boolean isDisturbed() {
        return isDisturbed;
    }

    /** Takes the state of nodes that have just started as the baseline, and seeds them. */
    public synchronized void establish() {
        cluster.run(control -> {
            if (topology.isEmpty()) {
                formation.keepTables(control);
            }
            topology = topology(control);
            isDisturbed = false;
            prepare(control, true);
        });
    }

    /** Adds the changes of settings and users since the last reset to the baseline. */
    public synchronized void keepSettings() {
        cluster.run(control -> {
            for (Node node : healthyNodes()) {
                control.ask(node, "INFO", "server"); // Throws if the kit has been locked out.
                Configuration now = Configuration.read(control, node);
                List<List<String>> changes = now.commandsFrom(configurations.getOrDefault(node, now));
                node.baseline(Configuration.merge(node.baseline(), changes));
                configurations.put(node, now);
            }
        });
    }

    /**
     * Deletes the data. If more than that has changed, starts the first nodes anew, with their ports and ids. Data that
     * is to be kept rules out both.
     */
    public synchronized void reset() {
        if (keepsData) {
            cluster.run(this::recover);
            return;
        }
        cluster.heldMoves.clear();
        if (isIntact() && flush()) {
            cluster.run(control -> prepare(control, false));
        } else {
            isDisturbed = true;
            cluster.run(formation::restart);
            establish();
        }
    }

    private void recover(Control control) throws IOException {
        for (Node node : cluster.nodes()) {
            node.skipBaseline(false);
            try (Control quick = new Control(cluster, QUICK_LIMIT)) {
                Recovery.revive(node);
                restoreSettings(quick, node);
            } catch (IOException | IllegalStateException e) {
                node.kill(); // The test has blocked it, or has changed its password.
                Recovery.revive(node);
            }
        }
        if (formation.primaries > 0) {
            Recovery.complete(control);
        }
        isDisturbed = false;
        for (Node node : cluster.nodes()) {
            configurations.put(node, Configuration.read(control, node));
            control.sendOptional(node, CLEAR_STATISTICS);
        }
    }

    private void restoreSettings(Control control, Node node) throws IOException {
        control.ask(node, "INFO", "server"); // Throws if the kit has been locked out.
        control.send(node, List.of(UNPAUSE));
        Configuration now = Configuration.read(control, node);
        control.askAll(node, configurations.getOrDefault(node, now).commandsFrom(now));
    }

    private void prepare(Control control, boolean hasStarted) throws IOException {
        if (seed != null) {
            seed.run();
        }
        if (seed != null || !hasStarted) {
            control.await("the replication", new Goals(control)::replicated);
        }
        for (Node node : healthyNodes()) {
            if (seed != null || hasStarted) {
                configurations.put(node, Configuration.read(control, node));
            }
            control.sendOptional(node, CLEAR_STATISTICS);
        }
    }

    private List<Node> healthyNodes() {
        return cluster.nodes().stream()
                .filter(node -> node.isReachable() && !node.isReplicationPaused())
                .toList();
    }

    /** {@return whether nothing but data has changed} */
    public synchronized boolean isIntact() {
        List<Node> founders = formation.founders;
        try (Control control = new Control(cluster, QUICK_LIMIT)) {
            if (isDisturbed
                    || !cluster.nodes().equals(founders)
                    || !topology(control).equals(topology)) {
                return false;
            }
            for (Node node : founders) {
                if (!Configuration.read(control, node).equals(configurations.get(node))) {
                    return false;
                }
            }
            return true;
        } catch (IOException | IllegalStateException e) {
            return false; // The test has ended or blocked a node, or has changed its password.
        }
    }

    /** Returns false if a node refuses. */
    private boolean flush() {
        try (Control control = new Control(cluster, QUICK_LIMIT)) {
            for (Node node : formation.founders) {
                // Sent alone: the commands that the pause has held back run only after this client's pipeline.
                control.sendOptional(node, List.of(UNPAUSE));
                control.sendOptional(node, CLEAR_CODE);
            }
            for (Node node : formation.founders.subList(0, formation.primaries)) {
                control.ask(node, "FLUSHALL");
            }
            return true;
        } catch (IOException | IllegalStateException e) {
            return false;
        }
    }

    /** Returns the members, roles and slots as each node reports them. */
    private List<Object> topology(Control control) throws IOException {
        List<Object> state = new ArrayList<>();
        for (Node node : formation.founders) {
            Status status = control.status(node);
            state.add(status.isServing());
            state.add(status.view().nodes().stream()
                    .map(line -> List.of(line.id(), line.flags(), Goals.role(line), line.migrating(), line.importing()))
                    .collect(Collectors.toSet()));
        }
        return state;
    }
}
