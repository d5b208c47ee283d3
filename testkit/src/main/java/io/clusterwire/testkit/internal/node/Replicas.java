package io.clusterwire.testkit.internal.node;

import static io.clusterwire.testkit.internal.node.Commands.require;

import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.Request;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.testkit.internal.data.Keyspace;
import io.clusterwire.testkit.internal.replication.ReplicaFeed;
import io.clusterwire.testkit.internal.replication.ReplicationStream;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The replicas of this node: sends the stream to them, and waits for their confirmations. */
@SuppressWarnings("FutureReturnValueIgnored") // A connection that fails is closed.
final class Replicas {
    private static final int PART = 64 * 1024;
    /** As {@code repl-ping-replica-period} of servers, in milliseconds. */
    private static final long PING_PERIOD = 10_000;

    /** Ends when enough of the replicas that count have confirmed an offset. */
    private record Wait(
            long offset, Predicate<ReplicaFeed> counts, LongSupplier needed, CompletableFuture<Integer> confirmed) {}

    private final NettyNode node;
    private final ReplicationStream stream;
    private final Keyspace keys;
    private final Supplier<Map<String, String>> facts;
    private final Logger log;
    private final long timeout;
    private final Map<Channel, ReplicaFeed> feeds = new LinkedHashMap<>();
    private final Set<Wait> waits = new LinkedHashSet<>();
    private boolean isWritePlanned;
    private long pingedAt = Follower.millis();

    Replicas(
            NettyNode node,
            ReplicationStream stream,
            Keyspace keys,
            Supplier<Map<String, String>> facts,
            Logger log,
            long timeout) {
        this.node = node;
        this.stream = stream;
        this.keys = keys;
        this.facts = facts;
        this.log = log;
        this.timeout = timeout;
    }

    /** REPLCONF. */
    void configure(Request request) {
        if (!feed(request.channel()).configure(request.arguments(), Follower.millis(), request.reply())) {
            request.markReplica();
            checkWaits();
        }
    }

    /** SYNC and PSYNC. */
    void synchronize(Request request) {
        if (request.size() > 2) {
            request.integer(2);
        }
        require(
                request.size() < 4 || !Commands.word(request, 3).equals("failover"),
                "ERR PSYNC FAILOVER can't be sent to a master.");
        request.markReplica();
        ReplicaFeed feed = feed(request.channel());
        if (request.channel().isOpen() && !feed.isStarted()) {
            feed.synchronize(request.arguments(), facts.get(), request.reply());
            feed.active(Follower.millis());
            if (stream.offset() == 0) {
                sendUnlessFailingOver("PING"); // Clients are not told of a replica with offset 0.
            }
            planWrite();
        }
    }

    private ReplicaFeed feed(Channel channel) {
        ReplicaFeed known = feeds.get(channel);
        if (known != null) {
            return known;
        }
        ReplicaFeed feed = new ReplicaFeed(stream, keys);
        feeds.put(channel, feed);
        channel.closeFuture().addListener(done -> {
            feeds.remove(channel);
            feed.close();
        });
        return feed;
    }

    void send(byte[]... command) {
        stream.add(command);
        planWrite();
    }

    private void sendUnlessFailingOver(String... words) {
        if (!node.isFailingOver()) {
            send(Commands.of(words));
        }
    }

    /** Plans one write to the replicas for all changes of this pass of the event loop. */
    void planWrite() {
        if (!isWritePlanned && !stream.feeds().isEmpty()) {
            isWritePlanned = true;
            node.eventLoop().execute(this::write);
        }
    }

    private void write() {
        isWritePlanned = false;
        Map.copyOf(feeds).forEach((channel, feed) -> {
            while (feed.hasMore() && channel.isWritable()) {
                if (!feed.isOnline() || !feed.confirms()) {
                    feed.active(Follower.millis());
                }
                ByteBuf part = channel.alloc().buffer();
                feed.write(part, PART);
                ChannelFuture written = channel.writeAndFlush(part);
                if (!written.isDone()) {
                    written.addListener(done -> planWrite());
                }
            }
            if (feed.isLost()) {
                channel.close();
            }
        });
    }

    /** Pings, and drops silent replicas. Call it several times a second. */
    void tick() {
        long now = Follower.millis();
        if (!stream.feeds().isEmpty() && now - pingedAt >= PING_PERIOD) {
            pingedAt = now;
            sendUnlessFailingOver("PING");
        }
        started().forEach((channel, feed) -> {
            if (now - feed.activeAt() > timeout) {
                log.log(
                        Level.WARNING,
                        "drops the replica " + ip(channel) + ":" + feed.port() + ": silent for " + timeout + " ms");
                feed.close();
                channel.close();
            }
        });
        checkWaits();
    }

