package io.clusterwire.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.ExtensionType;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.examples.Address;
import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.it.support.NodeHost;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The frames of a member against those of real servers of the same cluster, field by field. What differs must be what is told in
 * {@link NodeHost}, or what differs between any two nodes.
 */
@Tag("long")
class FramesIT {
    /** Who and where a node is, and its own epoch: these differ between any two primaries. */
    private static final Set<String> OF_EACH_NODE = Set.of("sender", "port", "cport", "configEpoch");

    /** It owns nothing and replicates nothing. */
    private static final Set<String> PASSIVE = Set.of("myslots", "offset");

    /**
     * Flags of a gossip entry that depend on what its sender has received so far. A server, too, describes a primary that it has met without MIGRATE_TO until
     * it hears a replica.
     */
    private static final int PASSING_FLAGS = NodeFlags.PFAIL
            | NodeFlags.FAIL
            | NodeFlags.MIGRATE_TO
            | NodeFlags.EXTENSIONS_SUPPORTED
            | NodeFlags.LIGHT_HDR_PUBLISH
            | NodeFlags.LIGHT_HDR_MODULE
            | NodeFlags.MY_PRIMARY_FAIL;

    @AutoClose
    private TestCluster cluster;

    @AutoClose
    private FrameTap tap;

    private long startSecond;

    /** A cluster for each test: for a minute after a member was forgotten, the pings of servers have one more extension. */
    @BeforeEach
    void start() throws IOException {
        startSecond = System.currentTimeMillis() / 1000;
        cluster = Members.servers(3, 1).start();
        TestNode tapped = cluster.node(0);
        tap = new FrameTap(LiveServers.busPort(tapped.port()));
        tapped.text("CONFIG", "SET", "cluster-announce-bus-port", String.valueOf(tap.port()));
        for (TestNode server : cluster.nodes()) {
            if (hasHostnames()) {
                server.text("CONFIG", "SET", "cluster-announce-hostname", "n" + server.port() + ".example");
            }
            cluster.await(
                    "the others to go through the tap",
                    () -> server == tapped
                            || tap.heardFrom(BusMessageType.PING, server.id()).count() > 1);
        }
    }

    private boolean hasHostnames() {
        return cluster.node(0).version().isAtLeast(7, 0, 0);
    }

    private NodeOptions settings() {
        NodeOptions settings = Members.like(cluster);
        return hasHostnames() ? settings.announce(ExtensionType.HOSTNAME, "n12345.example") : settings;
    }

    @Test
    void pingsOfAPrimary() throws IOException {
        TestNode peer = cluster.node(1);
        try (NodeHost member = Members.met(cluster, settings())) {
            cluster.await("the member to find the cluster working", member::isServing);
            comparePings(member, peer, union(OF_EACH_NODE, PASSIVE));
        }
    }

    @Test
    void pingsOfAReplica() throws IOException {
        TestNode peer = cluster.node(4);
        TestNode primary = cluster.node(1);
        try (NodeHost member = Members.replica(cluster, settings(), primary)) {
            cluster.await("the member to find the cluster working", member::isServing);
            // A replica tells its primary's slots and epoch, so these are the same as its neighbour's.
            comparePings(member, peer, Set.of("sender", "port", "cport", "offset"));
            assertThat(flags(lastPing(member.id()).header()))
                    .isEqualTo(flags(lastPing(peer.id()).header()));
        }
    }

