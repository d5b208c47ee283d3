package io.clusterwire.testkit.internal.control;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.internal.backend.Node;
import io.clusterwire.testkit.internal.backend.Poll;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds and removes members. */
public final class Membership {
    private Membership() {}

    /**
     * Connects all nodes to each other. With TLS, one pair at a time: all handshakes together can take longer than the node timeout, and nodes would then start
     * them anew for ever.
     */
    static void meet(Control control, List<Node> nodes) {
        if (!control.cluster.backend.setup.tls()) {
            introduce(control, nodes);
            return;
        }
        for (int i = 1; i < nodes.size(); i++) {
            for (Node earlier : nodes.subList(0, i)) {
                introduce(control, List.of(nodes.get(i), earlier));
            }
        }
    }

    /** Introduces nodes to each other directly, because gossip takes seconds; and again if a handshake times out. */
    private static void introduce(Control control, List<Node> nodes) {
        control.awaitGossip("the nodes to meet", () -> introduceOnce(control, nodes));
    }

    /** Sends the missing CLUSTER MEET commands, and returns a pair that is not connected yet. */
    static Optional<String> introduceOnce(Control control, List<Node> nodes) throws IOException {
        Optional<String> problem = Optional.empty();
        for (Node node : nodes) {
            ClusterView view = control.status(node).view();
            for (Node other : nodes) {
                ClusterNode line = view.node(other.id()).orElse(null);
                if (line == null) {
                    control.ask(node, "CLUSTER", "MEET", Node.HOST, other.port(), other.busPort());
                    problem = Optional.of(node + " does not know " + other);
                } else if (!line.isMyself() && line.pongReceived() == 0) {
                    problem = Optional.of(node + " has no reply from " + other);
                }
            }
        }
        return problem;
    }

    /** Introduces members that have both changed their ports without the other noticing. */
    static void reunite(Control control, Survey survey) throws IOException {
        for (Status one : survey.members) {
            for (Status other : survey.members) {
                if (hasFormerPort(one, other) && hasFormerPort(other, one)) {
                    Node node = other.node();
                    control.ask(one.node(), "CLUSTER", "MEET", Node.HOST, node.port(), node.busPort());
                }
            }
        }
    }

    private static boolean hasFormerPort(Status observer, Status subject) {
        return observer.view()
                .node(subject.self().id())
                .filter(line -> subject.node().hasLeft(line.port()))
                .isPresent();
    }

    static void follow(Control control, Node node, Node primary) throws IOException {
        control.awaitGossip(
                node + " to know " + primary,
                () -> Poll.unless(
                        control.status(node)
                                .view()
                                .node(primary.id())
                                .filter(line -> line.hasFlag(ClusterNode.MASTER))
                                .isPresent(),
                        "it is not listed as a primary"));
        control.ask(node, "CLUSTER", "REPLICATE", primary.id());
    }

    /** Adds a replica of a primary, or a primary without slots for null. */
    public static Node add(Control control, @Nullable Node primary) throws IOException {
        Survey survey = control.survey();
        if (primary != null) {
            survey.requirePrimary(primary);
        }
        if (hasOnlyAbsentMembers(control.cluster, survey) && !control.cluster.lastSlots.isEmpty()) {
            throw survey.refusal("a new node would meet no member: bring one back first");
        }
        Node node = control.cluster.add();
        try {
            join(control, node, primary);
        } catch (IOException | RuntimeException e) {
            Undo.after(e, () -> discard(control, node));
            throw e;
        }
        return node;
    }

