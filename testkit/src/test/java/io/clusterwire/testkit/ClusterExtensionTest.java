package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs the classes at the end in a launcher of its own. */
class ClusterExtensionTest {
    private static final Set<TestCluster> USED = ConcurrentHashMap.newKeySet();
    private static final Set<List<String>> ADDRESSES = ConcurrentHashMap.newKeySet();

    private static TestExecutionSummary run(Class<?>... tests) {
        USED.clear();
        ADDRESSES.clear();
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(Stream.of(tests)
                                        .map(DiscoverySelectors::selectClass)
                                        .toList())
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

    @Test
    void subclassesShareOneClusterWithTheSettingsOfItsStartUp() {
        assertThat(run(First.class, Second.class).getTestsSucceededCount()).isEqualTo(4);
        assertThat(USED).hasSize(1);
    }

    @Test
    void unrelatedClassesShareTheClusterOfTheTestRun() {
        assertThat(run(OneOfTheRun.class, OtherOfTheRun.class).getTestsSucceededCount())
                .isEqualTo(2);
        assertThat(USED).hasSize(1);
    }

    @Test
    void aClusterThatWasClosedTooEarlyReturnsAtItsAddresses() {
        assertThat(run(Parent.class, Child.class).getTestsSucceededCount()).isEqualTo(2);
        assertThat(USED).hasSize(2);
        assertThat(ADDRESSES).hasSize(1);
    }

    private static void findsStartUpSettingsAndNoData(TestCluster cluster) {
        USED.add(cluster);
        ADDRESSES.add(cluster.addresses());
        TestNode node = cluster.node(0);
        assertThat(node.call("CONFIG", "GET", "masterauth").toString()).contains("start-up");
        assertThat(node.text("INCR", "a")).isEqualTo("1");
        node.text("CONFIG", "SET", "masterauth", "test");
        node.kill();
    }

    private static ClusterBuilder oneNode() {
        return TestCluster.builder().primaries(1).replicas(0);
    }

    /** Starts an application once, as Spring does with a context that it caches. */
    private static void startApplication(ClusterExtension extension) {
        TestNode node = extension.cluster().node(0);
        node.text("SET", "a", "41");
        if (USED.isEmpty()) {
            node.text("CONFIG", "SET", "masterauth", "start-up");
        }
    }

    abstract static class Base {
        @RegisterExtension
        static final ClusterExtension REDIS = new ClusterExtension(oneNode());

        @BeforeAll
        static void start() {
            startApplication(REDIS);
        }

        @RepeatedTest(2)
        void test(TestCluster cluster) {
            findsStartUpSettingsAndNoData(cluster);
        }
    }

    @Disabled("run by the enclosing class")
    static class First extends Base {}

    @Disabled("run by the enclosing class")
    static class Second extends Base {}

    @Disabled("run by the enclosing class")
    static class OneOfTheRun {
        @RegisterExtension
        static final ClusterExtension REDIS = ClusterExtension.forTestRun(oneNode());

        @Test
        void test(TestCluster cluster) {
            USED.add(cluster);
        }
    }

    @Disabled("run by the enclosing class")
    static class OtherOfTheRun {
        @RegisterExtension
        static final ClusterExtension REDIS = OneOfTheRun.REDIS;

        @Test
        void test(TestCluster cluster) {
            USED.add(cluster);
        }
    }

    @Disabled("run by the enclosing class")
    static class Parent {
        @RegisterExtension
        static final ClusterExtension REDIS = new ClusterExtension(oneNode());

        @BeforeAll
        static void start() {
            startApplication(REDIS);
        }

        @Test
        void test(TestCluster cluster) {
            findsStartUpSettingsAndNoData(cluster);
        }
    }

    @Disabled("run by the enclosing class")
    static class Child extends Parent {}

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
