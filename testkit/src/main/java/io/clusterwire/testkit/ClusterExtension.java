package io.clusterwire.testkit;

import io.clusterwire.testkit.internal.control.Report;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.opentest4j.TestAbortedException;

/**
 * Gives tests of JUnit Jupiter 5 and 6 a {@link TestCluster}, as a parameter or from {@link #cluster}. It starts at its first use.
 *
 * <p>With {@code @ExtendWith} on a class, or {@code @RegisterExtension} on a static field, the tests of the class share a cluster. It is
 * {@linkplain TestCluster#reset reset} before each, and parallel tests take turns. On a method or an instance field, each test has a cluster of its own,
 * unless tests share their instance.
 * The failure of a test gets {@link TestCluster#describe} as a suppressed exception. Thread-safe.
 */
@SuppressWarnings("exports") // JUnit is optional, and whoever uses this class reads it.
public final class ClusterExtension
        implements BeforeAllCallback,
                BeforeEachCallback,
                AfterTestExecutionCallback,
                AfterEachCallback,
                AfterAllCallback,
                ParameterResolver {
    private final ClusterBuilder builder;
    private final ReentrantLock turn = new ReentrantLock(true);
    /** The classes and tests that are running. Nested classes and subclasses share an extension. */
    private final Set<String> users = new HashSet<>();

    private @Nullable TestCluster cluster;

    /** Creates an extension with the defaults of {@link TestCluster#builder}. */
    public ClusterExtension() {
        this(TestCluster.builder());
    }

    /**
     * Creates an extension.
     *
     * @param builder used when the cluster starts
     */
    public ClusterExtension(ClusterBuilder builder) {
        this.builder = Objects.requireNonNull(builder, "builder");
    }

    /** {@return the cluster, which this extension closes} Throws as {@link ClusterBuilder#start} does. */
    public synchronized TestCluster cluster() {
        if (cluster == null) {
            cluster = builder.start();
        }
        return cluster;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        enter(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws InterruptedException {
        enter(context);
        turn.lockInterruptibly();
        started().ifPresent(TestCluster::reset);
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        context.getExecutionException()
                .filter(failure -> !(failure instanceof TestAbortedException)
                        && !String.valueOf(failure.getMessage()).contains(Report.TITLE))
                .ifPresent(failure ->
                        started().ifPresent(used -> failure.addSuppressed(new ClusterState(used.describe()))));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (turn.isHeldByCurrentThread()) {
            turn.unlock();
        }
        leave(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        leave(context);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestCluster.class;
    }

    @Override
    public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return cluster();
    }

    private synchronized Optional<TestCluster> started() {
        return Optional.ofNullable(cluster);
    }

    private synchronized void enter(ExtensionContext context) {
        users.add(context.getUniqueId());
    }

    private synchronized void leave(ExtensionContext context) {
        users.remove(context.getUniqueId());
        if (users.isEmpty() && cluster != null) {
            TestCluster used = cluster;
            cluster = null;
            used.close();
        }
    }

    private static final class ClusterState extends Exception {
        private static final long serialVersionUID = 1;

        ClusterState(String text) {
            super(text, null, false, false);
        }
    }
}
