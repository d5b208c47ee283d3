package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.Await;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.SocketFactory;

/** A cluster of three shards, and what can happen to its data. No replica starts an election by itself, so that a seed decides the state. */
final class Incidents implements AutoCloseable {
    static final int SHARDS = 3;
    static final int DATABASES = 3;

    /** Keys are in the lowest slots of each shard, which a plan moves first. */
    static final int USED_SLOTS = 4;

    final TestCluster cluster;
    final Access access;
    final Census census;
    final int databases;
    final List<String> history = new ArrayList<>();

    private final List<String> settings;
    private final List<TestCluster> spares = new ArrayList<>();
    private final Set<TestNode> cutOff = new HashSet<>();
    private final Set<NodeId> gone = new HashSet<>();
    private final Map<TestNode, Path> folders = new HashMap<>();
    private final Map<TestNode, TestNode> sources = new HashMap<>();
    private final TestNode[] primaries = new TestNode[SHARDS];
    private final TestNode[] replicas = new TestNode[SHARDS];
    private final int[] firstSlots = new int[SHARDS];

    /** Starts the cluster, with several databases if they are wanted and the server has them. */
    Incidents(boolean replicated, boolean severalDatabases) {
        this(replicated, severalDatabases, Access.HANDBOOK);
    }

    /** The same with further settings, as names and values. */
    Incidents(boolean replicated, boolean severalDatabases, Access access, String... settings) {
        this.access = access;
        this.settings = List.of(settings);
        databases = severalDatabases && hasDatabases() ? DATABASES : 1;
        cluster = servers().primaries(SHARDS).replicas(replicated ? 1 : 0).start();
        Operator.awaitPongs(cluster);
        census = newClient();
        cluster.nodes().forEach(node -> folders.put(node, LiveServers.folder(node)));
        for (int shard = 0; shard < SHARDS; shard++) {
            primaries[shard] = cluster.node(shard);
            replicas[shard] = replicated ? cluster.node(SHARDS + shard) : null;
            firstSlots[shard] = primaries[shard].slots().nextSet(0);
        }
    }

