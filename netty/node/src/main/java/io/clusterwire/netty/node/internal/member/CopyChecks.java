package io.clusterwire.netty.node.internal.member;

import io.clusterwire.netty.node.internal.io.Lifetime;
import io.clusterwire.netty.node.internal.io.Network;
import io.clusterwire.netty.node.internal.io.NodeLog;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.slot.NodeId;
import io.netty.util.concurrent.Future;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes do not replicate with a {@code ReplicatingStore}, from what they say about themselves. It asks
 * the nodes of the shard, the primaries to which this replica could migrate, and the nodes on record.
 *
 * <ul>
 *   <li>A node with a working link to the primary of the shard replicates with the store.
 *   <li>A node that executes PSYNC does not, if the primary of the shard lacks PSYNC. Each replica finds that out by
 *       itself, because it needs the result when the primary is dead.
 * </ul>
 *
 * <p>A store can copy a server by means that the node does not see. So a store that shows no copy of such a primary
 * after three seconds is not put on record. It leaves that primary only if it has come there by the drain of its
 * shard, or if another replica could migrate away because of it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A probe does not fail.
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
    private static final long DOUBT_MILLIS = 1000;
    private static final long SETTLED_MILLIS = 10_000;
    /** Fewer are normal while a node stops, or while the password changes. */
    private static final int FAILURES_BEFORE_WARNING = 3;

    private static final class Peer {
        long askAt;
        Probe.@Nullable Answer answer;
        /** Whether its link has worked, or this node's link to it. */
        boolean isProven;
        /** The probes that have failed since the last answer. */
        int failures;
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

    private boolean hasRefusedPsync;
    private NodeId primary;
    private long primarySince = millis();
    /** Whether this node has come to its primary because a shard of stores has lost its last slot. */
    private boolean isDrained;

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
        primary = shardPrimary();
        if (store.replicates()) {
            Future<?> ticks = network.loop()
                    .scheduleWithFixedDelay(
                            () -> lifetime.guarded(this::tick), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
            lifetime.onEnd(save -> ticks.cancel(false));
            member.onRoleChanged(() -> lifetime.later(this::tick));
        }
    }

    /** The store has accepted or refused the PSYNC of a client, which has given this as its address. */
    public void handshakeEnded(String ip, int port, boolean isAccepted) {
        hasRefusedPsync = !isAccepted;
        member.state().view().nodes().stream()
                .filter(node -> !node.isMyself() && ip.equals(node.host()))
                .filter(node -> node.port() == port || node.tlsPort() == port)
                .forEach(node -> member.copiedBy(node.id(), isAccepted));
    }

    private static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private NodeId shardPrimary() {
        return Objects.requireNonNullElse(
                member.state().primary(), member.state().id());
    }

    private void tick() {
        if (declared == Psync.DECLARED && !member.hasEmptyReplicas()) {
            return;
        }
        ClusterView view = member.state().view();
        if (!Objects.equals(shardPrimary(), primary)) {
            isDrained = hasStoreLostSlots(view);
            primary = shardPrimary();
            primarySince = millis();
            peers.clear();
        }
        boolean mayMigrate = hasSibling(view);
        for (ClusterNode node : view.nodes()) {
            boolean matters = isInShard(node) || (mayMigrate && isOrphan(node, view));
            if (node.isMyself()
                    || node.host() == null
                    || node.port() == 0
                    || (!matters && member.isCopiedBy(node.id()))) {
                peers.remove(node.id());
            } else if (isAtItsAddress(node) || isNewPrimary(node)) {
                askIfDue(node, matters);
            }
        }
        peers.keySet().removeIf(id -> view.node(id).isEmpty());
    }

    /** Whether the former primary, which {@link #primary} still names, is a store and has lost its slots. */
    private boolean hasStoreLostSlots(ClusterView view) {
        if (primary.equals(member.state().id())) {
            return member.hadSlots();
        }
        Peer peer = peers.get(primary);
        boolean isServer = peer != null && peer.answer != null && peer.answer.hasPsync();
        return !isServer
                && view.node(primary).filter(node -> node.slotCount() == 0).isPresent();
    }

    private boolean hasSibling(ClusterView view) {
        return !member.isPrimary() && view.replicasOf(shardPrimary()).size() > 1;
    }

    /** A probe sends the password, and another program may have the address of a node that is down. */
    private static boolean isAtItsAddress(ClusterNode node) {
        return node.linkState().equals(ClusterNode.CONNECTED) && node.pingSent() == 0;
    }

    /** It is asked while the store begins to copy it, because it can die at any time after that. */
    private boolean isNewPrimary(ClusterNode node) {
        return Objects.equals(node.id(), primary) && !peers.containsKey(primary);
    }

    private boolean isInShard(ClusterNode node) {
        return Objects.equals(node.id(), primary) || Objects.equals(node.primaryId(), primary);
    }

    private static boolean isOrphan(ClusterNode node, ClusterView view) {
        return node.slotCount() > 0
                && view.replicasOf(node.id()).stream().allMatch(replica -> replica.hasFlag(ClusterNode.FAIL));
    }

    private void askIfDue(ClusterNode node, boolean matters) {
        Peer peer = peers.get(node.id());
        if (peer != null && millis() < peer.askAt) {
            return;
        }
        Peer asked = peers.computeIfAbsent(node.id(), id -> new Peer());
        asked.askAt = Long.MAX_VALUE;
        boolean isAfterTrial = millis() - primarySince >= TRIAL_MILLIS;
        Probe.ask(network, node, password.get(), reason -> countFailure(node, asked, reason))
                .thenAccept(answer -> lifetime.later(() -> {
                    if (answer != null && peers.get(node.id()) == asked && Objects.equals(shardPrimary(), primary)) {
                        asked.answer = answer;
                        asked.failures = 0;
                        judge(node, asked, answer, isAfterTrial);
                    }
                    boolean isInDoubt = isInShard(node) ? !asked.isProven : matters && member.isCopiedBy(node.id());
                    asked.askAt = millis() + (isInDoubt ? DOUBT_MILLIS : SETTLED_MILLIS);
                    if (isInDoubt && !isAfterTrial) {
                        asked.askAt = Math.min(asked.askAt, primarySince + TRIAL_MILLIS);
                    }
                }));
    }

    private void countFailure(ClusterNode node, Peer peer, String reason) {
        if (isInShard(node) && ++peer.failures == FAILURES_BEFORE_WARNING) {
            log.line(
                    Level.WARNING,
                    "cannot check whether node " + node.id() + " at " + node.host() + ":" + node.port()
                            + " replicates with this store, so a replica without keys could be elected."
                            + " Its client port must accept this node's masterauth for the default user, and permit"
                            + " CLUSTER MYID, COMMAND INFO, INFO and PING. Cause: " + reason);
        }
    }

    private void judge(ClusterNode node, Peer peer, Probe.Answer answer, boolean isAfterTrial) {
        ClusterView view = member.state().view();
        if (Objects.equals(node.id(), primary)) {
            Data.Progress progress = store.progress();
            peer.isProven |= !answer.hasPsync() || (progress != null && Objects.equals(node.id(), progress.source()));
            List<ClusterNode> others =
                    view.nodes().stream().filter(other -> !other.isMyself()).toList();
            if (peer.isProven || answer.hasReplicaBesides(others)) {
                member.copiedBy(node.id(), true);
            } else if (isAfterTrial && declared != Psync.DECLARED && !store.isLoading() && mustLeave(view)) {
                member.call(core -> {
                    core.copiedBy(node.id(), false); // The core leaves that primary.
                    core.copiedBy(node.id(), true);
                    return true;
                });
            }
        } else if (isInShard(node) && answer.follows(view.node(shardPrimary()).orElseThrow())) {
            peer.isProven = true;
            member.copiedBy(node.id(), true);
        } else if (answer.hasPsync() && !peer.isProven && shardLacksPsync()) {
            member.copiedBy(node.id(), false);
        } else if (!isInShard(node) && (!answer.hasPsync() || declared == Psync.DECLARED)) {
            member.copiedBy(node.id(), true); // One of the two nodes runs another program by now.
        }
    }

    private boolean mustLeave(ClusterView view) {
        return isDrained || (hasSibling(view) && view.nodes().stream().anyMatch(node -> isOrphan(node, view)));
    }

    private boolean shardLacksPsync() {
        if (member.isPrimary()) {
            return declared == Psync.LACKING || (declared == Psync.UNKNOWN && hasRefusedPsync);
        }
        Peer peer = peers.get(primary);
        return declared != Psync.DECLARED && peer != null && peer.answer != null && !peer.answer.hasPsync();
    }
}
