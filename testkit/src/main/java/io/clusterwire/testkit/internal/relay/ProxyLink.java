package io.clusterwire.testkit.internal.relay;

import io.clusterwire.netty.node.internal.io.ChannelBuffers;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** One connection through a {@link ClientProxy}, with its delayed replies. Only {@link #sourceOf} is thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // A connection that fails is closed, which ends the link.
final class ProxyLink {
    private static final int MAX_HELD_BYTES = 16 << 20;
    private static final int CHUNK_OVERHEAD_BYTES = 128;
    /** A client that has closed its output may still read. A longer wait would collect the sockets of timeouts. */
    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(2);

    private record Chunk(long arrivalNanos, ByteBuf bytes) {}

    private final ClientProxy proxy;
    private final SocketChannel client;
    private final SocketChannel node = new NioSocketChannel();
    private final CommandFilter filter;
    private final Queue<Chunk> held = new ArrayDeque<>();
    private long heldBytes;
    private Future<?> timer;

    ProxyLink(ClientProxy proxy, SocketChannel client) {
        this.proxy = proxy;
        this.client = client;
        String source = client.remoteAddress().getHostString();
        filter = new CommandFilter(proxy.refusals, source.equals(ClientProxy.SERVER_SOURCE));
        timer = client.newSucceededFuture();
    }

    void connect(InetSocketAddress address) {
        proxy.links.add(this);
        ChannelBuffers.replaceDefault(client);
        ChannelBuffers.replaceDefault(node);
        client.pipeline().addLast(new Side());
        node.pipeline().addLast(new Side());
        node.config().setAutoClose(false); // After a failed write, the node's last reply is still to be read.
        client.eventLoop().register(node);
        node.connect(address)
                .addListener(ChannelFutureListener.CLOSE_ON_FAILURE)
                .addListener(done -> deliver());
        node.closeFuture().addListener(done -> deliver());
        client.closeFuture().addListener(done -> {
            proxy.links.remove(this);
            timer.cancel(false);
            node.close();
        });
    }

    int sourceOf(int port) {
        InetSocketAddress local = node.isOpen() ? node.localAddress() : null;
        return local != null && local.getPort() == port ? client.remoteAddress().getPort() : 0;
    }

    void closeIfClient() {
        if (!filter.isOfNode) {
            client.close();
        }
    }

    /** Writes the replies that are due, and reads from each side only while the other one keeps up. */
    void deliver() {
        while (!held.isEmpty() && waitNanos() <= 0) {
            ByteBuf bytes = held.remove().bytes;
            heldBytes -= bytes.capacity() + CHUNK_OVERHEAD_BYTES;
            client.writeAndFlush(bytes);
        }
        timer.cancel(false);
        if (hasDeliveredLastReply() || isAbandonedByClient()) {
            client.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        } else if (!held.isEmpty() && client.isOpen()) {
            timer = client.eventLoop().schedule(this::deliver, waitNanos(), TimeUnit.NANOSECONDS);
        }
        throttle();
    }

    private boolean hasDeliveredLastReply() {
        return held.isEmpty() && !node.isOpen();
    }

    /** Whether the client has closed its output, and its next reply is too far off to keep the socket for it. */
    private boolean isAbandonedByClient() {
        return !held.isEmpty() && client.isInputShutdown() && waitNanos() > LINGER_NANOS;
    }

    private void throttle() {
        node.config().setAutoRead(client.isWritable() && heldBytes < MAX_HELD_BYTES);
        client.config().setAutoRead(!node.isOpen() || (node.isActive() && node.isWritable()));
    }

    private long waitNanos() {
        return filter.isOfNode ? 0 : proxy.delayNanos - (System.nanoTime() - held.element().arrivalNanos);
    }

    private final class Side extends ByteToMessageDecoder {
        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> unused) {
            ByteBuf out = Unpooled.buffer();
            if (context.channel() == client) {
                proxy.failedCommands.addAndGet(filter.requests(in, out));
                node.writeAndFlush(out);
            } else {
                filter.replies(in, out);
                held.add(new Chunk(System.nanoTime(), out));
                heldBytes += out.capacity(out.writerIndex()).capacity() + CHUNK_OVERHEAD_BYTES;
                deliver();
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            discardSomeReadBytes(); // The superclass would read on despite the backpressure.
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            throttle();
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                node.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(done -> node.shutdownOutput());
                deliver();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
