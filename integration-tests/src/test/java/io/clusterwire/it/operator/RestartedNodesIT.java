package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.operator.Handbook.Result;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repairs after a rolling restart at new addresses: the members reach each node, which lists its former address. */
@Tag("long")
@Tag("release-only")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
class RestartedNodesIT {
    private static final String FORMER_HOST = "127.0.0.9";

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0} failed primaries")
    @ValueSource(ints = {0, 1, 2})
    void oneRunMakesTheClusterWhole(int failed) throws Exception {
        Programs.cli();
        try (Incidents incidents = new Incidents(true, false)) {
            Handbook handbook = new Handbook(incidents, folder);
            handbook.hidesLoopback = true;
            List<String> keys = new ArrayList<>();
            for (int shard = 0; shard < Incidents.SHARDS; shard++) {
                keys.addAll(incidents.fill(shard, 2));
            }
            incidents.awaitReplicas();
            restartEach(incidents);
            for (int shard = 0; shard < failed; shard++) {
                incidents.kill(incidents.primary(shard));
            }
            incidents.settle();
            if (failed == 1) {
                incidents.cluster.await(
                        "the outage", () -> incidents.running().stream().noneMatch(TestNode::isServing));
            }
            assertThat(handbook.collect(incidents.replica(0).toString()).out()).contains("address-differs");

            Result repair = handbook.repair("--allow=data-loss");

            assertThat(repair.status()).as(repair.all()).isZero();
            assertThat(incidents.running()).noneMatch(RestartedNodesIT::listsFormerHost);
            incidents.assertWhole(keys);
            assertThat(handbook.check().out()).doesNotContain("address-differs");
            TestNode source = failed == 0 ? incidents.primary(0) : incidents.replica(0);
            Result move = handbook.move(source, incidents.primary(2), 2);
            assertThat(move.status()).as(move.all()).isZero();
            incidents.assertWhole(keys);
        }
    }

    private static void restartEach(Incidents incidents) throws IOException {
        for (TestNode node : incidents.running()) {
            incidents.save(node);
            node.kill();
            Path file = incidents.folder(node).resolve("nodes.conf");
            Files.writeString(file, Files.readString(file).replaceFirst("127.0.0.1(:\\S+ myself)", FORMER_HOST + "$1"));
            node.start();
        }
        incidents.awaitReplicas();
        incidents.cluster.await(
                "the links",
                () -> incidents.running().stream()
                        .allMatch(node -> node.isServing()
                                && !node.text("CLUSTER", "NODES").matches("(?s).*(disconnected|,fail).*")));
        assertThat(incidents.running()).allMatch(RestartedNodesIT::listsFormerHost);
    }

    private static boolean listsFormerHost(TestNode node) {
        return FORMER_HOST.equals(node.view().myself().orElseThrow().host());
    }
}
