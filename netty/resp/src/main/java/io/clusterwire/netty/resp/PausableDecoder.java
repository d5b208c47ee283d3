package io.clusterwire.netty.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import org.jspecify.annotations.Nullable;

/**
 * Collects bytes and passes on one message at a time. Netty's {@code ByteToMessageDecoder} cannot stop between two messages of one read, continues after
 * an exception, and copies a long message once for every 4 MiB.
 */
abstract class PausableDecoder extends ChannelInboundHandlerAdapter {
    /** A paused decoder reads this many bytes, because only a channel that reads notices that its peer has closed. */
    private static final int READ_AHEAD = 64 << 10;

    private static final int LARGE = 1 << 20;

    private @Nullable ChannelHandlerContext attached;
    private ByteBuf buffer = Unpooled.EMPTY_BUFFER;
    /** Only a buffer that was allocated here may be written to. */
    private boolean ownsBuffer;

    private boolean paused;
    private boolean decoding;
    /** After a failure, the end of the connection or the removal of the handler. */
    private boolean ended;

    private boolean disabledAutoRead;
    private boolean firedSinceRead;
    private boolean inputShutdownPending;

    /** Returns the next message, or null if more bytes are needed. */
    abstract @Nullable Object decode(ByteBuf in);

    /**
     * Passes on no more messages until {@link #resume()}, also none that have already arrived. The channel stops reading when 64 KiB are waiting.
     * What is waiting when the channel closes is discarded.
     */
    public void pause() {
        paused = true;
    }

    /** Continues after {@link #pause()}. Waiting messages are passed on after this method has returned, followed by {@code channelReadComplete}. */
    public void resume() {
        ChannelHandlerContext context = attached;
        boolean wasPaused = paused;
        paused = false;
        if (wasPaused && !decoding && context != null) {
            context.executor().execute(() -> {
                if (!ended) {
                    decodeAll(context);
                    channelReadComplete(context);
                }
            });
        }
    }

    /** {@return the number of bytes that were received and not yet decoded} */
    public int bufferedBytes() {
        return buffer.readableBytes();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        attached = context;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!(message instanceof ByteBuf in)) {
            firedSinceRead = true;
            context.fireChannelRead(message);
        } else if (ended) {
            in.release();
        } else {
            append(context, in);
            decodeAll(context);
        }
    }

    private void append(ChannelHandlerContext context, ByteBuf in) {
        if (!buffer.isReadable()) {
            replace(in, false);
            return;
        }
        try {
            if (!ownsBuffer || buffer.writableBytes() < in.readableBytes()) {
                reallocate(context, (long) buffer.readableBytes() + in.readableBytes());
            }
            buffer.writeBytes(in);
        } catch (RuntimeException | OutOfMemoryError e) {
            fail(context, e);
        } finally {
            in.release();
        }
    }

    private void reallocate(ChannelHandlerContext context, long needed) {
        int capacity = (int) Math.min(needed + needed / 2, Integer.MAX_VALUE - 8);
        replace(context.alloc().buffer(capacity).writeBytes(buffer), true);
    }

    private void replace(ByteBuf next, boolean owned) {
        buffer.release();
        buffer = next;
        ownsBuffer = owned;
    }

    private void decodeAll(ChannelHandlerContext context) {
        if (decoding) {
            return;
        }
        decoding = true;
        try {
            while (!paused && !ended) {
                Object message = decode(buffer);
                if (message == null) {
                    break;
                }
                firedSinceRead = true;
                context.fireChannelRead(message);
            }
            if (!buffer.isReadable()) {
                replace(Unpooled.EMPTY_BUFFER, false);
            } else if (buffer.capacity() > LARGE && buffer.readableBytes() < buffer.capacity() / 8) {
                reallocate(context, buffer.readableBytes());
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            fail(context, e);
        } finally {
            decoding = false;
        }
        updateAutoRead(context);
        if (inputShutdownPending && (!paused || ended)) {
            inputShutdownPending = false;
            context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }

    private void updateAutoRead(ChannelHandlerContext context) {
        boolean full = paused && buffer.readableBytes() >= READ_AHEAD;
        if (full ? context.channel().config().isAutoRead() : disabledAutoRead) {
            disabledAutoRead = full;
            context.channel().config().setAutoRead(!full);
        }
    }

    private void fail(ChannelHandlerContext context, Throwable cause) {
        end();
        context.fireExceptionCaught(cause);
    }

    private void end() {
        ended = true;
        replace(Unpooled.EMPTY_BUFFER, false);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        // A handler that reads on demand has asked for a message, not for a part of one.
        boolean needsMore = !firedSinceRead && !paused && !ended;
        firedSinceRead = false;
        if (needsMore && !context.channel().config().isAutoRead()) {
            context.read();
        }
        context.fireChannelReadComplete();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputShutdownPending = true;
            decodeAll(context);
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        decodeAll(context);
        end();
        context.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        ByteBuf rest = buffer.retain();
        end();
        attached = null;
        if (rest.isReadable()) {
            context.fireChannelRead(rest).fireChannelReadComplete();
        } else {
            rest.release();
        }
        updateAutoRead(context);
    }
}
