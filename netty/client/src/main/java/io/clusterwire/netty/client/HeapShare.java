package io.clusterwire.netty.client;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The part of the heap that the commands of one client may take. All clients together get half, and each at least an
 * eighth. Thread-safe, and never blocks.
 *
 * <p>The application may have less than half left. The free memory does not show that, because garbage counts as used.
 * A large load therefore keeps a softly reachable reserve, which the JVM frees before it throws OutOfMemoryError. The
 * limit is then an eighth, and the application goes on with the memory of the reserve.
 */
final class HeapShare {
    private static final AtomicLong LOAD_OF_JVM = new AtomicLong();
    private static final int BLOCK = 32 << 10;
    private static final long LARGEST_RESERVE = 32 << 20;

    private final long heap;
    private final AtomicLong loadOfAll;
    private final LongSupplier free;
    private final ReentrantLock allocating = new ReentrantLock();
    private volatile long load;
    private volatile long total;

    /** The most free memory that {@link #makeRoom} has seen since the JVM was last short of memory. */
    private volatile long mostFree;

    /** The most that {@link #room} has seen of free memory and loads together. Used on the event loop. */
    private long mostRoom;

    /** Null while the load is small. */
    volatile @Nullable SoftReference<List<byte[]>> reserve;

    HeapShare(long heap, AtomicLong loadOfAll, LongSupplier free) {
        this.heap = heap;
        this.loadOfAll = loadOfAll;
        this.free = free;
        total = heap / 2;
    }

    /** @param isShared whether its load counts for other clients, and theirs for this one */
    static HeapShare ofJvm(boolean isShared) {
        Runtime jvm = Runtime.getRuntime();
        return new HeapShare(
                jvm.maxMemory(),
                isShared ? LOAD_OF_JVM : new AtomicLong(),
                () -> jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory());
    }

    /** Sets the bytes that the commands of this client take. One thread at a time may call this method. */
    void setLoad(long bytes) {
        loadOfAll.addAndGet(bytes - load);
        load = bytes;
        if (bytes < heap / 16 && (reserve != null || total > heap / 2)) {
            reserve = null;
            total = heap / 2;
        }
    }

    /**
     * Raises the limit above half of the heap if the whole new load fits into the free memory. That happens if commands
     * repeat one String, which is not copied before it is encoded. Such a load's garbage does not refuse the next.
     */
    boolean makeRoom(long moreBytes) {
        long wanted = loadOfAll.get() + moreBytes;
        mostFree = Math.max(mostFree, free.getAsLong());
        if (wanted + heap / 16 > mostFree) {
            return false;
        }
        total = Math.max(total, wanted + heap / 32); // The lengths are estimates until the commands are encoded.
        return true;
    }

    /**
     * Returns how large a load fits into the heap, with the margin of {@link #makeRoom}. It is 0 while the load is
     * small, or the JVM is short of memory. Garbage counts as used, so the most room since then applies.
     */
    long room() {
        long all = loadOfAll.get();
        mostRoom = reserve == null || isExhausted() ? 0 : Math.max(mostRoom, Math.min(heap, free.getAsLong() + all));
        return Math.max(0, mostRoom - heap / 16 - (all - load));
    }

    /** Returns how many bytes the commands of this client may take at present. */
    long limit() {
        if (needsReserve() && allocating.tryLock()) {
            try {
                SoftReference<List<byte[]>> blocks = new SoftReference<>(new ArrayList<>());
                reserve = blocks;
                for (long left = Math.min(heap / 16, LARGEST_RESERVE); left > 0; left -= BLOCK) {
                    add(new byte[BLOCK], blocks);
                }
            } finally {
                allocating.unlock();
            }
        }
        if (isExhausted()) {
            mostFree = 0;
            return heap / 8;
        }
        return Math.max(heap / 8, total - (loadOfAll.get() - load));
    }

    /** A collector may also clear the reserve of a heap that has room. */
    private boolean needsReserve() {
        return reserve == null ? load > heap / 8 : isExhausted() && free.getAsLong() > heap / 4;
    }

    private boolean isExhausted() {
        SoftReference<?> current = reserve;
        return current != null && current.get() == null;
    }

    /** A method of its own, so that the reserve is not strongly reachable while the next block is allocated. */
    private static void add(byte[] block, SoftReference<List<byte[]>> reserve) {
        List<byte[]> blocks = reserve.get();
        if (blocks != null) {
            blocks.add(block);
        }
    }
}
