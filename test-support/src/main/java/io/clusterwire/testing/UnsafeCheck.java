package io.clusterwire.testing;

import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledUnsafeHeapByteBuf;
import io.netty.util.Version;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Keeps Netty 4.2 without Unsafe, and fails the tests of a module if Netty has used Unsafe.
 *
 * <p>The build passes {@code --sun-misc-unsafe-memory-access=allow}, because the JVM otherwise warns about Netty 4.1.
 * Netty 4.2 would take that option as a request to use Unsafe. The JVM reads the option at its start, and Netty reads a
 * system property later. This class removes the property in between, so each version of Netty keeps its default.
 *
 * <p>To test Netty 4.2 with Unsafe, pass {@code -DargLine=-Dio.netty.noUnsafe=false}.
 */
public final class UnsafeCheck implements LauncherSessionListener {
    private static final String MEMORY_ACCESS = "sun.misc.unsafe.memory.access";

    /** The build sets this property in the JVMs that run tests. Maven's own JVM opens a session too, to find them. */
    private static final boolean ENABLED = System.getProperty("io.netty.leakDetection.level") != null;

    /** Called by the service loader. */
    public UnsafeCheck() {}

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        if (ENABLED) {
            System.getProperties().remove(MEMORY_ACCESS, "allow");
        }
    }

    @Override
    public void launcherSessionClosed(LauncherSession session) {
        if (!ENABLED || System.getProperty("io.netty.noUnsafe") != null) {
            return;
        }
        Version netty = Version.identify(Version.class.getClassLoader()).get("netty-common");
        boolean lowestLine = netty != null && netty.artifactVersion().startsWith("4.1.");
        if (!lowestLine && Unpooled.buffer(1) instanceof UnpooledUnsafeHeapByteBuf) {
            throw new AssertionError("The tests ran with Unsafe, which Netty 4.2 does not use by default. "
                    + "UnsafeCheck must remove the property " + MEMORY_ACCESS + " before Netty is initialized.");
        }
    }
}
