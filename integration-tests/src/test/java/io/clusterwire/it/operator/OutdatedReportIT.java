package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.Await;
import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the script of a report after the cluster has changed. It must stop with all keys. In the state that the report
 * shows, the same script must repair the cluster.
 */
@Tag("long")
class OutdatedReportIT {
    private static final String DATA_LOSS = "--allow=data-loss";

    @TempDir
    private Path folder;

    @TempDir
    private Path otherFolder;

    @Test
    @Tag("release-only")
    void aFailoverStopsForAPrimaryThatHasReturnedButNotForAFrozenOne() throws Exception {
        try (Operator operator = new Operator(folder, Operator.withoutElections(3), false)) {
            TestNode primary = operator.node(1);
            TestNode replica = operator.node(4);
            NodeId id = primary.id();
            primary.text("SAVE");
            primary.kill();
            operator.awaitFlag(id, "fail");
            operator.awaitReport("failed-primary.*FORCE");
            String script = operator.nodes("check --repair");
            primary.start();
            operator.assertWhole();
            operator.write(IntStream.range(0, 30).mapToObj(i -> "after the report " + i));

            assertThat(refusal(operator, script)).contains("replies");
            assertThat(primary.isPrimary()).isTrue();

            primary.freeze();
            Await.until(
                    "the failure",
                    Operator.LIMIT,
                    () -> IntStream.of(0, 2, 3, 4, 5)
                            .mapToObj(operator::node)
                            .allMatch(node -> node.view().node(id).orElseThrow().hasFlag("fail")));
            assertThat(replica.info("master_link_status")).isEqualTo("up");
            operator.run("REPLY_SECONDS=3\n" + script, DATA_LOSS);
            assertThat(replica.isPrimary()).isTrue();
            primary.resume();
            operator.assertWhole();
        }
    }

    @Test
    @Tag("release-only")
    void aTakeoverIsLeftOutIfTheServersHaveElectedAnotherReplica() throws Exception {
        ClusterBuilder servers =
                Operator.withoutElections(3).replicas(2).setting("cluster-replica-validity-factor", "0");
        try (Operator operator = new Operator(folder, servers, false)) {
            List<TestNode> primaries = List.of(operator.node(1), operator.node(2));
            List<List<TestNode>> shards =
                    primaries.stream().map(TestNode::replicas).toList();
            primaries.forEach(TestNode::kill);
            primaries.forEach(primary -> operator.awaitFlag(primary.id(), "fail"));
            operator.awaitReport("quorum-lost.*TAKEOVER");
            String script = operator.nodes("check --repair");

            shards.get(0).get(0).text("CLUSTER", "FAILOVER", "TAKEOVER");
            TestNode other = shards.get(1).stream()
                    .filter(replica -> !script.contains("Promote " + replica + ","))
                    .findFirst()
                    .orElseThrow();
            other.text("CONFIG", "SET", "cluster-replica-no-failover", "no");
            operator.assertWhole("failed-member");

            operator.runWithoutChange(script, DATA_LOSS);
            assertThat(other.isPrimary()).isTrue();
        }
    }

    @Test
    void aMeetStopsForANodeThatHasMovedToAnotherCluster() throws Exception {
        try (Operator operator = new Operator(folder, Operator.servers(2, 0), false);
                Operator other = new Operator(otherFolder, Operator.servers(1, 0), false)) {
            TestNode spare = operator.addSpare();
            operator.awaitReport("member-missing", spare);
            String script = operator.nodes("check --repair");
            join(spare, other.node(0));

            assertThat(refusal(operator, script)).contains("another cluster");

            other.node(0).text("CLUSTER", "FORGET", spare.id().toString());
            spare.text("CLUSTER", "RESET");
            operator.run(script, DATA_LOSS);
            operator.assertWhole("no-replica");
            other.assertWhole("no-replica");
        }
    }

