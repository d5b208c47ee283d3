package io.clusterwire.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.Address;
import io.clusterwire.examples.Reshard;
import io.clusterwire.examples.node.LocalCluster;
import io.clusterwire.examples.node.NodeHost;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.resp.RespText;
import io.clusterwire.slot.SlotSet;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The guides say what their code returns. */
class GuideTest {
    private static final String NODES =
            "07c37dfeb235213a872192d90877d0cd55635b91 10.0.0.7:6379@16379 myself,master - 0 0 1 connected 0-8191\n";

    @Test
    void shouldRunTheFirstExample() {
        assertThat(ReadmeExample.run(NODES)).isEqualTo("10.0.0.7 10.0.0.8");
    }

    @Test
    void shouldFollowASlotThatMoves() throws Exception {
        try (LocalCluster cluster = LocalCluster.start(3, 0)) {
            Runnable reshard = () -> move(
                    SlotSet.of(8000), cluster.nodes().get(1), cluster.nodes().get(2));
            assertThat(ClientExample.run(cluster.addresses().get(0).getPort(), reshard))
                    .isEqualTo(RespText.bulk("Ada"));
            assertThat(cluster.nodes().get(2).view().owner(8000).orElseThrow().id())
                    .isEqualTo(cluster.nodes().get(2).id());
        }
    }

    private static void move(SlotSet slots, NodeHost from, NodeHost to) {
        Address seed =
                new Address(from.address().getHostString(), from.address().getPort());
        try (Reshard reshard = new Reshard(seed, (slot, step, keys) -> {})) {
            reshard.run(List.of(new Reshard.Move(slots, from.id(), to.id())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void shouldHashTheTag() {
        assertThat(FirstSteps.slot()).isEqualTo(8000);
    }

    @Test
    void shouldWriteACommand() {
        assertThat(FirstSteps.command()).isEqualTo("*3\r\n$3\r\nSET\r\n$14\r\nuser:{42}:name\r\n$3\r\nAda\r\n");
    }

    @Test
    void shouldAskAServer() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> answered = CompletableFuture.runAsync(() -> answer(server, "$3\r\nAda\r\n"));
            assertThat(FirstSteps.call("127.0.0.1", server.getLocalPort())).hasToString("$\"Ada\"");
            answered.get(10, TimeUnit.SECONDS);
        }
    }

    private static void answer(ServerSocket server, String reply) {
        try (Socket client = server.accept()) {
            client.getInputStream().read();
            client.getOutputStream().write(reply.getBytes(StandardCharsets.UTF_8));
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void shouldReadReplies() {
        assertThat(FirstSteps.tokens()).isEqualTo(12);
        assertThat(FirstSteps.values(Unpooled.copiedBuffer("+OK\r\n:1\r\n$5\r\nhel", StandardCharsets.UTF_8)))
                .hasSize(2);
    }

    @Test
    void shouldFindOwners() {
        assertThat(TopologyGuide.owner(NODES)).isEqualTo("10.0.0.7:6379");
        assertThat(TopologyGuide.problems(NODES)).isEqualTo(1);
        assertThat(TopologyGuide.route(NodesTextReader.NODES.parse(NODES))).isEqualTo("10.0.0.7:6379, 10.0.0.8:6379");
    }

    @Test
    void shouldFindNoEntriesInHalfAFrame() {
        assertThat(BusGuide.gossipEntries(Unpooled.copiedBuffer("RCmb", StandardCharsets.UTF_8)))
                .isZero();
    }
}
