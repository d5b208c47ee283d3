package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs the classes at the end in a launcher of its own. */
class ClusterExtensionTest {
    private static final Set<TestCluster> USED = ConcurrentHashMap.newKeySet();

    private static TestExecutionSummary run(Class<?> tests) {
        USED.clear();
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(tests))
                                .configurationParameter("junit.jupiter.conditions.deactivate", "*DisabledCondition")
                                // JUnit's default. The pool of the enclosing run cannot be nested.
                                .configurationParameter(
                                        "junit.jupiter.execution.parallel.config.executor-service", "FORK_JOIN_POOL")
                                .build(),
                        listener);
        assertThat(USED).flatMap(TestCluster::nodes).isNotEmpty().noneMatch(TestNode::isRunning);
        return listener.getSummary();
    }

    @Test
    void parallelAndNestedTestsTakeTurnsWithOneCluster() {
        assertThat(run(Shared.class).getTestsSucceededCount()).isEqualTo(6);
        assertThat(USED).hasSize(1);
    }

    @Test
    void anInstanceFieldGivesEachTestAClusterAndFailuresItsState() {
        assertThat(run(Failing.class).getFailures()).hasSize(2).allSatisfy(failure -> {
            assertThat(failure.getException()).hasMessage("on purpose");
            assertThat(failure.getException().getSuppressed()[0]).hasMessageContaining("primary of 0-16383");
        });
        assertThat(USED).hasSize(2);
    }

    @Disabled("run by the enclosing class")
    @Execution(ExecutionMode.CONCURRENT)
    @ExtendWith(ClusterExtension.class)
    static class Shared {
        @RepeatedTest(4)
        void findsTheFirstState(TestCluster cluster) {
            USED.add(cluster);
            assertThat(cluster.node(2).text("INCR", "a")).isEqualTo("1");
            cluster.node(2).kill();
        }

        @Nested
        class Inner {
            @RepeatedTest(2)
            void findsItToo(TestCluster cluster) {
                findsTheFirstState(cluster);
            }
        }
    }

    @Disabled("run by the enclosing class")
    static class Failing {
        @RegisterExtension
        final ClusterExtension extension =
                new ClusterExtension(TestCluster.builder().primaries(1));

        @RepeatedTest(2)
        void fails() {
            USED.add(extension.cluster());
            throw new AssertionError("on purpose");
        }
    }
}
