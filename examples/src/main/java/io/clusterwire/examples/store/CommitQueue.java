package io.clusterwire.examples.store;

import io.clusterwire.netty.node.CommandException;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Group commit for a {@link Database}. Changes return at once, and another thread commits them. All changes that arrive
 * during one commit share the next. Reads see a change whether it is committed or not.
 *
 * <p>A failed commit is final, because a second sync can report success for data that the first has lost. From then on,
 * reads and writes of keys throw a {@link CommandException}, which the node sends to the client and does not log.
 *
 * <p>Only one thread may call this class.
 */
final class CommitQueue implements Closeable {
    private static final System.Logger LOG = System.getLogger(DiskStore.class.getName());
    private static final String FAILED = "ERR a commit has failed: check the disk and the log, then restart the node";

    private final Database database;
    private final ExecutorService committer = Executors.newSingleThreadExecutor(task -> new Thread(task, "committer"));

    /** The batches that are not on disk, newest first: the one that takes changes, and the one being committed. */
    private final Deque<Batch> uncommitted = new ConcurrentLinkedDeque<>();

    /** The batch that takes changes; null once its commit has begun. Guarded by {@code this}. */
    private @Nullable Batch open;

    private volatile @Nullable Throwable failure;

    CommitQueue(Database database) {
        this.database = database;
        committer.execute(() -> {}); // Starts the thread, so that no change can fail for lack of one.
    }

    @Nullable
    Row read(Key key) {
        requireNoFailure();
        Batch batch = newestBatchOf(key);
        try {
            return batch == null ? database.read(key) : batch.row(key).orElse(null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean contains(Key key) {
        requireNoFailure();
        Batch batch = newestBatchOf(key);
        try {
            return batch == null ? database.contains(key) : batch.row(key).isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns up to {@code limit} keys of a slot. */
    List<Key> keys(int slot, int limit) {
        List<Key> found = new ArrayList<>();
        Set<Key> changed = new TreeSet<>();
        for (Batch batch : uncommitted) {
            batch.changesOf(slot).forEach((key, row) -> {
                boolean isNewestChange = changed.add(key);
                if (isNewestChange && row.isPresent() && found.size() < limit) {
                    found.add(key);
                }
            });
            if (batch.droppedSlots().contains(slot)) {
                return found; // All older keys are gone.
            }
        }
        try {
            database.keys(slot, (long) limit + changed.size()).stream()
                    .filter(key -> !changed.contains(key))
                    .limit(limit - found.size())
                    .forEach(found::add);
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Queues a row, and returns whether its key is new. Throws if the row would fail the commit of its batch. */
    boolean put(Key key, Row row) {
        requireNoFailure();
        if ((long) key.bytes().length + row.dump().length > database.maxRowBytes()) {
            throw new CommandException("ERR the key and its value exceed " + database.maxRowBytes() + " bytes");
        }
        database.checkRow(key, row);
        boolean isNew = !contains(key);
        synchronized (this) {
            openBatch().put(key, row);
        }
        return isNew;
    }

    synchronized void delete(Key key) {
        requireNoFailure();
        openBatch().delete(key);
    }

    /** Deletes the keys of a slot. It does not throw after a failed commit, because that would end the node. */
    synchronized void drop(int slot) {
        openBatch().drop(slot);
    }

    /** Returns the commit of the last change of a key; null if that change is on disk already. */
    @Nullable
    CompletableFuture<?> pendingCommit(Key key) {
        Batch batch = newestBatchOf(key);
        return batch == null ? null : batch.commit();
    }

    /** Returns a result that completes when all changes so far are on disk. */
    CompletableFuture<?> whenDurable() {
        Batch newest = uncommitted.peekFirst();
        return newest == null
                ? CompletableFuture.completedFuture(true)
                : newest.commit().copy();
    }

    boolean hasFailed() {
        return failure != null;
    }

    /** Waits for the queued commits, and closes the database. Throws if any commit has failed. */
    @Override
    public void close() throws IOException {
        committer.shutdown();
        try (database) {
            boolean isDurable =
                    whenDurable().handle((done, error) -> error == null).join();
            if (!isDurable) {
                throw new IOException("cannot write " + database + ": " + failure, failure);
            }
        }
    }

    private void requireNoFailure() {
        if (hasFailed()) {
            throw new CommandException(FAILED);
        }
    }

    private @Nullable Batch newestBatchOf(Key key) {
        for (Batch batch : uncommitted) {
            if (batch.affects(key)) {
                return batch;
            }
        }
        return null;
    }

    private Batch openBatch() {
        if (open == null) {
            Batch batch = new Batch();
            committer.execute(() -> commit(batch));
            uncommitted.addFirst(batch);
            open = batch;
        }
        return open;
    }

    /** Runs in the committer's thread. A batch that fails stays in {@link #uncommitted}, so later waits fail too. */
    private void commit(Batch batch) {
        synchronized (this) {
            open = null;
        }
        try {
            if (!hasFailed()) {
                database.commit(batch);
                uncommitted.remove(batch);
                batch.commit().complete(true);
            }
        } catch (IOException | RuntimeException | Error e) {
            failure = e;
            LOG.log(Level.ERROR, "cannot write " + database + ": check the disk and memory, then restart", e);
        } finally {
            if (hasFailed()) {
                batch.commit().completeExceptionally(new CommandException(FAILED));
            }
        }
    }
}
