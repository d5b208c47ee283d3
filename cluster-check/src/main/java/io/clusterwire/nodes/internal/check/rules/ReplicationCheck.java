package io.clusterwire.nodes.internal.check.rules;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.Observation;
import io.clusterwire.nodes.internal.check.facts.Copies;
import io.clusterwire.nodes.internal.check.facts.Details;
import io.clusterwire.nodes.internal.check.facts.Findings;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds replicas that may lack writes, from INFO replication or ROLE of either side, DBSIZE and CLUSTER SHARDS. */
public final class ReplicationCheck {
    private static final Pattern REPLICA = Pattern.compile("ip=([^,]*+),port=([0-9]++),state=([a-z_]++)");
    private static final Pattern OFFSET = Pattern.compile("[0-9]{1,18}");

    private final Map<NodeId, ClusterNode> members = new HashMap<>();
    private final Map<String, ClusterNode> byAddress = new HashMap<>();
    private final Map<NodeId, Long> keys = new HashMap<>();
    private final Map<NodeId, Map<String, String>> replies = new HashMap<>();
    private final Map<NodeId, Observation> observations = new HashMap<>();
    /** The primaries by their replication ids. */
    private final Map<String, NodeId> writers = new HashMap<>();

    private final Set<NodeId> unsynced = new HashSet<>();
    /** The replicas without a link that have keys, although their primaries have none, or lack some of their writes. */
    private final Set<NodeId> onlyCopies = new TreeSet<>();
    /** One of these replicas for each primary. */
    private final Map<NodeId, NodeId> onlyCopyByPrimary = new HashMap<>();

    public ReplicationCheck(List<ViewFacts> views) {
        for (ViewFacts facts : views) {
            for (ClusterNode node : facts.view.nodes()) {
                if (members.putIfAbsent(node.id(), node) == null) {
                    byAddress.put(node.host() + ":" + node.portOrTlsPort(), node);
                    if (node.hostname() != null) {
                        byAddress.put(node.hostname() + ":" + node.portOrTlsPort(), node);
                    }
                }
            }
        }
        for (ViewFacts facts : views) {
            ClusterNode node = queried(facts);
            if (node != null) {
                facts.observation.keys().ifPresent(count -> {
                    keys.put(node.id(), count);
                    observations.put(node.id(), facts.observation);
                });
                if (!facts.observation.replication().isEmpty()) {
                    replies.put(node.id(), facts.observation.replication());
                }
                String stream = facts.observation.replication().get("master_replid");
                if (stream != null && node.role() == NodeRole.PRIMARY) {
                    writers.put(stream, node.id());
                }
            }
        }
        for (ViewFacts facts : views) {
            ClusterNode node = queried(facts);
            NodeId primary = node == null ? null : ViewFacts.primaryId(node);
            if (node != null && primary != null && isLinkDown(facts) && hasLostKeysOf(primary, node, facts)) {
                onlyCopies.add(node.id());
                onlyCopyByPrimary.putIfAbsent(primary, node.id());
            }
        }
    }

    private static boolean isLinkDown(ViewFacts facts) {
        return !"up".equals(facts.observation.replication().getOrDefault("master_link_status", "up"));
    }

    private boolean hasLostKeysOf(NodeId primary, ClusterNode replica, ViewFacts facts) {
        Observation loaded = observations.get(primary);
        boolean outdated = loaded != null
                && (Copies.isNewer(facts.observation, loaded) || Copies.hasLoadedFewerKeys(loaded, facts.observation));
        return (isEmpty(primary) || outdated)
                && keys.getOrDefault(replica.id(), 0L) > 0
                && !hasRunningSource(replica, primary, facts)
                && !hasLoadedAllWrites(primary, replica.id());
    }

    /**
     * Whether the keys came from a primary that has not restarted since. If that is the replica's own, they were
     * deleted, have expired or have migrated. Otherwise they are those of its former shard. A primary also changes its
     * replication id after {@code repl-backlog-ttl} without a replica, which looks like a restart.
     */
    private boolean hasRunningSource(ClusterNode replica, NodeId primary, ViewFacts facts) {
        NodeId source = writers.get(field(replica, "master_replid"));
        return source != null
                && (source.equals(primary)
                        || facts.view.node(source).stream().anyMatch(owner -> owner.slotRangeCount() > 0));
    }

    /** A primary drops expired keys when it loads its data, whereas a replica still counts them. */
    private boolean hasLoadedAllWrites(NodeId primary, NodeId replica) {
        Map<String, String> loaded = replies.getOrDefault(primary, Map.of());
        Map<String, String> copy = replies.getOrDefault(replica, Map.of());
        String history = copy.get("master_replid");
        String received = copy.getOrDefault("master_repl_offset", "");
        String firstNew = loaded.getOrDefault("second_repl_offset", "");
        return history != null
                && history.equals(loaded.get("master_replid2"))
                && OFFSET.matcher(received).matches()
                && OFFSET.matcher(firstNew).matches()
                && Long.parseLong(received) < Long.parseLong(firstNew);
    }

    private @Nullable ClusterNode queried(ViewFacts facts) {
        Endpoint address = facts.dump.context().queried();
        return facts.view
                .myself()
                .orElse(address == null ? null : byAddress.get(address.host() + ":" + address.port()));
    }

