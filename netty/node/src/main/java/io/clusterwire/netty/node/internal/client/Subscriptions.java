package io.clusterwire.netty.node.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.netty.node.Glob;
import io.clusterwire.netty.node.internal.collection.BufferMap;
import io.clusterwire.netty.node.internal.member.Subscribers;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.SlotHash;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Who has subscribed to what, indexed both ways: the cost of a change does not depend on the number of subscriptions. */
@SuppressWarnings("ByteBufferBackingArray") // Each buffer wraps a whole array.
public final class Subscriptions implements Subscribers {
    /** Each kind has names of its own. */
    public enum Kind {
        CHANNEL(""),
        PATTERN("p"),
        SHARD("s");

        private final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }
    }

    /** About what the JVM needs for a subscription, beside its name. */
    private static final int OVERHEAD = 320;

    private static final class Index {
        final Map<ByteBuffer, Set<ClientConnection>> clients = new BufferMap<>();
        final Map<ClientConnection, Set<ByteBuffer>> names = new HashMap<>();
    }

    private final Index channels = new Index();
    private final Index patterns = new Index();
    private final Index shards = new Index();

    private Index index(Kind kind) {
        return switch (kind) {
            case CHANNEL -> channels;
            case PATTERN -> patterns;
            case SHARD -> shards;
        };
    }

    public boolean has(ClientConnection client) {
        return channels.names.containsKey(client)
                || patterns.names.containsKey(client)
                || shards.names.containsKey(client);
    }

    public Set<ByteBuffer> names(ClientConnection client, Kind kind) {
        return index(kind).names.getOrDefault(client, Set.of());
    }

    public List<byte[]> names(Kind kind) {
        return index(kind).clients.keySet().stream().map(ByteBuffer::array).toList();
    }

    public List<ClientConnection> subscribers(Kind kind, byte[] name) {
        return List.copyOf(index(kind).clients.getOrDefault(ByteBuffer.wrap(name), Set.of()));
    }

    public void subscribe(ClientConnection client, Kind kind, List<byte[]> names) {
        Index index = index(kind);
        for (byte[] name : names) {
            ByteBuffer key = ByteBuffer.wrap(name);
            if (client.channel().isOpen()
                    && index.names
                            .computeIfAbsent(client, absent -> BufferMap.newSet())
                            .add(key)) {
                index.clients
                        .computeIfAbsent(key, absent -> new LinkedHashSet<>(2))
                        .add(client);
                client.charge((long) name.length + OVERHEAD);
            }
            confirm(client, kind, "subscribe", name);
        }
    }

    /** Ends some subscriptions, or all of a kind if there are no names. */
    public void unsubscribe(ClientConnection client, Kind kind, List<byte[]> names) {
        List<byte[]> ended = names.isEmpty()
                ? names(client, kind).stream().map(ByteBuffer::array).toList()
                : names;
        for (byte[] name : ended) {
            remove(client, kind, ByteBuffer.wrap(name));
            confirm(client, kind, "unsubscribe", name);
        }
        if (ended.isEmpty()) {
            confirm(client, kind, "unsubscribe", null);
        }
    }

    private void confirm(ClientConnection client, Kind kind, String word, byte @Nullable [] name) {
        RespWriter reply = client.reply().push(3).bulkString(kind.prefix + word);
        int count = kind == Kind.SHARD
                ? names(client, kind).size()
                : names(client, Kind.CHANNEL).size()
                        + names(client, Kind.PATTERN).size();
        (name == null ? reply.nullValue() : reply.bulkString(name)).integer(count);
    }

    /** Ends all subscriptions of a client without telling it. */
    public void remove(ClientConnection client) {
        for (Kind kind : Kind.values()) {
            List.copyOf(names(client, kind)).forEach(name -> remove(client, kind, name));
        }
    }

    private void remove(ClientConnection client, Kind kind, ByteBuffer name) {
        if (names(client, kind).contains(name)) {
            index(kind).names.computeIfPresent(client, (same, names) -> without(names, name));
            index(kind).clients.computeIfPresent(name, (same, clients) -> without(clients, client));
            client.charge(-(long) name.capacity() - OVERHEAD);
        }
    }

    private static <T> @Nullable Set<T> without(Set<T> set, T element) {
        set.remove(element);
        return set.isEmpty() ? null : set;
    }

    @Override
    public void dropShardChannels(IntPredicate hasLeft) {
        for (byte[] name : names(Kind.SHARD)) {
            if (hasLeft.test(SlotHash.slot(name))) {
                for (ClientConnection client : subscribers(Kind.SHARD, name)) {
                    unsubscribe(client, Kind.SHARD, List.of(name));
                    client.flush();
                }
            }
        }
    }

    @Override
    public int deliver(int type, byte[] channel, byte[] content) {
        Kind kind = type == BusMessageType.PUBLISHSHARD ? Kind.SHARD : Kind.CHANNEL;
        int count = push(subscribers(kind, channel), word(kind), channel, content);
        for (byte[] pattern : kind == Kind.SHARD ? List.<byte[]>of() : names(Kind.PATTERN)) {
            if (new Glob(pattern).matches(channel)) {
                count += push(subscribers(Kind.PATTERN, pattern), word(Kind.PATTERN), pattern, channel, content);
            }
        }
        return count;
    }

    private static byte[] word(Kind kind) {
        return (kind.prefix + "message").getBytes(UTF_8);
    }

    private static int push(List<ClientConnection> clients, byte[]... message) {
        clients.forEach(client -> client.push(message));
        return clients.size();
    }
}
