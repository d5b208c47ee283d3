package io.clusterwire.netty.node.internal.migration;

import io.clusterwire.netty.node.internal.io.Network;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A connection to the target of MIGRATE. It passes the replies to the transfer that uses it; a reply while it is idle closes it. */
@SuppressWarnings("FutureReturnValueIgnored") // A connection that fails is closed.
final class TargetLink extends ByteToMessageDecoder {
    /** The transfer that uses the connection. */
    interface User {
        void received(RespValue reply);

        /** The reason is empty if the target has closed the connection. */
        void broken(String reason);
    }

    /** The target replies with OK or an error. */
    private static final RespLimits LIMITS = RespLimits.DEFAULT.withReply(64 * 1024);

    private final RespValueReader reader = new RespValueReader(LIMITS, push -> {}).protocol(2);
    private @Nullable User user;

    void use(@Nullable User next) {
        user = next;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        for (RespValue reply = reader.next(in); reply != null; reply = reader.next(in)) {
            if (user == null) {
                Network.abort(context.channel());
            } else {
                user.received(reply);
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        broken("");
        super.channelInactive(context);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        broken(": " + cause);
        Network.abort(context.channel());
    }

    private void broken(String reason) {
        if (user != null) {
            user.broken(reason);
        }
    }
}
