package io.clusterwire.nodes.internal.check.rules;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.nodes.internal.AuxFields;
import io.clusterwire.nodes.internal.check.facts.Findings;
import io.clusterwire.nodes.internal.check.facts.NodeCli;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds hosts and zones whose loss the cluster would not survive. One view gives the shards; all views give the places of the nodes. */
public final class PlacementCheck {
    /** Fewer voters, or fewer places, cannot be arranged so that a majority survives each loss. */
    public static final int FEWEST_FOR_MAJORITY = 3;

    /** The hosts, or the zones, of the nodes. A node whose place is unknown shares it with no other. */
    public static final class Places {
        private final Map<NodeId, String> names = new HashMap<>();
        private int count;

        @Nullable
        public String of(ClusterNode node) {
            return names.get(node.id());
        }

        /** The number of places; nodes without a known one count as one more. */
        public int count() {
            return count;
        }

        /** The place of all these nodes, if the cluster has others too. */
        @Nullable
        public String shared(List<ClusterNode> nodes) {
            String place = of(nodes.get(0));
            return count > 1 && place != null && nodes.stream().allMatch(node -> place.equals(of(node))) ? place : null;
        }
    }

    public final ViewFacts facts;
    public final Places hosts = new Places();
    public final Places zones = new Places();
    /** Each healthy primary with slots, followed by its healthy replicas. */
    public final List<List<ClusterNode>> shards = new ArrayList<>();

    private PlacementCheck(
            ViewFacts facts, List<ViewFacts> views, Map<String, String> given, ReplicationCheck replication) {
        this.facts = facts;
        views.forEach(view -> locate(view, given));
        List<ClusterNode> members = facts.view.nodes().stream()
                .filter(node -> hosts.of(node) != null && !node.hasFlag(ClusterNode.HANDSHAKE))
                .toList();
        for (Places places : List.of(hosts, zones)) {
            places.count = (int) members.stream().map(places::of).distinct().count();
        }
        for (ClusterNode primary :
                facts.voters().stream().filter(ViewFacts::isHealthy).toList()) {
            Stream<ClusterNode> replicas = facts.replicasOf(primary.id()).stream()
                    .filter(node -> ViewFacts.isHealthy(node) && !replication.isUnsynced(node.id()))
                    .sorted(Comparator.comparing(ClusterNode::id));
            shards.add(Stream.concat(Stream.of(primary), replicas).toList());
        }
    }

    /** The check for the best of the views; null if none shows all shards. */
    public static @Nullable PlacementCheck of(
            List<ViewFacts> views, Map<String, String> zones, ReplicationCheck replication) {
        return views.stream()
                .filter(facts -> facts.hasOwners()
                        && !facts.mayOmitMembers
                        && !facts.dump.lacksParts()
                        && (ViewFacts.showsReplicas(facts.format()) || facts.format() == TopologyFormat.SLOTS))
                .sorted(Comparator.comparing((ViewFacts facts) -> !ViewFacts.isNodesText(facts.format()))
                        .thenComparing(facts -> facts.format() == TopologyFormat.SLOTS)
                        .thenComparing(facts -> -facts.quorum.reachable.size()))
                .filter(facts ->
                        facts.view.nodes().stream().map(ClusterNode::id).allMatch(new HashSet<>()::add))
                .findFirst()
                .map(facts -> new PlacementCheck(facts, views, zones, replication))
                .orElse(null);
    }

    private void locate(ViewFacts view, Map<String, String> given) {
        // A node that was queried on its own machine can be listed with a loopback address.
        boolean remote = view.view.nodes().stream()
                .map(ClusterNode::host)
                .anyMatch(host -> host != null && !NodeCli.isLoopback(host));
        for (ClusterNode node : view.view.nodes()) {
            String hostname = node.hostname();
            String host = node.host() != null ? node.host() : hostname;
            if (host != null && !(remote && view.isQueried(node) && NodeCli.isLoopback(host))) {
                hosts.names.putIfAbsent(node.id(), host.equals("localhost") ? "127.0.0.1" : host);
            }
            String zone =
                    host == null ? null : given.get(given.containsKey(host) || hostname == null ? host : hostname);
            String shown = node.aux().getOrDefault(AuxFields.AVAILABILITY_ZONE, "");
            if (zone != null) {
                zones.names.put(node.id(), zone);
            } else if (!shown.isEmpty()) {
                zones.names.putIfAbsent(node.id(), shown);
            }
        }
    }

    public void run(Findings findings) {
        checkShards(hosts, Finding.SHARD_ON_ONE_HOST, "on host ", findings);
        checkShards(zones, Finding.SHARD_IN_ONE_ZONE, "in zone ", findings);
        if (facts.quorum.voters() >= FEWEST_FOR_MAJORITY
                && shards.size() >= facts.quorum.needed()
                && facts.missingSlots().isEmpty()) {
            checkQuorum(hosts, Finding.QUORUM_ON_ONE_HOST, "host ", findings);
            checkQuorum(zones, Finding.QUORUM_IN_ONE_ZONE, "zone ", findings);
        }
    }

    private void checkShards(Places places, String code, String where, Findings findings) {
        for (List<ClusterNode> shard : shards) {
            String place = places.shared(shard);
            if (place != null && shard.size() > 1) {
                String message = Findings.subject(shard.get(0)) + " and "
                        + (shard.size() == 2 ? "its only healthy replica" : "all its healthy replicas") + " are "
                        + where + place + ".";
                findings.add(
                        Severity.WARNING,
                        code,
                        shard.stream().map(ClusterNode::id).toList(),
                        shard.get(0).slots(),
                        message,
                        Map.of(Finding.DETAIL_PLACE, place));
            }
        }
    }

    private void checkQuorum(Places places, String code, String kind, Findings findings) {
        Map<String, Set<NodeId>> voters = new TreeMap<>();
        for (List<ClusterNode> shard : shards) {
            String place = places.of(shard.get(0));
            if (place != null && places.count > 1) {
                voters.computeIfAbsent(place, key -> new TreeSet<>())
                        .add(shard.get(0).id());
            }
        }
        Severity severity = places.count >= FEWEST_FOR_MAJORITY ? Severity.WARNING : Severity.INFO;
        voters.forEach((place, there) -> {
            int left = shards.size() - there.size();
            if (left < facts.quorum.needed() && there.size() > 1) { // For one, quorum-at-risk says it.
                String message = "The loss of " + kind + place + " would leave " + left + " of " + facts.quorum.voters()
                        + " primaries with slots, and " + facts.quorum.needed() + " are needed.";
                findings.add(severity, code, there, SlotSet.EMPTY, message, Map.of(Finding.DETAIL_PLACE, place));
            }
        });
    }
}
