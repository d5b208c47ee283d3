package io.clusterwire.netty.node.internal.migration;

import static io.clusterwire.netty.node.internal.client.Checks.require;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.StoredValue;
import io.clusterwire.netty.node.internal.io.Lifetime;
import io.clusterwire.netty.node.internal.io.Network;
import io.clusterwire.netty.node.internal.io.Shortage;
import io.clusterwire.netty.node.internal.member.Member;
import io.clusterwire.netty.node.internal.rdb.Payload;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One MIGRATE. Servers execute no other command during this time. This node only delays the writes to the slot, so that each copy is current when its key
 * is deleted. A key is deleted only after the target has confirmed it. Values are read one at a time, as fast as the target takes them.
 *
 * <p>Until the deletions are durable, no client is redirected to the target. A crash would otherwise bring back keys
 * that clients have changed there.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Each failure completes the result.
final class Transfer implements TargetLink.User {
    private static final int PART = 64 * 1024;
    /** A server adds a time to live to its clock. If the sum overflows, the key counts as expired. */
    private static final long MAX_TIME_TO_LIVE = Long.MAX_VALUE / 2;

    private static final RespValue OK = RespText.simple("OK");
    private static final String UNREACHABLE = "IOERR error or timeout connecting to the client";
    private static final String UNREADABLE = "IOERR error or timeout reading from target instance";
    private static final String UNCOMMITTED = "IOERR timeout waiting for the store to commit the deletion of the keys";

    /** In this order, until the result is complete. */
    private enum State {
        /** The store has not finished earlier requests for the keys. */
        SETTLING,
        CONNECTING,
        /** Replies to AUTH and SELECT are due. No key is sent before them, so that none reaches the wrong database. */
        GREETING,
        COPYING,
        /** The deletions are being made durable, or the result is complete. */
        ENDING
    }

    private final MigrateRequest request;
    private final int slot;
    private final Values store;
    private final Member member;
    private final TargetLinks links;
    private final EventLoop loop;
    private final Lifetime lifetime;
    private final CompletableFuture<RespValue> result = new CompletableFuture<>();
    private final Queue<byte[]> unsentKeys;
    private final Queue<byte[]> unconfirmed = new ArrayDeque<>();
    private final ByteBuf unsent = Unpooled.buffer();
    private final RespWriter writer = new RespWriter().wrap(unsent);

    private State state = State.SETTLING;
    private @Nullable Channel channel;
    private @Nullable Future<?> timer;
    private int greetings;
    private boolean hasDeleted;
    /** The first reason for which a key has stayed. The other keys still move. */
    private @Nullable RuntimeException failure;

    Transfer(
            MigrateRequest request,
            int slot,
            Values store,
            Member member,
            TargetLinks links,
            EventLoop loop,
            Lifetime lifetime) {
        this.request = request;
        this.slot = slot;
        this.store = store;
        this.member = member;
        this.links = links;
        this.loop = loop;
        this.lifetime = lifetime;
        unsentKeys = new ArrayDeque<>(request.keys());
    }

    CompletionStage<RespValue> start() {
        member.pauses().transfer(slot, result);
        progressed();
        member.keys().whenSettled(slot, request.keys(), this::hasElements, () -> step(this::connect));
        return result;
    }

    private boolean hasElements(byte[] key) {
        try {
            StoredValue value = store.read(key);
            return value != null
                    && (value.type() == StoredValue.Type.LIST || value.type() == StoredValue.Type.SORTED_SET);
        } catch (Throwable e) {
            return false; // The key is read again for its copy, and the client gets the error then.
        }
    }

    /** Runs a step unless the transfer or the node has ended. */
    private void step(Runnable step) {
        try {
            if (state != State.ENDING && lifetime.isRunning()) {
                step.run();
            }
        } catch (Throwable e) {
            release(false);
            end(() -> result.completeExceptionally(e));
        }
    }

    private void end(Runnable complete) {
        if (!hasDeleted) {
            complete.run();
            return;
        }
        timer = loop.schedule(
                () -> result.completeExceptionally(new CommandException(UNCOMMITTED)),
                request.timeout(),
                TimeUnit.MILLISECONDS);
        member.commits().commitDeletions(slot).whenComplete((done, notDurable) -> {
            stopTimer();
            if (notDurable == null) {
                complete.run();
            } else {
                result.completeExceptionally(notDurable);
            }
        });
    }

    private void connect() {
        if (unsentKeys.stream().noneMatch(store::exists)) {
            unsentKeys.forEach(this::purge);
            finish(RespText.simple("NOKEY"));
            return;
        }
        state = State.CONNECTING;
        require(request.target().port() != 0, UNREACHABLE);
        Channel idle = links.take(request.target());
        if (idle != null) {
            channel = idle;
            connected(idle);
        } else {
            lookUp();
        }
    }

    private void lookUp() {
        try {
            TargetLinks.resolve(request.target())
                    .thenAccept(address -> lifetime.later(() -> step(() -> open(address))));
        } catch (OutOfMemoryError e) {
            require(!Shortage.isOfThreads(e), UNREACHABLE + ": " + e.getMessage());
            throw e;
        }
    }

    private void open(InetSocketAddress address) {
        require(!address.isUnresolved(), UNREACHABLE);
        ChannelFuture attempt = links.connect(address);
        channel = attempt.channel();
        attempt.addListener(done -> step(() -> {
            require(done.isSuccess() && attempt.channel().isOpen(), UNREACHABLE);
            greet(request.target());
            connected(attempt.channel());
        }));
    }

