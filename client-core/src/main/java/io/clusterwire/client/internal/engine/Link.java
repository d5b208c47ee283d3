package io.clusterwire.client.internal.engine;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.RespReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One connection to a node, with the calls that wait for their replies and those that are still to be written. */
final class Link extends Timer {
    /** What a connection is for. */
    enum Use {
        /** Commands of any caller, one behind the other. */
        ORDINARY,
        /** One command that may block, or the commands of one session. */
        EXCLUSIVE,
        /** Subscriptions and their messages. */
        SUBSCRIPTIONS
    }

    /** Why a connection has ended, as {@link io.clusterwire.client.ClientCounters#closedLinks} reports it. */
    enum End {
        LOST,
        UNREACHABLE,
        REFUSED,
        SILENT,
        REPLACED,
        UNREADABLE,
        ABANDONED,
        UNUSED,
        SHUTDOWN
    }

    /** From the request to the host until the connection is forgotten. */
    enum State {
        CONNECTING,
        GREETING,
        READY
    }

    private static final byte[] PING = "*1\r\n$4\r\nPING\r\n".getBytes(US_ASCII);
    private static final byte[] ASKING = "*1\r\n$6\r\nASKING\r\n".getBytes(US_ASCII);

    final int id;
    final Node node;
    final Use use;
    /** Which of the ordinary connections of the node it is. */
    final int place;

    /** Finds the end of each reply. */
    final RespReader frames;

    /** The start of an incomplete reply. */
    ByteBuf rest = Unpooled.EMPTY_BUFFER;

    /** Discards the rest of a reply that exceeds a limit; null at other times. */
    @Nullable
    RespReader discarding;

    /** The first error among the replies that precede the final one of a call; null for none. */
    @Nullable
    ByteBuf earlierError;

    /** MULTI was refused, so the commands after it are not queued. */
    boolean multiRefused;

    final Queue<Call> unanswered = new ArrayDeque<>();
    final Queue<Call> unwritten = new ArrayDeque<>();
    private final Consumer<Link> check;

    /** What is said first, and what the server has replied. */
    final Greeting greeting;

    /** The session that the connection belongs to; null for none. */
    @Nullable
    Session session;

    State state = State.CONNECTING;
    /** It is in {@link Node#spare}. */
    boolean spare;

    boolean closed;
    /** The connection takes no more calls, and is closed when it is idle. */
    boolean draining;
    /** When the connection is closed if its long silence lasts; {@link Long#MIN_VALUE} without such a silence. */
    long givenUpAt = Long.MIN_VALUE;
    /** When the last bytes arrived, or the oldest unanswered call was written if that was later. */
    long silentSince;
    /** Whether it waits for an OUTPUT event. */
    boolean offered;

    /** @param check is called when the timer of the link is due */
    Link(int id, Node node, Use use, int place, Greeting greeting, RespLimits limits, Consumer<Link> check) {
        this.id = id;
        this.node = node;
        this.use = use;
        this.place = place;
        this.greeting = greeting;
        this.check = check;
        frames = new RespReader(limits);
    }

    /** {@return whether the greeting is over} */
    boolean isReady() {
        return state == State.READY;
    }

    /** The connection has made progress. */
    void heard(long now) {
        silentSince = now;
        givenUpAt = Long.MIN_VALUE;
    }

    boolean isIdle() {
        return unanswered.isEmpty() && unwritten.isEmpty();
    }

    boolean hasOutput() {
        return isReady() ? !unwritten.isEmpty() : greeting.hasOutput();
    }

    /** Writes the next part of the greeting, or all calls that wait. */
    void writeTo(ByteBuf out, long now, Counters counters) {
        if (!isReady()) {
            greeting.writeTo(out);
            return;
        }
        if (unanswered.isEmpty()) {
            silentSince = now;
        }
        for (Call call = unwritten.poll(); call != null; call = unwritten.poll()) {
            call.skip = call.earlierReplies;
            if (call.confirmations != null) {
                call.confirmations.expectAll();
            }
            if (call.wasLost() && call.history().awaitsResend) {
                call.history().awaitsResend = false;
                counters.resends++;
            }
            if (call.blocking && call.ordered) {
                // A server works through what it has read before it replies: PONG alone means that the command blocks.
                out.writeBytes(PING);
                call.skip++;
            }
            if (call.asked != null) {
                out.writeBytes(ASKING);
                call.skip++;
            }
            if (out.writableBytes() < call.length) {
                reserve(out, call.length);
            }
            out.writeBytes(call.bytes, 0, call.length);
            call.state = Call.State.WRITTEN;
            unanswered.add(call);
        }
    }

    /** Makes room for all that waits. By itself a large buffer grows in fixed steps, and copies everything at each. */
    private void reserve(ByteBuf out, int first) {
        long length = first;
        for (Call call : unwritten) {
            length += call.length + (call.asked == null ? 0 : ASKING.length);
        }
        out.ensureWritable((int) Math.min(length, out.maxWritableBytes()));
    }

    @Override
    void due() {
        check.accept(this);
    }
}