    /** Makes a node a member if it is none, and a replica unless the primary is null. */
    public static void join(Control control, Node node, @Nullable Node primary) throws IOException {
        Survey survey = control.survey();
        if (primary != null) {
            survey.requirePrimary(primary);
        }
        if (!node.isReachable()) {
            throw survey.refusal(node + " cannot reach the cluster: restart, resume or heal it, or finish its loading");
        }
        node.requireUnpaused();
        if (node == primary || (primary != null && control.status(node).self().slotCount() > 0)) {
            throw survey.refusal(
                    node + (node == primary ? " cannot replicate itself" : " owns slots: move them first"));
        }
        requireReplaced(survey, node);
        forget(control, node.ids().stream().filter(id -> !id.equals(node.id())).toList());
        meet(
                control,
                Stream.concat(Stream.of(node), survey.members.stream().map(Status::node))
                        .distinct()
                        .toList());
        control.cluster.strays.remove(node.id());
        control.settle(node + " to join");
        if (primary != null) {
            follow(control, node, primary);
            control.settle(node + " to follow " + primary);
        }
    }

    /** Ends a node for good. Another primary gets its slots and its replicas. */
    public static void remove(Control control, Node node) throws IOException {
        Survey survey = control.survey();
        requireReplaced(survey, node);
        if (hasOnlyAbsentMembers(control.cluster, survey)
                && (control.cluster.lastSlots.containsKey(node) || control.cluster.strays.contains(node.id()))) {
            throw survey.refusal(node + " may own slots, and no member is reachable: bring one back first");
        }
        SlotSet slots =
                survey.member(node.id()).map(status -> status.self().slots()).orElse(SlotSet.EMPTY);
        if (survey.withRole(true).contains(node)) {
            SlotMover.requireNoImport(control.cluster, control.status(node), SlotSet.ALL);
            if (survey.lines()
                    .anyMatch(line -> survey.isAbsent(line.id()) && Objects.equals(line.primaryId(), node.id()))) {
                throw survey.refusal(node + " has an unreachable replica: bring that back or remove it first");
            }
        }
        if (!slots.isEmpty() || !survey.replicasOf(node).isEmpty()) {
            Node heir = survey.otherPrimary(node);
            new SlotMover(control, heir).move(slots);
            for (Status replica : control.survey().replicasOf(node)) {
                follow(control, replica.node(), heir);
            }
        }
        discard(control, node);
        control.settle("the removal of " + node);
    }

    /** Whether several members would all miss a change. The only member of a cluster can be replaced. */
    private static boolean hasOnlyAbsentMembers(Cluster cluster, Survey survey) {
        long absent = cluster.nodes().stream()
                .filter(node -> !node.isReachable() || cluster.strays.contains(node.id()))
                .count();
        return survey.members.isEmpty() && absent > 1;
    }

    static void discard(Control control, Node node) {
        node.kill();
        control.cluster.remove(node);
        forget(control, node.ids());
    }

    private static void requireReplaced(Survey survey, Node node) {
        if (survey.voters().stream()
                .anyMatch(id -> survey.isAbsent(id) && node.ids().contains(id))) {
            String advice = survey.replicasOf(node).isEmpty()
                    ? "bring back a node that has their data, or call replaceWithEmptyNode()"
                    : "call failOver() first";
            throw survey.refusal("no replica has taken the slots of " + node + ": " + advice);
        }
    }

    static void forget(Control control, List<NodeId> ids) {
        // Repeated, because gossip can make a node forget between the question and the command.
        control.await("the nodes to forget " + ids, () -> {
            for (Status member : control.survey().members) {
                for (NodeId id : ids) {
                    if (member.view().node(id).isPresent()) {
                        control.ask(member.node(), "CLUSTER", "FORGET", id);
                    }
                }
            }
            return Optional.empty();
        });
    }

    /**
     * Restarts a node without its data, after the cluster has marked it as failed. If it started earlier, its replicas
     * would copy its empty data, and Redis would never replace it.
     */
    public static void restartWithoutDisk(Control control, Node node) throws IOException {
        node.wipe();
        Goals goals = new Goals(control);
        control.awaitDetection("the cluster to give up " + node, () -> goals.givenUp(node));
        control.settle("agreement without " + node);
        node.start();
        control.cluster.strays.add(node.id());
    }
}
