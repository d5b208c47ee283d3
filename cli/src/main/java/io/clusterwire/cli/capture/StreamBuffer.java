package io.clusterwire.cli.capture;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;

/** The bytes of a stream that a decoder has not consumed. Holds no memory between messages. */
public final class StreamBuffer {
    private ByteBuf bytes = Unpooled.EMPTY_BUFFER;

    /** Returns the unconsumed bytes. */
    public ByteBuf bytes() {
        return bytes;
    }

    /** Lets {@code reader} consume from the kept bytes followed by {@code more}, and keeps the rest. */
    public void feed(ByteBuf more, Consumer<ByteBuf> reader) {
        boolean joined = bytes.isReadable();
        bytes = joined ? bytes.writeBytes(more) : more;
        reader.accept(bytes);
        if (!bytes.isReadable()) {
            clear();
        } else if (!joined || bytes.readerIndex() > bytes.readableBytes()) {
            bytes = Unpooled.buffer(bytes.readableBytes()).writeBytes(bytes);
        }
    }

    /** Drops the unconsumed bytes. */
    public void clear() {
        bytes = Unpooled.EMPTY_BUFFER;
    }
}
