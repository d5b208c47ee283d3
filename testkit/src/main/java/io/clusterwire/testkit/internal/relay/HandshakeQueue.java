package io.clusterwire.testkit.internal.relay;

import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets accepted connections do their TLS handshakes one at a time, the newest first. Servers replace a link that is not ready within the node timeout: a busy
 * relay that worked on all of them, or on the oldest, would never finish one. For one event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A connection that fails is closed, and its server opens another.
final class HandshakeQueue {
    /** A server that has stopped delays the others by no more than one part of the node timeout. */
    private static final int PARTS = 4;

    private record Waiting(Channel channel, Runnable start, Future<?> expiry) {}

    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final long timeoutMillis;
    private @Nullable Channel current;

    HandshakeQueue(Duration nodeTimeout) {
        timeoutMillis = nodeTimeout.toMillis();
    }

    /** Reads nothing until it is the connection's turn, and then runs {@code start}. Closes it if that takes a node timeout. */
    void add(Channel channel, Runnable start) {
        channel.config().setAutoRead(false);
        waiting.push(new Waiting(
                channel,
                start,
                channel.eventLoop().schedule(() -> channel.close(), timeoutMillis, TimeUnit.MILLISECONDS)));
        channel.closeFuture().addListener(closed -> {
            waiting.removeIf(other -> other.channel.equals(channel));
            done(channel);
        });
        next();
    }

    /** Ends the turn of a connection, if it has one. */
    void done(Channel channel) {
        if (channel.equals(current)) {
            current = null;
            next();
        }
    }

    private void next() {
        if (current == null && !waiting.isEmpty()) {
            Waiting turn = waiting.pop();
            Channel channel = turn.channel;
            current = channel;
            turn.expiry.cancel(false);
            channel.eventLoop().schedule(() -> done(channel), timeoutMillis / PARTS, TimeUnit.MILLISECONDS);
            turn.start.run();
            channel.config().setAutoRead(true);
        }
    }
}
