package io.clusterwire.testkit.internal.control;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.internal.backend.Node;
import io.clusterwire.testkit.internal.backend.PermanentException;
import io.clusterwire.testkit.internal.backend.Poll;
import io.clusterwire.testkit.internal.backend.ServerProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Repairs what a test's own CLUSTER commands have broken, without deleting a key. Afterwards the nodes know each other,
 * and each slot has one owner. All nodes are reachable. Those that have lost their disk are left to
 * {@link FaultRecovery}.
 */
final class ClusterRepair {
    /** The time that a node of the test gets to reply, if the test has only just started or resumed it. */
    private static final long PATIENCE_MILLIS = 5_000;

    private final Control control;
    private final Cluster cluster;
    private final long start = System.currentTimeMillis();
    private boolean isReplacing;

    ClusterRepair(Control control) {
        this.control = control;
        cluster = control.cluster;
    }

    /** After a fault, a primary can have missed that it was replaced. Epochs then decide between claims, not keys. */
    void run(boolean hadFault) throws IOException {
        List<Status> all = statuses();
        for (Status one : all) {
            for (Status other : all) {
                boolean areStrangers =
                        ids(one).noneMatch(id -> other.view().node(id).isPresent());
                if (one.node() != other.node()
                        && (areStrangers || (!hadFault && !claims(one).equals(claims(other))))) {
                    yieldSlots(one, other);
                }
            }
        }
        assignSlots(statuses()); // A server that starts can delete the keys of slots that it does not own.
        if (all.stream().anyMatch(status -> cluster.history.hasForgotten(status, cluster.nodes()))) {
            restartAll();
        }
        Goals goals = new Goals(control);
        control.awaitGossip("the repair of the cluster", () -> {
            List<Status> now = statuses();
            if (!replace(now, formerIds(now)) && !assignSlots(now)) {
                correctViews(now);
                List<Node> nodes = now.stream().map(Status::node).toList();
                Optional<String> stranger = Membership.introduceOnce(control, nodes);
                Membership.reunite(control, control.survey());
                RedisRepairs.updateOwners(control, control.survey());
                return stranger.isPresent() ? stranger : goals.informed();
            }
            return Optional.of("a slot has no owner, or a lost node is still a member");
        });
    }

    /**
     * Takes one step to replace the test's own nodes that keep the cluster down. Such a node can fail during any wait
     * of a reset. While the cluster serves, it stays, because the test may rely on its return.
     */
    Optional<String> replaceSilentOwners() throws IOException {
        long patience =
                Math.min(PATIENCE_MILLIS, cluster.backend.setup.waitLimit().toMillis() / 2);
        long since = System.currentTimeMillis() - patience;
        if (since >= start) {
            List<Status> all = statuses();
            isReplacing = replace(all, silentOwners(all, since)) || (isReplacing && assignSlots(all));
        }
        return Poll.unless(!isReplacing, "a node of the test owns slots and does not reply");
    }

    private List<Status> statuses() throws IOException {
        return control.survey().reachable.stream()
                .filter(status -> !cluster.strays.contains(status.self().id()))
                .toList();
    }

    private static Stream<NodeId> ids(Status status) {
        return status.view().nodes().stream().map(ClusterNode::id);
    }

    private static SlotSet claims(Status status) {
        return status.isPrimary() ? status.self().slots() : SlotSet.EMPTY;
    }

    /** Of two primaries that claim a slot, the one with the lower epoch would delete its keys. */
    private void yieldSlots(Status one, Status keeper) throws IOException {
        SlotSet slots = withKeys(keeper, claims(one).intersect(claims(keeper)));
        if (!withKeys(one, slots).isEmpty()) {
            throw new PermanentException(
                    one.node() + " and " + keeper.node() + " both own and have keys in slots " + withKeys(one, slots));
        }
        if (!slots.isEmpty()) {
            send(one, "DELSLOTS", slots);
            control.ask(keeper.node(), "CLUSTER", "BUMPEPOCH");
        }
    }

