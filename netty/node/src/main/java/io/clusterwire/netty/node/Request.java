package io.clusterwire.netty.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.command.Backend;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespWriter;
import io.netty.channel.Channel;
import java.util.concurrent.CompletionStage;

/**
 * A command of a client. Argument 0 is its name. The store may keep the arguments and read them in any thread, but must not change them; see also
 * {@link Store#keepsRequests}. The methods that reply may be used only during {@link Store#execute}.
 */
public final class Request {
    private final Call call;
    private final Backend.Services node;

    Request(Call call, Backend.Services node) {
        this.call = call;
        this.node = node;
    }

    /** {@return the name in lower case, such as {@code get}; a declared subcommand follows its command and a bar} */
    public String name() {
        return call.name();
    }

    /** {@return the hash slot of the keys, 0..16383; -1 for a command without keys} */
    public int slot() {
        return call.slot();
    }

    /** {@return the number of arguments, the name included} */
    public int size() {
        return call.size();
    }

    /** {@return the name as it was sent and all arguments; not a copy} */
    public byte[][] arguments() {
        return call.arguments();
    }

    /**
     * {@return an argument; not a copy}
     *
     * @param index 1 for the first one after the name
     * @throws CommandException with the servers' error if the client has sent too few arguments
     */
    public byte[] bytes(int index) {
        return call.bytes(index);
    }

    /**
     * {@return an argument as UTF-8 text} Invalid UTF-8 is replaced: use {@link #bytes} for binary keys and values.
     *
     * @param index 1 for the first one after the name
     * @throws CommandException with the servers' error if the client has sent too few arguments
     */
    public String text(int index) {
        return new String(bytes(index), UTF_8);
    }

    /**
     * {@return an argument as a number, read as strictly as servers read it}
     *
     * @param index 1 for the first one after the name
     * @throws CommandException with the servers' error if it is missing or not a signed 64-bit integer
     */
    public long integer(int index) {
        return call.integer(index);
    }

    /**
     * {@return an argument as a number, read as strictly as servers read it}
     *
     * @param index 1 for the first one after the name
     * @param error the reply if it is not a signed 64-bit integer
     * @throws CommandException if it is missing or not such a number
     */
    public long integer(int index, String error) {
        return call.integer(index, error);
    }

    /**
     * {@return the writer for the reply, set to the protocol of the client; not to be kept}
     *
     * @throws IllegalStateException after {@link Store#execute} has returned, or after {@link #replyLater}
     */
    public RespWriter reply() {
        return call.reply();
    }

    /**
     * Replies when a result is there. Until then the next requests of this client wait, and those of others do not. A stage that fails is handled like an
     * exception of {@link Store#execute}.
     *
     * <p>Until then the request belongs to the slot of its keys:
     *
     * <ul>
     *   <li>The keys of a write count as existing, so their slot is not handed over. MIGRATE waits for the reads and
     *       writes of its keys.
     *   <li>If the slot has left when the stage completes, or the keys of a read have moved, the client gets a
     *       redirection in place of the reply.
     *   <li>If a replica has taken over without a manual failover, a write gets the error {@code UNBLOCKED}: it may be
     *       lost.
     * </ul>
     *
     * <p>A command with the flag {@code blocking}, such as BLPOP, can wait for ever, and so does not keep its slot.
     * When the slot leaves, the node becomes a replica or the cluster is down, the client gets MOVED or CLUSTERDOWN at
     * once. Then, and when the client disconnects, the node cancels the stage, unless another blocked request waits for
     * it too. So pass the {@link java.util.concurrent.CompletableFuture} that you keep, not one derived from it, and
     * remove an element only if {@code complete} returns true. MIGRATE waits for BLPOP and its relatives only while
     * their key has elements.
     *
     * @param reply may complete in any thread
     * @throws IllegalStateException inside a transaction, after {@link Store#execute} has returned, or at the second call
     */
    public void replyLater(CompletionStage<? extends RespValue> reply) {
        node.replyLater(call, reply);
    }

    /**
     * Replies with the servers' error for an unknown command. For a store that declares no commands, the node answers
     * SCRIPT LOAD, EXISTS and FLUSH instead.
     */
    public void replyUnknown() {
        node.replyUnknown(call);
    }

    /** {@return whether EXEC runs this command} */
    public boolean isInTransaction() {
        return call.client().transaction().isRunning();
    }

    /** {@return the connection of the client, for its addresses, attributes and close future} Write to it only after {@link #markReplica}. */
    public Channel channel() {
        return call.client().channel();
    }

    /**
     * Marks the client as a replica of this node. Its requests then need no reply, later tasks of the event loop may write to its {@link #channel}, and it is
     * closed by {@link NettyNode#isolate} instead of {@link NettyNode#closeClients}. The store must observe the channel's writability itself.
     * No pause stops its further requests, except for those that write keys or change slots.
     * If a write to the channel fails, the node logs the cause and closes the channel.
     */
    public void markReplica() {
        node.markReplica(call);
    }
}
