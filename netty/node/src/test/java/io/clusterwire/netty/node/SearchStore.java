package io.clusterwire.netty.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.node.ClusterHandler;
import io.clusterwire.node.NodeCore;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The store of {@link StoreSearchTest}. It executes, commits and loads after random delays. A crash loses what was not
 * committed.
 */
@SuppressWarnings({"FutureReturnValueIgnored", "NonAtomicVolatileUpdate"}) // All tasks run on the event loop.
class SearchStore extends ScriptedStore {
    /** What a shard has committed. It survives a crash, and is the copy of the replica. */
    static final class Disk {
        final List<SearchStore> running = new CopyOnWriteArrayList<>();
        volatile Map<String, StoredValue> values = Map.of();
        volatile long offset = 1;
    }

    private static final int MAX_COMMIT_DELAY = 20;
    private static final int MAX_BACKGROUND_DELAY = 100;

    private final Disk disk;
    private final Random random;
    private NettyNode node;
    private NodeCore core;
    private boolean isPrimary;
    /** The writes that count in the offset, but have not been executed. */
    private int unexecuted;
    /** Counts the calls of {@link #follow}. Each call cancels a running load, which would overwrite later changes. */
    private int generation;

    volatile ClusterView lastView;

    SearchStore(Disk disk, long seed) {
        this.disk = disk;
        random = new Random(seed);
    }

    @Override
    public void start(NettyNode started) {
        node = started;
        core = node.call(Function.identity());
        offset = disk.offset;
        disk.running.add(this);
    }

    @Override
    public void stop(boolean save) {
        disk.running.remove(this);
        lastView = core.state().view();
    }

    private <T> CompletableFuture<T> after(int maxMillis, Supplier<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable run = () -> {
            if (node.isRunning()) {
                result.complete(task.get());
            }
        };
        schedule(run, maxMillis);
        return result;
    }

    /** Runs a task on the event loop after a random delay. */
    void schedule(Runnable task, int maxMillis) {
        node.eventLoop().schedule(task, random.nextInt(maxMillis + 1), TimeUnit.MILLISECONDS);
    }

    @Override
    public void follow(ClusterNode next) {
        super.follow(next);
        isPrimary = next == null;
        values.clear();
        offset = disk.offset;
        isLoading = isPrimary;
        int started = ++generation;
        if (isPrimary) {
            after(MAX_BACKGROUND_DELAY, () -> {
                if (generation == started) {
                    values.putAll(disk.values);
                    isLoading = false;
                }
                return true;
            });
        }
    }

    @Override
    public Progress progress() {
        offset = isPrimary ? offset : disk.offset;
        return super.progress();
    }

    @Override
    public CompletionStage<Boolean> sendToReplicas(byte[][] command, long timeoutMillis) {
        SearchStore replica =
                disk.running.stream().filter(other -> other != this).findAny().orElseThrow();
        return CompletableFuture.supplyAsync(
                () -> replica.node.call(other ->
                        new ClusterHandler(other, replica).executeFromPrimary(command, System.currentTimeMillis())
                                == null),
                replica.node.eventLoop());
    }

    @Override
    public void execute(Request request) {
        switch (request.name()) {
            case "get" -> request.replyLater(after(5, () -> get(request.bytes(1))));
            case "set" -> {
                offset++;
                unexecuted++;
                request.replyLater(after(5, () -> {
                            unexecuted--;
                            super.write(request.bytes(1), StoredValue.ofString(request.bytes(2)));
                            return true;
                        })
                        .thenCompose(executed -> whenDurable())
                        .thenApply(durable -> RespText.simple("OK")));
            }
            default -> super.execute(request);
        }
    }

    private RespValue get(byte[] key) {
        StoredValue value = read(key);
        return RespText.bulk(value == null ? "nil" : new String(value.asString(), ISO_8859_1));
    }

    @Override
    public void write(byte[] key, StoredValue value) {
        super.write(key, value);
        changed();
    }

    @Override
    public void delete(byte[] key) {
        super.delete(key);
        changed();
    }

    private void changed() {
        offset++;
        after(MAX_BACKGROUND_DELAY, this::commit);
    }

    @Override
    public CompletionStage<?> whenDurable() {
        return after(MAX_COMMIT_DELAY, this::commit);
    }

    /** Writes only if there are changes. A primary that has handed over has none, but may not know its role yet. */
    private boolean commit() {
        if (isPrimary && !isLoading && offset - unexecuted > disk.offset) {
            disk.values = Map.copyOf(values);
            disk.offset = offset - unexecuted;
        }
        return true;
    }
}
