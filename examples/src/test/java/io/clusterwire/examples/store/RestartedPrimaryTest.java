package io.clusterwire.examples.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.NodeBuilder;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.testing.PlainClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@link ReplicatedStore} primary returns empty before its replica is elected. It is the only voter. */
class RestartedPrimaryTest {
    @TempDir
    Path folder;

    private NettyNode primary;
    private NettyNode replica;

    private static String ask(NettyNode node, String command) throws IOException {
        return PlainClient.ask(node.address(), command);
    }

    private NodeBuilder builder() {
        NodeOptions options = NodeOptions.of(ServerVersion.valkey(9, 1, 0)).nodeTimeout(4000);
        return NettyNode.builder(new ReplicatedStore()).options(options).folder(folder);
    }

    @BeforeEach
    void start() throws Exception {
        primary = builder().start();
        replica = NettyNode.builder(new ReplicatedStore()).start();
        ask(primary, "CLUSTER ADDSLOTSRANGE 0 16383");
        replica.joinCluster("127.0.0.1", primary.address().getPort());
        PlainClient.await(
                () -> ask(replica, "CLUSTER REPLICATE " + primary.id()).equals("+OK"));
        PlainClient.await(() -> ask(primary, "SET a old").equals("+OK"));
        PlainClient.await(() -> ask(replica, "DBSIZE").equals(":1")
                && !primary.view().replicasOf(primary.id()).isEmpty());
    }

    @AfterEach
    void stop() {
        primary.kill();
        replica.kill();
    }

    private void restart() throws IOException {
        primary.close();
        primary = builder().port(primary.address().getPort()).start();
    }

    @Test
    void shouldBeReplacedAndCopyItsKeysBack() throws Exception {
        restart();
        PlainClient.await(() ->
                ask(replica, "GET a").equals("old") && ask(primary, "DBSIZE").equals(":1"));
    }

    @Test
    void shouldServeNoClientWhileItsReplicaWaitsForAnOperator() throws Exception {
        ask(replica, "CONFIG SET cluster-replica-no-failover yes");
        restart();
        PlainClient.await(primary::isServing);
        try (PlainClient writer = new PlainClient(primary.address())) {
            writer.write(PlainClient.request("SET b new"));
            assertThat(ask(primary, "GET a")).startsWith("-LOADING");
            ask(replica, "CLUSTER FAILOVER FORCE");
            assertThat(writer.read()).startsWith("-MOVED");
        }
        PlainClient.await(() -> ask(replica, "GET a").equals("old"));
    }

    @Test
    void shouldStayThePrimaryIfItsReplicaHasNoKeys() throws Exception {
        ask(primary, "DEL a");
        restart();
        PlainClient.await(() -> ask(primary, "SET b new").equals("+OK"));
        PlainClient.await(() -> ask(replica, "CLUSTER GETKEYSINSLOT 3300 9").equals("[b]"));
        assertThat(ask(primary, "GET b")).isEqualTo("new");
    }

    @Test
    void shouldServeIfItsReplicaStaysDown() throws Exception {
        replica.kill();
        restart();
        PlainClient.await(() -> ask(primary, "GET a").equals("nil"));
        assertThat(ask(primary, "SET b new")).isEqualTo("+OK");
    }
}
