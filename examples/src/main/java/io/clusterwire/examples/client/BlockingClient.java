package io.clusterwire.examples.client;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientCore;
import io.clusterwire.client.ClientCore.Event;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.resp.RespValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A cluster client on blocking sockets, for any number of threads. Each connection has a thread that reads and one that writes, so that a slow node delays
 * nobody else.
 */
public final class BlockingClient implements AutoCloseable {
    // On Java 21, newVirtualThreadPerTaskExecutor() makes the threads virtual.
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final Map<Integer, Connection> connections = new HashMap<>();
    private final ClientCore<CompletableFuture<RespValue>> core;
    private final Consumer<RespValue> pushes;
    private boolean isWorking;

    /** @param output what is to be written; an empty buffer is the end */
    private record Connection(Socket socket, BlockingQueue<ByteBuf> output) {}

    /** Connects to the cluster of some seed nodes. Messages of channels go to a callback, which must not block. */
    @SuppressWarnings("FutureReturnValueIgnored") // The clock runs until the client is closed.
    public BlockingClient(ClientOptions options, List<InetSocketAddress> seeds, Consumer<RespValue> pushes) {
        this.pushes = pushes;
        core = new ClientCore<>(options, seeds, ThreadLocalRandom.current().nextLong(), now());
        clock.scheduleWithFixedDelay(() -> update(() -> core.advance(now())), 0, 10, TimeUnit.MILLISECONDS);
    }

    /** Connects to the cluster of a node, with the usual options. */
    public static BlockingClient connect(InetSocketAddress seed) {
        return new BlockingClient(ClientOptions.DEFAULT, List.of(seed), push -> {});
    }

    /** Sends a command and waits for its reply. */
    public RespValue call(String... words) {
        return send(words).join();
    }

    /** Sends a command without waiting. */
    public CompletableFuture<RespValue> send(String... words) {
        CompletableFuture<RespValue> reply = new CompletableFuture<>();
        update(() -> core.submit(reply, now(), words));
        return reply;
    }

    /** Sends a command as bytes without waiting. */
    public CompletableFuture<RespValue> send(CallOptions options, ByteBuf command) {
        CompletableFuture<RespValue> reply = new CompletableFuture<>();
        update(() -> core.submit(reply, command, options, now()));
        return reply;
    }

    /** Reports an input to the core and executes the events. A callback that submits a command leaves its events to the loop that runs already. */
    private synchronized void update(Runnable input) {
        input.run();
        if (!isWorking) {
            isWorking = true;
            try {
                executeEvents();
            } finally {
                isWorking = false;
            }
        }
    }

    private void executeEvents() {
        for (Event event = core.next(); event != Event.NONE; event = core.next()) {
            switch (event) {
                case OPEN -> open(core.link(), core.address());
                case OUTPUT -> connection(core.link()).output.add(core.writeTo(Unpooled.buffer()));
                case CLOSE -> close(connection(core.link()).socket);
                case REPLY -> core.call().complete(core.replyValue());
                case FAILURE -> core.call().completeExceptionally(core.failure());
                default -> pushes.accept(core.replyValue());
            }
        }
    }

    private void open(int link, InetSocketAddress address) {
        Connection connection = new Connection(new Socket(), new LinkedBlockingQueue<>());
        connections.put(link, connection);
        threads.execute(() -> read(link, address, connection));
        threads.execute(() -> write(connection));
    }

    /** Connects, and reads until the connection is closed. */
    private void read(int link, InetSocketAddress address, Connection connection) {
        try (Socket socket = connection.socket) {
            socket.connect(new InetSocketAddress(address.getHostString(), address.getPort()));
            socket.setTcpNoDelay(true);
            update(() -> core.connected(link, now()));
            ByteBuf in = Unpooled.buffer();
            while (in.clear().writeBytes(socket.getInputStream(), 1 << 16) >= 0) {
                update(() -> core.received(link, in, now()));
            }
        } catch (IOException e) {
            update(() -> core.closed(link, e, now()));
        } finally {
            connection.output.add(Unpooled.EMPTY_BUFFER);
            update(() -> {
                connections.remove(link);
                core.closed(link, now());
            });
        }
    }

    /** Writes until the connection is closed. What has come meanwhile is written together. */
    private static void write(Connection connection) {
        BlockingQueue<ByteBuf> output = connection.output;
        try {
            for (ByteBuf bytes = output.take(); bytes.isReadable(); bytes = output.take()) {
                for (ByteBuf more = output.poll(); more != null; more = output.poll()) {
                    bytes.writeBytes(more);
                }
                bytes.readBytes(connection.socket.getOutputStream(), bytes.readableBytes());
            }
        } catch (IOException | InterruptedException e) {
            close(connection.socket); // The reading thread notices it.
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Connection connection(int link) {
        return Objects.requireNonNull(connections.get(link));
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void close() {
        update(core::close);
        clock.shutdown();
        threads.shutdown();
    }
}
