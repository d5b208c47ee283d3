package io.clusterwire.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.Main;
import io.clusterwire.examples.store.DiskNode;
import io.clusterwire.examples.store.MapNode;
import io.clusterwire.examples.store.MapStore;
import io.clusterwire.it.support.NodeAddresses;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.testing.PlainClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All nodes have the same start command, as in a StatefulSet, so the first one is its own seed. */
@Tag("long")
@Tag("release-only")
class OwnSeedIT {
    @TempDir
    Path folder;

    private InetSocketAddress address;
    private Process process;

    @BeforeEach
    void reserve() throws IOException {
        address = NodeAddresses.reserve();
    }

    @AfterEach
    void kill() throws InterruptedException {
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Main.class, MapNode.class, DiskNode.class})
    void shouldReportItsNewAddressAloneAndWithAMember(Class<?> program) throws Exception {
        String seed = "" + address.getPort();
        assertThat(start(program, seed)).as(log()).isTrue();
        assertThat(ask("CLUSTER ADDSLOTSRANGE 0 16383")).isEqualTo("+OK");
        PlainClient.await(() -> ask("CLUSTER NODES").contains(ownLine()));
        restartFromAnotherAddress(program, seed);

        try (NettyNode member = NettyNode.builder(new MapStore()).start()) {
            member.joinCluster("127.0.0.1", address.getPort());
            String id = member.id().toString();
            PlainClient.await(() -> Files.readString(nodesConf()).contains(id));
            restartFromAnotherAddress(program, seed);
            PlainClient.await(() -> ask("CLUSTER NODES").matches("(?s).*" + id + "[^\n]* connected.*"));
            assertThat(ask("CLUSTER NODES")).contains(ownLine());
        }
    }

    @Test
    void shouldKeepAllSlotsOfALoneDiskNodeAndRefuseAForeignSeed() throws Exception {
        assertThat(start(DiskNode.class, "" + address.getPort())).as(log()).isTrue();
        ask("CLUSTER ADDSLOTSRANGE 0 16383");
        PlainClient.await(() -> ask("SET key value").equals("+OK"));

        try (NettyNode foreign = NettyNode.builder(new MapStore()).start()) {
            assertThat(start(DiskNode.class, "" + foreign.address().getPort())).isFalse();
            assertThat(log()).contains("has all slots");
            assertThat(foreign.view().nodes()).hasSize(1);
        }
        assertThat(start(DiskNode.class, "0" + address.getPort())).as(log()).isTrue();
        PlainClient.await(() -> ask("GET key").equals("value"));
    }

    @Test
    void shouldTakeTheReleaseThatAJavaSeedFollows() throws Exception {
        NodeOptions options = NodeOptions.of(ServerVersion.redis(8, 8, 0));
        try (NettyNode seed = NettyNode.builder(new MapStore()).options(options).start()) {
            assertThat(start(Main.class, "" + seed.address().getPort())).isTrue();
            assertThat(log()).contains("like redis-8.8.0");
        }
    }

    /** The examples listen on 127.0.0.1, so the former address is written into nodes.conf. */
    private void restartFromAnotherAddress(Class<?> program, String seed) throws Exception {
        String line = ownLine();
        ask("CLUSTER SAVECONFIG");
        kill();
        String saved = Files.readString(nodesConf());
        assertThat(saved).contains(line);
        Files.writeString(nodesConf(), saved.replace(line, line.replace("127.0.0.1", "127.0.0.9")));

        assertThat(start(program, seed)).as(log()).isTrue();
        assertThat(ask("CLUSTER NODES")).contains(line);
        assertThat(ask("CLUSTER SLOTS")).contains("[:0, :16383, [127.0.0.1, :" + address.getPort());
    }

    private String ownLine() throws IOException {
        return ask("CLUSTER MYID") + " 127.0.0.1:" + address.getPort() + "@";
    }

    private Path nodesConf() {
        return folder.resolve("data/nodes.conf");
    }

    private String ask(String command) throws IOException {
        return PlainClient.ask(address, command);
    }

    private String log() throws IOException {
        return Files.readString(folder.resolve("log"));
    }

    /** Kills the running program, and returns whether the next one has started. */
    private boolean start(Class<?> program, String seed) throws Exception {
        kill();
        process = Members.launch(program, address.getPort(), seed, "valkey-9.1.0", folder);
        PlainClient.await(() -> !process.isAlive() || log().matches("(?s).*node [0-9a-f]{40} at .*"));
        return process.isAlive();
    }
}
