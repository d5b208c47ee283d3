package io.clusterwire.netty.node;

import io.clusterwire.node.SlotKeys;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The data behind a {@link NettyNode}. All methods except {@link #commands} are called on the node's event loop, one at a time, and must not block it for
 * long: other nodes take a node that is silent for the node timeout as failed.
 *
 * <p>An exception during a request is logged, and only its client gets an error. An exception at any other time ends
 * the node, which can then no longer tell what the store has: that concerns {@link #drop}, the methods of replication,
 * and the regular calls of {@link #count} and {@link #isLoading}. An {@link AssertionError} or
 * {@link StackOverflowError} counts as an exception. Each method may call the node.
 *
 * @see MigratingStore
 * @see ReplicatingStore
 * @see TransactionalStore
 */
public interface Store extends SlotKeys {
    /**
     * Executes a command, and replies exactly once; any other output is replaced by one error. The client has authenticated, this node serves the keys, and writes are not paused.
     *
     * @param request the command and the destination of the reply
     */
    void execute(Request request);

    /**
     * Deletes all keys of a slot, because another node owns it now.
     *
     * @param slot 0..16383
     */
    void drop(int slot);

    /**
     * Declares the commands of this store. The node then refuses other commands and wrong numbers of arguments, adds the commands to its reply to COMMAND, and
     * finds the keys of those that servers do not have. A declared command replaces one of the node with the same name. Called once, by the builder.
     * Another command of servers gets MOVED if its keys belong to another node, unless {@link #explainUnknown} has a text for it.
     *
     * @return the commands; empty (the default) to receive every command that the node does not execute itself. The
     *     node then routes only the commands that Redis or Valkey has too
     */
    default List<CommandDescription> commands() {
        return List.of();
    }

    /**
     * Says whether the store uses a {@link Request} after {@link #execute} has returned, or in another thread. If it does not, the node allocates nothing for
     * a request, and copies an argument only when the store asks for it. Called once, by the builder.
     *
     * @return true (the default) to get requests that stay valid. With false, the arrays of arguments may still be kept, and so may a request after
     *     {@link Request#replyLater}
     */
    default boolean keepsRequests() {
        return true;
    }

    /**
     * {@return whether the store is loading its data in the background; false by default} Commands without the flag {@code loading} then get the error
     * {@code LOADING}, and so do the subcommands of CLUSTER that servers refuse while they load. The node calls
     * {@link #drop} only after the load has ended, and as a replica it starts no election. Called
     * for each request, and at least every 100 milliseconds.
     *
     * <p>Resharding stops with an error while the store loads.
     */
    default boolean isLoading() {
        return false;
    }

    /**
     * Makes all changes so far durable: those of commands, of {@link #drop}, and of {@link MigratingStore#write} and
     * {@link MigratingStore#delete}. Override it if the store keeps its data through a crash, but saves a change only
     * some time after it was made.
     *
     * <p>The node waits for the result before it confirms RESTORE, before it ends a MIGRATE that has deleted keys, and
     * before it executes a CLUSTER subcommand that takes or gives up slots, except inside a transaction. One call
     * covers a batch of keys. Other requests go on meanwhile, so further calls can come before the result is complete.
     *
     * <p>If the result fails, the command fails, and the node goes on. Keep the changes in memory: the next call must
     * cover them too. A store that cannot do that must fail each further call, or {@link NettyNode#kill} the node.
     * After MIGRATE has deleted keys, clients get {@code TRYAGAIN} in place of {@code ASK} for their slot until a
     * result has succeeded. Meanwhile the node calls this method again one second after each failure.
     *
     * <p>MIGRATE waits for the result as long as its timeout says, and the other commands wait without a limit. The
     * node logs a warning after two seconds. INFO persistence has {@code last_commit_status}, {@code pending_commits},
     * {@code oldest_pending_commit_ms} and {@code uncommitted_slots}.
     *
     * <p>The node does not see the commits of the store's own commands. Report their failure in {@link #info}. Fail
     * their replies with a {@link CommandException}, because the node logs every other exception.
     *
     * @return completes, in any thread, when a crash can no longer undo these changes; at once by default
     */
    default CompletionStage<?> whenDurable() {
        return CompletableFuture.completedStage(true);
    }

    /**
     * Loads the data. The folder is locked, and no connection has been accepted yet. Afterwards a primary drops the
     * keys of slots that its {@code nodes.conf} gives to other nodes, unless they are
     * {@link io.clusterwire.node.NodeState#keptSlots kept}. It takes the slots without an owner that have keys. If the
     * cluster that it joins owns such a slot, the keys are kept.
     *
     * @param node the node of this store
     * @throws IOException if the data cannot be loaded; the node does not start, and {@link #stop} is not called
     */
    default void start(NettyNode node) throws IOException {}

    /**
     * Ends the store. All connections are closed, the folder is still locked, and no other call follows.
     *
     * @param save false after {@link NettyNode#kill}
     * @throws IOException if the data cannot be saved; {@link NettyNode#close} and {@link NettyNode#ended} report it
     */
    default void stop(boolean save) throws IOException {}

    /**
     * Adds to the reply to INFO, or changes it. Afterwards the node adds the servers' fields to the section
     * {@code Replication}: those of the link unless it has {@code master_link_status}, and those of the replicas unless
     * it has {@code connected_slaves}. It also adds the counts of commands and connections that {@code Stats} lacks.
     *
     * @param sections the fields by section, such as {@code Replication}; all maps are modifiable
     */
    default void info(Map<String, Map<String, Object>> sections) {}

    /**
     * {@return a text to append to the error for an unknown command, such as what to use instead; empty (the default) for none}
     *
     * @param command the name in lower case; a subcommand follows its command and a bar
     */
    default String explainUnknown(String command) {
        return "";
    }
}
