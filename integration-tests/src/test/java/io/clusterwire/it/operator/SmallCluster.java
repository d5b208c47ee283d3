package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisMovedDataException;

/**
 * The smallest cluster for each {@link CollectEvent} whose state is ok: three primaries with one replica each. The last
 * primary has one slot. The node timeout is long, so that only the test changes the state, however slow the machine is.
 */
final class SmallCluster implements AutoCloseable {
    /** The members, by their roles at the start. */
    enum Member {
        PRIMARY,
        REPLICA,
        OTHER,
        SMALL,
        REPLICA_OF_OTHER,
        REPLICA_OF_SMALL
    }

    /** A slot of {@link Member#PRIMARY} without keys. */
    static final int EMPTY_SLOT = 100;

    /** The slot of {@link Member#SMALL}. */
    static final int LAST_SLOT = 16383;

    private static final int FIRST_OF_OTHER = 8192;
    private static final int KEYS_TO_LOAD = 3000;
    private static final int FROZEN_WAIT_MILLIS = 200;
    private static final Duration NODE_TIMEOUT = Duration.ofMinutes(10);

    /** An endless script takes a whole CPU, so only one runs at a time. */
    private static final Semaphore BUSY_SERVERS = new Semaphore(1, true);

    private final TestCluster servers;

    /** The members that answer and know the cluster. */
    private final List<TestNode> members = new ArrayList<>();

    private int frozenPort;
    private TestNode lost;
    private NodeId lostId;
    private Process loading;
    private boolean isBusy;

    /** Starts the servers; {@code withSpare} adds one that is no member. */
    SmallCluster(boolean withSpare) {
        servers = Operator.withoutElections(1)
                .unformed(Member.values().length + (withSpare ? 1 : 0))
                .nodeTimeout(NODE_TIMEOUT)
                .setting("cluster-allow-replica-migration", "no")
                .start();
        try {
            form();
        } catch (RuntimeException | Error e) {
            servers.close();
            throw e;
        }
    }

    private void form() {
        node(Member.PRIMARY).text("CLUSTER", "ADDSLOTSRANGE", "0", "" + (FIRST_OF_OTHER - 1));
        node(Member.OTHER).text("CLUSTER", "ADDSLOTSRANGE", "" + FIRST_OF_OTHER, "" + (LAST_SLOT - 1));
        node(Member.SMALL).text("CLUSTER", "ADDSLOTS", "" + LAST_SLOT);
        for (Member member : Member.values()) {
            node(member).text("CLUSTER", "SET-CONFIG-EPOCH", "" + (members.size() + 1));
            members.forEach(other -> node(member).text("CLUSTER", "MEET", other.host(), "" + other.port()));
            members.add(node(member));
        }
        // A new primary waits two seconds before it serves. Polling one node meanwhile costs less than polling all.
        members.forEach(member -> servers.await(member + " to serve", member::isServing));
        servers.await("the members", this::haveMet);
        node(Member.PRIMARY).text("SET", key(0), "v");
        Map<TestNode, TestNode> primaries = Map.of(
                node(Member.REPLICA), node(Member.PRIMARY),
                node(Member.REPLICA_OF_OTHER), node(Member.OTHER),
                node(Member.REPLICA_OF_SMALL), node(Member.SMALL));
        primaries.forEach((replica, primary) -> replica.text("CLUSTER", "REPLICATE", "" + primary.id()));
        primaries.forEach((replica, primary) -> {
            awaitCopy(replica);
            servers.await(
                    "a replica of " + primary, () -> primary.info("slave0").contains("state=online"));
            awaitLine(replica, line -> primary.id().equals(line.primaryId()));
        });
        servers.await("the links", this::haveMet);
    }

    /** Gossip can introduce a node before its handshake ends. Servers then close their first link, and reconnect. */
    private boolean haveMet() {
        return members.stream().allMatch(member -> member.view().nodes().size() == members.size())
                && LiveServers.agree(members);
    }

