package io.clusterwire.netty.node;

import io.clusterwire.netty.node.internal.rdb.Payload;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The value of a key with its expiry, as a {@link MigratingStore} reads and writes it. Strings are bytes. Members and fields are {@link ByteBuffer}s,
 * which compare by their remaining bytes; each one that the node creates wraps a whole array.
 *
 * <p>A value holds the array or collection that it was created with, not a copy. Those that the node creates are modifiable and belong to the store. The node
 * does not change or keep those of the store.
 *
 * <p>Clients can choose names that all have one hash code, and a {@code HashMap} or {@code HashSet} of such buffers
 * takes quadratic time. The collections of the node do not. For collections of your own, use a {@code TreeMap} or
 * {@code TreeSet}.
 */
public final class StoredValue {
    /** The {@link #expiresAt} of a key that does not expire. */
    public static final long NO_EXPIRY = -1;

    /** The types that can be moved. Later releases can add some. */
    public enum Type {
        /** See {@link #asString}. */
        STRING,
        /** See {@link #asHash}. */
        HASH,
        /** See {@link #asList}. */
        LIST,
        /** See {@link #asSet}. */
        SET,
        /** See {@link #asSortedSet}. */
        SORTED_SET
    }

    private final Type type;
    private final Object content;
    private final long expiresAt;

    private StoredValue(Type type, Object content, long expiresAt) {
        this.type = type;
        this.content = Objects.requireNonNull(content, "content");
        this.expiresAt = expiresAt;
    }

    private static StoredValue collection(Type type, Object content, int size) {
        if (size == 0) {
            throw new IllegalArgumentException("an empty " + type + " (expected: at least one element, or no key)");
        }
        return new StoredValue(type, content, NO_EXPIRY);
    }

    /**
     * {@return a string that does not expire}
     *
     * @param bytes any bytes
     */
    public static StoredValue ofString(byte[] bytes) {
        return new StoredValue(Type.STRING, bytes, NO_EXPIRY);
    }

    /**
     * {@return a hash that does not expire}
     *
     * @param fields the value of each field
     * @throws IllegalArgumentException if there are none: servers have no empty collections
     */
    public static StoredValue ofHash(Map<ByteBuffer, byte[]> fields) {
        return collection(Type.HASH, fields, fields.size());
    }

    /**
     * {@return a list that does not expire}
     *
     * @param elements from left to right
     * @throws IllegalArgumentException if there are none: servers have no empty collections
     */
    public static StoredValue ofList(List<byte[]> elements) {
        return collection(Type.LIST, elements, elements.size());
    }

    /**
     * {@return a set that does not expire}
     *
     * @param members the members
     * @throws IllegalArgumentException if there are none: servers have no empty collections
     */
    public static StoredValue ofSet(Set<ByteBuffer> members) {
        return collection(Type.SET, members, members.size());
    }

    /**
     * {@return a sorted set that does not expire}
     *
     * @param scores the score of each member, in any order; servers refuse NaN
     * @throws IllegalArgumentException if there are none: servers have no empty collections
     */
    public static StoredValue ofSortedSet(Map<ByteBuffer, Double> scores) {
        return collection(Type.SORTED_SET, scores, scores.size());
    }

    /**
     * {@return the value in a dump; it does not expire} Beyond the size of the dump, the value may need an eighth of
     * the maximum heap, as for RESTORE by default, and 1 GiB in all. Each element counts 64 bytes more than its length.
     *
     * @param dump from {@link #toDump}, or the reply to DUMP of Valkey or of Redis 7.0 or later; not changed or kept
     * @throws IllegalArgumentException if the dump is malformed, lacks its checksum, needs more memory, or has an
     *     unsupported type, such as a stream or a hash with a field that expires
     */
    public static StoredValue ofDump(byte[] dump) {
        long limit = Math.min(dump.length + Runtime.getRuntime().maxMemory() / 8, 1 << 30);
        try {
            return Payload.read(dump, (int) limit, true);
        } catch (CommandException e) {
            throw new IllegalArgumentException(String.valueOf(e.getMessage()).substring("ERR ".length()), e);
        }
    }

    /**
     * {@return a new array with the value in the servers' DUMP format, without the expiry} It has a checksum. Servers
     * accept it in RESTORE, and {@link #ofDump} of later releases reads it.
     *
     * @throws IllegalArgumentException if the collection has become empty or a score is NaN: no reader accepts that
     */
    public byte[] toDump() {
        if ((content instanceof Map<?, ?> map && map.isEmpty())
                || (type == Type.SORTED_SET && asSortedSet().containsValue(Double.NaN))
                || (content instanceof Collection<?> elements && elements.isEmpty())) {
            throw new IllegalArgumentException("the " + type + " is empty, or has a score that is not a number");
        }
        return Payload.write(this);
    }

    /**
     * {@return the same content with another expiry}
     *
     * @param time the last millisecond of the key since 1970, or {@link #NO_EXPIRY}
     * @throws IllegalArgumentException for another negative time
     */
    public StoredValue withExpiry(long time) {
        if (time < NO_EXPIRY) {
            throw new IllegalArgumentException(
                    "expiry: " + time + " (expected: milliseconds since 1970, or NO_EXPIRY)");
        }
        return new StoredValue(type, content, time);
    }

    /** {@return the last millisecond of the key since 1970, or {@link #NO_EXPIRY}} */
    public long expiresAt() {
        return expiresAt;
    }

    /** {@return whether the key has expired by the clock of this machine} */
    public boolean isExpired() {
        return expiresAt != NO_EXPIRY && System.currentTimeMillis() > expiresAt;
    }

    /** {@return the type} */
    public Type type() {
        return type;
    }

    /**
     * {@return the bytes of a string; not a copy}
     *
     * @throws CommandException with the error {@code WRONGTYPE} if the value has another type
     */
    public byte[] asString() {
        return content(Type.STRING);
    }

    /**
     * {@return the fields of a hash; not a copy}
     *
     * @throws CommandException with the error {@code WRONGTYPE} if the value has another type
     */
    public Map<ByteBuffer, byte[]> asHash() {
        return content(Type.HASH);
    }

    /**
     * {@return the elements of a list, from left to right; not a copy}
     *
     * @throws CommandException with the error {@code WRONGTYPE} if the value has another type
     */
    public List<byte[]> asList() {
        return content(Type.LIST);
    }

    /**
     * {@return the members of a set; not a copy}
     *
     * @throws CommandException with the error {@code WRONGTYPE} if the value has another type
     */
    public Set<ByteBuffer> asSet() {
        return content(Type.SET);
    }

    /**
     * {@return the scores of a sorted set, in any order; not a copy}
     *
     * @throws CommandException with the error {@code WRONGTYPE} if the value has another type
     */
    public Map<ByteBuffer, Double> asSortedSet() {
        return content(Type.SORTED_SET);
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The factory of each type has fixed the class.
    private <T> T content(Type expected) {
        if (type != expected) {
            throw new CommandException("WRONGTYPE Operation against a key holding the wrong kind of value");
        }
        return (T) content;
    }
}
