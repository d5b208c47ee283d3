package io.clusterwire.examples.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.testing.PlainClient;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** A real database whose commits a test can delay or fail. */
final class SlowDatabase implements Database {
    private static final int MANY = 1_000_000;

    final Database real;
    final AtomicInteger commits = new AtomicInteger();
    volatile boolean fails;
    volatile boolean listsKeys = true;
    volatile long maxRowBytes;
    volatile int maxKeyBytes = Integer.MAX_VALUE;

    private final Semaphore allowedCommits = new Semaphore(MANY);

    SlowDatabase(Database real) {
        this.real = real;
        maxRowBytes = real.maxRowBytes();
    }

    void pause() {
        allowedCommits.drainPermits();
    }

    void awaitWaitingCommit() throws Exception {
        PlainClient.await(allowedCommits::hasQueuedThreads);
    }

    void allowOneCommit() {
        allowedCommits.release();
    }

    void resume() {
        allowedCommits.release(MANY);
    }

    @Override
    public void commit(Batch batch) throws IOException {
        allowedCommits.acquireUninterruptibly();
        commits.incrementAndGet();
        if (fails) {
            throw new IOException("the disk is full");
        }
        if (batch.changes().keySet().stream().anyMatch(key -> key.bytes().length > maxKeyBytes)) {
            throw new IOException("unsupported size of a key");
        }
        real.commit(batch);
    }

    @Override
    public long[] initialCounts() {
        return real.initialCounts();
    }

    @Override
    public long maxRowBytes() {
        return maxRowBytes;
    }

    @Override
    public void checkRow(Key key, Row row) {
        if (key.bytes().length > maxKeyBytes) {
            throw new CommandException("ERR the key exceeds " + maxKeyBytes + " bytes");
        }
        real.checkRow(key, row);
    }

    @Override
    public Row read(Key key) throws IOException {
        return real.read(key);
    }

    @Override
    public boolean contains(Key key) throws IOException {
        return real.contains(key);
    }

    @Override
    public List<Key> keys(int slot, long limit) throws IOException {
        assertThat(listsKeys).as("keys may be listed").isTrue();
        return real.keys(slot, limit);
    }

    @Override
    public void close() throws IOException {
        real.close();
    }
}
