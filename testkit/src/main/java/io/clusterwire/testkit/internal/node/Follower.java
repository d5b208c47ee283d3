package io.clusterwire.testkit.internal.node;

import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.ReplicatingStore.Progress;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testkit.internal.replication.PrimaryLink;
import io.clusterwire.testkit.internal.replication.ReplicationStream;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps a replica connected to its primary, and knows how good its copy is. */
@SuppressWarnings("FutureReturnValueIgnored") // A connection that fails is closed.
final class Follower {
    private static final long RETRY_PERIOD = 1000;
    /** Each attempt to replace an unusable copy costs the primary a snapshot, so the pause doubles up to this. */
    private static final long MAX_BACK_OFF = 60_000;
    /** A paused replica that is further behind drops the stream, and reconnects after the pause. */
    private static final int MAX_HELD_BYTES = 32 << 20;

    private final NettyNode node;
    private final ReplicationStream stream;
    private final Supplier<PrimaryLink> links;
    private final SlotMoves moves;
    private final Logger log;
    private final long timeout;
    private @Nullable ClusterNode primary;
    private @Nullable Connection connection;
    private @Nullable NodeId source;
    private long dataTime;
    private long retryAt;
    private long backOff = RETRY_PERIOD;
    private String lastProblem = "";
    private volatile boolean isPaused;

    Follower(
            NettyNode node,
            ReplicationStream stream,
            Supplier<PrimaryLink> links,
            SlotMoves moves,
            Logger log,
            long timeout) {
        this.node = node;
        this.stream = stream;
        this.links = links;
        this.moves = moves;
        this.log = log;
        this.timeout = timeout;
    }

    /** The clock for durations. */
    static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    void follow(@Nullable ClusterNode next) {
        disconnect();
        primary = next;
        stream.replica(next != null);
        if (next == null) {
            isPaused = false;
            source = null;
            dataTime = 0;
            moves.promoted();
        }
        retryAt = millis();
        backOff = RETRY_PERIOD;
        tick();
    }

    /** While paused, the node keeps its connection but applies nothing from it, and opens no other. */
    void pause(boolean paused) {
        boolean resumes = isPaused && !paused;
        isPaused = paused && primary != null;
        if (resumes && (connection == null || !connection.catchUp())) {
            follow(primary);
        }
    }

    /** Thread-safe. */
    boolean isPaused() {
        return isPaused;
    }

    /** The data is that of a primary, as of now. */
    void hasDataOf(@Nullable NodeId id) {
        source = id;
        dataTime = System.currentTimeMillis();
    }

    @Nullable
    Progress progress() {
        if (primary != null && (!stream.isUsable() || moves.isBehind())) {
            return null;
        }
        if (primary != null && isUp()) {
            hasDataOf(primary.id());
        }
        return new Progress(source, stream.offset(), dataTime);
    }

    /** Whether this node has the data of its primary and receives all changes. */
    boolean isUp() {
        return connection != null && connection.link.isUp();
    }

    /** Connects and acknowledges when it is time. Call it several times a second. */
    void tick() {
        if (!moves.retry()) {
            stream.invalidate();
            failed("a slot moves from or to a node that is unknown here", true);
        }
        if (connection != null) {
            connection.tick();
        } else if (!isPaused
                && primary != null
                && primary.port() > 0
                && primary.host() != null
                && millis() >= retryAt) {
            retryAt = millis() + RETRY_PERIOD;
            Connection next = new Connection(primary.id());
            connection = next;
            node.connect(new InetSocketAddress(primary.host(), primary.port()), next)
                    .addListener(done -> {
                        if (!done.isSuccess()) {
                            next.lost(describe(done.cause()));
                        }
                    });
        }
    }

    private void disconnect() {
        Connection old = connection;
        connection = null;
        if (old != null && old.channel != null) {
            old.channel.close();
        }
    }

