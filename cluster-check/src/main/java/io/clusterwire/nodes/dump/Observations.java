package io.clusterwire.nodes.dump;

import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.internal.AuxFields;
import io.clusterwire.nodes.internal.Numbers;
import io.clusterwire.nodes.internal.dump.lines.Invocation;
import io.clusterwire.nodes.internal.dump.split.Listing;
import io.clusterwire.nodes.internal.dump.split.NodeReply;
import io.clusterwire.nodes.internal.dump.split.NodeReply.Subject;
import io.clusterwire.nodes.internal.dump.split.UsageReply;
import io.clusterwire.slot.SlotHash;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Assigns CLUSTER INFO and the other replies of a node to the view of that node: the one with the same address or pod, or the one next to the reply if
 * the text does not say where it was printed and nothing contradicts.
 */
final class Observations {
    /** Where and when something was printed; the origin is empty and the address null if unknown. */
    private record Source(String origin, @Nullable Endpoint queried, int moment) {
        boolean isKnown() {
            return !origin.isEmpty() || queried != null;
        }

        boolean mayBe(Source other) {
            return moment == other.moment
                    && (origin.isEmpty() || other.origin.isEmpty() || origin.equals(other.origin))
                    && (queried == null || other.queried == null || queried.equals(other.queried));
        }
    }

    /** A listing, or a reply without one, and the replies that were assigned to it. */
    private static final class Entry {
        final Source source;
        final Invocation invocation;
        final @Nullable NodeReply reply;
        final Map<Subject, Map<String, String>> replies = new EnumMap<>(Subject.class);
        Dump dump;
        /** Whether it is a CLUSTER INFO that counts unserved slots, which the listing after it refutes. */
        boolean refuted;
        /** The views before and after it. */
        final List<Entry> neighbours = new ArrayList<>(2);

        Entry(Dump dump, Listing listing) {
            this.invocation = listing.line(0).invocation;
            this.dump = dump;
            this.source = new Source(listing.notes.origin, listing.notes.queried, invocation.moment());
            this.reply = listing.reply;
        }

        boolean isNodes() {
            return dump.content() instanceof Dump.Nodes;
        }
    }

    private final List<Entry> entries = new ArrayList<>();
    /** For each known source its last view, or else the entry that collects its replies. */
    private final Map<Source, Entry> bySource = new HashMap<>();

    private int views;
    /** The last moment that has a view. */
    private int newest;

    void add(Dump dump, Listing listing) {
        Entry entry = new Entry(dump, listing);
        entries.add(entry);
        views += entry.isNodes() ? 1 : 0;
        if (entry.isNodes() && entry.source.isKnown()) {
            bySource.put(entry.source, entry);
        }
        if (entry.isNodes() || dump.content() instanceof Dump.Slots || dump.content() instanceof Dump.Shards) {
            newest = Math.max(newest, entry.source.moment);
        }
    }

