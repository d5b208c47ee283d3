package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.dump.Observation;
import io.clusterwire.slot.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Orders the views of one node by their ping and pong times, which are all from that node's clock. */
public final class ViewTimes {
    private final Map<NodeId, Long> newest = new HashMap<>();

    public ViewTimes(Stream<Observation> observations) {
        observations
                .filter(each -> !each.isOutdated())
                .forEach(each -> author(each).ifPresent(id -> newest.merge(id, time(each), Math::max)));
    }

    /** Whether the node of this view has printed a newer one. False if the view has no times. */
    public boolean isSuperseded(Observation observation) {
        long time = time(observation);
        return time > 0 && time < author(observation).map(newest::get).orElse(0L);
    }

    private static Optional<NodeId> author(Observation observation) {
        return observation.dump().view().flatMap(ClusterView::myself).map(ClusterNode::id);
    }

    /** Leaves out the node's own line, which can keep an old time, also after a reset. */
    private static long time(Observation observation) {
        return observation
                .dump()
                .view()
                .map(view -> lastTime(view.nodes().stream().filter(node -> !node.isMyself())))
                .orElse(0L);
    }

    /** The time of the last ping or pong; 0 if there is none. */
    static long lastTime(Stream<ClusterNode> nodes) {
        return nodes.mapToLong(node -> Math.max(node.pingSent(), node.pongReceived()))
                .max()
                .orElse(0);
    }
}
