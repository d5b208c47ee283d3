package io.clusterwire.netty.node;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A store whose keys can move to and from other nodes, for example by {@code valkey-cli --cluster reshard}. The node executes MIGRATE, DUMP, RESTORE and
 * RESTORE-ASKING with these methods, unless the store declares such a command itself. While MIGRATE copies keys, writes to their slot wait.
 *
 * <p>If a method throws, the client gets an error as from {@link #execute}, and the key stays at its source. A store that replicates must pass
 * {@link #write} and {@link #delete} on to its replicas.
 *
 * <p>The timeout of MIGRATE is the longest time without progress.
 */
public interface MigratingStore extends Store {
    /**
     * Reads a key.
     *
     * @param key the key; not to be changed
     * @return its value with its expiry; null if the key does not exist or has expired
     * @throws CommandException if the value has a type that {@link StoredValue} lacks
     */
    @Nullable
    StoredValue read(byte[] key);

    /**
     * Creates or replaces a key. The source deletes its copy when this method has returned and {@link #whenDurable} has
     * completed.
     *
     * @param key the key; it may be kept
     * @param value the value and its expiry; it may be kept
     * @throws CommandException to refuse the value, for example because of its type. The store must then be unchanged
     */
    void write(byte[] key, StoredValue value);

    /**
     * Deletes a key that has moved. Also called for a key that has expired or does not exist.
     *
     * @param key the key; not to be changed
     */
    void delete(byte[] key);

    /**
     * {@inheritDoc} There is no default here, because the source deletes its copy of a key after this result. Return a
     * completed stage only if each change is on disk when it returns, or if a crash loses all keys anyway. Most
     * embedded databases save their changes later by default.
     */
    @Override
    CompletionStage<?> whenDurable();

    /** {@inheritDoc} The default calls {@link #read}: override it if that is expensive or can throw. */
    @Override
    default boolean exists(byte[] key) {
        StoredValue value = read(key);
        return value != null && !value.isExpired();
    }
}
