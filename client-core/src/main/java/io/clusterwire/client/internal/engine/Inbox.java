package io.clusterwire.client.internal.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.resp.Push;
import io.clusterwire.resp.RespException;
import io.clusterwire.resp.RespReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/** Reads what has arrived on a connection and finds the call of each reply. */
final class Inbox {
    enum Item {
        /** Nothing more for the host. */
        NONE,
        REPLY,
        PUSH
    }

    /** A reply has to fit into an array, with the bytes that arrive together with its end. */
    static final int LONGEST_REPLY = 2_000_000_000;

    /** A larger buffer is not kept for the next reply. */
    private static final int KEPT_LENGTH = 1 << 20;

    private final Timers timers;
    private final Connections connections;
    private final Dispatcher dispatcher;
    private final ErrorReplies errors;
    private final Subscriptions subscriptions;
    private final ReplyFrame frame;
    private final long longestReply;

    /** The connection that is being read; null between two inputs. */
    private @Nullable Link link;

    private ByteBuf in = Unpooled.EMPTY_BUFFER;
    private @Nullable Object owner;
    /** The index after the last reply or push in {@link #in}, wherever the host has read to; -1 if there is none. */
    private int end = -1;

    Inbox(ClientOptions options, Timers timers, Dispatcher dispatcher, ErrorReplies errors) {
        this.timers = timers;
        connections = dispatcher.connections;
        this.dispatcher = dispatcher;
        this.errors = errors;
        subscriptions = dispatcher.subscriptions;
        longestReply = options.limits().reply();
        frame = new ReplyFrame(options.limits());
    }

    void open(Link from, ByteBuf bytes) {
        if (link != null) {
            throw new IllegalStateException("received before next() returned NONE");
        }
        from.heard(timers.now());
        link = from;
        in = from.rest.isReadable() ? append(from.rest, bytes) : bytes;
    }

    /** Doubles the capacity. By itself a large buffer grows in fixed steps, and copies everything at each. */
    private static ByteBuf append(ByteBuf rest, ByteBuf bytes) {
        if (rest.writableBytes() < bytes.readableBytes() && rest.capacity() < LONGEST_REPLY) {
            rest.capacity((int) Math.min(LONGEST_REPLY, 2L * rest.writerIndex() + bytes.readableBytes()));
        }
        return rest.writeBytes(bytes);
    }

    /** {@return the node that sent what {@link #next} found; null after {@link #consume}} */
    @Nullable
    Node node() {
        return link == null || end < 0 ? null : link.node;
    }

    /** The reply or push that {@link #next} found. */
    ReplyFrame frame() {
        return frame;
    }

    /** {@return the object of the host whose reply {@link #next} found} */
    @Nullable
    Object owner() {
        return owner;
    }

    /** Moves past the last reply or push. */
    void consume() {
        frame.clear();
        owner = null;
        if (end >= 0) {
            in.readerIndex(end);
            end = -1;
        }
    }

    /** {@return what the next reply or push is} */
    Item next() {
        Link from = link;
        if (from == null) {
            return Item.NONE;
        }
        while (hasMore(from)) {
            try {
                if (from.discarding != null) {
                    if (!from.discarding.skip(in)) {
                        break;
                    }
                    from.discarding = null;
                    dispatcher.finish(answered(from));
                    continue;
                }
                int length = measure(from);
                if (length < 0) {
                    break;
                }
                end = in.readerIndex() + length;
                Item item = read(from, frame.set(in, in.readerIndex(), length));
                if (item != Item.NONE) {
                    return item;
                }
                consume();
            } catch (RespException e) {
                unreadable(from, e);
                consume();
            }
            if (dispatcher.calls.hasEnd()) {
                return Item.NONE; // The host gets everything in the order in which it happened.
            }
        }
        noteBlocked(from);
        keepRest(from);
        link = null;
        in = Unpooled.EMPTY_BUFFER;
        return Item.NONE;
    }

    /** Returns the length of the next reply or push, or -1. The reader checks all limits but that of the whole. */
    private int measure(Link from) {
        int length = from.frames.itemLength(in);
        int known = length < 0 ? in.readableBytes() : length;
        if (known > longestReply) {
            throw new RespException(
                    RespException.Kind.LIMIT_REPLY,
                    0,
                    "reply exceeds limit reply (expected: at most " + longestReply + " bytes)");
        }
        return length;
    }

    private boolean hasMore(Link from) {
        connections.closeIfDrained(from);
        if (from.closed) {
            in.skipBytes(in.readableBytes());
        }
        return in.isReadable();
    }

    /** A command blocks if only the PING before it has been answered. Later commands may bring what it waits for. */
    private void noteBlocked(Link from) {
        Call call = from.unanswered.peek();
        if (call != null && call.blocking && call.ordered && call.skip == 0 && !in.isReadable()) {
            dispatcher.leaveOrder(call);
            if (call.session != null) {
                call.session.blocked = true;
            }
        }
    }

