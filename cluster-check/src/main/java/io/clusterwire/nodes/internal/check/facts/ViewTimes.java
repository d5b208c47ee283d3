package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.Observation;
import io.clusterwire.slot.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Orders the views of one node by their ping and pong times, which are all from that node's clock. */
public final class ViewTimes {
    private record Dated(Dump dump, ClusterView view, long time) {}

    private final Map<NodeId, Dated> newest = new HashMap<>();

    public ViewTimes(Stream<Observation> observations) {
        observations
                .filter(each -> !each.isOutdated())
                .map(Observation::dump)
                .forEach(dump -> dump.view().ifPresent(view -> add(dump, view)));
    }

    private void add(Dump dump, ClusterView view) {
        Dated dated = new Dated(dump, view, lastTime(timedPeers(view)));
        view.myself()
                .ifPresent(node -> newest.merge(node.id(), dated, (one, next) -> one.time > next.time ? one : next));
    }

    /**
     * Whether the node of this view has printed a newer one. False if the view has no times, and if the newer one shows
     * no change but may only hide the replicas.
     */
    public boolean isSuperseded(Observation observation) {
        ClusterView view = observation.dump().view().orElse(null);
        return view != null
                && newerThan(view)
                        .filter(newer -> !mayHideReplicas(newer.dump, view) || showsChange(newer.view, view))
                        .isPresent();
    }

    /** Whether the node's newest view has a line that this view lacks, or that shows a change. */
    boolean isContradicted(ClusterView view) {
        return newerThan(view).filter(newer -> showsChange(newer.view, view)).isPresent();
    }

    /**
     * Whether a listing has no replica, and lacks one that an earlier view of its node has. The output of
     * {@code grep master} looks whole, unless CLUSTER INFO counts the members.
     */
    private static boolean mayHideReplicas(Dump dump, ClusterView earlier) {
        ClusterView view = dump.view().orElseThrow();
        ClusterInfo info = dump.context().info();
        return (info == null || info.number("cluster_known_nodes").isEmpty())
                && view.nodes().stream().noneMatch(ViewTimes::isReplica)
                && earlier.nodes().stream()
                        .anyMatch(
                                node -> isReplica(node) && view.node(node.id()).isEmpty());
    }

    private static boolean isReplica(ClusterNode node) {
        return node.role() == NodeRole.REPLICA;
    }

    private static boolean showsChange(ClusterView newer, ClusterView older) {
        return newer.nodes().stream()
                .anyMatch(now -> older.node(now.id())
                        .filter(before -> stateOf(before).equals(stateOf(now)))
                        .isEmpty());
    }

    private static List<Object> stateOf(ClusterNode node) {
        return List.of(
                node.host() + ":" + node.port(),
                node.flags(),
                Optional.ofNullable(node.primaryId()),
                node.configEpoch(),
                node.linkState(),
                node.slots(),
                node.migrating(),
                node.importing());
    }

    private Optional<Dated> newerThan(ClusterView view) {
        Dated other = view.myself().map(node -> newest.get(node.id())).orElse(null);
        long time = lastTime(timedPeers(view));
        if (other == null || time == 0 || time >= other.time) {
            return Optional.empty();
        }
        // CLUSTER FORGET can remove the peer with the last pong, so only the remaining peers show which view is older.
        boolean mayFollowForget = timedPeers(view)
                .allMatch(peer -> other.view
                        .node(peer.id())
                        .filter(line -> lastTime(line) <= time)
                        .isPresent());
        return mayFollowForget ? Optional.empty() : Optional.of(other);
    }

    /** Leaves out the node's own line, which can keep an old time, also after a reset. */
    private static Stream<ClusterNode> timedPeers(ClusterView view) {
        return view.nodes().stream().filter(node -> !node.isMyself() && lastTime(node) > 0);
    }

    /** The time of the last ping or pong; 0 if there is none. */
    static long lastTime(Stream<ClusterNode> nodes) {
        return nodes.mapToLong(ViewTimes::lastTime).max().orElse(0);
    }

    private static long lastTime(ClusterNode node) {
        return Math.max(node.pingSent(), node.pongReceived());
    }
}
