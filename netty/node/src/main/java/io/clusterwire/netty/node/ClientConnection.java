package io.clusterwire.netty.node;

import io.clusterwire.node.ClientView;
import io.clusterwire.resp.RespException;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.RespRequestReader;
import io.clusterwire.resp.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.lang.System.Logger.Level;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The connection of a client. Executes its requests in order. The replies to all requests of one read are sent with one write. */
@SuppressWarnings("FutureReturnValueIgnored") // A connection that fails is closed.
final class ClientConnection extends BoundedConnection {
    /** No request is executed while so many bytes of replies are unsent. */
    private static final int MAX_UNSENT = 256 * 1024;
    /** The servers' default of {@code client-output-buffer-limit pubsub}. */
    private static final int MAX_UNSENT_MESSAGES = 32 << 20;

    private static final int MAX_INPUT_BEFORE_AUTH = 256 * 1024;
    /** About what the JVM needs for an argument, beside its bytes. */
    static final int ARGUMENT_OVERHEAD = 32;

    final long id;
    final long since = Member.now();
    final Session session = new Session();
    final Transaction transaction = new Transaction(this::charge);
    final ClientView view;
    private final ClientPort port;
    private final RespRequestReader reader;
    private final RespWriter writer = new RespWriter();
    /** Messages that arrived while a reply was being written. */
    private final List<byte[][]> messages = new ArrayList<>();

    private @Nullable ByteBuf replies;
    private @Nullable Request running;
    private boolean isWaiting;
    private boolean isClosing;
    private boolean isReplica;

    ClientConnection(ClientPort port, Channel channel, long id, NodeLog log) {
        super(channel, port.budget, log);
        this.port = port;
        this.id = id;
        int max = port.budget.maxBuffer();
        reader = new RespRequestReader(RespLimits.DEFAULT
                .withBulk(Math.min(max, RespLimits.DEFAULT.bulk()))
                .withArguments(max / ARGUMENT_OVERHEAD));
        boolean isIpv6 = ((InetSocketAddress) channel.remoteAddress()).getAddress() instanceof Inet6Address;
        view = port.member.core.state().forClient(channel.pipeline().get(SslHandler.class) != null, isIpv6);
        session.isAuthenticated = !port.settings.hasPassword();
    }

    boolean needsPassword() {
        return !session.isAuthenticated && port.settings.hasPassword();
    }

    @Override
    int maxInput() {
        return needsPassword() ? MAX_INPUT_BEFORE_AUTH : super.maxInput();
    }

    @Override
    boolean handle(ByteBuf input) {
        boolean needsMore = false;
        try {
            while (!needsMore && !isClosing && !isWaiting && unsent() < MAX_UNSENT && channel.isOpen()) {
                int start = input.readerIndex();
                int arguments = reader.authenticated(!needsPassword()).next(input);
                needsMore = arguments == RespRequestReader.NEED_MORE;
                if (arguments > 0 && !port.dispatcher.dispatch(this, reader, input)) {
                    input.readerIndex(start);
                    isWaiting = true;
                    port.member.pauses.await(this);
                }
                if (replies != null && replies.readableBytes() > READ_SIZE) {
                    flush();
                }
            }
        } catch (RespException e) {
            // The message is not logged: it quotes the request, which can contain a password.
            log.line(
                    Level.DEBUG,
                    "malformed request from " + NodeLog.text(channel.remoteAddress()) + ": "
                            + e.kind().code() + " at byte " + e.offset());
            error(Objects.requireNonNullElse(
                    e.serverText(), "ERR Protocol error: " + e.kind().code()));
            isClosing = true;
        } finally {
            flush();
        }
        if (isClosing && unsent() == 0) {
            channel.close();
        }
        return needsMore;
    }

    @Override
    void sent() {
        if (unsent() < MAX_UNSENT) {
            port.lifetime.later(this::proceed);
        }
    }

    /** Continues after a pause or a late reply. */
    void resume() {
        isWaiting = false;
        proceed();
    }

    private void proceed() {
        try {
            handleInput();
        } catch (Throwable e) {
            channel.pipeline().fireExceptionCaught(e);
        }
    }

