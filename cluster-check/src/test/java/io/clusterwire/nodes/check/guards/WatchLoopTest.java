package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.guards.Listing.HEALTHY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.check.ClusterCheck;
import io.clusterwire.nodes.dump.DumpReader;
import io.clusterwire.testing.Allocation;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The check of a watch loop's log is linear. Allocated bytes stand for the work, whatever the machine's speed. */
class WatchLoopTest {
    @Test
    void shouldLookForTheAddressOfEachNodeOnce() {
        assertLinear(HEALTHY.at(1));
    }

    /** Without the flag myself, no reply supersedes another. */
    @Test
    void shouldLookForTheSuccessorOfEachPrimaryOnce() {
        assertLinear(HEALTHY.failed(2).failed(5).at(1).replace("myself,", ""));
        assertLinear(HEALTHY.primary(7, "").suspected(7).at(1).replace("myself,", ""));
    }

    private static void assertLinear(String reply) {
        ClusterView view = DumpReader.read(reply.getBytes(UTF_8)).view().orElseThrow();

        assertThat(bytesOfCheck(view, 2000)).isLessThan(6 * bytesOfCheck(view, 500));
    }

    private static long bytesOfCheck(ClusterView view, int replies) {
        Map<String, ClusterView> views = new LinkedHashMap<>();
        for (int i = 0; i < replies; i++) {
            views.put("reply " + i, view);
        }
        return Allocation.bytesOf(() -> ClusterCheck.standard().check(views));
    }
}
