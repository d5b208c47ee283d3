package io.clusterwire.it.operator;

import static io.clusterwire.it.operator.PrintedSteps.follow;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.Await;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows a report and its script after the cluster has changed. Both must stop with all keys. In the state that the
 * report shows, the same steps must repair the cluster.
 */
@Tag("long")
class OutdatedReportIT {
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
            String report = operator.awaitReport("failed-primary.*FORCE");
            String script = operator.nodes("check --repair");
            primary.start();
            operator.assertWhole();
            operator.write(IntStream.range(0, 30).mapToObj(i -> "after the report " + i));

            assertThat(follow(operator, report, "FAILOVER FORCE")).contains("has recovered");
            String withoutFlags = report.substring(report.indexOf("    # Check: If master_link_status"));
            assertThat(follow(operator, withoutFlags, "FAILOVER FORCE")).contains("the primary runs");
            assertThat(refusal(operator, script)).contains("replies");
            assertThat(primary.isPrimary()).isTrue();

            primary.freeze();
            Await.until(
                    "the failure",
                    Operator.LIMIT,
                    () -> replica.view().node(id).orElseThrow().hasFlag("fail"));
            assertThat(replica.info("master_link_status")).isEqualTo("up");
            assertThat(follow(operator, report, "FAILOVER FORCE")).isEmpty();
            Await.until("the failover", Operator.LIMIT, replica::isPrimary);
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
            String report = operator.awaitReport("quorum-lost.*repeat the first check");
            String script = operator.nodes("check --repair");

            assertThat(follow(operator, report, "FAILOVER TAKEOVER")).isEmpty();
            TestNode other = shards.stream()
                    .filter(replicas -> replicas.stream().noneMatch(TestNode::isPrimary))
                    .flatMap(List::stream)
                    .filter(replica -> !report.contains(replica.port() + " CLUSTER FAILOVER"))
                    .findFirst()
                    .orElseThrow();
            other.text("CONFIG", "SET", "cluster-replica-no-failover", "no");
            operator.assertWhole("failed-member");

            String secondShard = report.replaceFirst("(?s)    # Promote .*?\n\n", "");
            assertThat(secondShard).containsOnlyOnce("FAILOVER TAKEOVER\n");
            assertThat(follow(operator, secondShard, "FAILOVER TAKEOVER")).contains("has recovered");
            operator.runWithoutChange(script, "--allow=data-loss");
            assertThat(other.isPrimary()).isTrue();
        }
    }

    @Test
    void aMeetStopsForANodeThatHasMovedToAnotherCluster() throws Exception {
        try (Operator operator = new Operator(folder, Operator.servers(2, 0), false);
                Operator other = new Operator(otherFolder, Operator.servers(1, 0), false)) {
            TestNode spare = operator.addSpare();
            String report = operator.awaitReport("member-missing", spare);
            String script = operator.nodes("check --repair");
            join(spare, other.node(0));

            assertThat(follow(operator, report, "CLUSTER MEET 1")).contains("another cluster");
            assertThat(refusal(operator, script)).contains("another cluster");

            other.node(0).text("CLUSTER", "FORGET", spare.id().toString());
            spare.text("CLUSTER", "RESET");
            assertThat(follow(operator, report, "CLUSTER MEET 1")).isEmpty();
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
            String report = operator.awaitReport("stray-node.*SET-CONFIG-EPOCH", backup);
            String script = operator.nodes("check --repair");
            owner.start();
            operator.awaitReport("^degraded(?!.*(error|suspected))");

            assertThat(follow(operator, report, "CLUSTER MEET 1")).contains("still owns");
            assertThat(refusal(operator, script)).contains("replies");

            owner.kill();
            operator.awaitFlag(owner.id(), "fail");
            assertThat(follow(operator, report, "CLUSTER MEET 1")).isEmpty();
            operator.awaitReport("^degraded.*failed-member");
            operator.run(script, "--allow=data-loss"); // It continues the repair, and forgets the former id.
            operator.assertWhole("no-replica");
            assertThat(follow(operator, report, "CLUSTER MEET 1")).contains("lists other nodes");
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
            String report = operator.awaitReport("stray-node.*FORCE", primary);

            assertThat(follow(operator, report, "FAILOVER FORCE")).isEmpty();
            Await.until("the failover", Operator.LIMIT, replica::isPrimary);
            assertThat(follow(operator, report, "FAILOVER FORCE")).contains("has recovered");

            operator.awaitReport("^degraded.*stray-node", primary);
            operator.run(operator.nodes("check --repair"), "--allow=data-loss");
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
            operator.awaitReport("stray-node.*REPLICATE", stray);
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

    @ParameterizedTest(name = "{0} shards")
    @ValueSource(ints = {1, 2})
    @Tag("release-only")
    void aStrayNodeMeetsItsPrimaryOnlyInTheClusterOfTheReport(int shards) throws Exception {
        try (Operator operator = new Operator(folder, Operator.withoutElections(shards), false);
                Operator other = new Operator(otherFolder, Operator.servers(1, 0), false)) {
            TestNode primary = operator.node(0);
            TestNode stray = operator.node(shards);
            loseNodesConf(operator, stray);
            String report = operator.awaitReport("stray-node.*REPLICATE", stray);
            String script = operator.nodes("check --repair");

            assertThat(follow(operator, report, "CLUSTER MEET 1")).isEmpty();
            operator.run(script, "--allow=data-loss"); // It continues the repair, and forgets the former id.
            operator.assertWhole();

            loseNodesConf(operator, stray);
            String outdated = operator.awaitReport("stray-node.*REPLICATE", stray);
            String outdatedScript = operator.nodes("check --repair");
            String keys = stray.text("DBSIZE");
            primary.text("FLUSHALL");
            primary.text("CLUSTER", "RESET");
            join(primary, other.node(0));

            assertThat(follow(operator, outdated, "CLUSTER MEET 1"))
                    .startsWith("Stop unless it ")
                    .contains("another cluster");
            if (shards == 1) { // Otherwise the script can ask a member that has not moved.
                assertThat(refusal(operator, outdatedScript)).contains("no node of the dump owns a slot");
            }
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

    /** Returns what a script says. It must fail before its first change. */
    private String refusal(Operator operator, String script) throws Exception {
        Files.writeString(folder.resolve("outdated"), script);
        return operator.runWithoutChange("! sh outdated --allow data-loss --gone 2>&1");
    }
}
