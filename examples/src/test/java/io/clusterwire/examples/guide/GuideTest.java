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
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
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
