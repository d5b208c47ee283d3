package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.text.NodesTextReader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A primary that returns may have been replaced meanwhile. */
class RestartTest extends NodeFixture {
    @TempDir
    Path folder;

    private static ClusterView owning(String slots) {
        return NodesTextReader.NODES_CONF.parse(
                "a".repeat(40) + " 127.0.0.1:1@2 myself,master - 0 0 1 connected " + slots + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"folder", "folder and a new cluster", "saved view"})
    void aPrimaryThatReturnsServesNoClientInItsFirstTwoSeconds(String origin) throws Exception {
        if (origin.startsWith("folder")) {
            serving(builder().folder(folder)).kill();
        }
        NettyNode node = closing(builder().folder(folder).bind());
        long start = System.currentTimeMillis();

        switch (origin) {
            case "folder" -> node.start(null);
            case "saved view" -> node.restore(owning("0-16383"));
            default -> node.start(owning("0-16383"));
        }

        assertThat(node.isServing() && System.currentTimeMillis() - start < 2000)
                .isFalse();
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
