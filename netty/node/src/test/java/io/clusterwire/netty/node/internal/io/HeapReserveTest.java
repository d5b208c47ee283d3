package io.clusterwire.netty.node.internal.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThatCode;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import io.clusterwire.testing.ChildJvm;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class HeapReserveTest {
    private static final int COLLECTIONS = 100;
    private static final long RESERVE = 2 << 20;

    /** A program that writes once after each collection. Prints the bytes that the reserve has allocated. */
    static final class Main {
        static volatile byte[] garbage;

        static void main(String[] arguments) {
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            HeapReserve.prepare();
            long allocated = 0;
            for (int i = 0; i < COLLECTIONS; i++) {
                WeakReference<Object> uncollected = new WeakReference<>(new Object());
                while (!uncollected.refersTo(null)) {
                    garbage = new byte[100];
                }
                long before = threads.getCurrentThreadAllocatedBytes();
                if (HeapReserve.isLow()) {
                    throw new IllegalStateException("an empty heap counts as full");
                }
                allocated += threads.getCurrentThreadAllocatedBytes() - before;
            }
            System.out.print(allocated);
        }
    }

    /** Each renewal allocates the reserve twice. */
    @Test
    void shouldKeepTheReserveThroughMostYoungCollectionsOfGenerationalShenandoah() throws Exception {
        assumeThatCode(() -> ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                        .getVMOption("ShenandoahGCMode"))
                .doesNotThrowAnyException();
        List<String> options = List.of("-Xmx32m", "-XX:+UseShenandoahGC", "-XX:ShenandoahGCMode=generational");

        assertThat(Long.parseLong(ChildJvm.runToExit(0, options, Main.class))).isLessThan(COLLECTIONS * RESERVE);
    }
}