    /** The replies of all members that decide the state. This takes far less time than the collect script. */
    String replies() {
        StringBuilder text = new StringBuilder();
        for (TestNode member : members) {
            for (String command : List.of("CLUSTER NODES", "CLUSTER INFO", "INFO replication")) {
                text.append(member + "> " + command + "\n" + member.text(command.split(" ")));
            }
        }
        return text.toString().replace("\r", "");
    }

    private static String key(int slot) {
        return "{" + HashTag.forSlot(slot) + "}";
    }

    TestNode node(Member member) {
        return servers.node(List.of(Member.values()).indexOf(member));
    }

    /** The port of the node that hangs; 0 if none does. */
    int frozenPort() {
        return frozenPort;
    }

    /** The node that has stopped, hangs, refuses clients or has lost its files; null if there is none. */
    TestNode lost() {
        return lost;
    }

    /** The id that this node had as a member. */
    NodeId lostId() {
        return lostId;
    }

    private TestNode lose(Member member) {
        lost = node(member);
        lostId = lost.id();
        members.remove(lost);
        return lost;
    }

    void stop(Member member) {
        lose(member).kill();
    }

    void freeze(Member member) {
        lose(member).freeze();
        frozenPort = lost.port();
    }

    void restartEmpty(Member member) throws IOException {
        Path folder = LiveServers.folder(node(member));
        stop(member);
        Files.delete(folder.resolve("nodes.conf"));
        Files.deleteIfExists(folder.resolve("dump.rdb"));
        node(member).start();
    }

