package io.clusterwire.netty.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.SlotHash;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Strings, and commands that misbehave. */
class TestStore implements TransactionalStore {
    final Map<String, byte[]> values = new ConcurrentHashMap<>();
    final CompletableFuture<RespValue> late = new CompletableFuture<>();
    final List<Boolean> stops = new CopyOnWriteArrayList<>();

    @Override
    public void execute(Request request) {
        switch (request.name()) {
            case "get", "mine" -> request.reply().bulkString(values.getOrDefault(request.text(1), new byte[0]));
            case "set" -> {
                values.put(request.text(1), request.bytes(2));
                request.reply().simpleString("OK");
            }
            case "append" ->
                request.replyLater(late.thenApply(reply -> {
                    values.put(request.text(1), request.bytes(2));
                    return reply;
                }));
            case "late", "blpop" -> request.replyLater(late);
            case "silent" -> {}
            case "broken" -> {
                request.reply().array(2).integer(1);
                throw new AssertionError("broken on purpose");
            }
            default -> request.replyUnknown();
        }
    }

    @Override
    public Object version(byte[] key) {
        return Objects.requireNonNullElse(values.get(new String(key, UTF_8)), "");
    }

    @Override
    public boolean exists(byte[] key) {
        return values.containsKey(new String(key, UTF_8));
    }

    @Override
    public long count(int slot) {
        return values.isEmpty() ? 0 : keys(slot, Integer.MAX_VALUE).size();
    }

    @Override
    public List<byte[]> keys(int slot, int limit) {
        return values.keySet().stream()
                .map(key -> key.getBytes(UTF_8))
                .filter(key -> SlotHash.slot(key) == slot)
                .limit(limit)
                .toList();
    }

    @Override
    public void drop(int slot) {
        values.keySet().removeIf(key -> SlotHash.slot(key) == slot);
    }

    @Override
    public void stop(boolean save) throws IOException {
        stops.add(save);
    }
}