    /** For a minute, nodes tell each other to forget a forgotten node again, unless all of them restart together. */
    private void restartAll() throws IOException {
        for (Node node : cluster.nodes()) {
            if (node instanceof ServerProcess) {
                control.await("the data of " + node + " to be on disk", () -> save(node));
            }
        }
        cluster.nodes().forEach(Node::kill);
        for (Node node : cluster.nodes()) {
            node.launch();
        }
        for (Node node : cluster.nodes()) {
            node.completeStart();
        }
    }

    /** Returns a problem while a restart would lose keys. SAVE fails during another snapshot. */
    private Optional<String> save(Node server) throws IOException {
        Status status = control.status(server);
        if (status.field("aof_enabled").equals("0")) {
            control.ask(server, "SAVE");
        }
        return Poll.unless(
                status.field("aof_rewrite_scheduled").equals("0")
                        && status.field("aof_rewrite_in_progress").equals("0"),
                "its append-only file is not complete");
    }

    /** Returns the ids from before CLUSTER RESET HARD that are still members. */
    private List<NodeId> formerIds(List<Status> all) {
        return all.stream()
                .flatMap(ClusterRepair::ids)
                .filter(id -> cluster.find(id)
                        .filter(node -> !node.id().equals(id) && !cluster.strays.contains(node.id()))
                        .isPresent())
                .distinct()
                .toList();
    }

    /** Returns the test's own nodes that own slots, owe a reply, and have not replied to any member after a time. */
    private List<NodeId> silentOwners(List<Status> all, long since) {
        return all.stream()
                .filter(status -> !status.isServing())
                .flatMap(status -> status.view().nodes().stream())
                .filter(line -> line.slotCount() > 0 && Goals.isTroubled(line))
                .filter(line -> line.hasFlag(ClusterNode.NOADDR) || (line.pingSent() > 0 && line.pingSent() <= since))
                .map(ClusterNode::id)
                .filter(id -> cluster.find(id).isEmpty())
                .filter(id -> all.stream()
                        .flatMap(status -> status.view().node(id).stream())
                        .noneMatch(line -> line.pongReceived() > since))
                .distinct()
                .toList();
    }

    /** Takes one step to remove members. Returns false if there are none. */
    private boolean replace(List<Status> all, List<NodeId> lost) throws IOException {
        for (Status status : all) {
            if (!status.isPrimary() && lost.contains(status.self().primaryId())) {
                control.ask(status.node(), "CLUSTER", "FAILOVER", "TAKEOVER");
                return true;
            }
        }
        Membership.forget(control, lost);
        return !lost.isEmpty();
    }

    /** Gives slots that no node claims to the primary with their keys, or else to the shard of their last owner. */
    private boolean assignSlots(List<Status> all) throws IOException {
        SlotSet missing = SlotSet.ALL;
        for (Status status : all) {
            for (ClusterNode line : status.view().nodes()) {
                // The slots of other nodes stay: those without a disk, and those that the test has started.
                if (line.isMyself() ? status.isPrimary() : find(all, line.id()).isEmpty()) {
                    missing = missing.minus(line.slots());
                }
            }
        }
        List<Status> primaries = all.stream().filter(Status::isPrimary).toList();
        if (missing.isEmpty() || primaries.isEmpty()) {
            return false;
        }
        for (Status primary : primaries) {
            missing = assign(primary, withKeys(primary, missing), missing);
        }
        for (Status status : all) {
            SlotSet former = cluster.history.slotsOf(status.node()).intersect(missing);
            Optional<Status> heir = status.isPrimary()
                    ? Optional.of(status)
                    : find(primaries, status.self().primaryId());
            // Without an heir, a failover is under way.
            missing = heir.isPresent() ? assign(heir.get(), former, missing) : missing.minus(former);
        }
        assign(primaries.get(0), missing, missing);
        return true;
    }

