package io.clusterwire.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.Allocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LookupTest {
    private static volatile Object kept;

    @Test
    void shouldFindWhatAScanFindsAlsoInAnInconsistentView() {
        Random random = new Random(1);
        for (int round = 0; round < 20; round++) {
            List<ClusterNode> nodes = new ArrayList<>();
            for (int i = 0; i < round; i++) {
                ClusterNodeBuilder node =
                        ClusterNode.builder(id(i)).primaryId(random.nextBoolean() ? null : id(random.nextInt(3)));
                for (int range = random.nextInt(4); range > 0; range--) {
                    int first = Math.max(0, random.nextInt(17_384) - 1000);
                    node.addSlots(first, Math.min(16_383, first + random.nextInt(3000)));
                }
                nodes.add(node.build());
            }
            ClusterView view = ClusterView.of(TopologyFormat.NODES, nodes);
            assertThat(IntStream.rangeClosed(-1, 16_384))
                    .allMatch(slot -> view.owner(slot)
                            .equals(nodes.stream()
                                    .filter(node -> node.slots().contains(slot))
                                    .findFirst()));
            assertThat(IntStream.range(0, 4).mapToObj(LookupTest::id))
                    .allMatch(id -> view.replicasOf(id)
                            .equals(nodes.stream()
                                    .filter(node -> Objects.equals(id, node.primaryId()))
                                    .toList()));
        }
    }

    /** A scan allocates a stream for each call, and a set of slots for each node. */
    @Test
    void shouldUseAnIndexInAViewOfMoreNodesThanItCanNumber() {
        List<ClusterNode> nodes = new ArrayList<>();
        for (int i = 0; i < 70_000; i++) {
            nodes.add(ClusterNode.builder(id(i))
                    .addSlots(0, i == 69_999 ? 1 : 0)
                    .primaryId(id(i / 2))
                    .build());
        }
        ClusterView view = ClusterView.of(TopologyFormat.NODES, nodes);
        assertThat(Allocation.bytesOf(() -> kept = view.owner(1))).isLessThan(1 << 20);
        assertThat(view.owner(1)).contains(nodes.get(69_999));
        assertThat(view.replicasOf(id(7)))
                .containsExactly(nodes.get(14), nodes.get(15))
                .isSameAs(view.replicasOf(id(7)));
        assertThat(Allocation.bytesPerCall(() -> kept = view.owner(1))).isLessThanOrEqualTo(24);
    }

    private static NodeId id(int number) {
        return NodeId.parse(Integer.toString(number));
    }
}