    /** WAIT replicas timeout. */
    void await(Request request) {
        require(!stream.isReplica(), "ERR WAIT cannot be used with replica instances.");
        long needed = request.integer(1);
        long limit = request.integer(2, "ERR timeout is not an integer or out of range");
        require(limit >= 0, "ERR timeout is negative");
        require(limit <= Long.MAX_VALUE - System.currentTimeMillis(), "ERR timeout is out of range");
        if (request.isInTransaction()) {
            request.reply().integer(stream.confirmed(stream.offset()));
            return;
        }
        CompletableFuture<Integer> confirmed = await(feed -> true, () -> needed, limit);
        ChannelFutureListener left = closed -> confirmed.complete(0);
        request.channel().closeFuture().addListener(left);
        request.replyLater(confirmed.thenApply(count -> {
            request.channel().closeFuture().removeListener(left);
            require(
                    !stream.isReplica(),
                    "UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)");
            return RespScalar.of((long) count);
        }));
    }

    private CompletableFuture<Integer> await(Predicate<ReplicaFeed> counts, LongSupplier needed, long limit) {
        Wait wait = new Wait(stream.offset(), counts, needed, new CompletableFuture<>());
        check(wait);
        if (!wait.confirmed.isDone()) {
            waits.add(wait);
            wait.confirmed.thenRun(() -> waits.remove(wait));
            sendUnlessFailingOver("REPLCONF", "GETACK", "*");
            if (limit > 0) {
                Future<?> timer = node.eventLoop()
                        .schedule(() -> wait.confirmed.complete(confirmed(wait)), limit, TimeUnit.MILLISECONDS);
                wait.confirmed.thenRun(() -> timer.cancel(false));
            }
        }
        return wait.confirmed;
    }

    /** Waits until all connected replicas have the stream as it is now. */
    CompletableFuture<Integer> awaitAll() {
        return await(ReplicaFeed::confirms, () -> count(ReplicaFeed::confirms), 0);
    }

    CompletionStage<Boolean> sendSetSlot(byte[][] command, long limit) {
        long needed = count(ReplicaFeed::setsSlots);
        // A replica that is still loading its snapshot needs the command too.
        if (count(ReplicaFeed::hasVersion) > 0) {
            send(command);
        }
        return await(ReplicaFeed::setsSlots, () -> needed, limit).thenApply(count -> count >= needed);
    }

    /** Tells the replica with the most data to take over at once. */
    void nameSuccessor() {
        stream.feeds().stream()
                .filter(feed -> feed.isOnline() && !feed.nodeId().isEmpty())
                .max(Comparator.comparingLong(ReplicaFeed::confirmed))
                .ifPresentOrElse(
                        feed -> sendUnlessFailingOver("CLUSTER", "FAILOVER", "FORCE", "REPLICAID", feed.nodeId()),
                        () -> log.log(Level.WARNING, "no replica can take over at once"));
        write();
    }

    private void checkWaits() {
        List.copyOf(waits).forEach(this::check);
    }

    private void check(Wait wait) {
        if (stream.isReplica() || confirmed(wait) >= wait.needed.getAsLong()) {
            wait.confirmed.complete(confirmed(wait));
        }
    }

    private int confirmed(Wait wait) {
        return (int) count(wait.counts.and(feed -> feed.hasConfirmed(wait.offset)));
    }

    private long count(Predicate<ReplicaFeed> condition) {
        return stream.feeds().stream().filter(condition).count();
    }

    private Map<Channel, ReplicaFeed> started() {
        Map<Channel, ReplicaFeed> started = new LinkedHashMap<>(feeds);
        started.values().removeIf(feed -> !feed.isStarted());
        return started;
    }

    private static String ip(Channel channel) {
        return NetUtil.toAddressString(((InetSocketAddress) channel.remoteAddress()).getAddress());
    }

    /** ROLE of a primary. */
    void role(RespWriter reply) {
        reply.array(3)
                .bulkString("master")
                .integer(stream.offset())
                .array(started().size());
        started()
                .forEach((channel, feed) -> reply.array(3)
                        .bulkString(ip(channel))
                        .bulkString("" + feed.port())
                        .bulkString("" + feed.confirmed()));
    }

    void info(Map<String, Object> fields) {
        fields.put("connected_slaves", started().size());
        int before = fields.size();
        started()
                .forEach((channel, feed) -> fields.put(
                        "slave" + (fields.size() - before),
                        "ip=" + ip(channel) + ",port=" + feed.port() + ",state="
                                + (feed.isOnline() ? "online" : "send_bulk") + ",offset=" + feed.confirmed() + ",lag="
                                + (Follower.millis() - feed.activeAt()) / 1000));
        fields.put("master_replid", stream.id());
        fields.put("master_replid2", stream.formerId().isEmpty() ? "0".repeat(40) : stream.formerId());
        fields.put("master_repl_offset", stream.offset());
        fields.put("second_repl_offset", stream.formerId().isEmpty() ? -1 : stream.formerEnd() + 1);
    }
}
