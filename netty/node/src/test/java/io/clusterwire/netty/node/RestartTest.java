package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.slot.NodeId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A primary that returns may have been replaced meanwhile. */
class RestartTest extends NodeFixture {
    @TempDir
    Path folder;

    private static ClusterView owning(String slots) {
        return NodesTextReader.NODES_CONF.parse(
                "a".repeat(40) + " 127.0.0.1:1@2 myself,master - 0 0 1 connected " + slots + "\n");
    }

    @Test
    void aReplicaLogsThatItsPrimaryHasNoAddress() throws Exception {
        String primary = "b".repeat(40);
        String saved = "a".repeat(40) + " 127.0.0.1:1@2 myself,slave " + primary + " 0 0 1 connected\n" + primary
                + " :0@0 master,noaddr - 0 0 1 disconnected 0-16383\n";
        closing(builder(new ScriptedStore()).bind()).start(NodesTextReader.NODES_CONF.parse(saved));

        awaitLog("is a replica of " + primary + " at an unknown address");
    }

    @ParameterizedTest
    @CsvSource({"folder, false", "folder and a new cluster, false", "saved view, false", "new cluster, true"})
    void onlyThePrimaryOfANewClusterServesFromItsFirstMoment(String origin, boolean expected) throws Exception {
        if (origin.startsWith("folder")) {
            serving(builder().folder(folder)).kill();
        }
        CompletableFuture<Boolean> servesAtFirst = new CompletableFuture<>();
        NettyNode node = closing(builder(new ScriptedStore() {
                    private NettyNode host;

                    @Override
                    public void start(NettyNode started) {
                        host = started;
                    }

                    /** Called during the start, before the first save and the first timer. */
                    @Override
                    public void follow(ClusterNode next) {
                        servesAtFirst.complete(host.call(core -> {
                            core.advance(System.currentTimeMillis());
                            return core.state().isServing();
                        }));
                    }
                })
                .folder(folder)
                .bind());

        switch (origin) {
            case "folder" -> node.start(null);
            case "saved view" -> node.restore(owning("0-16383"));
            default -> node.start(owning("0-16383"));
        }

        assertThat(servesAtFirst).isCompletedWithValue(expected);
    }

    /** No other node connects, so only the node itself can correct its address. */
    @ParameterizedTest
    @CsvSource({"127.0.0.9, '', 127.0.0.1", "127.0.0.9, 127.0.0.8, 127.0.0.8", "'', '', ''"})
    void aNodeDoesNotReportItsFormerAddress(String saved, String announced, String expected) throws Exception {
        String text = "a".repeat(40) + " " + saved + ":1@2 myself,master - 0 0 1 connected 0-16383\n"
                + "vars currentEpoch 1 lastVoteEpoch 0\n";
        Files.writeString(folder.resolve("nodes.conf"), text);
        NodeOptions options = NodeOptions.of(ServerVersion.valkey(9, 1, 0)).ip(announced);
        NettyNode fromFile = closing(builder().options(options).folder(folder).start());
        NettyNode fromView = closing(builder(new TestStore()).options(options).bind())
                .restore(NodesTextReader.NODES_CONF.parse(text));

        for (NettyNode node : List.of(fromFile, fromView)) {
            int port = node.address().getPort();
            assertThat(connect(node).call("CLUSTER NODES")).contains(node.id() + " " + expected + ":" + port + "@");
            assertThat(connect(node).call("CLUSTER SLOTS")).contains("[" + expected + ", :" + port + ",");
        }
    }

    /** A client repeats a scan if the run id has changed, because its cursor is no longer valid. */
    @Test
    void eachStartHasItsOwnRunId() throws Exception {
        NettyNode first = serving(builder().folder(folder));
        NodeId id = first.id();
        String run = runId(first);
        assertThat(run).matches("run_id:[0-9a-f]{40}").isEqualTo(runId(first));
        first.kill();

        NettyNode second = closing(builder().folder(folder).start());

        assertThat(second.id()).isEqualTo(id);
        assertThat(runId(second)).isNotEqualTo(run);
    }

    private String runId(NettyNode node) throws Exception {
        return connect(node)
                .call("INFO server")
                .lines()
                .filter(line -> line.startsWith("run_id:"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theFirstPrimaryOfANewClusterServesAtOnce() throws Exception {
        assertThat(closing(builder().bind()).start(owning("0-16383")).isServing())
                .isTrue();
    }

    @Test
    void theSavedSlotsCountInsteadOfThoseOfANewCluster() throws Exception {
        serving(builder().folder(folder)).kill();

        NettyNode node = closing(builder().folder(folder).bind()).start(owning("7"));

        assertThat(node.view().myself().orElseThrow().slots()).hasToString("0-16383");
    }

    @Test
    void aNodeThatStartsWithKeysTakesTheirSlots() throws Exception {
        store.values.put("b", new byte[1]);
        assertThat(closing(builder().start()).view().myself().orElseThrow().slots())
                .hasToString("3300");
    }
}
