package io.clusterwire.netty.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespWriter;
import io.netty.channel.Channel;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;

/**
 * A command of a client. Argument 0 is its name. The store may keep the arguments and read them in any thread, but must not change them. The methods that
 * reply may be used only during {@link Store#execute}.
 */
public final class Request {
    private static final int MAX_QUOTED = 128;

    final ClientConnection client;
    /** The slot of the keys that the command can change, -1 for none. */
    final int writtenSlot;

    private final String name;
    private final byte[][] arguments;

    Request(ClientConnection client, String name, byte[][] arguments, int writtenSlot) {
        this.client = client;
        this.name = name;
        this.arguments = arguments;
        this.writtenSlot = writtenSlot;
    }

    /** {@return the name in lower case, such as {@code get}; a declared subcommand follows its command and a bar} */
    public String name() {
        return name;
    }

    /** {@return the number of arguments, the name included} */
    public int size() {
        return arguments.length;
    }

    /** {@return the name as it was sent and all arguments; not a copy} */
    public byte[][] arguments() {
        return arguments;
    }

    /**
     * {@return an argument; not a copy}
     *
     * @param index 1 for the first one after the name
     * @throws CommandException with the servers' error if the client has sent too few arguments
     */
    public byte[] bytes(int index) {
        if (index >= arguments.length) {
            throw new CommandException(wrongArity());
        }
        return arguments[index];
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
        return integer(index, "ERR value is not an integer or out of range");
    }

    /**
     * {@return an argument as a number, read as strictly as servers read it}
     *
     * @param index 1 for the first one after the name
     * @param error the reply if it is not a signed 64-bit integer
     * @throws CommandException if it is missing or not such a number
     */
    public long integer(int index, String error) {
        String text = quoted(index);
        try {
            long value = Long.parseLong(text);
            CommandException.require(Long.toString(value).equals(text), error);
            return value;
        } catch (NumberFormatException e) {
            throw new CommandException(error);
        }
    }

    /**
     * {@return the writer for the reply, set to the protocol of the client; not to be kept}
     *
     * @throws IllegalStateException after {@link Store#execute} has returned, or after {@link #replyLater}
     */
    public RespWriter reply() {
        client.requireRunning(this);
        return client.reply();
    }

    /**
     * Replies when a result is there. Until then the next requests of this client wait, and those of others do not. A stage that fails is handled like an
     * exception of {@link Store#execute}.
     *
     * @param reply may complete in any thread
     * @throws IllegalStateException inside a transaction, after {@link Store#execute} has returned, or at the second call
     */
    public void replyLater(CompletionStage<? extends RespValue> reply) {
        client.await(this, reply, value -> reply().value(value));
    }

    /** Replies with the servers' error for an unknown command. */
    public void replyUnknown() {
        client.requireRunning(this);
        client.replyUnknown(this);
    }

    /** {@return whether EXEC runs this command} */
    public boolean isInTransaction() {
        return client.transaction.isRunning();
    }

    /** {@return the connection of the client, for its addresses, attributes and close future} Write to it only after {@link #markReplica}. */
    public Channel channel() {
        return client.channel;
    }

    /**
     * Marks the client as a replica of this node. Its requests then need no reply, later tasks of the event loop may write to its {@link #channel}, and it is
     * closed by {@link NettyNode#isolate} instead of {@link NettyNode#closeClients}. The store must observe the channel's writability itself.
     */
    public void markReplica() {
        client.requireRunning(this);
        client.markReplica();
    }

    /** The start of an argument, for errors. */
    String quoted(int index) {
        return quoted(bytes(index));
    }

    static String quoted(byte[] argument) {
        return new String(argument, 0, Math.min(argument.length, MAX_QUOTED), UTF_8);
    }

    /** An option in lower case. */
    String word(int index) {
        return quoted(index).toLowerCase(Locale.ROOT);
    }

    List<byte[]> from(int index) {
        return Arrays.asList(arguments).subList(index, arguments.length);
    }

    String wrongArity() {
        return "ERR wrong number of arguments for '" + name + "' command";
    }

    void replyOk() {
        reply().simpleString("OK");
    }
}
