package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Every place where the kit runs code of a user: a failure there affects only its own call. */
class UserCodeTest {
    static Stream<Throwable> failures() {
        return Stream.of(new IllegalStateException("user"), new AssertionError("user"), new StackOverflowError("user"));
    }

    private static Object raise(Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        if (failure != null) {
            throw (RuntimeException) failure;
        }
        return null;
    }

    private static ClusterBuilder oneNode() {
        return TestCluster.builder().primaries(1).replicas(0);
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aSeedFailsOnlyItsStartOrReset(Throwable failure) {
        AtomicReference<Throwable> next = new AtomicReference<>(failure);
        AtomicReference<TestCluster> seeded = new AtomicReference<>();
        ClusterExtension extension = new ClusterExtension(oneNode().seed(cluster -> {
            seeded.set(cluster);
            cluster.node(0).text("INCR", "a");
            raise(next.getAndSet(null));
        }));
        assertThatThrownBy(extension::cluster).isSameAs(failure);
        assertThat(seeded.get().node(0).isRunning()).isFalse();
        try (TestCluster cluster = extension.cluster()) {
            for (Runnable test : List.<Runnable>of(() -> {}, cluster.node(0)::kill)) {
                test.run();
                next.set(failure);
                assertThatThrownBy(cluster::reset).isSameAs(failure);
                cluster.reset();
                assertThat(cluster.node(0).text("GET", "a")).isEqualTo("1");
            }
        }
    }

    @Test
    void aSeedMayCallTheClusterAndItsExtensionButNotReset() {
        AtomicReference<ClusterExtension> extension = new AtomicReference<>();
        extension.set(new ClusterExtension(oneNode().seed(cluster -> {
            assertThat(extension.get().cluster()).isSameAs(cluster);
            assertThatThrownBy(cluster::reset).hasMessageStartingWith("a seed cannot call reset()");
            cluster.keepSettings();
            cluster.node(0).restart();
            cluster.node(0).text("INCR", "a");
        })));
        try (TestCluster cluster = extension.get().cluster()) {
            cluster.reset();
            assertThat(cluster.node(0).text("GET", "a")).isEqualTo("1");
        }
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aConditionOrAnAddressFactoryFailsOnlyItsCall(Throwable failure) {
        try (TestCluster cluster = oneNode().start()) {
            assertThatThrownBy(() -> cluster.addresses((host, port) -> raise(failure)))
                    .isSameAs(failure);
            AtomicReference<Throwable> next = new AtomicReference<>(failure);
            Runnable wait = () -> cluster.await("the second check", () -> raise(next.getAndSet(null)) == null);
            if (failure instanceof StackOverflowError) {
                assertThatThrownBy(wait::run).isSameAs(failure);
            }
            wait.run();
            assertThat(next).hasValue(null);
            assertThat(cluster.node(0).text("PING")).isEqualTo("PONG");
        }
    }

    @Test
    void aConditionAndAnAddressFactoryMayCallTheCluster() {
        try (TestCluster cluster = oneNode().start()) {
            assertThat(cluster.addresses((host, port) -> cluster.addPrimary())).containsExactly(cluster.node(1));
            cluster.await("a reset", () -> {
                cluster.reset();
                cluster.await("a wait in a wait", cluster.node(0)::isServing);
                return true;
            });
            assertThat(cluster.nodes()).hasSize(1);
        }
    }

    @Test
    void aMethodOfAClassFailsOnlyItselfAndEndsItsTurn() {
        failures().forEach(failure -> {
            for (String place : List.of("before", "test", "after")) {
                Failing.failure = () -> raise(failure);
                Failing.place = place;
                assertThat(ClusterExtensionTest.run(Failing.class).getFailures())
                        .map(TestExecutionSummary.Failure::getException)
                        .containsExactly(failure);
            }
        });
        Failing.place = "";
        ClusterExtensionTest.pass(1, Failing.class);
        Failing.REDIS.cluster().close();
    }

    @Disabled("run by the enclosing class")
    static class Failing {
        @RegisterExtension
        static final ClusterExtension REDIS = ClusterExtension.forTestRun(oneNode());

        static volatile Runnable failure;
        static volatile String place;

        private static void use(String here) {
            assertThat(REDIS.cluster().node(0).text("PING")).isEqualTo("PONG");
            if (here.equals(place)) {
                REDIS.cluster().node(0).kill();
                failure.run();
            }
        }

        @BeforeAll
        static void before() {
            use("before");
        }

        @Test
        void test() {
            use("test");
        }

        @AfterAll
        static void after() {
            use("after");
        }
    }
}
