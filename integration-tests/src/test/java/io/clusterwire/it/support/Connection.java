package io.clusterwire.it.support;

import io.clusterwire.examples.Address;
import io.clusterwire.resp.HelloRequest;
import io.clusterwire.resp.RespException;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.clusterwire.resp.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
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
public final class Connection implements AutoCloseable {

    private static final int READ_SIZE = 64 * 1024;

    private final Address peer;
    private final int timeoutMillis;
    private final Socket socket = new Socket();
    private final ByteBuf out = Unpooled.buffer();
    private final ByteBuf in = Unpooled.buffer();
    private final RespWriter writer = new RespWriter().wrap(out);
    private final Queue<RespValue> pushes = new ArrayDeque<>();
    private final RespValueReader reader = new RespValueReader(pushes::add).protocol(2);

    /**
     * Connects; the connection speaks RESP2 until {@link #hello}.
     *
     * @param timeout the longest wait for the connection, and for each reply
     */
    public Connection(Address peer, Duration timeout) throws IOException {
        this.peer = peer;
        timeoutMillis = Math.toIntExact(timeout.toMillis());
        try {
            socket.connect(new InetSocketAddress(peer.host(), peer.port()), timeoutMillis);
            socket.setTcpNoDelay(true);
        } catch (IOException e) {
            socket.close();
            throw new IOException("no connection to " + peer + ": " + e.getMessage(), e);
        }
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
        HelloRequest.of(version).writeTo(writer);
        // The reply to HELLO already uses the new protocol. An error has the same form in both.
        reader.protocol(version);
        RespValue reply = receive();
        if (reply.isError()) {
            reader.protocol(2);
        }
    }

    /** Writes one command without waiting. It is sent with the next call that reads; call {@link #receive} once for its reply. */
    public void send(Consumer<RespWriter> command) {
        command.accept(writer);
    }

    /** Waits for the next reply. */
    public RespValue receive() throws IOException {
        RespValue reply = read(timeoutMillis, false);
        if (reply == null) {
            throw new SocketTimeoutException(peer + " did not reply within " + timeoutMillis + " ms");
        }
        return reply;
    }

    /** Sends one command and waits for its reply, which may be an error. */
    public RespValue call(Consumer<RespWriter> command) throws IOException {
        send(command);
        return receive();
    }

    /** Sends one command of texts and waits for its reply, which may be an error. */
    public RespValue call(String... words) throws IOException {
        return call(request -> request.command(words));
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

    /** Sends one command and returns the text of its reply; errors as for {@link #ask(Consumer)}. */
    public String text(String... words) throws IOException {
        return ask(request -> request.command(words)).text();
    }

    /**
     * Waits for a push. In RESP2, messages have the form of replies and are returned as well.
     *
     * @param limit the longest time to wait
     * @return the push, or null if none arrived in time
     */
    public @Nullable RespValue push(Duration limit) throws IOException {
        if (pushes.isEmpty()) {
            RespValue reply = read(Math.toIntExact(Math.max(1, limit.toMillis())), true);
            if (reply != null) {
                return reply;
            }
        }
        return pushes.poll();
    }

    /** Sends the written commands, as {@link #receive} does. */
    public void flush() throws IOException {
        out.readBytes(socket.getOutputStream(), out.readableBytes());
        out.clear();
    }

    /** Reads until a reply (or, if {@code orPush}, a push) is complete or the time has passed. */
    private @Nullable RespValue read(int limitMillis, boolean orPush) throws IOException {
        flush();
        long end = System.nanoTime() + Duration.ofMillis(limitMillis).toNanos();
        try {
            for (; ; ) {
                RespValue reply = reader.next(in);
                if (reply != null || (orPush && !pushes.isEmpty())) {
                    return reply;
                }
                int left = (int) Duration.ofNanos(end - System.nanoTime()).toMillis();
                if (left <= 0) {
                    return null;
                }
                socket.setSoTimeout(left);
                fill();
            }
        } catch (SocketTimeoutException e) {
            return null;
        } catch (RespException e) {
            throw new IOException(peer + " does not speak RESP: " + e.getMessage(), e);
        }
    }

    private void fill() throws IOException {
        in.discardReadBytes();
        if (in.writeBytes(socket.getInputStream(), READ_SIZE) < 0) {
            throw new EOFException(peer + " closed the connection");
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // Nothing more can be done with it.
        }
    }
}