    @Test
    @Tag("release-only")
    void aStrayNodeDoesNotTakeTheSlotsOfAnOwnerThatHasReturned() throws Exception {
        try (Operator operator = new Operator(folder, Operator.servers(3, 0), false)) {
            TestNode owner = operator.node(1);
            TestNode backup = operator.addSpare();
            Path from = LiveServers.folder(owner);
            Path to = LiveServers.folder(backup);
            owner.text("SAVE");
            owner.kill();
            backup.kill();
            Files.copy(from.resolve("dump.rdb"), to.resolve("dump.rdb"));
            backup.start();
            operator.awaitFlag(owner.id(), "fail");
            operator.awaitReport("stray-node.*back as the owner", backup);
            String script = operator.nodes("check --repair");
            owner.start();
            operator.awaitReport("^degraded(?!.*(error|suspected))");

            assertThat(refusal(operator, script)).contains("replies");

            owner.kill();
            operator.awaitFlag(owner.id(), "fail");
            operator.run(script, DATA_LOSS);
            operator.assertWhole("no-replica");
        }
    }

    @Test
    @Tag("release-only")
    void aFailoverGoesOnIfTheReplicaCopiesItsPrimaryUnderANewId() throws Exception {
        try (Operator operator = new Operator(folder, Operator.withoutElections(3), false)) {
            TestNode primary = operator.node(1);
            TestNode replica = operator.node(4);
            loseNodesConf(operator, primary);
            Await.until("the link", Operator.LIMIT, () -> "up".equals(replica.info("master_link_status")));
            operator.awaitReport("stray-node.*FORCE", primary);

            operator.run(operator.nodes("check --repair"), DATA_LOSS);
            operator.assertWhole();
        }
    }

    @Test
    @Tag("release-only")
    void aStrayNodeDoesNotFollowAMemberIntoAnotherCluster() throws Exception {
        try (Operator operator = new Operator(folder, Operator.withoutElections(2), false);
                Operator other = new Operator(otherFolder, Operator.servers(1, 0), false)) {
            TestNode stray = operator.node(3);
            loseNodesConf(operator, stray);
            operator.awaitReport("stray-node.*back as a replica", stray);
            String script = operator.nodes("check --repair");
            TestNode member = IntStream.range(0, 3)
                    .mapToObj(operator::node)
                    .filter(node -> script.matches("(?s).*\n    rejoin \\S+ '?" + node.id() + ".*"))
                    .findFirst()
                    .orElseThrow();
            if (member.isPrimary()) {
                member.text("FLUSHALL");
            }
            member.text("CLUSTER", "RESET");
            join(member, other.node(0));

            assertThat(refusal(operator, script)).contains("lists no other node of the dump");
            assertThat(stray.view().nodes()).hasSize(1);
        }
    }

    @Test
    @Tag("release-only")
    void aStrayNodeMeetsItsPrimaryOnlyInTheClusterOfTheReport() throws Exception {
        try (Operator operator = new Operator(folder, Operator.withoutElections(1), false);
                Operator other = new Operator(otherFolder, Operator.servers(1, 0), false)) {
            TestNode primary = operator.node(0);
            TestNode stray = operator.node(1);
            loseNodesConf(operator, stray);
            operator.awaitReport("stray-node.*back as a replica", stray);
            String script = operator.nodes("check --repair");

            operator.run(script, DATA_LOSS);
            operator.assertWhole();

            loseNodesConf(operator, stray);
            operator.awaitReport("stray-node.*back as a replica", stray);
            String outdatedScript = operator.nodes("check --repair");
            String keys = stray.text("DBSIZE");
            primary.text("FLUSHALL");
            primary.text("CLUSTER", "RESET");
            join(primary, other.node(0));

            assertThat(refusal(operator, outdatedScript)).contains("no node of the dump owns a slot");
            assertThat(stray.view().nodes()).hasSize(1);
            assertThat(stray.text("DBSIZE")).isEqualTo(keys).isNotEqualTo("0");
        }
    }

    private static void loseNodesConf(Operator operator, TestNode node) throws Exception {
        NodeId former = node.id();
        Path nodesConf = LiveServers.folder(node).resolve("nodes.conf");
        node.text("SAVE");
        node.kill();
        Files.delete(nodesConf);
        node.start();
        operator.awaitFlag(former, "noaddr");
    }

    private static void join(TestNode node, TestNode owner) {
        node.text("CLUSTER", "MEET", owner.host(), "" + owner.port());
        Await.until(
                "the handshake",
                Operator.LIMIT,
                () -> node.view().owner(0).isPresent()
                        && owner.view().node(node.id()).isPresent());
    }

    private static String refusal(Operator operator, String script) throws Exception {
        return operator.refusal(script, DATA_LOSS, "--gone");
    }
}
