package io.clusterwire.testkit.internal.control;

import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import io.clusterwire.testkit.internal.backend.InProcessNode;
import io.clusterwire.testkit.internal.backend.Node;
import io.clusterwire.testkit.internal.node.JavaCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Brings a cluster into its first state, and back to it. Thread-safe. */
public final class Formation {
    /** A node that takes longer, for example in an endless script, is replaced. */
    private static final Duration QUICK_LIMIT = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final int primaries;
    private final List<Node> founders = new ArrayList<>();
    private List<Object> firstState = List.of();
    private volatile boolean isDisturbed;

    private Formation(Cluster cluster, int primaries) {
        this.cluster = cluster;
        this.primaries = primaries;
    }

    /**
     * Starts the nodes of an empty cluster: the primaries, then one replica of each, and so on. After a failure, the cluster is closed.
     *
     * @param primaries 0 for nodes that know no other
     */
    public static Formation start(Cluster cluster, int nodes, int primaries) {
        Formation formation = new Formation(cluster, primaries);
        try {
            cluster.run(control -> {
                while (formation.founders.size() < nodes) {
                    formation.founders.add(cluster.backend.create());
                }
                formation.form(control);
            });
            return formation;
        } catch (RuntimeException | Error e) {
            try (cluster) {
                throw e;
            }
        }
    }

    private void form(Control control) throws IOException {
        // Nodes that know each other from the start open all links at once: see Membership.meet.
        if (primaries > 0 && founders.get(0) instanceof InProcessNode && !cluster.backend.setup.tls()) {
            InProcessNode.found(founders.stream().map(InProcessNode.class::cast).toList(), primaries);
            cluster.replaceAll(founders);
        } else {
            for (Node node : founders) {
                node.start();
            }
            cluster.replaceAll(founders);
            if (primaries > 0) {
                connect(control);
            }
        }
        control.settle("the start of the cluster");
        firstState = state(control);
        isDisturbed = false;
    }

    private void connect(Control control) throws IOException {
        for (int i = 0; i < founders.size(); i++) {
            // With equal epochs, the nodes would have to resolve collisions first. Valkey can ignore for ever
            // that a node has become the replica of one with a lower epoch.
            control.ask(
                    founders.get(i), "CLUSTER", "SET-CONFIG-EPOCH", Math.floorMod(i - primaries, founders.size()) + 1);
        }
        for (int i = 0; i < primaries; i++) {
            control.ask(
                    founders.get(i),
                    Stream.concat(
                                    Stream.of("CLUSTER", "ADDSLOTS"),
                                    SlotMover.list(JavaCluster.share(i, primaries)).stream())
                            .toArray());
        }
        Membership.meet(control, founders);
        // A Valkey replica that does not know the slots and the epoch of its primary yet can leave its shard.
        control.await("the nodes to know the primaries", new Goals(control)::informed);
        for (int i = primaries; i < founders.size(); i++) {
            Membership.follow(control, founders.get(i), founders.get(i % primaries));
        }
    }

    /** Notes a fault whose consequences, such as an election, may still be to come. */
    public void disturbed() {
        isDisturbed = true;
    }

    /** Deletes the data. If more than that has changed, starts the first nodes anew, with their ports and ids. */
    public synchronized void reset() {
        cluster.heldMoves.clear();
        cluster.run(control -> {
            if (!isDisturbed && flush()) {
                control.await("empty replicas", new Goals(control)::replicated);
                return;
            }
            isDisturbed = true;
            cluster.nodes().forEach(Node::kill);
            cluster.backend.releaseExcept(founders);
            for (Node node : founders) {
                node.renew();
            }
            form(control);
        });
    }

    /** Returns false if that is not enough. */
    private boolean flush() {
        try (Control control = new Control(cluster, QUICK_LIMIT)) {
            if (!cluster.nodes().equals(founders) || !state(control).equals(firstState)) {
                return false;
            }
            for (Node node : founders) {
                // A node that lacks one of these commands has nothing to undo.
                control.send(
                        node,
                        List.of(
                                List.of("CLIENT", "UNPAUSE"),
                                List.of("SCRIPT", "FLUSH"),
                                List.of("FUNCTION", "FLUSH")));
            }
            for (Node node : founders.subList(0, primaries)) {
                control.ask(node, "FLUSHALL");
            }
            return true;
        } catch (IOException | IllegalStateException e) {
            return false; // The test has ended or blocked a node, or has changed its password.
        }
    }

    /** Returns what a test can change beside the data: members, roles, slots, settings and users. */
    private List<Object> state(Control control) throws IOException {
        List<Object> state = new ArrayList<>();
        for (Node node : founders) {
            Status status = control.status(node);
            state.add(status.isServing());
            state.add(status.view().nodes().stream()
                    .map(line -> List.of(line.id(), line.flags(), Goals.role(line), line.migrating(), line.importing()))
                    .collect(Collectors.toSet()));
            state.add(control.send(node, List.of(List.of("ACL", "LIST"))));
            // The order of the settings varies.
            if (control.send(node, List.of(List.of("CONFIG", "GET", "*"))).get(0) instanceof RespAggregate settings) {
                List<RespValue> words = settings.children();
                state.add(IntStream.range(0, words.size() / 2)
                        .mapToObj(i -> List.of(words.get(2 * i), words.get(2 * i + 1)))
                        .collect(Collectors.toSet()));
            }
        }
        return state;
    }
}
