package io.clusterwire.testing;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteOrder;

/**
 * Buffers of different kinds with the same readable bytes. Every method that takes a {@link ByteBuf} is tested with all of them.
 * The readable bytes are exactly the given ones unless the name says otherwise. No buffer belongs to a
 * pool.
 */
public enum BufferShape {
    HEAP {
        @Override
        public ByteBuf of(byte... bytes) {
            return Unpooled.copiedBuffer(bytes);
        }
    },
    DIRECT {
        @Override
        public ByteBuf of(byte... bytes) {
            return Unpooled.directBuffer(Math.max(1, bytes.length)).writeBytes(bytes);
        }
    },
    /** A slice of a larger array: {@code arrayOffset} is not zero, and other bytes surround the slice. */
    HEAP_SLICE {
        @Override
        public ByteBuf of(byte... bytes) {
            return surrounded(Unpooled.buffer(bytes.length + 12), bytes).slice(7, bytes.length);
        }
    },
    DIRECT_SLICE {
        @Override
        public ByteBuf of(byte... bytes) {
            return surrounded(Unpooled.directBuffer(bytes.length + 12), bytes).slice(7, bytes.length);
        }
    },
    /** There are bytes before the reader index and capacity after the writer index. */
    READER_INDEX {
        @Override
        public ByteBuf of(byte... bytes) {
            ByteBuf buf = surrounded(Unpooled.buffer(bytes.length + 12), bytes);
            return buf.setIndex(7, 7 + bytes.length);
        }
    },
    READ_ONLY {
        @Override
        public ByteBuf of(byte... bytes) {
            return Unpooled.copiedBuffer(bytes).asReadOnly();
        }
    },
    READ_ONLY_DIRECT {
        @Override
        public ByteBuf of(byte... bytes) {
            return DIRECT.of(bytes).asReadOnly();
        }
    },
    /** A composite whose components have one byte each. */
    COMPOSITE_OF_SINGLE_BYTES {
        @Override
        public ByteBuf of(byte... bytes) {
            CompositeByteBuf buf = Unpooled.compositeBuffer(Integer.MAX_VALUE);
            for (int i = 0; i < bytes.length; i++) {
                buf.addComponent(true, Unpooled.wrappedBuffer(bytes, i, 1));
            }
            return buf;
        }
    },
    /** A composite of a heap and a direct half. */
    COMPOSITE_OF_HALVES {
        @Override
        public ByteBuf of(byte... bytes) {
            return compositeSplitAt(bytes, bytes.length / 2);
        }
    },
    /** A composite with as many components as it may have. When it grows, it merges them, and then has an array. */
    COMPOSITE_THAT_MERGES {
        @Override
        public ByteBuf of(byte... bytes) {
            int half = bytes.length / 2;
            return Unpooled.compositeBuffer(2)
                    .addComponent(true, Unpooled.copiedBuffer(bytes, 0, half))
                    .addComponent(true, Unpooled.copiedBuffer(bytes, half, bytes.length - half));
        }
    },
    /** Has the order that Netty takes over from a little-endian {@code ByteBuffer}. */
    LITTLE_ENDIAN {
        @Override
        @SuppressWarnings("deprecation")
        public ByteBuf of(byte... bytes) {
            return DIRECT.of(bytes).order(ByteOrder.LITTLE_ENDIAN);
        }
    },
    /** Refuses {@code array()}, {@code memoryAddress()} and every NIO view. */
    OPAQUE {
        @Override
        public ByteBuf of(byte... bytes) {
            return new OpaqueByteBuf(Unpooled.copiedBuffer(bytes));
        }
    };

    /** A new buffer whose readable bytes are {@code bytes}. */
    public abstract ByteBuf of(byte... bytes);

    /** Returns a composite of two parts, divided at {@code split}; the second part is direct. */
    public static ByteBuf compositeSplitAt(byte[] bytes, int split) {
        CompositeByteBuf buf = Unpooled.compositeBuffer(4);
        buf.addComponent(true, Unpooled.copiedBuffer(bytes, 0, split));
        buf.addComponent(
                true,
                Unpooled.directBuffer(Math.max(1, bytes.length - split))
                        .writeBytes(bytes, split, bytes.length - split));
        return buf;
    }

    private static ByteBuf surrounded(ByteBuf buf, byte[] bytes) {
        return buf.writeBytes(new byte[] {'{', 'x', '}', '\r', '\n', '{', -1})
                .writeBytes(bytes)
                .writeBytes(new byte[] {'}', '{', '\r', '\n', -1});
    }
}
