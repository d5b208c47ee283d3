package io.clusterwire.it.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Operates a cluster with {@code redis-cli --cluster}. */
class ClusterToolIT {
    private static final int KEYS = 600;

    @Test
    void createMoveAddRepairAndRemove() throws Exception {
        Programs.cli();
        try (TestCluster cluster = LiveServers.mixed()
                .unformed(7)
                .nodeTimeout(Duration.ofSeconds(5))
                .start()) {
            List<TestNode> nodes = cluster.nodes();
            List<String> create = new ArrayList<>(List.of("create"));
            nodes.subList(0, 6).forEach(node -> create.add(node.toString()));
            create.addAll(List.of("--cluster-replicas", "1"));
            run(create.toArray(String[]::new));
            awaitAgreement(cluster, nodes.subList(0, 6));
            ClusterView view = nodes.get(0).view();
            for (int i = 0; i < KEYS; i++) {
                owner(nodes, view, i).text("SET", key(i), "" + i);
            }
            String seed = nodes.get(0).toString();
            move(nodes.get(0), nodes.get(1));
            awaitAgreement(cluster, nodes.subList(0, 6));
            move(nodes.get(1), nodes.get(0));
            awaitAgreement(cluster, nodes.subList(0, 6));
            assertReadable(nodes);

            TestNode added = nodes.get(6);
            run("add-node", added.toString(), seed);
            awaitAgreement(cluster, nodes);
            run(
                    "rebalance",
                    seed,
                    "--cluster-use-empty-masters",
                    "--cluster-weight",
                    added.id() + "=0.05"); // 268 slots
            awaitAgreement(cluster, nodes);
            assertThat(Scenarios.self(added).slotCount()).isGreaterThan(250);
            assertReadable(nodes);

            interruptMove(nodes, added, nodes.get(1));
            run("fix", seed);
            awaitAgreement(cluster, nodes);
            run("check", seed);
            run("call", seed, "PING");
            assertReadable(nodes);

            run("rebalance", seed, "--cluster-weight", added.id() + "=0");
            awaitAgreement(cluster, nodes);
            run("del-node", seed, added.id().toString());
            awaitAgreement(cluster, nodes.subList(0, 6));
            assertReadable(nodes.subList(0, 6));
        }
    }

    private static void move(TestNode from, TestNode to) throws Exception {
        String source = from.id().toString();
        String target = to.id().toString();
        int before = Scenarios.self(to).slotCount();
        run("reshard", from.toString(), "--cluster-from", source, "--cluster-to", target, "--cluster-slots", "100");
        // valkey-cli 9.1.0 exits with 0 after a failed move. It can round the number of slots up.
        assertThat(Scenarios.self(to).slotCount()).isGreaterThanOrEqualTo(before + 100);
    }

    /** Leaves a slot with a key open at both sides. */
    private static void interruptMove(List<TestNode> nodes, TestNode from, TestNode to) {
        ClusterView view = nodes.get(0).view();
        int number = 0;
        while (owner(nodes, view, number) != from) {
            number++;
        }
        String slot = "" + slot(number);
        to.text("CLUSTER", "SETSLOT", slot, "IMPORTING", from.id().toString());
        from.text("CLUSTER", "SETSLOT", slot, "MIGRATING", to.id().toString());
    }

    private static void run(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(Programs.cli().toString(), "--cluster"));
        command.addAll(List.of(arguments));
        command.add("--cluster-yes");
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        // The tool waits without a limit for nodes that do not agree.
        CompletableFuture.delayedExecutor(3, TimeUnit.MINUTES).execute(process.toHandle()::destroy);
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("%s%n%s", command, output).isZero();
    }

    /** The tool refuses to work until gossip has brought its last change to the replicas. */
    private static void awaitAgreement(TestCluster cluster, List<TestNode> nodes) {
        cluster.await("agreement", () -> {
            for (TestNode node : nodes) {
                List<ClusterNode> known = node.view().nodes();
                if (known.size() != nodes.size()
                        || !node.isServing()
                        || known.stream().mapToInt(ClusterNode::slotCount).sum() != SlotHash.SLOT_COUNT
                        || !owners(node).equals(owners(nodes.get(0)))) {
                    return false;
                }
            }
            return true;
        });
    }

    private static String owners(TestNode node) {
        return node.view().nodes().stream()
                .map(each -> each.id() + " " + each.slots())
                .sorted()
                .toList()
                .toString();
    }

    /** The slots of the keys are spread over all nodes. */
    private static int slot(int number) {
        return number * SlotHash.SLOT_COUNT / KEYS;
    }

    private static String key(int number) {
        return "{" + HashTag.forSlot(slot(number)) + "}" + number;
    }

    private static TestNode owner(List<TestNode> nodes, ClusterView view, int number) {
        NodeId owner = view.owner(slot(number)).orElseThrow().id();
        return nodes.stream()
                .filter(node -> node.id().equals(owner))
                .findFirst()
                .orElseThrow();
    }

    private static void assertReadable(List<TestNode> nodes) {
        ClusterView view = nodes.get(0).view();
        for (int i = 0; i < KEYS; i++) {
            assertThat(owner(nodes, view, i).text("GET", key(i))).isEqualTo("" + i);
        }
    }
}
