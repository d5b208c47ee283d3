package io.clusterwire.netty.client;

import io.clusterwire.client.ClientCore;
import io.clusterwire.client.ClientCore.Event;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One link of the core: looks up its node, tries each of its addresses, and moves the bytes. Used on the event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // Every failure closes the channel, and that is reported.
final class Connection {
    /** A long write is divided, so that its progress can be reported also through TLS. */
    private static final int PIECE = 64 << 10;

    private final Host host;
    private final Transport transport;
    private final int link;
    private final InetSocketAddress node;

    private Runnable cancelLookup = () -> {};
    private @Nullable Channel channel;
    private @Nullable Throwable cause;
    private boolean hasReceived;
    private boolean ended;

    Connection(Host host, Transport transport, int link, InetSocketAddress node) {
        this.host = host;
        this.transport = transport;
        this.link = link;
        this.node = node;
    }

    void open(Lookups lookups) {
        cancelLookup = lookups.find(
                node,
                addresses -> host.post(core -> connect(core, addresses.iterator())),
                (failure, permanent) -> host.post(core -> report(core, failure, permanent)));
    }

    private void connect(ClientCore<Call> core, Iterator<InetSocketAddress> addresses) {
        if (ended) {
            return;
        }
        try {
            InetSocketAddress address = addresses.next();
            ChannelFuture attempt = transport.connect(node, address, addresses.hasNext(), new Reader());
            channel = attempt.channel();
            attempt.addListener(done -> host.post(same -> attempted(same, attempt, addresses)));
        } catch (RuntimeException e) {
            report(core, e, true);
        }
    }

    private void attempted(ClientCore<Call> core, ChannelFuture attempt, Iterator<InetSocketAddress> others) {
        if (attempt.isSuccess()) {
            established(attempt.channel());
        } else if (others.hasNext()) {
            cause = null;
            connect(core, others);
        } else {
            report(core, Objects.requireNonNullElse(cause, attempt.cause()), false);
        }
    }

    private void established(Channel open) {
        open.closeFuture().addListener(done -> host.post(this::lost));
        SslHandler tls = open.pipeline().get(SslHandler.class);
        (tls == null ? open.newSucceededFuture() : tls.handshakeFuture()).addListener(done -> {
            if (!done.isSuccess()) {
                fail(open, done.cause());
            } else if (open.isActive()) {
                host.post(core -> core.connected(link, Host.now()));
            }
        });
    }

    /** Executes {@link Event#OUTPUT}. Commands that the channel cannot take stay in the core, where they are bounded and can be cancelled. */
    void write(ClientCore<Call> core) {
        Channel open = Objects.requireNonNull(channel);
        if (!open.isWritable()) {
            return;
        }
        ByteBuf out = Unpooled.EMPTY_BUFFER;
        try {
            out = open.alloc().ioBuffer();
            core.writeTo(out);
            while (out.readableBytes() > PIECE) {
                open.write(out.readRetainedSlice(PIECE)).addListener(done -> {
                    if (done.isSuccess()) {
                        host.post(same -> same.sent(link, Host.now()));
                    } else {
                        fail(open, done.cause());
                    }
                });
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            out.release();
            report(core, e, false);
            return;
        }
        open.writeAndFlush(out, open.voidPromise());
    }

    /** Closes the connection without a report to the core. */
    void close() {
        ended = true;
        cancelLookup.run();
        if (channel != null && channel.isOpen()) {
            channel.close();
        }
    }

    private void fail(Channel failed, Throwable thrown) {
        Throwable next = thrown instanceof DecoderException && thrown.getCause() != null ? thrown.getCause() : thrown;
        if (cause == null || (Tls.isRefusal(next) && !Tls.isRefusal(cause))) {
            cause = next;
        }
        failed.close();
    }

    private void lost(ClientCore<Call> core) {
        if (hasReceived) {
            report(core, cause, false);
        } else if (Tls.isRefusal(cause)) {
            report(core, cause, true);
        } else {
            String advice = transport.hasTls()
                    ? "check that the port has TLS, and whether it needs a client certificate"
                    : "if the port has TLS, use rediss://";
            String found = cause == null ? "" : " (" + cause + ")";
            report(core, new IOException("closed before the first reply" + found + "; " + advice, cause), false);
        }
    }

    private void report(ClientCore<Call> core, @Nullable Throwable failure, boolean permanent) {
        if (ended) {
            return;
        }
        close();
        host.forget(link);
        Host.LOG.log(Level.DEBUG, () -> "the connection to " + node + " has ended", failure);
        if (permanent && failure != null) {
            core.refused(link, failure, Host.now());
        } else {
            core.closed(link, failure, Host.now());
        }
    }

    private final class Reader extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf in) {
            hasReceived = true;
            if (!ended) {
                host.received(link, in);
            }
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            if (context.channel().isWritable()) {
                host.post(core -> core.advance(Host.now()));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
            fail(context.channel(), thrown);
        }
    }
}