    /** Keeps the start of an incomplete reply: the host may use its buffer for other bytes now. */
    private void keepRest(Link from) {
        if (!in.isReadable()) {
            from.rest = Unpooled.EMPTY_BUFFER;
        } else if (from.rest.isReadable() && (in.readerIndex() == 0 || in.capacity() <= KEPT_LENGTH)) {
            in.discardReadBytes();
        } else {
            from.rest = Unpooled.buffer().writeBytes(in);
        }
    }

    /** Fails the call of the reply, which would be the same again. If only a limit is exceeded, the others go on. */
    private void unreadable(Link from, RespException e) {
        boolean isLimit = e.kind().code().startsWith("limit");
        String text = "cannot read a reply of " + from.node + ": " + e.detail();
        Call call = from.unanswered.peek();
        if (call != null
                && end < 0
                && from.discarding == null
                && from.use != Link.Use.SUBSCRIPTIONS
                && in.getByte(in.readerIndex()) != '>') {
            dispatcher.giveUp(call, new Trouble(isLimit ? Reason.UNSUPPORTED : Reason.CONNECTION_LOST, text, e, false));
            if (isLimit && call.skip == 0) {
                from.frames.reset();
                from.discarding = new RespReader();
                return;
            }
        }
        connections.close(
                from,
                Link.End.UNREADABLE,
                new Trouble(from.isReady() ? Reason.CONNECTION_LOST : Reason.REFUSED_CONNECTION, text, e, false));
    }

    private Item read(Link from, ReplyFrame reply) {
        Call call = from.unanswered.peek();
        if (reply.isPush(from.isReady() ? from.use : Link.Use.ORDINARY)) {
            if (from.use != Link.Use.SUBSCRIPTIONS) {
                dispatcher.cache.pushed();
                return Item.PUSH;
            }
            Push push = reply.changesSubscription() ? Push.ofSubscriber(reply.value()) : null;
            if (push == null || !subscriptions.take(from, push, call) || call == null || call.confirmations == null) {
                return Item.PUSH;
            }
            if (!call.confirmations.confirm()) {
                return Item.NONE;
            }
        }
        if (!from.isReady()) {
            connections.greeted(from, reply);
        } else if (call == null) {
            // Replies and calls no longer match.
            connections.close(
                    from, Link.End.UNREADABLE, Trouble.temporary(from.node + " sent a reply without a command"));
        } else if (call.skip > 0) {
            skip(from, call, reply);
        } else if (!reply.isError()) {
            return deliver(from, answered(from), reply);
        } else if (!Subscriptions.isStray(call, reply)) {
            from.unanswered.remove();
            call.state = Call.State.LOOSE;
            boolean isFinal = errors.isFinal(call, from, reply);
            forgetEarlierReplies(from);
            if (isFinal) {
                executed(call);
                return deliver(from, call, reply);
            }
        }
        return Item.NONE;
    }

    /** Takes the reply to PING, ASKING, MULTI or a queued command. */
    private void skip(Link from, Call call, ReplyFrame reply) {
        ByteBuf error = from.earlierError;
        if (reply.isError()) {
            from.multiRefused |= call.skip == call.earlierReplies;
            from.earlierError = error == null ? reply.text() : error;
        } else if (from.multiRefused && error != null && !call.isAbandoned()) {
            executed(call);
            dispatcher.giveUp(
                    call,
                    new Trouble(
                            Reason.UNSUPPORTED,
                            from.node + " refused MULTI, and ran the commands singly: " + error.toString(UTF_8)));
        }
        call.skip--;
    }

    /** Removes the first call of a connection, which was executed. */
    private Call answered(Link from) {
        Call call = from.unanswered.remove();
        forgetEarlierReplies(from);
        executed(call);
        return call;
    }

    private void executed(Call call) {
        if (call.ordered) {
            dispatcher.order.executed(call);
        }
    }

    private static void forgetEarlierReplies(Link from) {
        from.earlierError = null;
        from.multiRefused = false;
    }

    private Item deliver(Link from, Call call, ReplyFrame reply) {
        if (call.session != null && call.earlierReplies > 0 && reply.isNull()) {
            call.state = Call.State.LOOSE;
            dispatcher.calls.fail(call, new Trouble(Reason.TRANSACTION_ABORTED, "a watched key has changed"));
        }
        from.node.failures = 0;
        if (!call.internal) {
            from.node.trouble = null;
        }
        if (call.mayUseReplica) {
            from.node.exclusions = 0;
        }
        owner = dispatcher.calls.disown(call);
        ReplyHandler handler = call.handler;
        if (handler != null) {
            call.handler = null;
            handler.reply(call, reply);
        }
        dispatcher.cache.answered(call, from, reply);
        // The host learns of a renewed subscription: messages before it may be lost.
        boolean renewed = call.internal && call.confirmations != null && call.confirmations.subscribes();
        dispatcher.finish(call);
        return owner != null ? Item.REPLY : renewed && !reply.isError() ? Item.PUSH : Item.NONE;
    }
}
