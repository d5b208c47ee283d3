package io.clusterwire.netty.node;

import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.command.Backend;
import io.clusterwire.nodes.ClusterNode;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Presents a {@link Store} to the internal packages, which do not depend on the public interfaces. */
final class StoreAdapter implements Backend {
    private final Store store;
    private final boolean keepsRequests;

    StoreAdapter(Store store) {
        this.store = store;
        keepsRequests = store.keepsRequests();
    }

    @Override
    public List<CommandDescription> commands() {
        return store.commands();
    }

    @Override
    public void execute(Call request, Services node) {
        if (keepsRequests) {
            request.keep();
        }
        Request facade = request.facade() instanceof Request known ? known : new Request(request, node);
        request.facade(facade);
        store.execute(facade);
    }

    @Override
    public boolean isLoading() {
        return store.isLoading();
    }

    @Override
    public CompletableFuture<?> whenDurable() {
        return CompletableFuture.completedFuture(store).thenCompose(Store::whenDurable);
    }

    @Override
    public void info(Map<String, Map<String, Object>> sections) {
        store.info(sections);
    }

    @Override
    public String explainUnknown(String command) {
        return store.explainUnknown(command);
    }

    @Override
    public boolean exists(byte[] key) {
        return store.exists(key);
    }

    @Override
    public long count(int slot) {
        return store.count(slot);
    }

    @Override
    public List<byte[]> keys(int slot, int limit) {
        return store.keys(slot, limit);
    }

    @Override
    public void drop(int slot) {
        store.drop(slot);
    }

    @Override
    public boolean hasTransactions() {
        return store instanceof TransactionalStore;
    }

    @Override
    public Object version(byte[] key) {
        return ((TransactionalStore) store).version(key);
    }

    @Override
    public void transaction(Runnable commands) {
        if (store instanceof TransactionalStore transactional) {
            transactional.transaction(commands);
        } else {
            commands.run();
        }
    }

    @Override
    public boolean replicates() {
        return store instanceof ReplicatingStore;
    }

    @Override
    public void follow(@Nullable ClusterNode primary) {
        ((ReplicatingStore) store).follow(primary);
    }

    @Override
    public @Nullable Progress progress() {
        ReplicatingStore.Progress progress = ((ReplicatingStore) store).progress();
        return progress == null ? null : new Progress(progress.source(), progress.offset(), progress.dataTime());
    }

    @Override
    public CompletionStage<Boolean> sendToReplicas(byte[][] command, long timeoutMillis) {
        return ((ReplicatingStore) store).sendToReplicas(command, timeoutMillis);
    }

    @Override
    public @Nullable CompletionStage<?> whenReplicasCaughtUp() {
        return ((ReplicatingStore) store).whenReplicasCaughtUp();
    }

    /** Whether the store overrides {@link ReplicatingStore#sendToReplicas}. A call would show that too late. */
    static boolean sendsToReplicas(Store store) {
        try {
            Method method = store.getClass().getMethod("sendToReplicas", byte[][].class, long.class);
            return method.getDeclaringClass() != ReplicatingStore.class;
        } catch (NoSuchMethodException e) {
            return false;
        }
    }

    @Override
    public boolean migrates() {
        return store instanceof MigratingStore;
    }

    @Override
    public @Nullable StoredValue read(byte[] key) {
        return ((MigratingStore) store).read(key);
    }

    @Override
    public void write(byte[] key, StoredValue value) {
        ((MigratingStore) store).write(key, value);
    }

    @Override
    public void delete(byte[] key) {
        ((MigratingStore) store).delete(key);
    }
}