    /** Returns the slots that are still missing. */
    private SlotSet assign(Status primary, SlotSet slots, SlotSet missing) throws IOException {
        for (ClusterNode line : primary.view().nodes()) {
            send(primary, "DELSLOTS", line.slots().intersect(slots));
        }
        send(primary, "ADDSLOTS", slots);
        return missing.minus(slots);
    }

    /** Removes what keeps gossip from correcting a node's view: wrong owners, and epochs that are too low. */
    private void correctViews(List<Status> all) throws IOException {
        for (Status observer : all) {
            for (Status subject : all) {
                ClusterNode seen = observer.view().node(subject.self().id()).orElse(subject.self());
                Status primary = find(all, subject.self().primaryId()).orElse(subject);
                if (subject.isPrimary() == seen.hasFlag(ClusterNode.MASTER)) {
                    send(observer, "DELSLOTS", seen.slots().minus(claims(subject)));
                } else if (!subject.isPrimary()
                        && primary.isPrimary()
                        && primary.self().configEpoch() < seen.configEpoch()) {
                    // Valkey ignores that a primary has become the replica of one with a lower epoch.
                    control.ask(primary.node(), "CLUSTER", "BUMPEPOCH");
                }
            }
        }
    }

    /**
     * Ends the test's own migrations between nodes of the kit. A slot whose keys have begun to move follows them. The
     * nodes must agree.
     */
    void closeSlots() throws IOException {
        List<Status> primaries = statuses().stream().filter(Status::isPrimary).toList();
        SlotSet owned = primaries.stream().map(ClusterRepair::claims).reduce(SlotSet.EMPTY, SlotSet::union);
        List<SlotSet> arrived = new ArrayList<>();
        // On a busy machine, the search can outlast the node timeout. Valkey drops half-moved keys in a failover.
        try (LongTimeouts timeouts = new LongTimeouts(control)) {
            for (Status primary : primaries) {
                timeouts.apply(primary.node());
            }
            for (Status primary : primaries) {
                arrived.add(withKeys(primary, owned.minus(claims(primary)))); // Redis hides them in a closed slot.
                SlotSet open = SlotSet.ofRanges(
                        Stream.concat(primary.self().importing().stream(), primary.self().migrating().stream())
                                .filter(slot -> cluster.find(slot.node()).isPresent())
                                .map(ClusterNode.OpenSlot::slots)
                                .toList());
                if (!open.isEmpty()) {
                    new SetSlots(control).set(primary.node(), SlotMover.list(open), "STABLE", null);
                }
            }
        }
        for (int i = 0; i < primaries.size(); i++) {
            if (!arrived.get(i).isEmpty()) {
                new SlotMover(control, primaries.get(i).node()).move(arrived.get(i));
            }
        }
    }

    /** Returns the subset of the slots in which a node has keys, in any database. */
    private SlotSet withKeys(Status status, SlotSet slots) throws IOException {
        List<Integer> asked = SlotMover.list(slots);
        List<List<Object>> counts = asked.stream()
                .map(slot -> List.<Object>of("CLUSTER", "COUNTKEYSINSLOT", slot))
                .toList();
        SlotSet found = SlotSet.EMPTY;
        for (int database : asked.isEmpty() ? List.<Integer>of() : status.databases()) {
            List<RespValue> replies = control.askIn(status.node(), database, counts);
            found = IntStream.range(0, asked.size())
                    .filter(i -> replies.get(i).longValue() > 0)
                    .mapToObj(i -> SlotSet.of(asked.get(i)))
                    .reduce(found, SlotSet::union);
        }
        return found;
    }

    private static Optional<Status> find(List<Status> all, @Nullable NodeId id) {
        return all.stream()
                .filter(status -> Objects.equals(status.self().id(), id))
                .findFirst();
    }

    private void send(Status status, String subcommand, SlotSet slots) throws IOException {
        if (!slots.isEmpty()) {
            // An error means that gossip was faster. The next round sees the result.
            control.send(status.node(), List.of(Formation.slotCommand(subcommand, slots)));
        }
    }
}