    private static boolean hasDatabases() {
        try {
            Process server = new ProcessBuilder(Programs.server().toString(), "--version").start();
            return new String(server.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .matches("(?s)Valkey .* v=(9|[1-9][0-9])\\..*");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ClusterBuilder servers() {
        ClusterBuilder builder = Operator.withoutElections(1)
                .nodeTimeout(Duration.ofSeconds(2))
                .setting("rdbcompression", "no")
                .setting("repl-backlog-size", "64kb");
        access.applyTo(builder);
        for (int i = 0; i < settings.size(); i += 2) {
            builder.setting(settings.get(i), settings.get(i + 1));
        }
        return databases > 1 ? builder.setting("cluster-databases", "" + databases) : builder;
    }

    Census newClient() {
        return new Census(access == Access.TLS ? cluster.sslContext().getSocketFactory() : SocketFactory.getDefault());
    }

    /** Changes the ACL permissions of the scripts at all nodes. */
    void permit(String... rules) {
        running().forEach(node -> permit(node, rules));
    }

    void permit(TestNode node, String... rules) {
        node.text(Stream.concat(Stream.of("ACL", "SETUSER", Access.USER), Stream.of(rules))
                .toArray(String[]::new));
    }

    TestNode primary(int shard) {
        return primaries[shard];
    }

    /** Returns the replica of a shard; null if the cluster has no replicas. */
    TestNode replica(int shard) {
        return replicas[shard];
    }

    /** Returns the other node of a shard. */
    TestNode partner(TestNode node) {
        return cluster.node((cluster.nodes().indexOf(node) + SHARDS) % (2 * SHARDS));
    }

    /** Returns the running primary of the shard from which slots were moving to a node; null if there is none. */
    TestNode sourceOf(TestNode target) {
        return Stream.ofNullable(sources.get(target))
                .flatMap(source -> Stream.of(source, partner(source)))
                .filter(node -> node.isRunning() && node.isPrimary())
                .findFirst()
                .orElse(null);
    }

    int slot(int shard, int index) {
        return firstSlots[shard] + index;
    }

    List<TestNode> running() {
        return Stream.concat(cluster.nodes().stream(), spares.stream().map(spare -> spare.node(0)))
                .filter(TestNode::isRunning)
                .toList();
    }

    /** Returns whether a node has been killed and not started again. */
    boolean hasLostNodes() {
        return cluster.nodes().stream().anyMatch(node -> !node.isRunning());
    }

    /** Asserts the {@link EndState} of the running nodes. */
    void assertWhole(Collection<String> keys) throws IOException {
        EndState.assertWhole(running(), () -> unreadable(keys));
    }

    /** Returns the keys that a new client cannot read. */
    Set<String> unreadable(Collection<String> keys) throws IOException {
        return unreadable(running().get(0), keys);
    }

    /** The same for a client that starts at this node. */
    Set<String> unreadable(TestNode entry, Collection<String> keys) throws IOException {
        try (Census client = newClient()) {
            return client.unreadable(entry, keys);
        }
    }

    /** Writes keys into one slot. */
    List<String> write(int database, int slot, int count, int padding) {
        List<String> keys = IntStream.range(0, count)
                .mapToObj(i -> Census.newKey(database, slot))
                .toList();
        TestNode entry = primary(SHARDS - 1);
        keys.forEach(key -> cluster.await("a write of " + key, () -> census.write(entry, key, padding)));
        return keys;
    }

    /** Writes keys into all used slots and databases of a shard. */
    List<String> fill(int shard, int each) {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < USED_SLOTS * databases; i++) {
            keys.addAll(write(i / USED_SLOTS, slot(shard, i % USED_SLOTS), each, 0));
        }
        return keys;
    }

    /** Leaves what an interrupted reshard leaves: these keys at the target, and both nodes in the middle of the move. */
    void interruptMove(int from, int to, int slot, List<String> keys, boolean copy) {
        history.add("move " + keys.size() + " keys of slot " + slot + " from " + primary(from) + " to " + primary(to)
                + (copy ? ", as copies" : ""));
        sources.put(primary(to), primary(from));
        setSlot(primary(to), slot, "IMPORTING", primary(from).id().toString());
        setSlot(primary(from), slot, "MIGRATING", primary(to).id().toString());
        for (String key : keys) {
            int database = Census.database(key);
            String migrate = "MIGRATE 127.0.0.1 " + primary(to).port() + " " + key + " " + database + " 60000"
                    + (copy ? " COPY" : "");
            assertThat(census.at(primary(from).port(), database, migrate)).isEqualTo("+OK");
        }
    }

    void setStable(int shard, int slot) {
        history.add("set slot " + slot + " STABLE at " + primary(shard));
        setSlot(primary(shard), slot, "STABLE");
    }

    private static void setSlot(TestNode node, int slot, String... state) {
        node.text(Stream.concat(Stream.of("CLUSTER", "SETSLOT", "" + slot), Stream.of(state))
                .toArray(String[]::new));
    }

    /** Exchanges the roles in a shard, without losing a write. */
    void failOver(int shard) {
        history.add("fail over from " + primary(shard) + " to " + replica(shard));
        TestNode next = replica(shard);
        cluster.await("a failover", () -> {
            next.call("CLUSTER", "FAILOVER");
            Await.until("an election", Duration.ofSeconds(6), next::isPrimary);
            return true;
        });
        exchange(shard);
        awaitReplicas();
    }

    /** Promotes the replica of a primary that has gone, however old its data is. */
    void takeOver(int shard) {
        history.add("let " + replica(shard) + " take over");
        replica(shard).text("CLUSTER", "FAILOVER", "TAKEOVER");
        exchange(shard);
    }

    private void exchange(int shard) {
        TestNode next = replica(shard);
        replicas[shard] = primary(shard);
        primaries[shard] = next;
        cluster.await(
                "the new owner",
                () -> running().stream()
                        .map(TestNode::view)
                        .filter(view -> view.nodes().size() > 1)
                        .allMatch(view -> view.owner(slot(shard, USED_SLOTS))
                                .filter(owner -> owner.id().equals(next.id()))
                                .isPresent()));
    }

    /** Gives the replica of a shard a wrong password. */
    void breakReplication(int shard) {
        history.add("break the link of " + replica(shard));
        awaitReplicas();
        cutOff.add(replica(shard));
        replica(shard).text("CONFIG", "SET", "masterauth", "outdated");
        replica(shard).text("CLIENT", "KILL", "TYPE", "master");
    }

    /** Corrects the passwords, and returns whether one was wrong. */
    boolean repairReplication() {
        cutOff.stream().filter(TestNode::isRunning).forEach(node -> node.text("CONFIG", "SET", "masterauth", ""));
        boolean any = !cutOff.isEmpty();
        cutOff.clear();
        return any;
    }

    /** Leaves a node this much memory, after which it evicts keys. */
    void limitMemory(TestNode node, int bytes) {
        history.add("leave " + node + " " + bytes + " bytes");
        node.text("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
        node.text("CONFIG", "SET", "maxmemory", "" + (Long.parseLong(node.info("used_memory")) + bytes));
    }

    void save(TestNode node) throws IOException {
        history.add("save " + Census.heldBy(node).size() + " keys at " + node);
    }

    /** Restarts a node with its last snapshot, if it has one, and without its nodes.conf. */
    void loseNodesConf(TestNode node) throws IOException {
        Path nodesConf = LiveServers.folder(node).resolve("nodes.conf");
        kill(node);
        history.add("start " + node + " without its nodes.conf");
        Files.delete(nodesConf);
        cutOff.remove(node);
        node.start();
    }

    void kill(TestNode node) {
        history.add("kill " + node);
        gone.add(node.id());
        node.kill();
    }

    /** Ends a node directly after these commands, one on each line. */
    void killAfter(TestNode node, String commands) throws IOException {
        census.shutDownAfter(node, commands);
        kill(node);
    }

    Path folder(TestNode node) {
        return folders.get(node);
    }

    /** Starts a node that has been killed, with its files. */
    void start(TestNode node) {
        history.add("start " + node + " again");
        cutOff.remove(node);
        node.start();
        gone.remove(node.id());
    }

    /** Starts an empty node, which meets a member if one is given. */
    TestNode addNode(TestNode member) {
        TestCluster spare = servers().replicas(0).unformed(1).start();
        spares.add(spare);
        TestNode node = spare.node(0);
        history.add("start " + node + (member == null ? "" : " and let it meet " + member));
        if (member != null) {
            cluster.await("the new member", () -> {
                if (node.view().nodes().size() == 1) {
                    node.text("CLUSTER", "MEET", member.host(), "" + member.port());
                }
                return running().stream()
                        .filter(other -> member.view().node(other.id()).isPresent())
                        .allMatch(other -> other.view().node(node.id()).isPresent()
                                && node.view().node(other.id()).isPresent());
            });
        }
        return node;
    }

    /** Waits until each replica that can connect has what its primary has now. */
    void awaitReplicas() {
        for (TestNode node : running()) {
            cluster.await("a copy at " + node, () -> {
                String port = node.info("master_port");
                TestNode primary = running().stream()
                        .filter(other -> port.equals("" + other.port()))
                        .findFirst()
                        .orElse(null);
                if (primary == null || cutOff.contains(node)) {
                    return true;
                }
                long offset = Long.parseLong(primary.info("master_repl_offset"));
                return node.info("master_link_status").equals("up")
                        && node.info("master_replid").equals(primary.info("master_replid"))
                        && Long.parseLong(node.info("slave_repl_offset")) >= offset;
            });
        }
    }

    /** Waits until the servers have done what they do by themselves: noticed the losses, and copied a primary that has returned. */
    void settle() {
        cluster.await(
                "the losses to be noticed",
                () -> running().stream()
                        .flatMap(node -> node.view().nodes().stream())
                        .filter(member -> gone.contains(member.id()))
                        .allMatch(member -> Stream.of(ClusterNode.FAIL, ClusterNode.SUSPECTED, ClusterNode.NOADDR)
                                .anyMatch(member::hasFlag)));
        awaitReplicas();
    }

    /** Gives the nodes a few node timeouts to spread a change. A cluster that needs another repair does not agree. */
    void awaitAgreement() {
        long deadline = System.nanoTime() + Duration.ofSeconds(8).toNanos();
        cluster.await("agreement", () -> System.nanoTime() - deadline > 0 || LiveServers.agree(running()));
    }

    @Override
    public void close() throws IOException {
        census.close();
        spares.forEach(TestCluster::close);
        cluster.close();
    }
}
