package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.ThreadLimit;
import java.io.File;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ThreadShortageTest {
    private static final int ATTEMPTS = 30;

    /** Returns 0 on a system that does not list them. */
    private static long openFiles() {
        String[] names = new File("/dev/fd").list();
        return names == null ? 0 : names.length;
    }

    @Test
    void shouldStartAJavaNodeAfterItHadNoThread() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (TestCluster cluster =
                TestCluster.builder().primaries(1).replicas(0).start()) {
            TestNode node = cluster.node(0);
            node.call("SET", "k", "v");
            node.shutDown();
            long files = openFiles();
            try (ThreadLimit limit = new ThreadLimit()) {
                limit.failAlwaysIn("InProcessNode");
                for (int i = 0; i < ATTEMPTS; i++) {
                    assertThatThrownBy(node::start).hasMessageContaining(ThreadLimit.MESSAGE);
                }
            }
            PlainClient.await(() -> openFiles() < files + ATTEMPTS); // No attempt may keep a selector.

            node.start();
            cluster.awaitStable();
            assertThat(node.text("GET", "k")).isEqualTo("v");
        }
        PlainClient.await(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("clusterwire-kit-node") && !before.contains(thread)));
    }
}
