package io.clusterwire.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HeapGuardTest {
    private static final long MB = 1 << 20;
    private static final long HEAP = 512 * MB;

    private long live;
    private long garbage;
    private int collections;

    private final AtomicLong load = new AtomicLong();
    private final HeapGuard guard = newGuard();

    private HeapGuard newGuard() {
        return new HeapGuard(HEAP, load, () -> HEAP - live - garbage, () -> {
            garbage = 0;
            collections++;
        });
    }

    /** Protects programs of release 34a38a9. */
    @Test
    void shouldLeaveHalfOfTheHeapWhileTheNodesOfSeveralClientsHang() {
        List<HeapGuard> guards = List.of(guard, newGuard(), newGuard());
        for (int call = 0; call < 3_000; call++) {
            live += guards.get(call % 3).admit(1, MB, MB) ? MB : 0;
        }
        assertThat(live).isBetween(3 * HEAP / 8, HEAP / 2);
        guards.forEach(HeapGuard::releaseAll);
        assertThat(load).hasValue(0);
    }

    /** Protects programs of release 34a38a9. */
    @Test
    void shouldAdmitAnEighthOfTheHeapWithoutMeasuring() {
        live = HEAP;
        assertThat(guard.admit(100_000, HEAP / 8, MB)).isTrue();
        assertThat(collections).isZero();
        assertThat(guard.admit(1, 1, 1)).isFalse();
    }

    /** Protects programs of release 6f4746a. */
    @Test
    void shouldNotCountGarbageAgainstALoad() {
        live = 200 * MB;
        for (int round = 1; round <= 3; round++) {
            garbage = HEAP - live;
            assertThat(guard.admit(1, 100 * MB, 100 * MB)).isTrue();
            assertThat(guard.admit(1, 20, 20)).isTrue();
            guard.release(2, 100 * MB + 20);
            assertThat(collections).isEqualTo(round);
        }
    }

    @Test
    void shouldLeaveHalfOfTheFreeHeapAndCollectOnceWhileNodesHang() {
        live = 200 * MB;
        for (int call = 0; call < 1_000; call++) {
            live += guard.admit(1, MB, MB) ? MB : 0;
        }
        assertThat(live - 200 * MB).isBetween(120 * MB, 156 * MB);
        assertThat(collections).isEqualTo(1);
    }

    @Test
    void shouldMeasureAnewAfterRefusingACallOfAnIdleClient() {
        live = 400 * MB;
        assertThat(guard.admit(1, 100 * MB, 100 * MB)).isFalse();
        live = 100 * MB;
        garbage = 300 * MB;
        assertThat(guard.admit(1, 100 * MB, 100 * MB)).isTrue();
    }
}