    private void comparePings(NodeHost member, TestNode peer, Set<String> explained) {
        int wanted = 3; // of so few nodes
        cluster.await(
                "full pings of both, and entries about everybody",
                () -> hasFullPing(member.id(), wanted)
                        && hasFullPing(peer.id(), wanted)
                        && subjects(member.id()).size() >= cluster.nodes().size() - 1
                        && member.isServing());
        cluster.await(
                "no unexplained difference in the headers",
                () -> explained.containsAll(differences(lastPing(member.id()), lastPing(peer.id()))));
        assertThat(lastPing(member.id()).extensions())
                .isEqualTo(lastPing(peer.id()).extensions());
        assertThat(tap.heardFrom(BusMessageType.PING, member.id()))
                .allMatch(ping -> ping.gossip().stream()
                                .filter(entry -> (flags(entry) & NodeFlags.PFAIL) == 0)
                                .count()
                        <= wanted) // Suspected nodes come in addition.
                .allMatch(ping -> ping.gossip().stream()
                                .map(entry -> entry.get("nodename"))
                                .distinct()
                                .count()
                        == ping.gossip().size());
        compareGossip(member.id());
        assertThat(tap.bad()).isEmpty();
    }

    private boolean hasFullPing(NodeId sender, int wanted) {
        return tap.heardFrom(BusMessageType.PING, sender)
                .anyMatch(ping -> ping.gossip().size() == wanted);
    }

    private FrameTap.Heard lastPing(NodeId sender) {
        return tap.heardFrom(BusMessageType.PING, sender)
                .reduce((before, last) -> last)
                .orElseThrow();
    }

    private Set<String> subjects(NodeId sender) {
        return tap.heardFrom(BusMessageType.PING, sender)
                .flatMap(ping -> ping.gossip().stream())
                .map(entry -> entry.get("nodename"))
                .collect(Collectors.toSet());
    }

    /**
     * What the member says of each node is what some server says of it, but for the times, which are plausible. In the end the passing flags are equal too.
     */
    private void compareGossip(NodeId sender) {
        tap.heardFrom(BusMessageType.PING, sender)
                .flatMap(ping -> ping.gossip().stream())
                .forEach(entry -> {
                    long now = System.currentTimeMillis() / 1000;
                    // Servers choose their subjects at random.
                    cluster.await(
                            "a server to send " + entry,
                            () -> toldByServers(PASSING_FLAGS).contains(lasting(entry, PASSING_FLAGS)));
                    assertThat(Long.parseLong(entry.get("pong_received"))).isBetween(0L, now + 1);
                    assertThat(Long.parseLong(entry.get("ping_sent")))
                            .matches(time -> time == 0 || (time >= startSecond && time <= now));
                });
        cluster.await("gossip with the flags that servers send", () -> {
            Set<Map<String, String>> complete = toldByServers(0);
            return lastPing(sender).gossip().stream().allMatch(entry -> complete.contains(lasting(entry, 0)));
        });
    }

    private Set<Map<String, String>> toldByServers(int ignoredFlags) {
        return tap.heard(
                        BusMessageType.PING,
                        ping -> cluster.nodes().stream()
                                .anyMatch(node -> node.id().toString().equals(ping.sender())))
                .flatMap(ping -> ping.gossip().stream())
                .map(entry -> lasting(entry, ignoredFlags))
                .collect(Collectors.toSet());
    }

    /** An entry without times and without some flags. */
    private Map<String, String> lasting(Map<String, String> entry, int ignoredFlags) {
        Map<String, String> fields = new TreeMap<>(entry);
        fields.keySet().removeIf(name -> name.contains("_"));
        fields.put("flags", "" + (flags(entry) & ~ignoredFlags));
        return fields;
    }

    private int flags(Map<String, String> fields) {
        return Integer.parseInt(fields.get("flags"));
    }

