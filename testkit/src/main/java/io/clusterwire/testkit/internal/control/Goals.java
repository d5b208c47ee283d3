package io.clusterwire.testkit.internal.control;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.SlotEntry;
import io.clusterwire.nodes.reply.ReplyReader;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.internal.backend.Node;
import io.clusterwire.testkit.internal.backend.PermanentException;
import io.clusterwire.testkit.internal.backend.Poll;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The states that operations wait for. Each method returns the first thing that is missing. Create one for each wait. */
public final class Goals {
    private static final List<String> TROUBLE = List.of(ClusterNode.FAIL, ClusterNode.SUSPECTED, ClusterNode.NOADDR);

    private final Control control;
    /** A ping from before this time that has no reply yet shows a link that has not recovered. */
    private final long since = System.currentTimeMillis();
    /** The offset of each replication history when it was first seen: under load, a replica never has the current one. */
    private final Map<String, Long> offsets = new HashMap<>();

    public Goals(Control control) {
        this.control = control;
    }

    /** The members agree and serve. */
    public Optional<String> agreed() throws IOException {
        Survey survey = control.survey();
        return disagreement(survey).or(() -> notServing(survey));
    }

    /** The members agree, whether they serve or not. */
    Optional<String> informed() throws IOException {
        return disagreement(control.survey());
    }

    /** See {@link Control#settle}. */
    Optional<String> settled() throws IOException {
        return unsettled(control.survey());
    }

    /** Settled, and every absent node is known to have failed and has been replaced. */
    public Optional<String> stable() throws IOException {
        Survey survey = control.survey();
        for (NodeId id : survey.voters()) {
            if (survey.isAbsent(id)
                    && survey.repliesOnBus(id)
                    && survey.lines().filter(line -> line.id().equals(id)).allMatch(Goals::isHealthyOwner)) {
                throw new PermanentException(
                        control.cluster.find(id).orElseThrow()
                                + " is loading, and no election replaces a node that replies: call finishLoading() or failOver()");
            }
        }
        Optional<String> problem = unserved(survey).or(() -> unnoticed(survey));
        return problem.isPresent() ? problem : unsettled(survey);
    }

    private static boolean isHealthyOwner(ClusterNode line) {
        return line.slotCount() > 0 && !line.hasFlag(ClusterNode.FAIL);
    }

    /** Every absent node is known to have failed, and the given node has been replaced if an election can do that. */
    Optional<String> givenUp(Node node) throws IOException {
        Survey survey = control.survey();
        boolean isElectionDue = survey.hasMajority()
                && survey.replicasOf(node).stream()
                        .anyMatch(replica -> !replica.self().hasFlag(ClusterNode.NOFAILOVER)
                                && replica.view().node(node.id()).orElseThrow().slotCount() > 0);
        return unnoticed(survey).or(() -> Poll.unless(!isElectionDue, "no replica has replaced it"));
    }

    /** The replicas, unless they are paused, have what their primaries had at the start of the wait. */
    public Optional<String> replicated() throws IOException {
        return lagging(control.survey());
    }

    private Optional<String> unsettled(Survey survey) throws IOException {
        RedisRepairs.updateOwners(control, survey);
        Membership.reunite(control, survey);
        Optional<String> problem = disagreement(survey);
        if (problem.isPresent()) {
            return problem;
        }
        RedisRepairs.shortenChains(control, survey);
        problem = notServing(survey).filter(text -> unserved(survey).isEmpty()).or(() -> lagging(survey));
        return problem.isPresent() ? problem : unlisted(survey);
    }

    private Optional<String> disagreement(Survey survey) {
        Set<Long> epochs = new HashSet<>();
        for (Status subject : survey.members) {
            ClusterNode own = subject.self();
            if (own.slotCount() > 0 && !epochs.add(own.configEpoch())) {
                return Optional.of(subject.node() + " has the epoch of another primary");
            }
            if (subject.view().nodes().stream().anyMatch(line -> line.hasFlag(ClusterNode.HANDSHAKE))) {
                return Optional.of(subject.node() + " is meeting a node");
            }
            // A member that has missed a move learns of it from the new owner alone.
            SlotSet untold = subject.view().nodes().stream()
                    .filter(line -> survey.isAbsent(line.id()))
                    .map(ClusterNode::slots)
                    .reduce(SlotSet.EMPTY, SlotSet::union);
            for (Status observer : survey.members) {
                ClusterNode seen = observer.view().node(own.id()).orElse(null);
                if (seen == null) {
                    return Optional.of(observer.node() + " does not know " + subject.node());
                }
                if (subject.node().hasLeft(seen.port())) {
                    return Optional.of(observer.node() + " has the former port of " + subject.node());
                }
                if (!seen.isMyself() && !isHealthy(seen)) {
                    return Optional.of(observer.node() + " has no healthy link to " + subject.node());
                }
                if (!role(seen, seen.slots().minus(untold)).equals(role(own))) {
                    return Optional.of(observer.node() + " reports " + subject.node() + " as " + role(seen)
                            + " (expected: " + role(own) + ")");
                }
            }
        }
        return Optional.empty();
    }

