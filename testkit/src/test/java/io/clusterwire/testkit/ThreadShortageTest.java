package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.PlainClient;
import java.io.File;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ThreadShortageTest {
    private static final String MESSAGE = "unable to create native thread";
    private static final int ATTEMPTS = 30;

    /** Returns 0 on a system that does not list them. */
    private static long openFiles() {
        String[] names = new File("/dev/fd").list();
        return names == null ? 0 : names.length;
    }

    @Test
    void shouldStartAJavaNodeAfterItHadNoThread() throws Exception {
        AtomicBoolean isAtLimit = new AtomicBoolean();
        // A new thread inherits this variable in its constructor.
        InheritableThreadLocal<Boolean> limit = new InheritableThreadLocal<>() {
            @Override
            protected Boolean childValue(Boolean value) {
                boolean isLoop = StackWalker.getInstance()
                        .walk(frames ->
                                frames.anyMatch(frame -> frame.getMethodName().equals("doStartThread")));
                if (isLoop && isAtLimit.getAndSet(false)) {
                    throw new OutOfMemoryError(MESSAGE);
                }
                return value;
            }
        };
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (TestCluster cluster =
                TestCluster.builder().primaries(1).replicas(0).start()) {
            TestNode node = cluster.node(0);
            node.call("SET", "k", "v");
            node.shutDown();
            limit.set(true);
            long files = openFiles();
            for (int i = 0; i < ATTEMPTS; i++) {
                isAtLimit.set(true);
                assertThatThrownBy(node::start).hasMessageContaining(MESSAGE);
            }
            PlainClient.await(() -> openFiles() < files + ATTEMPTS); // Each loop has had a selector.

            node.start();
            cluster.awaitStable();
            assertThat(node.text("GET", "k")).isEqualTo("v");
        } finally {
            limit.remove();
        }
        PlainClient.await(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("clusterwire-kit-node") && !before.contains(thread)));
    }
}
