package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.operator.HandbookShell.Outcome;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The blocks of the handbook stop at a failure, with a status other than 0, and leave the shell open. */
@Tag("long")
@Tag("release-only")
class HandbookBlocksIT {
    @TempDir
    private Path folder;

    private HandbookShell shell;

    @BeforeEach
    void openShell() throws Exception {
        shell = new HandbookShell(folder, Programs.cli());
    }

    @Test
    void aRefusedPlanStopsTheDrainUntilTheClusterIsRepaired() throws Exception {
        try (TestCluster cluster = Operator.servers(2, 0).start()) {
            TestNode source = cluster.node(0);
            TestNode target = cluster.node(1);
            shell.place("10.0.0.1", source.address());
            shell.place("10.0.0.2", target.address());
            shell.place("10.0.0.4", target.address());
            Files.writeString(folder.resolve("repair.sh"), "echo outdated");
            assertStops(HandbookShell.DRY_RUN, "dump.txt");
            assertThat(folder.resolve("repair.sh")).doesNotExist();
            shell.follow(HandbookShell.CHECK);
            source.text("CLUSTER", "SETSLOT", "0", "MIGRATING", target.id().toString());

            Files.writeString(folder.resolve("move.sh"), "echo interrupted");
            assertStops(HandbookShell.DRAIN, "no plan");
            assertThat(folder.resolve("move.sh")).hasContent("echo interrupted");
            assertThat(target.slots().size()).isEqualTo(8192);

            assertThat(shell.follow(HandbookShell.DRY_RUN)).contains("Nothing was changed");
            shell.follow(HandbookShell.REPAIR);
            assertThat(source.view().myself().orElseThrow().migrating()).isEmpty();
            EndState.assertWhole(cluster.nodes(), List::of);
        }
    }

    @Test
    void aRefusedCommandOrAVainWaitStopsTheBlock() throws Exception {
        shell.install("sleep", ":"); // The waits below cannot succeed.
        try (TestCluster cluster = Operator.withoutElections(2).start()) {
            TestNode primary = cluster.node(0);
            TestNode other = cluster.node(1);
            shell.place("10.0.0.1", primary.address());

            shell.place("10.0.0.5", other.address());
            assertStops(HandbookShell.FAILOVER, "to a replica");

            TestNode replica = primary.replicas().get(0);
            shell.place("10.0.0.5", replica.address());
            other.freeze(); // Without its vote, the replica is not elected.
            assertStops(HandbookShell.FAILOVER, "still lacks 'role:slave'");
            other.resume();
            cluster.awaitStable();

            // A primary with slots cannot become the replica.
            shell.place("10.0.0.4", cluster.addPrimary().address());
            shell.place("10.0.0.6", other.address());
            assertStops(HandbookShell.ADD, "still lacks 'OK'");
            assertThat(folder.resolve("dump.txt")).doesNotExist();
        }
    }

    @Test
    void separateNodesAreJoinedOnlyIfAllAnswerAndShareNoSlot() throws Exception {
        try (TestCluster cluster =
                LiveServers.direct(LiveServers.builder()).unformed(3).start()) {
            for (int i = 0; i < 3; i++) {
                shell.place("10.0.0." + (i + 1), cluster.node(i).address());
                cluster.node(i).text("CLUSTER", "ADDSLOTS", "" + (10 * i), "" + (10 * i + 1));
            }
            assertThat(shell.follow(HandbookShell.SHARED_SLOTS)).isEmpty();

            cluster.node(2).text("CLUSTER", "ADDSLOTS", "11");
            assertThat(shell.paste(HandbookShell.SHARED_SLOTS)).isEqualTo(new Outcome(1, "11\n"));

            cluster.node(2).kill();
            assertStops(HandbookShell.SHARED_SLOTS, "Could not connect");

            shell.place("10.0.0.1", cluster.node(2).address());
            assertStops(HandbookShell.ADD_SLOTS, "Could not connect");

            shell.place("10.0.0.2", cluster.node(2).address());
            assertStops(HandbookShell.CHECK, "did not answer");
        }
    }