    private void failed(String problem, boolean isRefused) {
        disconnect();

        if (isRefused) {
            backOff = Math.min(2 * backOff, MAX_BACK_OFF);
            retryAt = millis() + backOff;
            log.log(
                    Level.WARNING,
                    "cannot copy its primary and will not be elected: " + problem + "; next attempt in "
                            + backOff / 1000 + " s");
        } else if (!problem.equals(lastProblem) && node.isRunning()) {
            log.log(Level.INFO, "has no connection to its primary: " + problem);
        }
        lastProblem = problem;
    }

    private static String describe(Throwable cause) {
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }

    /** ROLE of a replica. */
    void role(RespWriter reply) {
        ClusterNode followed = Objects.requireNonNull(primary);
        reply.array(5)
                .bulkString("slave")
                .bulkString(String.valueOf(followed.host()))
                .integer(followed.port())
                .bulkString(isUp() ? "connected" : "connect")
                .integer(stream.offset());
    }

    void info(Map<String, Object> fields) {
        if (primary != null) {
            fields.put("master_host", String.valueOf(primary.host()));
            fields.put("master_port", primary.port());
            fields.put("master_link_status", isUp() ? "up" : "down");
            fields.put("slave_repl_offset", stream.offset());
            fields.put("slave_read_only", 1);
        }
    }

    private final class Connection extends ByteToMessageDecoder {
        private final PrimaryLink link = links.get();
        private final NodeId primaryId;
        private final long since = millis();
        private long receivedAt = since;
        private @Nullable Channel channel;
        private boolean hasGap;

        Connection(NodeId primaryId) {
            this.primaryId = primaryId;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            channel = context.channel();
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            ServerVersion version = node.call(core -> core.options().version());
            ByteBuf out = context.alloc().buffer();
            int announcedPort = node.view().myself().orElseThrow().port();
            link.start(node.primaryPassword(), announcedPort, version, out);
            link.identify(node.id(), out);
            link.expect(primaryId, out);
            context.writeAndFlush(out);
            context.channel().closeFuture().addListener(done -> lost("it was closed"));
        }

        /** Applies the bytes that arrived during a pause. Returns false if some were dropped. */
        boolean catchUp() {
            if (!hasGap && channel != null && channel.isActive()) {
                decode(channel.pipeline().context(this), internalBuffer(), List.of());
            }
            return !hasGap;
        }

        void tick() {
            if (millis() - receivedAt > timeout) {
                lost("silent for " + timeout + " ms");
            } else if (channel != null && link.isUp()) {
                ByteBuf out = channel.alloc().buffer();
                link.tick(System.currentTimeMillis(), out);
                channel.writeAndFlush(out);
                backOff = millis() - since > MAX_BACK_OFF ? RETRY_PERIOD : backOff;
            }
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (connection != this) {
                in.skipBytes(in.readableBytes()); // This node has another primary by now, or none.
                return;
            }
            receivedAt = millis();
            if (isPaused) {
                hasGap |= in.readableBytes() > MAX_HELD_BYTES;
                in.skipBytes(hasGap ? in.readableBytes() : 0);
                return;
            }
            ByteBuf reply = context.alloc().buffer();
            try {
                boolean wasUp = link.isUp();
                link.receive(in, reply);
                if (!wasUp && link.isUp()) {
                    lastProblem = "";
                    log.log(Level.INFO, "has a usable copy of its primary, at offset " + stream.offset());
                }
            } catch (RuntimeException | OutOfMemoryError e) {
                failed(describe(e), link.isAccepted());
            }
            node.call(Function.identity()); // Reports the progress, and saves moving slots before they are confirmed.
            context.writeAndFlush(reply);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (cause instanceof OutOfMemoryError && connection == this) {
                stream.invalidate();
                failed(describe(cause), true);
            }
            lost(describe(cause));
        }

        void lost(String problem) {
            if (connection == this) {
                failed(problem, false);
            }
        }
    }
}
