package io.clusterwire.testkit.internal.node;

import static io.clusterwire.testkit.internal.node.Commands.require;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.Request;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.testkit.internal.data.Entry;
import io.clusterwire.testkit.internal.data.Payload;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * MIGRATE: moves keys to another node. Servers execute no other command during this time. This node only delays writes, so that the copy is complete when
 * the keys are deleted. The timeout is the longest time without progress.
 *
 * <pre>{@code
 * MIGRATE host port key|"" db timeout [COPY] [REPLACE] [AUTH password | AUTH2 user password] [KEYS key…]
 * }</pre>
 */
@SuppressWarnings("FutureReturnValueIgnored") // A connection that fails is closed, and then the command ends.
final class Migration extends ByteToMessageDecoder {
    private static final int PART = 64 * 1024;
    private static final long DEFAULT_TIMEOUT = 1000;

    private final NettyNode node;
    private final Request request;
    private final Function<byte[], @Nullable Entry> find;
    private final Predicate<byte[]> delete;
    private final CompletableFuture<RespValue> result = new CompletableFuture<>();
    private final List<Entry> entries = new ArrayList<>();
    private final RespValueReader reader = new RespValueReader(push -> {}).protocol(2);
    private final ByteBuf unsent = Unpooled.buffer();
    private final RespWriter writer = new RespWriter().wrap(unsent);
    private boolean isCopy;
    private boolean isReplace;
    private long timeout;
    private @Nullable Future<?> timer;
    private int written;
    /** The entry to which the next reply belongs; negative while replies to AUTH and SELECT are due. */
    private int replies;

    private @Nullable String error;

    /** The predicate deletes a key that has moved, or returns false if the data must not change now. */
    Migration(NettyNode node, Request request, Function<byte[], @Nullable Entry> find, Predicate<byte[]> delete) {
        this.node = node;
        this.request = request;
        this.find = find;
        this.delete = delete;
    }

    /** Starts to move keys. The client gets its reply when they have moved. */
    void start() {
        for (byte[] key : readOptions()) {
            Entry entry = find.apply(key);
            if (entry != null) {
                entries.add(entry);
            }
        }
        timeout = request.integer(5) > 0 ? request.integer(5) : DEFAULT_TIMEOUT;
        if (request.integer(4) != 0) {
            writer.command("SELECT", request.text(4));
            replies--;
        }
        if (entries.isEmpty()) {
            request.reply().simpleString("NOKEY");
            return;
        }
        String unreachable = "IOERR error or timeout connecting to the client";
        long port = request.integer(2, unreachable);
        require(port > 0 && port <= 65_535, unreachable);
        request.replyLater(result);
        ChannelFuture attempt = node.connect(new InetSocketAddress(request.text(1), (int) port), this);
        node.pauseWrites(result);
        progressed();
        attempt.addListener(done -> {
            if (done.isSuccess()) {
                attempt.channel().closeFuture().addListener(closed -> end());
                write(attempt.channel());
            } else {
                result.complete(RespText.error(unreachable));
            }
        });
        result.thenRun(() -> {
            stopTimer();
            attempt.channel().close();
        });
    }

    /** Returns the keys. */
    private List<byte[]> readOptions() {
        for (int i = 6; i < request.size(); i++) {
            String option = Commands.word(request, i);
            switch (option) {
                case "copy" -> isCopy = true;
                case "replace" -> isReplace = true;
                case "auth", "auth2" -> {
                    int count = option.equals("auth") ? 1 : 2;
                    require(i + count < request.size(), "ERR syntax error");
                    writer.command(1 + count).argument("AUTH");
                    for (int left = count; left > 0; left--) {
                        writer.argument(request.bytes(++i));
                    }
                    replies--;
                }
                case "keys" -> {
                    require(
                            request.bytes(3).length == 0,
                            "ERR When using MIGRATE KEYS option, the key argument must be set to the empty string");
                    return Arrays.asList(request.arguments()).subList(i + 1, request.size());
                }
                default -> throw new CommandException("ERR syntax error");
            }
        }
        return List.of(request.bytes(3));
    }

    /** Sends parts as fast as the target reads them. Keys follow when it has accepted the password and the database. */
    private void write(Channel channel) {
        if (!unsent.isReadable()) {
            unsent.clear();
            while (replies >= 0 && written < entries.size() && unsent.writerIndex() < PART) {
                restore(entries.get(written++));
            }
        }
        if (unsent.isReadable() && !result.isDone()) {
            int length = Math.min(PART, unsent.readableBytes());
            channel.writeAndFlush(channel.alloc().buffer(length).writeBytes(unsent, length))
                    .addListener(done -> {
                        if (done.isSuccess()) {
                            progressed();
                            channel.eventLoop().execute(() -> write(channel));
                        }
                    });
        }
    }

    private void restore(Entry entry) {
        long left = entry.expires() ? Math.max(1, entry.expiresAt() - System.currentTimeMillis()) : 0;
        writer.command(isReplace ? 5 : 4)
                .argument("RESTORE-ASKING")
                .argument(entry.key())
                .argument(left)
                .argument(Payload.dump(entry.value()));
        if (isReplace) {
            writer.argument("REPLACE");
        }
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        for (RespValue reply = reader.next(in); reply != null && !result.isDone(); reply = reader.next(in)) {
            received(reply);
            if (replies == 0) {
                write(context.channel());
            }
        }
        progressed();
    }

    private void received(RespValue reply) {
        if (!reply.equals(RespText.simple("OK"))) {
            error = Objects.requireNonNullElse(
                    error,
                    "ERR Target instance replied with error: " + (reply.isError() ? reply.text() : reply.type()));
        } else if (replies >= 0 && !isCopy && !delete.test(entries.get(replies).key())) {
            error = "IOERR keys were copied but not deleted: a replica takes over from this node";
        }
        if (++replies == entries.size() || (replies <= 0 && error != null)) {
            result.complete(error == null ? RespText.simple("OK") : RespText.error(error));
        }
    }

    private void progressed() {
        stopTimer();
        if (!result.isDone()) {
            timer = node.eventLoop().schedule(this::end, timeout, TimeUnit.MILLISECONDS);
        }
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        result.complete(RespText.error(
                ("IOERR error or timeout reading from target instance: " + cause).replaceAll("[\r\n]", " ")));
    }

    private void end() {
        result.complete(RespText.error(
                Objects.requireNonNullElse(error, "IOERR error or timeout reading from target instance")));
    }
}