    /** Runs a handler, and makes sure that the request has a reply or will get one. */
    void execute(Request request, Consumer<Request> handler) {
        Request outer = running;
        running = request;
        int start = out().writerIndex();
        try {
            handler.accept(request);
            if (out().writerIndex() == start && !isWaiting && !(isReplica && outer == null)) {
                throw new IllegalStateException("no reply was written");
            }
        } catch (Throwable e) {
            failed(request, e, start);
        } finally {
            running = outer;
        }
        if (request.writtenSlot >= 0) {
            port.member.written(request.writtenSlot);
        }
        if (outer == null && !messages.isEmpty()) {
            charge((long) -ARGUMENT_OVERHEAD * messages.size());
            messages.forEach(this::push);
            messages.clear();
        }
    }

    private void failed(Request request, Throwable failure, int start) {
        writer.reset();
        out().writerIndex(Math.min(start, out().writerIndex()));
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof IndexOutOfBoundsException
                && String.valueOf(cause.getMessage()).contains("maxCapacity(" + out().maxCapacity())) {
            // Not an error reply, because the command may have taken effect. The rest of a transaction still runs.
            abort("its reply has more than " + out().maxCapacity() + " bytes");
            out().clear().writeByte(0);
            return;
        }
        if (!(cause instanceof CommandException)) {
            log.error("command " + oneLine(request.name()) + " failed", cause);
        }
        if (!isWaiting) {
            error(
                    cause instanceof CommandException
                            ? String.valueOf(cause.getMessage())
                            : "ERR '" + request.name() + "' failed: see the log of the node");
        }
    }

    /** Executes no further request until a stage has completed and its result is handled, which also happens if the client has left. */
    <T> void await(Request request, CompletionStage<T> stage, Consumer<T> then) {
        requireRunning(request);
        if (transaction.isRunning()) {
            throw new IllegalStateException("a late reply inside a transaction (expected: a reply at once)");
        }
        stage.whenComplete((result, failure) -> port.lifetime.later(() -> {
            isWaiting = false;
            execute(request, same -> {
                if (failure != null) {
                    throw failure instanceof CompletionException wrapped ? wrapped : new CompletionException(failure);
                }
                then.accept(result);
            });
            flush();
            proceed();
        }));
        isWaiting = true;
    }

    void requireRunning(Request request) {
        if (running != request || isWaiting || !channel.eventLoop().inEventLoop()) {
            throw new IllegalStateException(
                    "the request has been answered or has ended (expected: one reply or replyLater, during Store.execute)");
        }
    }

    RespWriter reply() {
        return writer.wrap(out());
    }

    void error(String text) {
        reply().error(oneLine(text));
    }

    void replyUnknown(Request request) {
        error(port.dispatcher.unknown(request));
    }

    static String oneLine(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }

    /** Sends a published message. */
    void push(byte[]... parts) {
        if (running != null) {
            if (channel.isOpen()) {
                messages.add(parts);
                charge(ARGUMENT_OVERHEAD);
            }
        } else if (unsent() > MAX_UNSENT_MESSAGES) {
            abort("it leaves more than " + MAX_UNSENT_MESSAGES + " bytes of messages unread");
        } else if (channel.isOpen()) {
            flush();
            ByteBuf message = channel.alloc()
                    .buffer(Arrays.stream(parts)
                            .mapToInt(part -> part.length + ARGUMENT_OVERHEAD)
                            .sum());
            writer.wrap(message).push(parts.length);
            for (byte[] part : parts) {
                writer.bulkString(part);
            }
            send(message);
        }
    }

    private ByteBuf out() {
        if (replies == null) {
            replies = channel.alloc().buffer(256, port.budget.maxBuffer() + 2 * READ_SIZE);
        }
        return replies;
    }

    /** Sends what has been written, unless a reply is incomplete. */
    void flush() {
        ByteBuf written = replies;
        if (written != null && running == null) {
            replies = null;
            if (written.isReadable() && channel.isOpen()) {
                send(written);
            } else {
                written.release();
            }
        }
    }

    int protocol() {
        return writer.protocol();
    }

    void protocol(int version) {
        writer.protocol(version);
    }

    /** Ends the connection when the replies have been sent. */
    void quit() {
        isClosing = true;
    }

    void markReplica() {
        isReplica = true;
        port.network.addPeer(channel);
    }

    boolean isReplica() {
        return isReplica;
    }

    @Override
    void closed() {
        flush();
        port.remove(this);
    }
}