    /** A member and a new server are met by the same node. */
    @Test
    void firstPong() throws IOException {
        TestNode host = cluster.node(0);
        try (TestCluster fresh = Members.servers(1, 0).unformed(1).start();
                NodeHost member = Members.start(Members.like(cluster), null);
                FrameTap memberTap = new FrameTap(member.address().getPort() + 10_000);
                FrameTap freshTap =
                        new FrameTap(LiveServers.busPort(fresh.node(0).port()))) {
            NodeId freshId = fresh.node(0).id();
            host.text("CLUSTER", "MEET", "127.0.0.1", "" + member.address().getPort(), "" + memberTap.port());
            host.text("CLUSTER", "MEET", "127.0.0.1", "" + fresh.node(0).port(), "" + freshTap.port());
            FrameTap.Heard pong = first(memberTap, BusMessageType.PONG, member.id());
            FrameTap.Heard freshPong = first(freshTap, BusMessageType.PONG, freshId);
            Set<String> explained = OF_EACH_NODE;
            if (host.version().isAtLeast(7, 2, 0) && freshPong.extensions().isEmpty()) {
                // All cores follow Valkey's correction: a node that reads extensions gets them before it is known.
                assertThat(pong.extensions()).containsExactly(ExtensionType.SHARD_ID + ":48");
                explained = union(explained, Set.of("extensions", "length without gossip"));
            }
            assertThat(explained).containsAll(differences(pong, freshPong));
            assertThat(pong.gossip()).isEmpty();
            assertThat(freshPong.gossip()).isEmpty();
            Members.awaitAgreement(cluster, member);
        }
    }

    @Test
    void firstMeet() throws IOException {
        TestNode host = cluster.node(0);
        try (TestCluster fresh = Members.servers(1, 0).unformed(1).start();
                NodeHost member = Members.start(Members.like(cluster), null)) {
            NodeId freshId = fresh.node(0).id();
            member.meet("127.0.0.1", host.port(), tap.port());
            fresh.node(0).text("CLUSTER", "MEET", "127.0.0.1", "" + host.port(), "" + tap.port());
            assertThat(OF_EACH_NODE)
                    .containsAll(differences(
                            first(tap, BusMessageType.MEET, member.id()), first(tap, BusMessageType.MEET, freshId)));
            Members.awaitAgreement(cluster, member);
        }
    }

    private FrameTap.Heard first(FrameTap where, int type, NodeId sender) {
        cluster.await(
                "a frame of " + sender,
                () -> where.heardFrom(type, sender).findAny().isPresent());
        return where.heardFrom(type, sender).findFirst().orElseThrow();
    }

    @Test
    void messages() throws IOException {
        TestNode peer = cluster.node(2);
        try (NodeHost member = Members.met(cluster, settings());
                Connection own =
                        new Connection(new Address("127.0.0.1", member.address().getPort()), Duration.ofSeconds(10));
                Connection other = LiveServers.connect(peer)) {
            cluster.await("the member to find the cluster working", member::isServing);
            NodeId tapped = cluster.node(0).id();
            cluster.await(
                    "a connection in each direction, which the short header needs",
                    () -> member.call(core -> core.state().links()).stream()
                                    .filter(link -> link.node().equals(tapped))
                                    .count()
                            == 2);
            own.call("PUBLISH", "channel", "message");
            other.call("PUBLISH", "channel", "message");
            Set<String> differences = differences(
                    first(tap, BusMessageType.PUBLISH, member.id()), first(tap, BusMessageType.PUBLISH, peer.id()));
            assertThat(union(OF_EACH_NODE, PASSIVE)).containsAll(differences);
        }
    }

    private Set<String> differences(FrameTap.Heard one, FrameTap.Heard other) {
        Set<String> names = new LinkedHashSet<>(one.header().keySet());
        names.addAll(other.header().keySet());
        return names.stream()
                .filter(name -> !comparable(name, one.header().get(name))
                        .equals(comparable(name, other.header().get(name))))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Primaries that have replicas, or slots among such, let replicas of others move to them: a flag that a passive member never has. */
    private String comparable(String name, String value) {
        return name.equals("flags") ? "" + (Integer.parseInt(value) & ~NodeFlags.MIGRATE_TO) : String.valueOf(value);
    }

    private Set<String> union(Set<String> one, Set<String> other) {
        Set<String> all = new TreeSet<>(one);
        all.addAll(other);
        return all;
    }
}
