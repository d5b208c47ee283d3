package io.clusterwire.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.AdaptiveByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Checks, without a race, that code does not use the internal NIO view of a buffer that has a second owner. That owner
 * can be a channel or another thread, which move the view too. Most copies reach the view only without Unsafe.
 */
public final class RetainedBuffers {
    private static final List<ByteBufAllocator> ALLOCATORS =
            List.of(new AdaptiveByteBufAllocator(), PooledByteBufAllocator.DEFAULT, UnpooledByteBufAllocator.DEFAULT);

    /** How the code under test gets the buffer. From {@code RETAINED_SLICE} on, it can see a reference count of 1. */
    private enum Access {
        ITSELF,
        LEAK_AWARE,
        SLICE,
        DUPLICATE,
        READ_ONLY,
        RETAINED_SLICE,
        RETAINED_DUPLICATE,
        COMPOSITE,
        FIXED_COMPOSITE,
        /** Ignores {@code retain}, so no count shows the second owner. */
        UNRELEASABLE;

        /** Returns a second reference, which the caller releases. */
        ByteBuf retain(ByteBuf buffer) {
            return switch (this) {
                case ITSELF -> withoutLeakDetector(buffer).retain();
                case LEAK_AWARE -> buffer.retain();
                case SLICE -> buffer.slice().retain();
                case DUPLICATE -> buffer.duplicate().retain();
                case READ_ONLY -> buffer.asReadOnly().retain();
                case RETAINED_SLICE -> buffer.retainedSlice();
                case RETAINED_DUPLICATE -> withoutLeakDetector(buffer).retainedDuplicate();
                case COMPOSITE -> Unpooled.compositeBuffer().addComponent(true, buffer.retain());
                case FIXED_COMPOSITE -> Unpooled.wrappedUnmodifiableBuffer(buffer.retain(), Unpooled.buffer(0));
                case UNRELEASABLE -> Unpooled.unreleasableBuffer(buffer).retain();
            };
        }
    }

    private RetainedBuffers() {}

    /**
     * Calls {@code read} with shared buffers of each allocator, and with their wrappers. Fails if the position or limit
     * of the view changes, or if the result differs from that for an array.
     */
    public static void assertViewStays(byte[] bytes, Function<ByteBuf, ?> read) {
        Object expected = read.apply(Unpooled.wrappedBuffer(bytes));
        for (Access access : Access.values()) {
            for (ByteBufAllocator allocator : ALLOCATORS) {
                check(allocator.directBuffer().writeBytes(bytes), access, read, expected);
                check(allocator.heapBuffer().writeBytes(bytes), access, read, expected);
            }
            ByteBuffer nio = ByteBuffer.allocateDirect(bytes.length).put(0, bytes);
            check(Unpooled.wrappedBuffer(nio), access, read, expected);
            check(Unpooled.wrappedBuffer(nio.asReadOnlyBuffer()), access, read, expected);
        }
    }

    /** As {@link #assertViewStays}, for code that copies from the first buffer to the second, of each allocator. */
    public static void assertSourceViewStays(byte[] bytes, BiConsumer<ByteBuf, ByteBuf> write) {
        for (ByteBufAllocator allocator : ALLOCATORS) {
            assertViewStays(bytes, source -> written(source, allocator.directBuffer(), write));
            assertViewStays(bytes, source -> written(source, allocator.heapBuffer(), write));
        }
    }

    private static ByteBuf written(ByteBuf source, ByteBuf out, BiConsumer<ByteBuf, ByteBuf> write) {
        try {
            write.accept(source, withoutLeakDetector(out));
            return Unpooled.copiedBuffer(out);
        } finally {
            out.release();
        }
    }

    private static void check(ByteBuf buffer, Access access, Function<ByteBuf, ?> read, Object expected) {
        String name = access + " of " + withoutLeakDetector(buffer);
        ByteBuf in = access.retain(buffer);
        try {
            // No copy takes only the second byte.
            ByteBuffer view = buffer.internalNioBuffer(1, 1);
            List<Integer> range = List.of(view.position(), view.limit());

            Object result = read.apply(in);

            assertEquals(range, List.of(view.position(), view.limit()), "position and limit of the view: " + name);
            assertEquals(expected, result, name);
        } finally {
            in.release();
            buffer.release();
        }
    }

    private static ByteBuf withoutLeakDetector(ByteBuf buffer) {
        return buffer.unwrap() == null ? buffer : buffer.unwrap();
    }
}
