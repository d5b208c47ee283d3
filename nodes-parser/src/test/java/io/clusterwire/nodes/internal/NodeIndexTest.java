package io.clusterwire.nodes.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeIndexTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 100, 1000})
    void shouldFindTheFirstNodeOfEachIdHoweverManyWereExpected(int expected) {
        List<ClusterNode> nodes = new ArrayList<>();
        NodeIndex grown = new NodeIndex(nodes, expected);
        for (int i = 0; i < 1000; i++) {
            NodeId id = NodeId.parse("node" + i % 500);
            assertThat(grown.addNext(id)).isEqualTo(i < 500);
            nodes.add(ClusterNode.builder(id).build());
        }

        for (NodeIndex index : List.of(grown, new NodeIndex(nodes, 0))) {
            for (int i = 0; i < 1000; i++) {
                assertThat(index.positionOf(NodeId.parse("node" + i))).isEqualTo(i < 500 ? i : -1);
            }
        }
    }
}
