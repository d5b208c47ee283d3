package io.clusterwire.it.support;

import io.clusterwire.examples.Address;
import io.clusterwire.resp.HelloRequest;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.clusterwire.resp.RespWriter;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A blocking connection to one server. Replies arrive in the order of the commands; pushes are kept for {@link #push}.
 *
 * <p>After an {@link IOException} other than that of {@link #ask}, replies no longer match commands; close the connection. Not
 * thread-safe.
 */
public final class Connection extends io.clusterwire.examples.Connection {

    private final Address peer;
    private final Queue<RespValue> pushes = new ArrayDeque<>();
    private final RespValueReader reader = new RespValueReader(pushes::add).protocol(2);

    /**
     * Connects; the connection speaks RESP2 until {@link #hello}.
     *
     * @param timeout the longest wait for the connection, and for each reply
     */
    public Connection(Address peer, Duration timeout) throws IOException {
        super(peer, timeout);
        this.peer = peer;
    }

    /** The address of the server. */
    public Address peer() {
        return peer;
    }

    /**
     * Requests a version of the protocol. Servers before 6.0 do not know HELLO; the connection then keeps RESP2.
     *
     * @param version 2 or 3
     */
    public void hello(int version) throws IOException {
        HelloRequest.of(version).writeTo(writer());
        // The reply to HELLO already uses the new protocol. An error has the same form in both.
        reader.protocol(version);
        RespValue reply = receive();
        if (reply.isError()) {
            reader.protocol(2);
        }
    }

    /** Writes one command without waiting. It is sent with the next call that reads; call {@link #receive} once for its reply. */
    public void send(Consumer<RespWriter> command) {
        command.accept(writer());
    }

    @Override
    protected @Nullable RespValue nextReply(ByteBuf bytes) {
        return reader.next(bytes);
    }

    /** Sends one command and waits for its reply, which may be an error. */
    public RespValue call(Consumer<RespWriter> command) throws IOException {
        send(command);
        return receive();
    }

    /**
     * Sends one command and returns its reply.
     *
     * @throws IOException if the reply is an error; the connection stays usable
     */
    public RespValue ask(Consumer<RespWriter> command) throws IOException {
        RespValue reply = call(command);
        if (reply.isError()) {
            throw new IOException(peer + " returned " + reply.text());
        }
        return reply;
    }

    /**
     * Waits for a push. In RESP2, messages have the form of replies and are returned as well.
     *
     * @param limit the longest time to wait
     * @return the push, or null if none arrived in time
     */
    public @Nullable RespValue push(Duration limit) throws IOException {
        return pushes.isEmpty() ? await(this::nextReplyOrPush, limit) : pushes.poll();
    }

    private @Nullable RespValue nextReplyOrPush(ByteBuf bytes) {
        RespValue reply = reader.next(bytes);
        return reply != null ? reply : pushes.poll();
    }
}
