package io.clusterwire.examples.store;

import io.clusterwire.netty.node.CommandDescription;
import io.clusterwire.netty.node.Request;
import io.clusterwire.netty.node.Store;
import io.clusterwire.slot.SlotHash;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** GET, SET and DEL on one map for each hash slot. */
public final class MapStore implements Store {
    private final Map<Integer, Map<ByteBuffer, byte[]>> slots = new HashMap<>();

    /** Creates an empty store. */
    public MapStore() {}

    @Override
    public List<CommandDescription> commands() {
        return CommandDescription.parse("""
        get 2 readonly 1 1 1
        set 3 write 1 1 1
        del 2 write 1 1 1
        """);
    }

    @Override
    public void execute(Request request) {
        ByteBuffer key = ByteBuffer.wrap(request.bytes(1));
        Map<ByteBuffer, byte[]> slot = slots.computeIfAbsent(SlotHash.slot(request.bytes(1)), none -> new HashMap<>());
        switch (request.name()) {
            case "get" -> {
                byte[] value = slot.get(key);
                if (value == null) {
                    request.reply().nullValue();
                } else {
                    request.reply().bulkString(value);
                }
            }
            case "set" -> {
                slot.put(key, request.bytes(2));
                request.reply().simpleString("OK");
            }
            case "del" -> request.reply().integer(slot.remove(key) == null ? 0 : 1);
            default -> request.replyUnknown();
        }
    }

    @Override
    public boolean exists(byte[] key) {
        return slots.getOrDefault(SlotHash.slot(key), Map.of()).containsKey(ByteBuffer.wrap(key));
    }

    @Override
    public long count(int slot) {
        return slots.getOrDefault(slot, Map.of()).size();
    }

    @Override
    public List<byte[]> keys(int slot, int limit) {
        return slots.getOrDefault(slot, Map.of()).keySet().stream()
                .limit(limit)
                .map(ByteBuffer::array)
                .toList();
    }

    @Override
    public void drop(int slot) {
        slots.remove(slot);
    }
}
