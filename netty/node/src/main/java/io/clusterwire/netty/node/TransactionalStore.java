package io.clusterwire.netty.node;

/**
 * A store for which the node executes MULTI, EXEC, DISCARD, WATCH and UNWATCH. Inside a transaction it must reply at once. Declare its {@link #commands}, so
 * that an invalid command aborts a transaction before anything is executed.
 */
public interface TransactionalStore extends Store {
    /**
     * {@return a value for WATCH that equals an earlier one only if the key has not changed since}
     *
     * @param key the key, which need not exist; not to be changed
     */
    Object version(byte[] key);

    /**
     * Runs the commands of a transaction. Override it to log or replicate them as one unit.
     *
     * @param commands calls {@link #execute} for each command; to be run once, before this method returns
     */
    default void transaction(Runnable commands) {
        commands.run();
    }
}
