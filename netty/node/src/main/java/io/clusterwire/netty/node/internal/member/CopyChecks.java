package io.clusterwire.netty.node.internal.member;

import io.clusterwire.netty.node.internal.io.Lifetime;
import io.clusterwire.netty.node.internal.io.Network;
import io.clusterwire.netty.node.internal.io.NodeLog;
import io.clusterwire.netty.node.internal.member.Probe.Kind;
import io.clusterwire.node.NodeCore;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.slot.NodeId;
import io.netty.util.concurrent.Future;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Applies one rule: a node that uses PSYNC and a store that lacks it do not replicate with each other, unless a copy
 * shows otherwise. So such a replica is put on record, and a store follows such a primary only by CLUSTER REPLICATE.
 *
 * <p>A primary sees the handshakes that it refuses, and its replicas read its record. Each node also asks the others of
 * its shard itself, because the primary can die first. Only the node's own primary gets the password.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The callbacks handle failures.
public final class CopyChecks {
    /** What is known about PSYNC at the store of this node. */
    public enum Psync {
        DECLARED,
        /** The store declares no commands. */
        UNKNOWN,
        LACKING
    }

    /** Less than the five seconds after which a real replica of the same primary would migrate away. */
    private static final long TRIAL_MILLIS = 3000;

    private static final long TICK_MILLIS = 250;
    private static final long FIRST_BACKOFF_MILLIS = 1000;
    private static final long MAX_BACKOFF_MILLIS = 32_000;
    /** Fewer are normal while a node stops. */
    private static final int FAILURES_BEFORE_WARNING = 3;

    private static final class Peer {
        long askAt = Long.MIN_VALUE;
        long backoff = FIRST_BACKOFF_MILLIS;
        int failures;
        long offset;
        Kind kind = Kind.UNKNOWN;
        List<String> info = List.of();
        /** Whether its replication link has worked, or its handshake was refused; null if neither was seen. */
        @Nullable
        Boolean isLinked;
    }

    private final Member member;
    private final Data store;
    private final Network network;
    private final Lifetime lifetime;
    private final Supplier<byte[]> password;
    private final Psync declared;
    private final NodeLog log;
    /** Those that are asked. Cleared when the shard gets another primary. */
    private final Map<NodeId, Peer> peers = new HashMap<>();

    private final EmptyReplicas record;
    /** How the last handshake has ended; null before the first. */
    private @Nullable Boolean acceptsPsync;
    /** Whether this primary has refused a handshake that matches none of its replicas. */
    private boolean hasUnmatchedRefusal;

    private NodeId primary;
    private long trialEnd = millis() + TRIAL_MILLIS;
    private Set<NodeId> avoided = Set.of();

