package io.clusterwire.client.internal.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.resp.RespReader;
import io.clusterwire.resp.RespType;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** Finds the cursor of a page, or the id of a stream's entry, without reading the data after it. */
public final class FirstText {
    private final RespReader reader = new RespReader();

    /** {@return the string that a reply starts with, inside arrays of any depth; null if it starts otherwise} */
    public @Nullable String of(ReplyFrame reply) {
        ByteBuf in = reply.bytes();
        reader.reset();
        RespType type = reader.next(in);
        while (type == RespType.ARRAY) {
            type = reader.next(in);
        }
        return type == RespType.BULK_STRING || type == RespType.SIMPLE_STRING
                ? in.toString(reader.payloadIndex(), reader.payloadLength(), ISO_8859_1)
                : null;
    }
}
