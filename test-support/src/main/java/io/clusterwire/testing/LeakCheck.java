package io.clusterwire.testing;

import io.netty.util.ResourceLeakDetector;
import io.netty.util.ResourceLeakDetectorFactory;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Fails the tests of a module if they have leaked a buffer, or another resource that Netty tracks.
 *
 * <p>Netty notices a leak only after a garbage collection, and only when it tracks its next resource. This class causes
 * both after the last test. It listens to the launcher's session, because that covers jqwik too, and because JUnit only
 * logs what a listener of single tests throws.
 */
public final class LeakCheck implements LauncherSessionListener {
    /** The build sets this level in the JVMs that run tests. Maven's own JVM opens a session too, to find the tests. */
    private static final boolean ENABLED = "paranoid".equals(System.getProperty("io.netty.leakDetection.level"));

    /** Tests of JUnit extensions open further sessions inside that of the build. */
    private static final AtomicInteger OPEN_SESSIONS = new AtomicInteger();

    private static final List<Detector> DETECTORS = new CopyOnWriteArrayList<>();
    private static final List<String> LEAKS = new CopyOnWriteArrayList<>();

    /** Called by the service loader. */
    public LeakCheck() {}

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        if (ENABLED && OPEN_SESSIONS.getAndIncrement() == 0) {
            ResourceLeakDetectorFactory.setResourceLeakDetectorFactory(new Factory());
        }
    }

    @Override
    public void launcherSessionClosed(LauncherSession session) {
        if (!ENABLED || OPEN_SESSIONS.decrementAndGet() > 0 || DETECTORS.isEmpty()) {
            return;
        }
        // The JVM enqueues the references of one collection in any order, but all before those of the next one.
        collectGarbage();
        collectGarbage();
        DETECTORS.forEach(Detector::reportCollected);
        if (!LEAKS.isEmpty()) {
            throw new AssertionError("The tests leaked " + LEAKS.get(0) + System.lineSeparator()
                    + "Places that leaked: " + LEAKS.size());
        }
    }

    private static void collectGarbage() {
        ReferenceQueue<Object> queue = new ReferenceQueue<>();
        WeakReference<Object> marker = new WeakReference<>(new Object(), queue);
        System.gc();
        try {
            if (queue.remove(60_000) == null) {
                throw new IllegalStateException("The leak check needs System.gc(), which had no effect.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The leak check was interrupted.", e);
        } finally {
            Reference.reachabilityFence(marker);
        }
    }

    /** Unlike {@code ByteBufUtil.setLeakListener}, a factory also covers TLS engines and timers. */
    private static final class Factory extends ResourceLeakDetectorFactory {
        @Override
        @SuppressWarnings({"deprecation", "unchecked"}) // The method is abstract, and a detector tracks any object.
        public <T> ResourceLeakDetector<T> newResourceLeakDetector(Class<T> type, int samplingInterval, long unused) {
            Detector detector = new Detector(type, samplingInterval);
            detector.setLeakListener((name, records) -> LEAKS.add("a " + name + ". " + records));
            DETECTORS.add(detector);
            return (ResourceLeakDetector<T>) detector;
        }
    }

    private static final class Detector extends ResourceLeakDetector<Object> {
        Detector(Class<?> type, int samplingInterval) {
            super(type, samplingInterval);
        }

        /** By default, Netty discards leaks while its logger is off. */
        @Override
        protected boolean needReport() {
            return true;
        }

        void reportCollected() {
            Object resource = new Object();
            trackForcibly(resource).close(resource);
        }
    }
}
