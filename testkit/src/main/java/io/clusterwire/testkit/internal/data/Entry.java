package io.clusterwire.testkit.internal.data;

import io.clusterwire.netty.node.StoredValue;
import org.jspecify.annotations.Nullable;

/** A key with its value and expiry. Immutable, provided that the arrays are not changed: a write replaces the entry. */
public final class Entry {
    /** Expiry of a key that does not expire. */
    public static final long NO_EXPIRY = StoredValue.NO_EXPIRY;

    private final byte[] key;
    private final byte[] value;
    private final long expiresAt;

    /** Next entry of the same bucket in {@link Keyspace}. */
    @Nullable
    Entry next;

    /**
     * Creates an entry that keeps the arrays.
     *
     * @param key the key
     * @param value the value
     * @param expiresAt last millisecond of the key since 1970, or {@link #NO_EXPIRY}
     */
    public Entry(byte[] key, byte[] value, long expiresAt) {
        this.key = key;
        this.value = value;
        this.expiresAt = expiresAt;
    }

    /** {@return the key; not to be changed} */
    public byte[] key() {
        return key;
    }

    /** {@return the value; not to be changed} */
    public byte[] value() {
        return value;
    }

    /** {@return last millisecond of the key since 1970, or {@link #NO_EXPIRY}} */
    public long expiresAt() {
        return expiresAt;
    }

    /** {@return whether the key has an expiry} */
    public boolean expires() {
        return expiresAt != NO_EXPIRY;
    }

    /**
     * {@return whether the key has expired}
     *
     * @param now milliseconds since 1970
     */
    public boolean isExpired(long now) {
        return expires() && now > expiresAt;
    }
}