    static boolean isTroubled(ClusterNode line) {
        return TROUBLE.stream().anyMatch(line::hasFlag);
    }

    private boolean isHealthy(ClusterNode line) {
        return !isTroubled(line)
                && line.linkState().equals(ClusterNode.CONNECTED)
                && line.pongReceived() > 0
                && (line.pingSent() == 0 || line.pingSent() > since);
    }

    static String role(ClusterNode line) {
        return role(line, line.slots());
    }

    private static String role(ClusterNode line, SlotSet slots) {
        if (!line.hasFlag(ClusterNode.MASTER)) {
            return "replica of " + line.primaryId();
        }
        return slots.isEmpty() ? "primary without slots" : "primary of " + slots + " in epoch " + line.configEpoch();
    }

    private static Optional<String> unserved(Survey survey) {
        SlotSet missing = survey.lines()
                .filter(line -> !survey.isAbsent(line.id()))
                .map(ClusterNode::slots)
                .reduce(SlotSet.EMPTY, SlotSet::union)
                .complement();
        return Poll.unless(missing.isEmpty(), "no reachable primary owns " + missing);
    }

    private static Optional<String> notServing(Survey survey) {
        return survey.members.stream()
                .filter(status -> !status.isServing())
                .findFirst()
                .map(status -> status.node() + " reports the cluster state fail")
                .or(() -> Poll.unless(!survey.members.isEmpty(), "no member is reachable"));
    }

    private static Optional<String> unnoticed(Survey survey) {
        // A suspicion becomes a failure through the reports of other primaries.
        boolean canAgree = survey.hasMajority() && survey.voters().size() > 1;
        return survey.lines()
                .filter(line -> survey.isAbsent(line.id()) && !survey.repliesOnBus(line.id()))
                .filter(line -> !isTroubled(line)
                        || (canAgree && line.hasFlag(ClusterNode.SUSPECTED) && !line.hasFlag(ClusterNode.NOADDR)))
                .findFirst()
                .map(line -> "not all members know that " + line.host() + ":" + line.port() + " has failed");
    }

    private Optional<String> lagging(Survey survey) {
        for (Status replica : survey.members) {
            Status primary = survey.member(replica.self().primaryId()).orElse(null);
            if (primary != null && !replica.node().isReplicationPaused()) {
                long wanted = offsets.computeIfAbsent(primary.field("master_replid"), history -> primary.offset());
                boolean isSending = primary.linkOf(replica.node())
                        .filter(link -> !link.contains("=online"))
                        .isPresent();
                if (!primary.isPrimary() || !replica.follows(primary) || replica.offset() < wanted || isSending) {
                    return Optional.of(replica.node() + " has not caught up with " + primary.node());
                }
            }
        }
        return Optional.empty();
    }

    /** Clients learn of a replica only when gossip has reported that it has data. Without writes, that takes a ping of its primary. */
    private Optional<String> unlisted(Survey survey) throws IOException {
        boolean pingsOften = control.cluster
                .backend
                .setup
                .value("repl-ping-(replica|slave)-period")
                .orElse("1")
                .equals("1");
        List<Status> replicas = survey.members.stream()
                .filter(status -> status.self().slotCount() > 0)
                .flatMap(primary -> survey.replicasOf(primary.node()).stream())
                .filter(replica -> survey.member(replica.self().primaryId()).isPresent())
                .filter(replica -> !replica.node().isReplicationPaused())
                .filter(replica -> pingsOften || replica.offset() > 0)
                .toList();
        for (Status observer : survey.members) {
            List<SlotEntry> entries = ReplyReader.SLOTS.read(control.ask(observer.node(), "CLUSTER", "SLOTS"));
            for (Status replica : replicas) {
                if (entries.stream()
                        .flatMap(entry -> entry.nodes().stream())
                        .noneMatch(listed -> Objects.equals(replica.self().id(), listed.id()))) {
                    return Optional.of("CLUSTER SLOTS of " + observer.node() + " lacks " + replica.node());
                }
            }
        }
        return Optional.empty();
    }
}
