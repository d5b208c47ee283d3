package io.clusterwire.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.it.compatibility.OtherCluster.Node;
import io.clusterwire.it.operator.HandbookShell;
import io.clusterwire.netty.client.ClientBuilder;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.reply.ReplyReader;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.HashTag;
import io.clusterwire.testing.Await;
import io.clusterwire.testing.Programs;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The readers, the client and the handbook on the servers of the property {@value OtherCluster#PROGRAMS}. They do not
 * depend on the servers of the other live tests, so one stage of CI is enough.
 */
@Tag("long")
@Tag("valkey-only")
class OtherServersIT {
    private static final String KVROCKS = "kvrocks";
    private static final Pattern CLIENT_RULE = Pattern.compile("(?s)# ACL permissions\n.*?`(\\+@all [^`]+)`");
    private static final ClientOptions PATIENT = ClientOptions.DEFAULT.withTimeout(OtherCluster.LIMIT);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"6.2", "7.2"})
    void redis(String release) throws Exception {
        try (OtherCluster cluster = new OtherCluster("Redis server v=" + release + ".", folder)) {
            String users = "user app on >secret ~* &* " + clientRule() + "\n"
                    + ("user admin on >hidden " + operatorRule(release) + "\n");
            cluster.formRedis(users);
            assertReadable(cluster);
            assertRedisFormatsReadable(cluster, release);
            HandbookShell shell = shell(cluster, cluster.program().resolveSibling("redis-cli"));
            shell.logIn("admin", "hidden");
            assertHealthy(shell);

            Node primary = cluster.node(0);
            Node successor = cluster.replica();
            shell.place("10.0.0.4", successor.address());
            shell.place("10.0.0.5", successor.address());
            try (ClusterClient client = builder(cluster, "app:secret@").connect();
                    SteadyWriter writer = new SteadyWriter(client)) {
                loseConnections(cluster, client, writer);

                shell.follow(HandbookShell.FAILOVER);
                assertThat(primary.text("INFO", "replication")).contains("role:slave");
                assertThat(primary.text("INFO", "clients")).as("paused writers").contains("blocked_clients:0");
                writer.awaitWrites();

                for (Node node : cluster.nodes()) {
                    node.await("slave " + successor.text("CLUSTER", "MYID"), "CLUSTER", "NODES");
                }
                shell.follow(HandbookShell.DRAIN);
                assertThat(view(successor).myself().orElseThrow().slotCount()).isZero();
                writer.assertNothingFailedOrLost();
            }
            for (Node node : cluster.nodes()) {
                assertThat(node.call("ACL", "LOG").toString())
                        .as("commands that the rule of the client lacks")
                        .doesNotContain("app");
            }
        }
    }

    @Test
    void kvrocks() throws Exception {
        try (OtherCluster cluster = new OtherCluster(KVROCKS, folder)) {
            cluster.formKvrocks();
            assertReadable(cluster);
            assertHealthy(shell(cluster, Programs.cli()));
            try (ClusterClient client = builder(cluster, "").connect();
                    SteadyWriter writer = new SteadyWriter(client)) {
                loseConnections(cluster, client, writer);

                String target = OtherCluster.kvrocksId(1);
                cluster.node(0).call("CLUSTERX", "MIGRATE", "0", target);
                cluster.node(0).await("success", "CLUSTER", "INFO");
                for (Node node : cluster.nodes()) {
                    node.call("CLUSTERX", "SETSLOT", "0", "NODE", target, "2");
                }
                writer.assertNothingFailedOrLost();
                assertThat(client.counters().join().moved()).isPositive();
            }
            assertSubscribingAtEachPrimaryGetsAllMessages(cluster);
            assertStreamReadBlocksWithoutOrder(cluster);
            assertBothKindsOfCursorWork(cluster);
            assertFormerPrimaryRepeatsMessagesUntilUnsubscribed(cluster);
        }
    }

    /** A cursor of Kvrocks is a number of 64 bits or the name of an element, which can look like one of ours. */
    private static void assertBothKindsOfCursorWork(OtherCluster cluster) throws IOException {
        String set = "set{" + HashTag.forSlot(1) + "}";
        List<String> members = List.of("12", "5000000000000000", "5000000000000001", "name");
        for (String member : members) {
            cluster.node(0).call("SADD", set, member);
        }
        try (ClusterClient client = builder(cluster, "").connect()) {
            for (String numbers : List.of("no", "yes")) {
                cluster.node(0).call("CONFIG", "SET", "redis-cursor-compatible", numbers);
                List<String> found = new ArrayList<>();
                String cursor = "0";
                do {
                    RespAggregate page = (RespAggregate)
                            client.call("SSCAN", set, cursor, "COUNT", "1").join();
                    cursor = page.child(0).text();
                    ((RespAggregate) page.child(1)).children().forEach(member -> found.add(member.text()));
                } while (!cursor.equals("0") && found.size() <= members.size());
                assertThat(found).isEqualTo(members);
            }
        }
    }

    /** The first workaround of the manual. */
    private static void assertSubscribingAtEachPrimaryGetsAllMessages(OtherCluster cluster) {
        List<String> channels = IntStream.range(0, OtherCluster.PRIMARIES)
                .mapToObj(i -> "news{" + HashTag.forSlot(OtherCluster.slotsOf(i).nextSet(1)) + "}")
                .toList();
        Queue<String> received = new ConcurrentLinkedQueue<>();
        ClientBuilder builder = builder(cluster, "").onPush(push -> {
            if (push.isMessage()) {
                received.add(push.get(0).text());
            }
        });
        try (ClusterClient client = builder.connect()) {
            for (String channel : channels) {
                for (InetSocketAddress primary : client.primaries().join()) {
                    client.call(CallOptions.DEFAULT.withNode(primary), "SUBSCRIBE", channel)
                            .join();
                }
            }
            channels.forEach(channel -> client.call("PUBLISH", channel, "text").join());
            Await.until("all messages", OtherCluster.LIMIT, () -> received.size() >= channels.size());
            assertThat(received).containsExactlyInAnyOrderElementsOf(channels);
        }
    }

    /** What the first workaround needs after a failover. */
    private static void assertFormerPrimaryRepeatsMessagesUntilUnsubscribed(OtherCluster cluster) throws IOException {
        Node former = cluster.node(0);
        Node successor = cluster.replica();
        CallOptions atFormer = CallOptions.DEFAULT.withNode(former.address());
        AtomicInteger received = new AtomicInteger();
        ClientBuilder builder = builder(cluster, "").onPush(push -> received.addAndGet(push.isMessage() ? 1 : 0));
        try (ClusterClient client = builder.connect()) {
            client.call(atFormer, "SUBSCRIBE", "news").join();
            cluster.setKvrocksTopology(OtherCluster.PRIMARIES, 0, 3);
            client.call(CallOptions.DEFAULT.withNode(successor.address()), "SUBSCRIBE", "news")
                    .join();

            successor.call("PUBLISH", "news", "text");
            Await.until("the message from both nodes", OtherCluster.LIMIT, () -> received.get() == 2);

            client.call(atFormer, "UNSUBSCRIBE", "news").join();
            assertThat(former.call("PUBSUB", "CHANNELS").toString()).doesNotContain("news");
            assertThat(successor.call("PUBSUB", "CHANNELS").toString()).contains("news");
        }
    }

    /** The second workaround of the manual. */
    private static void assertStreamReadBlocksWithoutOrder(OtherCluster cluster) throws Exception {
        String stream = "events{" + HashTag.forSlot(1) + "}";
        Node owner = cluster.node(0);
        owner.call("XADD", stream, "*", "event", "earlier");
        try (ClusterClient client =
                builder(cluster, "").options(PATIENT.withOrder(false)).connect()) {
            assertBlocks(owner, stream, client.call("XREAD", "BLOCK", "60000", "STREAMS", stream, "$"));
            owner.call("XGROUP", "CREATE", stream, "all", "$");
            assertBlocks(
                    owner,
                    stream,
                    client.call("XREADGROUP", "GROUP", "all", "me", "BLOCK", "60000", "STREAMS", stream, ">"));
        }
    }

    private static void assertBlocks(Node owner, String stream, CompletableFuture<RespValue> read) throws Exception {
        Await.until(
                "a blocked reader",
                OtherCluster.LIMIT,
                () -> read.isDone() || owner.text("INFO", "clients").contains("blocked_clients:1"));
        owner.call("XADD", stream, "*", "event", "later");
        assertThat(read.join().toString()).contains("later");
    }

    private static String clientRule() throws IOException {
        Matcher rule = CLIENT_RULE.matcher(Files.readString(Path.of("../docs/client/security.md")));
        assertThat(rule.find()).as("the client's guide has an ACL rule").isTrue();
        return rule.group(1);
    }

    private static String operatorRule(String release) throws IOException {
        if (!release.equals("6.2")) {
            return HandbookShell.aclRule();
        }
        assertThat(HandbookShell.page())
                .containsPattern("On Redis 6.2, replace `.function.list` and `.eval_ro`.* with `.client.unpause`");
        return HandbookShell.aclRule().replace(" +function|list", "").replace("+eval_ro", "+client|unpause");
    }

    private static ClientBuilder builder(OtherCluster cluster, String login) {
        return ClusterClient.builder(
                        "redis://" + login + "127.0.0.1:" + cluster.node(1).port())
                .options(PATIENT);
    }

    private HandbookShell shell(OtherCluster cluster, Path cli) throws IOException {
        HandbookShell shell = new HandbookShell(folder, cli);
        shell.place("10.0.0.1", cluster.node(0).address());
        shell.place("10.0.0.2", cluster.node(1).address());
        return shell;
    }

    private static ClusterView view(Node node) throws IOException {
        return ReplyReader.NODES.read(node.call("CLUSTER", "NODES"));
    }

    private static void assertReadable(OtherCluster cluster) throws IOException {
        Node asked = cluster.node(1);
        assertOwners(view(asked), cluster);
        assertOwners(ReplyReader.viewOfSlots(ReplyReader.SLOTS.read(asked.call("CLUSTER", "SLOTS"))), cluster);
        assertThat(view(asked).myself().orElseThrow().port()).isEqualTo(asked.port());
        assertThat(view(asked).nodes()).hasSameSizeAs(cluster.nodes());
    }

    private static void assertRedisFormatsReadable(OtherCluster cluster, String release) throws IOException {
        Node asked = cluster.node(1);
        asked.call("CLUSTER", "SAVECONFIG");
        assertOwners(
                NodesTextReader.NODES_CONF.parse(Files.readString(asked.folder().resolve("nodes.conf"))), cluster);
        if (!release.equals("6.2")) {
            assertOwners(ReplyReader.viewOfShards(ReplyReader.SHARDS.read(asked.call("CLUSTER", "SHARDS"))), cluster);
        }
    }

    private static void assertOwners(ClusterView view, OtherCluster cluster) {
        for (int i = 0; i < OtherCluster.PRIMARIES; i++) {
            var owner = view.owner(OtherCluster.slotsOf(i).nextSet(0)).orElseThrow();
            assertThat(owner.port()).isEqualTo(cluster.node(i).port());
            assertThat(owner.slots()).isEqualTo(OtherCluster.slotsOf(i));
        }
    }

    /** The only fault of the cluster is that two primaries have no replica. */
    private static void assertHealthy(HandbookShell shell) throws Exception {
        assertThat(shell.follow(HandbookShell.CHECK))
                .contains("all slots are served")
                .doesNotContainPattern("(?m)^(error|warning) (?!no-replica$)")
                .doesNotContain("unknown-line");
    }

    private static void loseConnections(OtherCluster cluster, ClusterClient client, SteadyWriter writer)
            throws Exception {
        for (int i = 0; i < OtherCluster.PRIMARIES; i++) {
            writer.awaitWrites();
            cluster.node(i).call("CLIENT", "KILL", "TYPE", "normal");
        }
        writer.awaitWrites();
        assertThat(client.counters().join().closedConnections()).containsKey("lost");
    }
}
