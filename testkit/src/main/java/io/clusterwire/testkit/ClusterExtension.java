package io.clusterwire.testkit;

import io.clusterwire.testkit.internal.control.Formation;
import io.clusterwire.testkit.internal.control.Report;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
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
 *
 * <p>The cluster of a static field that test classes inherit lives until the test run ends, as does that of {@link #forTestRun}. So a Spring context that is
 * cached across classes keeps valid addresses. Any other cluster is closed after its class; if another class then uses the same extension, the cluster
 * returns at the same ports, if they are free, and stays.
 *
 * <p>Settings and ACL users that are changed before the first test of a class, for example by an application that starts, are
 * {@linkplain TestCluster#keepSettings kept} by all later resets. Data is not: use {@link ClusterBuilder#seed}.
 *
 * <p>The failure of a test gets {@link TestCluster#describe} as a suppressed exception. Thread-safe.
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
    private Formation.Origin origin = Formation.Origin.NONE;
    /** Whether several classes use this extension. */
    private boolean isShared;
    /** Whether the end of the test run will close the cluster. */
    private boolean awaitsEndOfRun;
    /** Whether a test has run since the last reset. If not, all changes are start-up state. */
    private volatile boolean isUsed;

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

    /**
     * Creates an extension whose cluster lives until the test run ends. Keep it in a constant, and register that in each class that needs the cluster.
     *
     * @param builder used when the cluster starts
     * @return the extension
     */
    public static ClusterExtension forTestRun(ClusterBuilder builder) {
        ClusterExtension extension = new ClusterExtension(builder);
        synchronized (extension) {
            extension.isShared = true;
        }
        return extension;
    }

    /**
     * {@return the cluster, which this extension closes} Between classes, or between tests after a fault, it is reset first, so that an application can start
     * on it. Throws as {@link ClusterBuilder#start} does.
     */
    public TestCluster cluster() {
        TestCluster current = start();
        if (!turn.isHeldByCurrentThread() && turn.tryLock()) {
            try {
                if (isBetweenClasses() || current.baseline.isDisturbed()) {
                    resetIfUsed(current);
                }
            } finally {
                turn.unlock();
            }
        }
        return current;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        enter(context, inheritsExtension(context.getRequiredTestClass()));
        turn.lock();
        try {
            started().ifPresent(this::resetIfUsed);
        } finally {
            turn.unlock();
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) throws InterruptedException {
        enter(context, false);
        turn.lockInterruptibly();
        started().ifPresent(current -> {
            if (!isUsed) {
                current.keepSettings();
            }
            current.reset();
        });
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
            isUsed = started().isPresent();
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

    private synchronized TestCluster start() {
        TestCluster current = cluster;
        if (current == null) {
            current = builder.startUnseeded(origin);
            cluster = current; // The seed may ask for it.
            try {
                current.establish();
            } catch (RuntimeException | Error e) {
                cluster = null;
                throw e;
            }
        }
        return current;
    }

    private void resetIfUsed(TestCluster current) {
        if (isUsed) {
            current.reset();
            isUsed = false;
        }
    }

    private synchronized boolean isBetweenClasses() {
        return users.isEmpty();
    }

    private static boolean inheritsExtension(Class<?> type) {
        return Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .anyMatch(parent -> inheritsExtension(parent)
                        || Stream.of(parent.getDeclaredFields())
                                .anyMatch(field -> field.getType() == ClusterExtension.class
                                        && Modifier.isStatic(field.getModifiers())));
    }

    private synchronized void enter(ExtensionContext context, boolean isInherited) {
        users.add(context.getUniqueId());
        isShared |= isInherited;
        if (isShared && !awaitsEndOfRun) {
            awaitsEndOfRun = true;
            context.getRoot()
                    .getStore(ExtensionContext.Namespace.create(ClusterExtension.class))
                    .put(this, new EndOfRun());
        }
        if (builder.hasFixedPorts()) {
            start(); // Clients know the addresses without asking.
        }
    }

    private synchronized void leave(ExtensionContext context) {
        users.remove(context.getUniqueId());
        if (users.isEmpty() && !awaitsEndOfRun) {
            end();
        }
    }

    private synchronized void end() {
        TestCluster used = cluster;
        cluster = null;
        isUsed = false;
        awaitsEndOfRun = false;
        if (used != null) {
            origin = used.formation.asOrigin();
            isShared = true; // Any further use is that of another class.
            used.close();
        }
    }

    /** JUnit closes an {@link AutoCloseable} from 5.13 on, and only its own type before that. */
    @SuppressWarnings("deprecation")
    private final class EndOfRun implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() {
            end();
        }
    }

    private static final class ClusterState extends Exception {
        private static final long serialVersionUID = 1;

        ClusterState(String text) {
            super(text, null, false, false);
        }
    }
}
