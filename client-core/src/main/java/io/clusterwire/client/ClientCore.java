package io.clusterwire.client;

import io.clusterwire.client.internal.Engine;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.SlotHash;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A client of a Redis or Valkey cluster without sockets: it decides where to connect, what to write and what a reply means; the host does the I/O.
 * The core connects and authenticates, learns the topology, sends each command to the node that serves its keys, follows redirections and
 * failovers, and keeps the order of commands that conflict, or fails the overtaken one. Each command ends exactly once, with a reply or with a {@link ClientException}.
 *
 * <p>The host reports each input ({@link #submit}, {@link #connected}, {@link #received}, {@link #closed}, {@link #advance}). After each of
 * these calls it executes the events that {@link #next} returns, up to {@link Event#NONE}:
 *
 * <pre>{@code
 * for (Event event = core.next(); event != Event.NONE; event = core.next()) {
 *     switch (event) {
 *         case OPEN -> connect(core.link(), core.address());
 *         case OUTPUT -> write(core.link(), core.writeTo(buffer));
 *         case REPLY -> core.call().complete(core.replyValue());
 *         case FAILURE -> core.call().completeExceptionally(core.failure());
 *         case PUSH -> listener.accept(core.replyValue());
 *         case CLOSE -> close(core.link());
 *     }
 * }
 * callAdvanceAt(core.deadline());
 * }</pre>
 *
 * <p>Time is a number of milliseconds that never decreases; its origin makes no difference. The same inputs give the same events, byte for byte.
 * Not thread-safe: one thread at a time may call a core.
 *
 * @param <C> the object of the host for a command, for example a future
 */
public final class ClientCore<C> {
    /** Events for the host. */
    public enum Event {
        /** No event, until the next input or {@link ClientCore#deadline()}. */
        NONE,
        /** Connect to {@link ClientCore#address()}, then call {@link ClientCore#connected} or {@link ClientCore#closed}. */
        OPEN,
        /** Close the connection {@link ClientCore#link()}. The core has already forgotten it. */
        CLOSE,
        /**
         * Call {@link ClientCore#writeTo} and send the bytes on the connection {@link ClientCore#link()}. A host that cannot send at present leaves this out:
         * the event comes again after the next input.
         */
        OUTPUT,
        /** {@link ClientCore#call()} has a reply, which may be an error of the server. */
        REPLY,
        /** {@link ClientCore#call()} ended without a reply, because of {@link ClientCore#failure()}. */
        FAILURE,
        /** A server sent a message without a request, for example one that was published to a channel. */
        PUSH
    }

    /** A longer buffer is not kept for the next command. */
    private static final int KEPT_LENGTH = 4096;

    private final Engine engine;
    private final RespWriter writer = new RespWriter();
    /** The last command of texts. */
    private ByteBuf text = Unpooled.buffer();

    /**
     * Starts a client.
     *
     * @param options how it connects, reads, retries and limits itself
     * @param seeds some nodes of the cluster, at least one. Unresolved addresses are looked up by the host for each connection
     * @param seed for the random delays; clients of the same cluster need different ones
     * @param now the time in milliseconds
     */
    public ClientCore(ClientOptions options, List<InetSocketAddress> seeds, long seed, long now) {
        if (seeds.isEmpty()) {
            throw new IllegalArgumentException("seeds: none (expected: at least one)");
        }
        engine = new Engine(options, seeds, seed, now);
    }

    /**
     * Submits a command of texts. This method throws nothing: invalid commands end with {@link ClientException.Reason#UNSUPPORTED}.
     *
     * @param call gets the reply or the failure
     * @param now the time in milliseconds
     * @param words the command and its arguments
     */
    public void submit(C call, long now, String... words) {
        for (String word : words) {
            if (word == null) {
                engine.refuse(Objects.requireNonNull(call, "call"), "command: null among its words");
                return;
            }
        }
        text.clear();
        if (words.length > 0) {
            writer.reset().wrap(text).command(words);
        }
        submit(call, text, now);
        if (text.capacity() > KEPT_LENGTH) {
            text = Unpooled.buffer();
        }
    }

    /**
     * Submits a command as bytes: with binary arguments, or several commands from MULTI to EXEC.
     *
     * @param call gets the reply or the failure
     * @param command one whole command, as {@link io.clusterwire.resp.RespWriter#command} writes it. It is copied; the reader index moves after it
     * @param now the time in milliseconds
     */
    public void submit(C call, ByteBuf command, long now) {
        submit(call, command, CallOptions.DEFAULT, now);
    }

    /**
     * Submits a command with its own options.
     *
     * @param call gets the reply or the failure
     * @param command as for the method without options
     * @param options what is different for this command
     * @param now the time in milliseconds
     */
    public void submit(C call, ByteBuf command, CallOptions options, long now) {
        engine.submit(Objects.requireNonNull(call, "call"), command, options, now);
    }

    /**
     * Starts a session: commands that share a connection which no others use. Needed for WATCH with the transaction after it, and for WAIT with the writes
     * that it refers to. If the slot moves to another node after the first reply, the commands fail with {@link ClientException.Reason#TRANSACTION_ABORTED}.
     *
     * @param slot the slot of all keys of the session, 0 to 16383
     * @return its number, for {@link CallOptions#withSession}
     */
    public int openSession(int slot) {
        return engine.openSession(Objects.checkIndex(slot, SlotHash.SLOT_COUNT));
    }

    /**
     * Ends a session after its last command.
     *
     * @param session its number
     * @throws IllegalArgumentException if it is not open
     */
    public void closeSession(int session) {
        engine.closeSession(session);
    }

    /**
     * Reports how many addresses the name of a connection has. Optional, for a driver that uses the next address for each
     * new connection to a seed. The core then tries the next address at once if one gives no topology, and fails commands
     * only when all have refused.
     *
     * @param connection its number, from {@link #link()}
     * @param addresses 1 or more
     * @throws IllegalArgumentException if the number of addresses is not positive
     */
    public void resolved(int connection, int addresses) {
        if (addresses < 1) {
            throw new IllegalArgumentException("addresses: " + addresses + " (expected: 1 or more)");
        }
        engine.resolved(connection, addresses);
    }

    /**
     * Reports that a connection is open.
     *
     * @param connection its number, from {@link #link()}
     * @param now the time in milliseconds
     */
    public void connected(int connection, long now) {
        engine.connected(connection, now);
    }

    /**
     * Passes received bytes, in pieces of any size. The following calls of {@link #next()} read them: the buffer must not change until that returns
     * {@link Event#NONE}. Then all bytes have been read, and the host can release the buffer or use it again.
     *
     * @param connection its number, from {@link #link()}
     * @param in the bytes
     * @param now the time in milliseconds
     * @throws IllegalStateException if {@link #next()} has not returned {@link Event#NONE} since the last bytes
     */
    public void received(int connection, ByteBuf in, long now) {
        engine.received(connection, in, now);
    }

    /**
     * Reports that a connection was closed by the other side, or could not be opened.
     *
     * @param connection its number, from {@link #link()}; ignored if the core has closed it itself
     * @param now the time in milliseconds
     */
    public void closed(int connection, long now) {
        closed(connection, null, now);
    }

    /**
     * Reports a closed connection with its cause. Commands that fail or time out because of it name the cause.
     *
     * @param connection its number, from {@link #link()}
     * @param cause what the socket reported; null if unknown
     * @param now the time in milliseconds
     */
    public void closed(int connection, @Nullable Throwable cause, long now) {
        engine.closed(connection, cause, false, now);
    }

    /**
     * Reports that a connection could not be opened for a reason that another attempt will not change, such as an
     * invalid certificate. The commands that wait for it fail with {@link ClientException.Reason#REFUSED_CONNECTION}.
     *
     * @param connection its number, from {@link #link()}
     * @param cause the reason
     * @param now the time in milliseconds
     */
    public void refused(int connection, Throwable cause, long now) {
        engine.closed(connection, Objects.requireNonNull(cause, "cause"), true, now);
    }

    /**
     * Reports that a socket which was full has taken more bytes. Optional: while a large command is being sent, its
     * node then does not count as silent.
     *
     * @param connection its number, from {@link #link()}
     * @param now the time in milliseconds
     */
    public void sent(int connection, long now) {
        engine.sent(connection, now);
    }

    /**
     * Changes the credentials; does nothing if they are the same. Open connections send AUTH. If that is refused, they
     * stay in use with the earlier credentials, and try again after 1 to 30 seconds. In RESP2, subscriptions move to a new connection.
     * A new connection uses the credentials that are current at {@link #connected}.
     *
     * @param user the user; {@code default} if there is only a password
     * @param password the password or token
     * @param now the time in milliseconds
     */
    public void authenticate(String user, String password, long now) {
        engine.authenticate(Objects.requireNonNull(user, "user"), Objects.requireNonNull(password, "password"), now);
    }

    /**
     * Ends a command with a failure that {@linkplain ClientException#isCancelled() says so}. If it has not been written,
     * it never will be. A blocking command or a command of a session that was written loses its connection.
     *
     * @param call the same object that was submitted; all its unfinished commands end
     * @param now the time in milliseconds
     * @return false if it has no unfinished command
     */
    public boolean cancel(C call, long now) {
        return engine.cancel(Objects.requireNonNull(call, "call"), now);
    }

    /**
     * Waits for {@link #isReady()}, at most for {@link ClientOptions#timeout()}.
     *
     * @param call gets the reply {@code OK}, or a failure that names what prevents the start
     * @param now the time in milliseconds
     */
    public void awaitReady(C call, long now) {
        engine.awaitReady(Objects.requireNonNull(call, "call"), now);
    }

    /** {@return whether a node has accepted a connection and reported the topology, and the client accepts commands} */
    public boolean isReady() {
        return engine.isReady();
    }

    /**
     * Closes the client when its unfinished commands have ended. New ones fail with
     * {@link ClientException.Reason#CLOSED}. Keep reporting inputs until {@link #isClosed()}.
     *
     * @param timeout after this time the rest ends as by {@link #close()}; at once if it is less than a millisecond
     * @param now the time in milliseconds
     */
    public void drain(Duration timeout, long now) {
        boolean waits = timeout.compareTo(Duration.ofMillis(1)) >= 0;
        engine.drain(waits ? ClientOptions.atLeastMillisecond(timeout).toMillis() : 0, now);
    }

    /** {@return whether the client is closed} Its last events are those up to the next {@link Event#NONE}. */
    public boolean isClosed() {
        return engine.isClosed();
    }

    /**
     * Reports the time.
     *
     * @param now the time in milliseconds
     */
    public void advance(long now) {
        engine.advance(now);
    }

    /** Ends all commands with {@link ClientException.Reason#CLOSED}, and closes all connections: {@link #next()} reports both. */
    public void close() {
        engine.close();
    }

    /** {@return the addresses of all nodes that serve slots, for {@link CallOptions#withNode}; before the topology is known, the seeds} */
    public List<InetSocketAddress> nodes() {
        return engine.nodes();
    }

    /** {@return the nodes that own slots in the last topology; empty before the first one} */
    public List<InetSocketAddress> primaries() {
        return engine.nodes(true);
    }

    /** {@return the replicas in the last topology; empty before the first one} */
    public List<InetSocketAddress> replicas() {
        return engine.nodes(false);
    }

    /**
     * {@return the version of the topology; 0 before the first one} It is higher than at the last call if a refresh has since given a slot another primary or
     * other replicas. It is cheap enough to be read after each event.
     */
    public long topologyVersion() {
        return engine.topologyVersion();
    }

    /** {@return a snapshot of the counters} */
    public ClientCounters counters() {
        return engine.counters();
    }

    /** {@return the time at which to call {@link #advance}, in milliseconds; {@link Long#MAX_VALUE} for never. Every other call can change it} */
    public long deadline() {
        return engine.deadline();
    }

    /** {@return the next event} The accessors below describe it until the next call of a method that takes the time, or of this one. */
    public Event next() {
        return engine.next();
    }

    /** {@return the number of the connection that {@link Event#OPEN}, {@link Event#CLOSE} or {@link Event#OUTPUT} is about; never used again for another one} */
    public int link() {
        return engine.link();
    }

    /** {@return where to connect to, after {@link Event#OPEN}} A host behind a NAT translates the address here. */
    public InetSocketAddress address() {
        return engine.address();
    }

    /**
     * Writes everything that can be sent on the connection of {@link Event#OUTPUT}. The commands count as sent from now on.
     *
     * @param out the bytes are appended; it grows as needed
     * @return the same buffer
     */
    public ByteBuf writeTo(ByteBuf out) {
        engine.writeTo(out);
        return out;
    }

    /** {@return the object of the host that {@link Event#REPLY} or {@link Event#FAILURE} is about} */
    @SuppressWarnings("unchecked") // Only a C is ever submitted.
    public C call() {
        return (C) engine.call();
    }

    /**
     * {@return the buffer that contains the reply or push, which begins at its reader index and has {@link #replyLength()} bytes} It is the buffer that
     * was received, without a copy, unless the reply arrived in pieces. Valid until the next call of {@link #next()}, which moves the reader index after the reply.
     * The host may move the reader index too, but must not change or discard bytes.
     */
    public ByteBuf reply() {
        return engine.reply();
    }

    /** {@return length of the reply or push in bytes, from its type byte to its last line end} */
    public int replyLength() {
        return engine.replyLength();
    }

    /** {@return a copy of the reply or push} */
    public RespValue replyValue() {
        return engine.replyValue();
    }

    /** {@return the node that sent the reply or push; null if the core has made it, for example of several replies} */
    public @Nullable InetSocketAddress replyNode() {
        return engine.replyNode();
    }

    /** {@return why the command of {@link Event#FAILURE} has no reply} */
    public ClientException failure() {
        return engine.failure();
    }

    /** {@return the node that the command of {@link Event#FAILURE} was sent to or waited for; null if there is none, or there are several} */
    public @Nullable InetSocketAddress failureNode() {
        return engine.failureNode();
    }
}