    /** Adds notes to the last listing. Returns false if there is none. */
    boolean addToLast(Listing.Notes notes) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            Entry entry = entries.get(i);
            if (entry.reply == null) {
                entry.dump = entry.dump.with(notes.troubles(), notes.ignored());
                return true;
            }
        }
        return false;
    }

    /** Assigns the replies, and returns the observations in the order of the text. */
    List<Observation> join() {
        findNeighbours();
        findRefuted();
        Map<Subject, Integer> counts = new EnumMap<>(Subject.class);
        for (Entry entry : entries) {
            if (entry.reply != null) {
                counts.merge(entry.reply.subject(), 1, Integer::sum);
            }
        }
        for (Entry entry : entries) {
            NodeReply reply = entry.reply;
            if (entry.dump.content() instanceof Dump.Info info) {
                joinInfo(entry, info.info());
            } else if (reply != null) {
                // More replies than views come from a loop over nodes, in an unknown order.
                boolean paired = counts.getOrDefault(reply.subject(), 0) <= views;
                ownerOf(entry, reply, paired).replies.merge(reply.subject(), reply.values(), Observations::newer);
            }
        }
        return entries.stream()
                .filter(entry -> entry.reply == null
                        || entry.replies.containsKey(Subject.REPLICATION)
                        || entry.replies.containsKey(Subject.KEYS))
                .map(this::observation)
                .toList();
    }

    private void findNeighbours() {
        Entry before = null;
        int waiting = 0;
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            if (entry.isNodes()) {
                entries.subList(waiting, i).forEach(each -> each.neighbours.add(entry));
                waiting = i + 1;
                before = entry;
            } else if (before != null) {
                entry.neighbours.add(before);
            }
        }
    }

    /** Finds the replies at the start of the text that count unserved slots, which the listing after them refutes. */
    private void findRefuted() {
        List<Entry> leading =
                entries.stream().takeWhile(Observations::countsUnservedSlots).toList();
        // With further replies, their order tells which listing each belongs to.
        if (!leading.isEmpty() && (views == 1 || leading.size() + views == entries.size())) {
            List<Entry> served = leading.get(0).neighbours.stream()
                    .filter(Observations::servesAllSlots)
                    .toList();
            leading.forEach(entry -> entry.refuted = candidates(entry).anyMatch(served::contains));
        }
    }

    private static boolean countsUnservedSlots(Entry entry) {
        return entry.dump.content() instanceof Dump.Info reply
                && reply.info().isOk()
                && reply.info().number("cluster_slots_ok").orElse(SlotHash.SLOT_COUNT) < SlotHash.SLOT_COUNT;
    }

    private static boolean servesAllSlots(Entry listing) {
        Stream<ClusterNode> connected = ((Dump.Nodes) listing.dump.content())
                .view().nodes().stream().filter(node -> node.linkState().equals(ClusterNode.CONNECTED));
        return connected.mapToInt(ClusterNode::slotCount).sum() == SlotHash.SLOT_COUNT;
    }

    private void joinInfo(Entry entry, ClusterInfo info) {
        // Unreadable lines of nodes next to CLUSTER INFO concern the view.
        List<Problem> unread =
                entry.dump.problems().stream().filter(UnreadText::isLosing).toList();
        candidates(entry)
                .filter(view ->
                        !entry.refuted && view.isNodes() && view.dump.context().info() == null)
                .findFirst()
                .ifPresent(view -> view.dump =
                        view.dump.with(info).with(entry.dump.context().troubles(), unread));
    }

    /** The entries that may be of the same node, the most likely first. */
    private Stream<Entry> candidates(Entry entry) {
        Entry same = bySource.get(entry.source);
        return same == null
                ? entry.neighbours.stream().filter(view -> view.source.mayBe(entry.source))
                : Stream.concat(
                        entry.neighbours.stream().filter(view -> view.source.equals(entry.source)), Stream.of(same));
    }

    private Entry ownerOf(Entry entry, NodeReply reply, boolean paired) {
        boolean named = bySource.containsKey(entry.source);
        List<Entry> possible = candidates(entry)
                .filter(view -> named
                        ? isDistinct(entry.source) || fits(view, entry, reply)
                        : paired && fits(view, entry, reply))
                .toList();
        Entry owner = possible.stream()
                .filter(view -> !view.replies.containsKey(reply.subject()))
                .findFirst()
                .orElse(isDistinct(entry.source) && named ? possible.get(0) : entry);
        if (owner.reply != null && entry.source.isKnown()) {
            bySource.putIfAbsent(entry.source, owner);
        }
        return owner;
    }

    /** Whether a source is one node: the default address is the same in every container, and a variable in every turn of a loop. */
    private static boolean isDistinct(Source source) {
        String address = String.valueOf(source.queried);
        return !address.contains("$") && (!source.origin.isEmpty() || !address.equals("127.0.0.1:6379"));
    }

    /** Whether the node that printed a view can have given a reply. */
    private static boolean fits(Entry listing, Entry entry, NodeReply reply) {
        if (!(listing.dump.content() instanceof Dump.Nodes nodes)) {
            return true;
        }
        ClusterNode myself = nodes.view().myself().orElse(null);
        String role = reply.values().get(NodeReply.ROLE);
        if (myself == null || (role != null && NodeRole.ofFlag(role) != myself.role())) {
            return false;
        }
        String queried = String.valueOf(entry.source.queried);
        String primary = reply.values().get(NodeReply.PRIMARY_HOST) + ":"
                + reply.values().get(NodeReply.PRIMARY_PORT);
        return nodes.view().nodes().stream().noneMatch(node -> {
            String address = node.host() + ":" + node.portOrTlsPort();
            return (address.equals(queried) && !node.isMyself())
                    || (address.equals(primary) && !Objects.equals(node.id(), myself.primaryId()));
        });
    }

    /** Of two replies the later one counts, unless it has only some fields, without the role. */
    private static Map<String, String> newer(Map<String, String> earlier, Map<String, String> later) {
        return !later.containsKey(NodeReply.ROLE) && earlier.containsKey(NodeReply.ROLE) ? earlier : later;
    }

    private Observation observation(Entry entry) {
        String keys = entry.replies.getOrDefault(Subject.KEYS, Map.of()).get(NodeReply.VALUE);
        String zone = entry.replies.getOrDefault(Subject.ZONE, Map.of()).get(NodeReply.VALUE);
        Map<String, String> usage = new LinkedHashMap<>();
        Stream.of(Subject.KEYSPACE, Subject.MEMORY, Subject.STRANDED, Subject.RUN, Subject.PROBES, Subject.CHANGES)
                .forEach(subject -> usage.putAll(entry.replies.getOrDefault(subject, Map.of())));
        OptionalLong size = keys == null ? OptionalLong.empty() : Numbers.unsigned(keys);
        return new Observation(
                zone == null ? entry.dump : withZone(entry.dump, zone),
                entry.replies.getOrDefault(Subject.REPLICATION, Map.of()),
                entry.replies.containsKey(Subject.KEYSPACE) ? OptionalLong.of(UsageReply.keys(usage)) : size,
                usage,
                entry.invocation.client(),
                entry.refuted || entry.source.moment < newest);
    }

    private static Dump withZone(Dump dump, String zone) {
        if (!(dump.content() instanceof Dump.Nodes nodes)
                || nodes.view().myself().isEmpty()) {
            return dump;
        }
        ClusterNode myself = nodes.view().myself().orElseThrow();
        Map<String, String> aux = new LinkedHashMap<>(myself.aux());
        aux.put(AuxFields.AVAILABILITY_ZONE, zone);
        ClusterView view = nodes.view().withNode(myself.toBuilder().aux(aux).build());
        return new Dump(new Dump.Nodes(view), dump.form(), dump.context(), dump.problems());
    }
}