    public CopyChecks(
            Member member,
            Data store,
            Psync declared,
            Network network,
            Lifetime lifetime,
            Supplier<byte[]> password,
            NodeLog log) {
        this.member = member;
        this.store = store;
        this.declared = declared;
        this.network = network;
        this.lifetime = lifetime;
        this.password = password;
        this.log = log;
        record = member.emptyReplicas();
        primary = shardPrimary();
        if (store.replicates()) {
            Future<?> ticks = network.loop()
                    .scheduleWithFixedDelay(
                            () -> lifetime.guarded(this::tick), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
            lifetime.onEnd(save -> ticks.cancel(false));
            member.onRoleChanged(() -> lifetime.later(this::tick));
        }
    }

    /** The store has accepted or refused the PSYNC of a client. */
    public void handshakeEnded(Predicate<ClusterNode> isSender, boolean isAccepted) {
        acceptsPsync = isAccepted;
        List<ClusterNode> senders = member
                .state()
                .view()
                .replicasOf(member.state().id())
                .stream()
                .filter(isSender)
                .toList();
        senders.forEach(sender -> peer(sender.id()).isLinked = isAccepted);
        hasUnmatchedRefusal = !isAccepted && senders.isEmpty() && member.isPrimary();
        lifetime.guarded(this::tick);
    }

    /** Adds what the replicas of this node read to the fields of INFO replication. */
    public void addInfo(Map<String, Object> fields) {
        if (store.replicates() && declared != Psync.DECLARED && member.isPrimary()) {
            fields.put("accepts_psync", Objects.equals(acceptsPsync, true) ? 1 : 0);
            fields.put(
                    "empty_replicas",
                    record.ids().stream().map(NodeId::toString).collect(Collectors.joining(",")));
        }
    }

    private static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private NodeId shardPrimary() {
        return Objects.requireNonNullElse(
                member.state().primary(), member.state().id());
    }

    private Peer peer(NodeId id) {
        return peers.computeIfAbsent(id, same -> new Peer());
    }

    private void tick() {
        if (declared != Psync.DECLARED) {
            member.call(this::check);
        } else {
            record.ids().forEach(id -> record.report(id, true));
            record.trial(null);
        }
    }

    private boolean check(NodeCore core) {
        followPrimary();
        ClusterView view = core.state().view();
        // After a failover, the kind of the primary is unknown, and the core would migrate without a further delay.
        Set<NodeId> orphans =
                new HashSet<>(primaryKind() != Kind.SERVER ? core.state().migrationCandidates() : Set.of());
        for (ClusterNode node : view.nodes()) {
            boolean isReplica = Objects.equals(node.primaryId(), primary);
            if (node.isMyself() || !(isReplica || primary.equals(node.id()) || orphans.contains(node.id()))) {
                peers.remove(node.id());
                continue;
            }
            Peer known = peers.get(node.id());
            boolean hasNews = known == null || (!record.canCopy(node.id()) && known.offset != node.replicationOffset());
            peer(node.id()).offset = node.replicationOffset();
            if (isReplica && hasNews) {
                peer(primary).askAt = millis();
                peer(primary).backoff = FIRST_BACKOFF_MILLIS;
            }
            askIfDue(node, peer(node.id()));
            if (isReplica) {
                record.report(node.id(), canCopy(node, peer(node.id()), view));
                if (member.isPrimary() && record.canCopy(node.id()) && node.replicationOffset() != store.offset()) {
                    core.pingReplicas(Member.now()); // INFO and ROLE report the offsets of the replies.
                }
            }
        }
        orphans.removeIf(id -> peer(id).kind == Kind.STORE);
        if (!orphans.equals(avoided)) {
            avoided = orphans;
            core.avoidMigrationTo(orphans);
        }
        peers.keySet().removeIf(id -> view.node(id).isEmpty());
        for (NodeId id : record.ids()) {
            if (view.node(id).filter(node -> staysOnRecord(node, view)).isEmpty()) {
                record.report(id, true);
            }
        }
        return true;
    }

    /** An empty replica that was elected has left the shard, but still explains why this node keeps keys. */
    private boolean staysOnRecord(ClusterNode node, ClusterView view) {
        String shard = view.myself().orElseThrow().aux().get("shard-id");
        return Objects.equals(node.primaryId(), primary)
                || (shard != null && shard.equals(node.aux().get("shard-id")))
                || !member.state().keptSlots().isEmpty();
    }

    /** A store that was with a server by a command or with a copy follows the next server without a trial. */
    private void followPrimary() {
        boolean isOnTrial = record.hasTrial();
        if (!primary.equals(shardPrimary())) {
            isOnTrial |= peer(primary).kind != Kind.SERVER;
            primary = shardPrimary();
            trialEnd = millis() + TRIAL_MILLIS;
            peers.clear();
            hasUnmatchedRefusal = false;
        }
        Data.Progress progress = store.progress();
        boolean isSettled = member.isPrimary()
                || member.state().isReplicaByCommand()
                || peer(primary).kind == Kind.STORE
                || (progress != null && Objects.equals(primary, progress.source()));
        record.trial(isOnTrial && !isSettled ? primary : null);
    }

    private Kind primaryKind() {
        if (!member.isPrimary()) {
            return peer(primary).info.contains("accepts_psync:1") ? Kind.SERVER : peer(primary).kind;
        }
        return declared == Psync.LACKING || Objects.equals(acceptsPsync, false) ? Kind.STORE : Kind.UNKNOWN;
    }

    private boolean canCopy(ClusterNode replica, Peer peer, ClusterView view) {
        ClusterNode self = view.myself().orElseThrow();
        boolean wasAsked = peer.failures > 0 || !peer.info.isEmpty();
        return new CopyEvidence(primaryKind(), peer(primary).info, hasUnmatchedRefusal, self, store.offset())
                .canCopy(replica, peer.kind, peer.isLinked, wasAsked, record.canCopy(replica.id()));
    }

    private void askIfDue(ClusterNode node, Peer peer) {
        if (millis() < peer.askAt || node.host() == null || node.port() == 0) {
            return;
        }
        boolean isPrimary = primary.equals(node.id());
        // Another program may have the address of a node that is down. A new primary can die before its next pong.
        boolean isThere = repliesOnBus(node) || (isPrimary && peer.info.isEmpty() && peer.failures == 0);
        if (!isThere) {
            return;
        }
        peer.askAt = Long.MAX_VALUE;
        boolean isAfterTrial = millis() >= trialEnd;
        Probe.ask(network, node, isPrimary ? password.get() : new byte[0])
                .whenComplete((answer, failure) -> lifetime.later(() -> {
                    peer.askAt =
                            Math.min(millis() + peer.backoff, isPrimary && !isAfterTrial ? trialEnd : Long.MAX_VALUE);
                    peer.backoff = Math.min(2 * peer.backoff, MAX_BACKOFF_MILLIS);
                    if (failure == null) {
                        answered(peer, answer, isAfterTrial);
                    } else if (++peer.failures == FAILURES_BEFORE_WARNING && peer.kind == Kind.UNKNOWN) {
                        log.line(
                                Level.WARNING,
                                "cannot check whether node " + node.id() + " at " + node.host() + ":" + node.port()
                                        + " replicates with this store, so a replica without keys could be elected."
                                        + " Its client port must be reachable. Cause: " + failure.getMessage());
                    }
                }));
    }

    /** As at the servers, the link state is "connected" during an attempt to connect. Such a link does not read yet. */
    private boolean repliesOnBus(ClusterNode node) {
        return node.pingSent() == 0
                && member.state().links().stream()
                        .anyMatch(link -> link.node().equals(node.id())
                                && link.direction().equals("to")
                                && link.events().contains("r"));
    }

    private void answered(Peer peer, Probe.Answer answer, boolean isAfterTrial) {
        peer.kind = answer.kind() == Kind.UNKNOWN ? peer.kind : answer.kind();
        peer.info = answer.info();
        if (peer.info.contains("master_link_status:up")) {
            peer.isLinked = true;
        }
        tick();
        if (isAfterTrial
                && peer == peers.get(primary)
                && record.hasTrial()
                && !answer.isBusy()
                && !store.isLoading()
                && !answer.lists(member.state().view().myself().orElseThrow())) {
            member.call(core -> {
                core.copiedBy(primary, false); // The core leaves that primary.
                core.copiedBy(primary, true);
                return true;
            });
        }
    }
}