    /** Restarts a node of the first shard from a snapshot that takes five minutes to load. */
    void restartAndLoad(Member member) throws IOException {
        TestNode node = node(member);
        String fill = "for i = 1, ARGV[1] do redis.call('SETRANGE', KEYS[1] .. i, 1024, 'v') end return 'OK'";
        node(Member.PRIMARY).text("EVAL", fill, "1", key(0), "" + KEYS_TO_LOAD);
        servers.await("the keys", () -> node.info("db0").startsWith("keys=" + (KEYS_TO_LOAD + 1)));
        node.text("CONFIG", "SET", "rdbcompression", "no");
        node.text("SAVE");
        Path folder = LiveServers.folder(node);
        stop(member);
        // TestNode.start would wait for the end of the load.
        Files.writeString(folder.resolve("slow.conf"), """
            include redis.conf
            appendonly no
            key-load-delay 100000
            loading-process-events-interval-bytes 1024
            """);
        loading = new ProcessBuilder("" + Programs.server(), "slow.conf")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("slow.log").toFile())
                .start();
        awaitError(node, "LOADING");
    }

    /** Starts an endless script. */
    void makeBusy(Member member) throws Exception {
        BUSY_SERVERS.acquire();
        isBusy = true;
        TestNode node = lose(member);
        node.text("CONFIG", "SET", "busy-reply-threshold", "1");
        try (Socket client = new Socket(node.host(), node.port())) {
            client.getOutputStream().write("EVAL 'while true do end' 0\r\n".getBytes(StandardCharsets.UTF_8));
            awaitError(node, "BUSY");
        }
    }

    /** Puts a node above its maxmemory. A primary then refuses writes, and a replica goes on copying them. */
    void exhaustMemory(Member member) {
        (node(member).isPrimary() ? lose(member) : node(member)).text("CONFIG", "SET", "maxmemory", "1");
    }

    private void awaitError(TestNode node, String code) {
        servers.await(code + " at " + node, () -> {
            try (Jedis client = new Jedis(node.host(), node.port(), (int) Operator.LIMIT.toMillis())) {
                client.dbSize();
                return false;
            } catch (JedisException e) {
                return String.valueOf(e.getMessage()).startsWith(code);
            }
        });
    }

    void failOver() {
        node(Member.REPLICA).text("CLUSTER", "FAILOVER");
        awaitLine(node(Member.REPLICA), line -> line.slots().contains(0));
        awaitCopy(node(Member.PRIMARY));
    }

    /** Stops the primary, and waits until all have marked it as failed and its replica has been elected. */
    void replaceStoppedPrimary() {
        stop(Member.PRIMARY);
        setNodeTimeout(Duration.ofSeconds(1));
        awaitLine(node(Member.PRIMARY), line -> line.hasFlag(ClusterNode.FAIL));
        setNodeTimeout(NODE_TIMEOUT);
        servers.await("the election", () -> {
            node(Member.REPLICA).call("CLUSTER", "FAILOVER", "FORCE");
            return node(Member.REPLICA).isPrimary();
        });
        servers.await("the new primary", () -> LiveServers.agree(members));
    }

    private void setNodeTimeout(Duration timeout) {
        members.forEach(node -> node.text("CONFIG", "SET", "cluster-node-timeout", "" + timeout.toMillis()));
    }

    /** Moves a slot that has no keys. */
    void move(int slot, Member from, Member to) {
        String target = node(to).id().toString();
        node(to).text(
                        "CLUSTER",
                        "SETSLOT",
                        "" + slot,
                        "IMPORTING",
                        "" + node(from).id());
        node(from).text("CLUSTER", "SETSLOT", "" + slot, "MIGRATING", target);
        node(to).text("CLUSTER", "SETSLOT", "" + slot, "NODE", target);
        node(from).text("CLUSTER", "SETSLOT", "" + slot, "NODE", target);
        awaitLine(node(to), line -> line.slots().contains(slot));
    }

    /** Adds the spare server. As the tool does, this does not wait until all members know it. */
    void addNode(String... options) throws Exception {
        TestNode spare = servers.node(Member.values().length);
        runTool(Stream.concat(Stream.of("add-node", "" + spare, "" + node(Member.OTHER)), Stream.of(options)));
    }

    void remove(Member member) throws Exception {
        members.remove(node(member));
        runTool(Stream.of("del-node", "" + node(Member.OTHER), "" + node(member).id()));
    }

    private static void runTool(Stream<String> arguments) throws Exception {
        Process tool = new ProcessBuilder(Stream.concat(Stream.of("" + Programs.cli(), "--cluster"), arguments)
                        .toList())
                .redirectErrorStream(true)
                .start();
        String said = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(tool.waitFor()).as(said).isZero();
    }

    private void awaitCopy(TestNode replica) {
        servers.await("a copy at " + replica, () -> "up".equals(replica.info("master_link_status")));
    }

    /** Waits until each member lists a node in some way. */
    private void awaitLine(TestNode node, Predicate<ClusterNode> expected) {
        for (TestNode member : members) {
            servers.await(
                    "the line of " + node + " at " + member,
                    () -> expected.test(member.view().node(node.id()).orElseThrow()));
        }
    }

    /** Whether a client can write to the slots of every primary, whichever member it asks first. */
    boolean isWritable() {
        return members.stream()
                .allMatch(entry -> IntStream.of(0, EMPTY_SLOT, FIRST_OF_OTHER, LAST_SLOT)
                        .allMatch(slot -> canWrite(entry.port(), slot, true)));
    }

    private boolean canWrite(int port, int slot, boolean mayRedirect) {
        int limit = port == frozenPort ? FROZEN_WAIT_MILLIS : (int) Operator.LIMIT.toMillis();
        try (Jedis client = new Jedis(node(Member.OTHER).host(), port, limit)) {
            return "OK".equals(client.set(key(slot), "v"));
        } catch (JedisMovedDataException moved) {
            return mayRedirect && canWrite(moved.getTargetNode().getPort(), slot, false);
        } catch (JedisException refused) {
            return false;
        }
    }

    @Override
    public void close() {
        if (isBusy) {
            BUSY_SERVERS.release();
        }
        if (loading != null) {
            loading.destroyForcibly().onExit().join();
        }
        servers.close();
    }
}