    public void run(ViewFacts facts, Findings findings) {
        Map<String, String> info = facts.observation.replication();
        ClusterNode node = queried(facts);
        ClusterNode primary = node == null ? null : members.get(ViewFacts.primaryId(node));
        if (isLinkDown(facts)) {
            report(node, reason(info, primary), findings);
        } else if (node != null && primary != null && lacksAllKeys(node, primary)) {
            report(node, "its primary has " + keys.get(primary.id()) + " keys", findings);
        }
        for (String value : info.values()) {
            Matcher line = REPLICA.matcher(value);
            if (line.lookingAt() && !line.group(3).equals("online")) {
                ClusterNode replica = byAddress.get(line.group(1) + ":" + line.group(2));
                if (replica == null || !replies.containsKey(replica.id())) {
                    report(replica, "its primary reports the state " + line.group(3), findings);
                }
            }
        }
        if (facts.dump.content() instanceof Dump.Shards shards) {
            shards.shards().stream()
                    .flatMap(shard -> shard.nodes().stream())
                    .filter(each -> each.role() == NodeRole.REPLICA
                            && each.health().equals("loading")
                            && !replies.containsKey(each.id()))
                    .forEach(each ->
                            report(members.get(each.id()), "it is loading, or has received nothing yet", findings));
        }
    }

    /** Two nodes are counted at different times, so their counts can differ while one follows the other's stream. */
    private boolean lacksAllKeys(ClusterNode replica, ClusterNode primary) {
        String stream = field(replica, "master_replid");
        boolean follows = !stream.isEmpty() && stream.equals(field(primary, "master_replid"));
        return !follows && isEmpty(replica.id()) && keys.getOrDefault(primary.id(), 0L) > 0;
    }

    private static String reason(Map<String, String> info, @Nullable ClusterNode primary) {
        if ("1".equals(info.get("master_sync_in_progress"))) {
            return "it is still copying the data of its primary";
        }
        String host = info.get("master_host");
        String seconds = info.get("master_link_down_since_seconds");
        String since = "-1".equals(seconds) ? " has never been up" : " has been down for " + seconds + " s";
        boolean elsewhere = host != null
                && primary != null
                && primary.host() != null
                && !host.equals(primary.host())
                && !host.equals(primary.hostname());
        return "its link to " + (host == null ? "its primary" : host + ":" + info.getOrDefault("master_port", "?"))
                + (seconds == null ? " is down" : since)
                + (elsewhere && primary != null
                        ? ", and its primary is at another address, " + Findings.name(primary)
                        : "");
    }

    private void report(@Nullable ClusterNode replica, String reason, Findings findings) {
        if (replica != null && !unsynced.add(replica.id())) {
            return;
        }
        String state = replica != null && isEmpty(replica.id()) ? "has no keys" : "may lack writes";
        Map<String, @Nullable Object> details = new HashMap<>();
        if (replica != null && onlyCopies.contains(replica.id())) {
            long count = keys.getOrDefault(replica.id(), 0L);
            state = "has " + count + (count == 1 ? " key" : " keys") + ", but its primary " + lossOfPrimary(replica);
            details.put(Details.ONLY_COPY, count);
        } else {
            onlyCopy().ifPresent(id -> details.put(Details.WITHHELD_FOR, id));
        }
        findings.add(
                Severity.WARNING,
                Finding.REPLICA_NOT_SYNCED,
                replica == null ? List.of() : List.of(replica.id()),
                SlotSet.EMPTY,
                (replica == null ? "A replica" : "Replica " + Findings.name(replica)) + " " + state + ": " + reason
                        + ".",
                details);
    }

    private String lossOfPrimary(ClusterNode replica) {
        NodeId primary = Objects.requireNonNull(replica.primaryId());
        if (isEmpty(primary)) {
            return "has none";
        }
        Observation copy = Objects.requireNonNull(observations.get(replica.id()));
        return Copies.isNewer(copy, Objects.requireNonNull(observations.get(primary)))
                ? "lacks some of its writes"
                : "has only " + keys.get(primary) + ", and no offset shows which copy is newer";
    }

    /** A replica that would lose keys if it reached its primary. */
    public Optional<NodeId> onlyCopy() {
        return onlyCopies.stream().findFirst();
    }

    /** All such replicas. */
    public List<NodeId> onlyCopies() {
        return List.copyOf(onlyCopies);
    }

    /** Such a replica of this primary. */
    public Optional<NodeId> onlyCopyOf(NodeId primary) {
        return Optional.ofNullable(onlyCopyByPrimary.get(primary));
    }

    /** Whether {@link #run} has reported the node. */
    public boolean isUnsynced(NodeId id) {
        return unsynced.contains(id);
    }

    /** Whether the text shows that the node has no keys. */
    public boolean isEmpty(NodeId id) {
        return keys.getOrDefault(id, -1L) == 0;
    }

    /** What the text shows about the keys of a node; null if it does not count them. */
    @Nullable
    public Observation copyAt(NodeId id) {
        return observations.get(id);
    }

    /** The replication offset, as far as the text shows it. */
    public long offset(ClusterNode node) {
        String offset = field(node, "slave_repl_offset");
        return OFFSET.matcher(offset).matches() ? Long.parseLong(offset) : node.replicationOffset();
    }

    /**
     * The offsets that rank the replicas of a shard. {@code slave_repl_offset} is 1 if the link broke during a pause.
     * {@code master_repl_offset} can be that of a former shard, so it counts only if two share a replication id.
     */
    public ToLongFunction<ClusterNode> offsets(List<ClusterNode> replicas) {
        Map<String, Integer> sharing = new HashMap<>();
        replicas.forEach(node -> sharing.merge(field(node, "master_replid"), 1, Integer::sum));
        sharing.remove("");
        return node -> {
            String received = field(node, "master_repl_offset");
            boolean isShared = sharing.getOrDefault(field(node, "master_replid"), 0) > 1;
            return isShared && OFFSET.matcher(received).matches() ? Long.parseLong(received) : offset(node);
        };
    }

    private String field(ClusterNode node, String name) {
        return replies.getOrDefault(node.id(), Map.of()).getOrDefault(name, "");
    }
}