    @Test
    void theOnlySlotOfAPrimaryIsDrainedAndTheRemovalNeedsEveryMember() throws Exception {
        try (TestCluster cluster = Operator.servers(2, 0)
                .setting("cluster-allow-replica-migration", "no")
                .start()) {
            TestNode drained = cluster.addPrimary();
            TestNode replica = cluster.addReplica(drained);
            cluster.moveSlots(SlotSet.parse("16383"), drained);
            String key = "{" + HashTag.forSlot(16383) + "}";
            drained.text("SET", key, "kept");
            shell.place("10.0.0.1", cluster.node(0).address());
            shell.place("10.0.0.2", cluster.node(1).address());
            shell.place("10.0.0.4", drained.address());
            shell.place("10.0.0.6", replica.address());
            shell.follow(HandbookShell.CHECK);

            shell.follow(HandbookShell.DRAIN);

            assertThat(drained.slots().isEmpty()).isTrue();
            assertThat(cluster.node(1).text("GET", key)).isEqualTo("kept");

            TestNode member = cluster.addReplica(cluster.node(0));
            NodeId memberId = member.id();
            member.kill();
            cluster.await(
                    "the broken link",
                    () -> drained.view()
                            .node(memberId)
                            .orElseThrow()
                            .linkState()
                            .equals(ClusterNode.DISCONNECTED));
            assertStops(HandbookShell.REMOVE, "is not reachable");
            member.start();
            cluster.awaitStable();
            cluster.await(
                    "all links",
                    () -> Stream.of(drained, replica)
                            .noneMatch(node -> node.text("CLUSTER", "NODES").matches("(?s).*(fail|disconnected).*")));

            cluster.nodes().forEach(node -> node.text("ACL", "SETUSER", "default", "-cluster|forget"));
            assertStops(HandbookShell.REMOVE, "NOPERM");
            cluster.nodes().forEach(node -> node.text("ACL", "SETUSER", "default", "+cluster|forget"));

            assertThat(shell.follow(HandbookShell.REMOVE)).contains("all slots are served", "(3 views)");
            assertThat(member.view().nodes()).hasSize(3);
        }
    }

    @Test
    void slotsCountAsAddedOnlyIfEveryReplySaysSo() throws Exception {
        try (TestCluster cluster =
                LiveServers.direct(LiveServers.builder()).unformed(1).start()) {
            TestNode node = cluster.node(0);
            shell.place("10.0.0.1", node.address());
            node.text("CLUSTER", "ADDSLOTSRANGE", "100", "5450");

            shell.install("redis-cli", "head -n 10 | \"$CLI\" \"$@\""); // The connection ends early.
            assertStops(HandbookShell.ADD_SLOTS, "5451 slots failed");

            shell.install("redis-cli", "sed '20s/ADDSLOTS/UNKNOWN/' | \"$CLI\" \"$@\"");
            assertStops(HandbookShell.ADD_SLOTS, "1 slots failed. ERR unknown subcommand");

            shell.install("redis-cli", "exec \"$CLI\" \"$@\"");
            assertThat(shell.follow(HandbookShell.ADD_SLOTS)).isEqualTo("1\n");
            assertThat(shell.follow(HandbookShell.ADD_SLOTS)).isEqualTo("0\n");
            assertThat(node.view().myself().orElseThrow().slotCount()).isEqualTo(5461);
        }
    }

    @Test
    void aFailoverStopsIfTheReleaseOfTheOldPrimaryIsUnknown() throws Exception {
        shell.place("10.0.0.1", new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));
        shell.place("10.0.0.5", new InetSocketAddress(InetAddress.getLoopbackAddress(), 5));
        shell.install("redis-cli", """
            case $* in
                *'INFO server') echo 'Server closed the connection' >&2; exit 1 ;;
                *) echo role:slave master_link_status:up ;;
            esac""");

        assertStops(HandbookShell.FAILOVER, "closed the connection");
    }

    @Test
    void aFailedCaptureIsNotFollowedByAnOlderOne() throws Exception {
        Files.writeString(folder.resolve("clients.pcap"), "+OK\r\n");
        shell.install("tcpdump", "echo 'no permission to capture' >&2; exit 1");

        assertStops(HandbookShell.CAPTURE, "no permission");

        shell.install("tcpdump", ":");
        assertThat(shell.follow(HandbookShell.CAPTURE)).contains("OK");
    }

    @Test
    void theEditOfAMissingNodesConfFails() throws Exception {
        assertStops(HandbookShell.EDIT_NODES_CONF, "nodes.conf");
    }

    private void assertStops(String block, String message) throws Exception {
        Outcome outcome = shell.paste(block);
        assertThat(outcome.output()).contains(message);
        assertThat(outcome.status()).as(outcome.output()).isNotZero();
    }
}
