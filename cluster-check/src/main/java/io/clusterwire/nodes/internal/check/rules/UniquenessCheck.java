package io.clusterwire.nodes.internal.check.rules;

import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.nodes.internal.check.facts.Findings;
import io.clusterwire.nodes.internal.check.facts.NodeCli;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks values that must differ between nodes: the address and, of primaries, the config epoch. */
public final class UniquenessCheck {
    private static final Pattern NUMERIC = Pattern.compile("[0-9.]++|.*:.*");
    /** The addresses of RFC 1918, RFC 6598 and RFC 4193. */
    private static final Pattern PRIVATE = Pattern.compile("(?:10|172\\.(?:1[6-9]|2\\d|3[01])|192\\.168"
            + "|100\\.(?:6[4-9]|[7-9]\\d|1[01]\\d|12[0-7]))\\.[\\d.]++|f[cd]\\w\\w:.*");

    private static final Pattern ROUTABLE = Pattern.compile("(?!(?:0|127|169\\.254)\\.)[\\d.]++|[23]\\w{3}:.*");

    private final ViewFacts facts;
    private final Findings findings;

    /** Finds values that several nodes have. A value of one node costs one entry of a hash table. */
    private static final class SharedValues<V extends Comparable<V>> {
        private final Map<V, NodeId> first;
        private final Map<V, NavigableSet<NodeId>> shared = new TreeMap<>();

        SharedValues(int nodes) {
            first = new HashMap<>(2 * nodes);
        }

        void add(V value, NodeId node) {
            NodeId other = first.putIfAbsent(value, node);
            if (other != null && !other.equals(node)) {
                shared.computeIfAbsent(value, key -> new TreeSet<>()).add(other);
                shared.computeIfAbsent(value, key -> new TreeSet<>()).add(node);
            }
        }

        /** The values of several nodes, ascending, with these nodes, ascending. */
        Map<V, NavigableSet<NodeId>> get() {
            return shared;
        }
    }

    /** Ordered as its text, which is built only for addresses that several nodes have. */
    private record Address(String host, int port) implements Comparable<Address> {
        @Override
        public int compareTo(Address other) {
            return toString().compareTo(other.toString());
        }

        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    public UniquenessCheck(ViewFacts facts, Findings findings) {
        this.facts = facts;
        this.findings = findings;
    }

    /** Checks the addresses; if {@code queriedApart}, several nodes have answered at different addresses. */
    public void checkAddresses(boolean queriedApart) {
        checkSharedAddresses(queriedApart);
        checkLoopback();
        facts.view
                .myself()
                .map(facts::asListed)
                .filter(self -> hasAddress(self, PRIVATE))
                .ifPresent(this::checkPrivate);
    }

    /** Behind NAT, a node lists the address of its own interface, and the public addresses of the others. */
    private void checkPrivate(ClusterNode self) {
        List<ClusterNode> nodes = facts.view.nodes();
        if (nodes.stream().noneMatch(node -> !node.isMyself() && hasAddress(node, PRIVATE))
                && nodes.stream().anyMatch(node -> !node.isMyself() && hasAddress(node, ROUTABLE))) {
            String message = Findings.subject(self)
                    + " lists a private address for itself, and public ones for the other nodes.";
            findings.add(Severity.INFO, Finding.PRIVATE_ADDRESS, List.of(self.id()), SlotSet.EMPTY, message);
        }
    }

    private static boolean hasAddress(ClusterNode node, Pattern kind) {
        return kind.matcher(String.valueOf(node.host())).matches();
    }

    private void checkSharedAddresses(boolean queriedApart) {
        SharedValues<Address> addresses = new SharedValues<>(facts.view.nodes().size());
        for (ClusterNode node : facts.view.nodes()) {
            if (node.host() != null && node.portOrTlsPort() != 0) {
                addresses.add(new Address(node.host(), node.portOrTlsPort()), node.id());
            }
        }
        addresses.get().forEach((address, sharing) -> {
            if (isRepeatedMeet(sharing)) {
                return;
            }
            String message = sharing.size() + " nodes have the address " + address + ": " + shortIds(sharing) + ".";
            // Map.of has another order in each JVM.
            Map<String, Object> fields = new TreeMap<>(Map.of("host", address.host, "port", address.port));
            Map<String, @Nullable Object> details = Map.of(Finding.DETAIL_ADDRESS, Collections.unmodifiableMap(fields));
            boolean proxied = !queriedApart && isOnlyAddress(sharing);
            Severity severity = !proxied && misleadsClients(sharing) ? Severity.ERROR : Severity.WARNING;
            findings.add(severity, Finding.DUPLICATE_ADDRESS, sharing, SlotSet.EMPTY, message, details);
        });
    }

    /** Whether the ids are of one connected member and of handshakes with it, which have temporary ids. */
    private boolean isRepeatedMeet(Set<NodeId> sharing) {
        List<ClusterNode> members = sharing.stream()
                .flatMap(id -> facts.view.node(id).stream())
                .filter(node -> !node.hasFlag(ClusterNode.HANDSHAKE))
                .toList();
        return members.size() == 1 && isConnected(members.get(0));
    }

    private static boolean isConnected(ClusterNode node) {
        return ViewFacts.isHealthy(node) && node.linkState().equals(ClusterNode.CONNECTED);
    }

