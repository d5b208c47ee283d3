package io.clusterwire.it.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.netty.node.CommandDescription;
import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.MigratingStore;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.ReplicatingStore;
import io.clusterwire.netty.node.Request;
import io.clusterwire.netty.node.StoredValue;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The store of {@link OperatorSearchIT}. A crash loses what was not committed. A replica copies the memory of its
 * primary, if both are of the same kind.
 */
final class ModelStore implements MigratingStore, ReplicatingStore {
    enum Kind {
        /** Has a replication protocol of its own. */
        STORE,
        /** Stands in for a server: declares PSYNC, and has an offset that counts bytes. */
        VALKEY,
        /** The same, but as a replica of a store it announces its former offset, and starts elections. */
        REDIS
    }

    record Content(Map<String, StoredValue> values, long offset) {}

    private final Kind kind;
    private final Map<NodeId, ModelStore> running;
    private final int[] counts = new int[SlotHash.SLOT_COUNT];
    volatile Content memory = new Content(Map.of(), 1);
    volatile Content disk = memory;
    /** Decides each commit: it can have failed, or be incomplete. */
    volatile CompletableFuture<Boolean> device = CompletableFuture.completedFuture(true);

    volatile long lagsUntil;
    private ClusterNode primary;
    private long dataTime;
    private NodeId id;
    private Future<?> ticks;

    ModelStore(Kind kind, Map<NodeId, ModelStore> running, ModelStore predecessor) {
        this.kind = kind;
        this.running = running;
        if (predecessor != null) {
            disk = predecessor.disk;
            replace(disk);
        }
    }

    @Override
    public void start(NettyNode node) {
        id = node.id();
        running.put(id, this);
        ticks = node.eventLoop().scheduleWithFixedDelay(this::copy, 0, 25, TimeUnit.MILLISECONDS);
    }

    @Override
    public void stop(boolean save) {
        running.remove(id);
        ticks.cancel(false);
        disk = save ? memory : disk;
    }

    private void copy() {
        ModelStore source = primary == null ? null : running.get(primary.id());
        if (source != null && source.kind == kind && System.currentTimeMillis() >= lagsUntil) {
            replace(source.memory);
            disk = memory;
            dataTime = System.currentTimeMillis();
        }
    }

    private void replace(Content next) {
        memory.values.keySet().forEach(key -> counts[slot(key)]--);
        memory = next;
        memory.values.keySet().forEach(key -> counts[slot(key)]++);
    }

    private static int slot(String key) {
        return SlotHash.slot(key.getBytes(UTF_8));
    }

    @Override
    public void follow(ClusterNode next) {
        primary = next;
        dataTime = 0;
    }

    @Override
    public Progress progress() {
        if (primary == null) {
            return new Progress(null, memory.offset, 0);
        }
        if (dataTime == 0) {
            return kind == Kind.REDIS ? new Progress(primary.id(), memory.offset, System.currentTimeMillis()) : null;
        }
        return new Progress(primary.id(), memory.offset, dataTime);
    }

    @Override
    public List<CommandDescription> commands() {
        return CommandDescription.parse("get 2 readonly 1 1 1 \n set 3 write 1 1 1 \n del 2 write 1 1 1"
                + (kind == Kind.STORE ? "" : "\n psync -3 admin"));
    }

    @Override
    public void info(Map<String, Map<String, Object>> sections) {
        if (primary != null && dataTime == 0) {
            sections.get("Replication").put("master_link_status", "down");
        }
    }

    @Override
    public void execute(Request request) {
        if (request.name().equals("get")) {
            StoredValue value = read(request.bytes(1));
            request.reply().bulkString(value == null ? "nil" : new String(value.asString(), UTF_8));
        } else if (!device.isDone() || device.isCompletedExceptionally()) {
            throw new CommandException("MISCONF the disk does not work");
        } else {
            change(request.bytes(1), request.size() == 3 ? StoredValue.ofString(request.bytes(2)) : null);
            disk = memory;
            request.reply().simpleString("OK");
        }
    }

    private void change(byte[] key, StoredValue value) {
        Map<String, StoredValue> values = new HashMap<>(memory.values);
        values.compute(new String(key, UTF_8), (same, old) -> value);
        replace(new Content(values, memory.offset + (kind == Kind.STORE ? 1 : 1000)));
    }

    void breakDisk(boolean hangs) {
        device = hangs ? new CompletableFuture<>() : CompletableFuture.failedFuture(new IOException("disk full"));
    }

    void repairDisk() {
        CompletableFuture<Boolean> broken = device;
        device = CompletableFuture.completedFuture(true);
        broken.complete(true);
    }

    @Override
    public CompletionStage<?> whenDurable() {
        return device.thenRun(() -> disk = memory);
    }

    @Override
    public StoredValue read(byte[] key) {
        return memory.values.get(new String(key, UTF_8));
    }

    @Override
    public void write(byte[] key, StoredValue value) {
        change(key, value);
    }

    @Override
    public void delete(byte[] key) {
        change(key, null);
    }

    @Override
    public long count(int slot) {
        return counts[slot];
    }

    @Override
    public List<byte[]> keys(int slot, int limit) {
        return memory.values.keySet().stream()
                .filter(key -> slot(key) == slot)
                .limit(limit)
                .map(key -> key.getBytes(UTF_8))
                .toList();
    }

    @Override
    public void drop(int slot) {
        if (counts[slot] > 0) {
            keys(slot, Integer.MAX_VALUE).forEach(this::delete);
        }
    }
}
