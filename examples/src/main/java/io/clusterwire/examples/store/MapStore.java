package io.clusterwire.examples.store;

import io.clusterwire.netty.node.CommandDescription;
import io.clusterwire.netty.node.MigratingStore;
import io.clusterwire.netty.node.Request;
import io.clusterwire.netty.node.StoredValue;
import io.clusterwire.slot.SlotHash;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** GET, SET and DEL on one map for each hash slot. It holds values of the other types too, and gives them back. */
public final class MapStore implements MigratingStore {
    // Not a HashMap: it takes quadratic time for ByteBuffers with equal hash codes, and clients choose the keys.
    private final List<TreeMap<ByteBuffer, StoredValue>> slots = Stream.generate(TreeMap<ByteBuffer, StoredValue>::new)
            .limit(SlotHash.SLOT_COUNT)
            .toList();

    /** Creates an empty store. */
    public MapStore() {}

    @Override
    public boolean keepsRequests() {
        return false;
    }

    @Override
    public List<CommandDescription> commands() {
        return CommandDescription.parse("get 2 readonly 1 1 1 \n set 3 write 1 1 1 \n del 2 write 1 1 1");
    }

    @Override
    public void execute(Request request) {
        byte[] key = request.bytes(1);
        StoredValue value = request.name().equals("set") ? null : read(key);
        if (request.name().equals("set")) {
            write(key, StoredValue.ofString(request.bytes(2)));
            request.reply().simpleString("OK");
        } else if (request.name().equals("del")) {
            request.reply().integer(value == null ? 0 : 1);
            delete(key);
        } else if (value == null) {
            request.reply().nullValue();
        } else {
            request.reply().bulkString(value.asString());
        }
    }

    @Override
    public @Nullable StoredValue read(byte[] key) {
        StoredValue value = slots.get(SlotHash.slot(key)).get(ByteBuffer.wrap(key));
        return value == null || value.isExpired() ? null : value;
    }

    @Override
    public void write(byte[] key, StoredValue value) {
        slots.get(SlotHash.slot(key)).put(ByteBuffer.wrap(key), value);
    }

    @Override
    public CompletionStage<?> whenDurable() {
        return CompletableFuture.completedStage(true); // a crash loses all keys anyway
    }

    @Override
    public void delete(byte[] key) {
        slots.get(SlotHash.slot(key)).remove(ByteBuffer.wrap(key));
    }

    @Override
    public long count(int slot) {
        return slots.get(slot).size();
    }

    @Override
    public List<byte[]> keys(int slot, int limit) {
        Stream<ByteBuffer> keys = slots.get(slot).keySet().stream();
        return keys.limit(limit).map(ByteBuffer::array).toList();
    }

    @Override
    public void drop(int slot) {
        slots.get(slot).clear();
    }
}