    @SuppressWarnings("ByteBufferBackingArray") // Each buffer wraps a whole array.
    private void greet(MigrateRequest.Target target) {
        if (!target.credentials().isEmpty()) {
            writer.command(1 + target.credentials().size()).argument("AUTH");
            target.credentials().forEach(word -> writer.argument(word.array()));
            greetings++;
        }
        if (target.database() != 0) {
            writer.command(2).argument("SELECT").argument(target.database());
            greetings++;
        }
    }

    private void connected(Channel open) {
        open.pipeline().get(TargetLink.class).use(this);
        state = greetings > 0 ? State.GREETING : State.COPYING;
        write();
    }

    /** Sends the next part, and the one after it when the socket has taken that. */
    private void write() {
        Channel open = Objects.requireNonNull(channel);
        if (!unsent.isReadable()) {
            unsent.clear();
            while (state == State.COPYING && !unsentKeys.isEmpty() && unsent.writerIndex() < PART) {
                restore(unsentKeys.remove());
            }
        }
        progressed();
        if (unsent.isReadable()) {
            int length = Math.min(PART, unsent.readableBytes());
            open.writeAndFlush(open.alloc().buffer(length).writeBytes(unsent, length))
                    .addListener(done -> {
                        if (!done.isSuccess()) {
                            broken(": " + done.cause());
                        } else {
                            lifetime.later(() -> step(this::write));
                        }
                    });
        }
        finishIfComplete();
    }

    private void restore(byte[] key) {
        StoredValue value;
        try {
            value = store.read(key);
        } catch (CommandException e) {
            stays(e);
            return;
        }
        if (value == null && store.exists(key)) {
            throw new IllegalStateException("MigratingStore.read has returned null for a key that exists");
        }
        if (value == null || value.isExpired()) {
            purge(key);
            return;
        }
        long left = value.expiresAt() == StoredValue.NO_EXPIRY ? 0 : Math.max(1, value.expiresAt() - Member.now());
        boolean isAbsolute = left > MAX_TIME_TO_LIVE;
        writer.command(4 + (request.isReplace() ? 1 : 0) + (isAbsolute ? 1 : 0))
                .argument("RESTORE-ASKING")
                .argument(key)
                .argument(isAbsolute ? value.expiresAt() : left)
                .argument(Payload.write(value));
        if (request.isReplace()) {
            writer.argument("REPLACE");
        }
        if (isAbsolute) {
            writer.argument("ABSTTL");
        }
        unconfirmed.add(key);
    }

    /** Tools repeat MIGRATE for as long as the store lists a key, even one that has expired. */
    private void purge(byte[] key) {
        if (!request.isCopy()) {
            delete(key);
        }
    }

    private void delete(byte[] key) {
        require(!member.isLoading(), "IOERR keys were not deleted: the store has begun to load its data");
        if (member.isPrimary() && !member.pauses().isFailingOver()) {
            hasDeleted = true;
            store.delete(key);
        } else {
            stays(new CommandException("IOERR keys were copied but not deleted: a replica takes over from this node"));
        }
    }

    private void stays(RuntimeException reason) {
        failure = Objects.requireNonNullElse(failure, reason);
    }

    @Override
    public void received(RespValue reply) {
        step(() -> {
            String error = "ERR Target instance replied with error: " + (reply.isError() ? reply.text() : reply.type());
            if (state == State.GREETING) {
                require(reply.equals(OK), error);
                if (--greetings == 0) {
                    state = State.COPYING;
                    write();
                }
                return;
            }
            byte[] key = unconfirmed.poll();
            if (key == null) {
                throw new CommandException(UNREADABLE + ": a reply without a request");
            } else if (!reply.equals(OK)) {
                stays(new CommandException(error));
            } else if (!request.isCopy()) {
                delete(key);
            }
            progressed();
            finishIfComplete();
        });
    }

    @Override
    public void broken(String reason) {
        step(() -> {
            throw Objects.requireNonNullElse(failure, new CommandException(UNREADABLE + reason));
        });
    }

    private void progressed() {
        stopTimer();
        timer = loop.schedule(this::readAndTimeOut, request.timeout(), TimeUnit.MILLISECONDS);
    }

    /** After a pause of the process, the reply may have arrived. The loop polls its sockets before a new timer. */
    private void readAndTimeOut() {
        timer = loop.schedule(() -> step(this::timedOut), 0, TimeUnit.MILLISECONDS);
    }

    private void timedOut() {
        require(state != State.SETTLING, "IOERR timeout waiting for the store to finish a write or read of these keys");
        require(state != State.CONNECTING, UNREACHABLE);
        broken("");
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private void finishIfComplete() {
        if (state == State.COPYING && unsentKeys.isEmpty() && unconfirmed.isEmpty()) {
            finish(OK);
        }
    }

    private void finish(RespValue reply) {
        if (failure != null) {
            throw failure;
        }
        release(!unsent.isReadable());
        end(() -> result.complete(reply));
    }

    private void release(boolean isReusable) {
        state = State.ENDING; // First, because closing the channel fails a pending write.
        stopTimer();
        Channel used = channel;
        TargetLink link = used == null ? null : used.pipeline().get(TargetLink.class);
        if (link != null) {
            link.use(null);
        }
        if (used != null && isReusable) {
            links.keep(request.target(), used);
        } else if (used != null) {
            Network.abort(used);
        }
    }
}