    /** Whether no other healthy node has another address. A managed service lists that of its proxy for all nodes. */
    private boolean isOnlyAddress(Set<NodeId> sharing) {
        return facts.view.nodes().stream().allMatch(node -> sharing.contains(node.id()) || !ViewFacts.isHealthy(node));
    }

    /**
     * Whether several nodes have answered at different addresses, so that no single proxy is in front of them. A host
     * name and an IP address with the same port can be one address.
     */
    public static boolean wereQueriedApart(List<ViewFacts> views) {
        Map<NodeId, Endpoint> queried = new HashMap<>();
        for (ViewFacts facts : views) {
            Endpoint address = facts.dump.context().queried();
            if (address != null) {
                facts.view.myself().ifPresent(node -> queried.put(node.id(), address));
            }
        }
        Set<Endpoint> addresses = Set.copyOf(queried.values());
        long numeric = addresses.stream()
                .filter(address ->
                        NUMERIC.matcher(String.valueOf(address.host())).matches())
                .count();
        return numeric > 1
                || addresses.size() - numeric > 1
                || addresses.stream().map(Endpoint::port).distinct().count() > 1;
    }

    /**
     * Whether the address of an owner leads to another running node. A proxy can tell nodes apart by their host names,
     * and the shards behind the proxy of a service have no bus ports of their own.
     */
    private boolean misleadsClients(Collection<NodeId> sharing) {
        List<ClusterNode> wanted = sharing.stream()
                .flatMap(id -> facts.view.node(id).stream())
                .filter(UniquenessCheck::isConnected)
                .filter(node -> node.slotRangeCount() > 0 || facts.hasAnsweredAtItsAddress(node))
                .toList();
        return wanted.stream().map(ClusterNode::busPort).distinct().count() > 1
                && wanted.stream().map(ClusterNode::hostname).distinct().count() < wanted.size();
    }

    /** The queried node is ignored: it may have been queried on its own machine. */
    private void checkLoopback() {
        SortedSet<NodeId> loopback = new TreeSet<>();
        int others = 0;
        for (ClusterNode node : facts.view.nodes()) {
            if (facts.isQueried(node) || node.host() == null) {
                continue;
            }
            if (NodeCli.isLoopback(node.host())) {
                loopback.add(node.id());
            } else {
                others++;
            }
        }
        if (!loopback.isEmpty() && others > 0) {
            String names = Findings.names(facts, loopback);
            add(Severity.WARNING, loopback, "Some nodes have loopback addresses: " + names + ".");
        } else if (loopback.size() > 1) {
            add(Severity.INFO, loopback, "All nodes have loopback addresses.");
        }
    }

    private void add(Severity severity, SortedSet<NodeId> nodes, String message) {
        findings.add(severity, Finding.LOOPBACK_ADDRESS, nodes, SlotSet.EMPTY, message);
    }

    /** Kvrocks prints one version and the same times on every line; a Redis or Valkey node does not ping itself. */
    public static boolean hasVersionsForEpochs(ViewFacts facts) {
        ClusterNode own = facts.view.myself().orElse(null);
        return own != null
                && own.pingSent() != 0
                && facts.view.nodes().stream()
                        .allMatch(node -> node.configEpoch() == own.configEpoch()
                                && node.pingSent() == own.pingSent()
                                && node.pongReceived() == own.pongReceived());
    }

    public void checkEpochs() {
        SharedValues<Long> primaries = new SharedValues<>(facts.view.nodes().size());
        OptionalLong current = currentEpoch();
        for (ClusterNode node : facts.view.nodes()) {
            boolean settled = !node.hasFlag(ClusterNode.HANDSHAKE) && !node.hasFlag(ClusterNode.NOADDR);
            if (node.role() == NodeRole.PRIMARY && settled && node.configEpoch() != 0) {
                primaries.add(node.configEpoch(), node.id());
            }
            if (current.isPresent() && Long.compareUnsigned(node.configEpoch(), current.getAsLong()) > 0) {
                reportAhead(node, current.getAsLong());
            }
        }
        primaries.get().forEach((epoch, ids) -> reportCollision(findings, epoch, ids));
    }

    private OptionalLong currentEpoch() {
        ClusterInfo info = facts.info();
        OptionalLong inFile = facts.view.currentEpoch();
        return inFile.isPresent() || info == null ? inFile : info.number(ClusterInfo.CURRENT_EPOCH);
    }

    private void reportAhead(ClusterNode node, long current) {
        String message = Findings.subject(node) + " has epoch " + Long.toUnsignedString(node.configEpoch())
                + ", above the current epoch " + Long.toUnsignedString(current) + ".";
        Map<String, @Nullable Object> details = Map.of(Finding.DETAIL_EPOCH, node.configEpoch());
        findings.add(Severity.WARNING, Finding.EPOCH_AHEAD, List.of(node.id()), SlotSet.EMPTY, message, details);
    }

    static void reportCollision(Findings findings, long epoch, SortedSet<NodeId> ids) {
        String message =
                ids.size() + " primaries have the epoch " + Long.toUnsignedString(epoch) + ": " + shortIds(ids) + ".";
        Map<String, @Nullable Object> details = Map.of(Finding.DETAIL_EPOCH, epoch);
        findings.add(Severity.ERROR, Finding.EPOCH_COLLISION, ids, SlotSet.EMPTY, message, details);
    }

    private static String shortIds(SortedSet<NodeId> ids) {
        return Findings.list(ids.stream().map(Findings::shortId).toList());
    }
}
