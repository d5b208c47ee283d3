package io.clusterwire.netty.client;

import io.clusterwire.client.ClientCore;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.RespReader;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** Reads the current reply of a core where it was received. Used on the event loop. */
final class Replies {
    private final RespReader reader;

    Replies(RespLimits limits) {
        reader = new RespReader(limits);
    }

    /** Call it before {@link #decode}, which moves the reader index. */
    static boolean isError(ClientCore<?> core) {
        byte type = type(core);
        return type == '-' || type == '!' || (type == '|' && core.replyValue().isError());
    }

    <T> @Nullable T decode(ClientCore<?> core, ReplyDecoder<T> decoder) {
        byte type = type(core);
        if (type == '>' || type == '|') {
            return decode(core.replyValue(), decoder);
        }
        reader.reset();
        return reader.read(core.reply(), decoder);
    }

    /** Under RESP3, a push stands for the reply to SUBSCRIBE. A reader would skip it and take the next reply. */
    static <T> @Nullable T decode(RespValue reply, ReplyDecoder<T> decoder) {
        return decoder.decode(
                reply.bare() instanceof RespAggregate push && push.type() == RespType.PUSH
                        ? RespAggregate.of(RespType.ARRAY, false, push.children())
                        : reply);
    }

    private static byte type(ClientCore<?> core) {
        ByteBuf reply = core.reply();
        return reply.getByte(reply.readerIndex());
    }
}
