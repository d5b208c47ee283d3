package io.clusterwire.netty.resp;

import io.clusterwire.resp.RespException;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Decodes what servers send into {@link RespValue}s: replies and pushes, in the order in which they end. {@link io.clusterwire.resp.Push#of} recognises
 * a push; {@link RespValueReader} says how to match replies to commands. Both protocols are accepted, so nothing has to change after HELLO.
 *
 * <p>Input that is malformed or above a limit causes one {@code exceptionCaught} with a {@link RespException}, after all earlier values. Later bytes are
 * discarded: close the channel. If the decoder is removed while a reply is handled, it passes on the bytes after that reply.
 *
 * <p>Not thread-safe: once it is in a pipeline, call it on the event loop of the channel.
 */
public final class RespReplyDecoder extends PausableDecoder {
    private final Queue<RespValue> decoded = new ArrayDeque<>();
    private final RespValueReader reader;

    /** Creates a decoder with the default limits. */
    public RespReplyDecoder() {
        this(RespLimits.DEFAULT);
    }

    /**
     * Creates a decoder.
     *
     * @param limits the limits to enforce
     */
    public RespReplyDecoder(RespLimits limits) {
        reader = new RespValueReader(limits, decoded::add);
    }

    /**
     * Sets the protocol of the replies that follow. The reply to {@code HELLO 3} is the first one in RESP3.
     *
     * @param version 2 to treat the types of RESP3 as malformed; 3, the default, to accept both
     * @return this decoder
     * @throws IllegalArgumentException for any other version
     */
    public RespReplyDecoder protocol(int version) {
        reader.protocol(version);
        return this;
    }

    @Override
    @Nullable
    RespValue decode(ByteBuf in) {
        try {
            RespValue reply = decoded.isEmpty() ? reader.next(in) : null;
            if (reply != null) {
                decoded.add(reply);
            }
        } catch (RespException e) {
            // Earlier pushes go first. The reader throws again at its next call.
            if (decoded.isEmpty()) {
                throw e;
            }
        }
        return decoded.poll();
    }
}
