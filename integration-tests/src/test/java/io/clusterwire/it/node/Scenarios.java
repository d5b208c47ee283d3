package io.clusterwire.it.node;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.HashTag;
import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Steps of scenarios with Java nodes and servers. Each wait is for one fact, so that the next fault can come before the cluster is stable. */
final class Scenarios {
    private Scenarios() {}

    static ClusterBuilder builder() {
        return LiveServers.mixed().nodeTimeout(Duration.ofMillis(Long.getLong("live.timeout", 3000)));
    }

    /** {@return what a node reports about itself} */
    static ClusterNode self(TestNode node) {
        return node.view().myself().orElseThrow();
    }

    /** {@return a key in a slot of a primary} */
    static String key(TestNode primary) {
        return "{" + HashTag.forSlot(primary.slots().nextSet(0)) + "}key";
    }

    /** Resumes nodes at the same time, so that they hear each other's outdated views. */
    static void resumeTogether(List<TestNode> nodes) {
        CompletableFuture.allOf(nodes.stream()
                        .map(node -> CompletableFuture.runAsync(node::resume, task -> new Thread(task).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    /** Asks for the replicas first: one that is elected in between is not missed. */
    static List<TestNode> reachable(TestCluster cluster) {
        return Stream.concat(cluster.replicas().stream(), cluster.primaries().stream())
                .distinct()
                .toList();
    }

    static void awaitPrimary(TestCluster cluster, TestNode node) {
        cluster.await(node + " to own slots", () -> !node.slots().isEmpty());
    }

    static void awaitReplica(TestCluster cluster, TestNode node, TestNode primary) {
        cluster.await(
                node + " to replicate " + primary,
                () -> primary.id().equals(self(node).primaryId()));
    }

    /** Waits until all reachable nodes report a state: ok or fail. */
    static void awaitState(TestCluster cluster, String state) {
        List<TestNode> nodes = reachable(cluster);
        cluster.await(
                "state " + state,
                () -> nodes.stream().allMatch(node -> node.info("cluster_state").equals(state)));
    }

    /** Waits until all reachable nodes report a flag of another node. */
    static void awaitFlag(TestCluster cluster, TestNode subject, String flag) {
        List<TestNode> nodes = reachable(cluster);
        cluster.await(
                subject + " to be " + flag,
                () -> nodes.stream()
                        .allMatch(node ->
                                node.view().node(subject.id()).orElseThrow().hasFlag(flag)));
    }
}
