package io.clusterwire.examples.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.EmbeddedCluster;
import io.clusterwire.examples.ServerNode;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.testing.Programs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Operates a cluster with {@code redis-cli --cluster}. */
@ExtendWith(MixedNodes.class)
class ClusterToolIT {
    private static final int KEYS = 600;

    @Test
    void createMoveAddRepairAndRemove() throws Exception {
        Programs.cli();
        try (EmbeddedCluster cluster = EmbeddedCluster.unformed(7, Map.of("cluster-node-timeout", "5000"))) {
            List<ServerNode> nodes = cluster.nodes();
            List<String> create = new ArrayList<>(List.of("create"));
            nodes.subList(0, 6).forEach(node -> create.add(node.address().toString()));
            create.addAll(List.of("--cluster-replicas", "1"));
            run(create.toArray(String[]::new));
            awaitAgreement(nodes.subList(0, 6));
            for (int i = 0; i < KEYS; i++) {
                owner(nodes, i).text("SET", key(i), "" + i);
            }
            String seed = nodes.get(0).address().toString();
            move(nodes.get(0), nodes.get(1));
            move(nodes.get(1), nodes.get(0));
            assertReadable(nodes);

            ServerNode added = nodes.get(6);
            run("add-node", added.address().toString(), seed);
            awaitAgreement(nodes);
            run(
                    "rebalance",
                    seed,
                    "--cluster-use-empty-masters",
                    "--cluster-weight",
                    added.id() + "=0.05"); // 268 slots
            awaitAgreement(nodes);
            assertThat(Scene.self(added).slotCount()).isGreaterThan(250);
            assertReadable(nodes);

            interruptMove(nodes, added, nodes.get(1));
            run("fix", seed);
            awaitAgreement(nodes);
            run("check", seed);
            run("call", seed, "PING");
            assertReadable(nodes);

            run("rebalance", seed, "--cluster-weight", added.id() + "=0");
            awaitAgreement(nodes);
            run("del-node", seed, added.id().toString());
            awaitAgreement(nodes.subList(0, 6));
            assertReadable(nodes.subList(0, 6));
        }
    }

    private static void move(ServerNode from, ServerNode to) throws Exception {
        String source = from.id().toString();
        String target = to.id().toString();
        run(
                "reshard",
                from.address().toString(),
                "--cluster-from",
                source,
                "--cluster-to",
                target,
                "--cluster-slots",
                "100");
    }

    /** Leaves a slot with a key open at both sides. */
    private static void interruptMove(List<ServerNode> nodes, ServerNode from, ServerNode to) throws IOException {
        int number = 0;
        while (owner(nodes, number) != from) {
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

    private static void awaitAgreement(List<ServerNode> nodes) {
        Scene.await("agreement", () -> {
            for (ServerNode node : nodes) {
                List<ClusterNode> known = node.view().nodes();
                if (known.size() != nodes.size()
                        || !node.clusterInfo("cluster_state").equals("ok")
                        || known.stream().mapToInt(ClusterNode::slotCount).sum() != SlotHash.SLOT_COUNT
                        || !owners(node).equals(owners(nodes.get(0)))) {
                    return false;
                }
            }
            return true;
        });
    }

    private static String owners(ServerNode node) throws IOException {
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

    private static ServerNode owner(List<ServerNode> nodes, int number) throws IOException {
        NodeId owner = nodes.get(0).view().owner(slot(number)).orElseThrow().id();
        return nodes.stream()
                .filter(node -> node.id().equals(owner))
                .findFirst()
                .orElseThrow();
    }

    private static void assertReadable(List<ServerNode> nodes) throws IOException {
        for (int i = 0; i < KEYS; i++) {
            assertThat(owner(nodes, i).text("GET", key(i))).isEqualTo("" + i);
        }
    }
}
