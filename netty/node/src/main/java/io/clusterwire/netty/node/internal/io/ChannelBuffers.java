package io.clusterwire.netty.node.internal.io;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;

/**
 * The allocator that the nodes of a JVM use in place of the default of Netty 4.2. With up to 512 MB of heap, that one
 * pools no buffer above 16 KiB, and each release of such a buffer waits for all threads of the JVM. With more heap, it
 * rounds sizes up to a power of two and takes chunks of 8 MiB, which is more than {@link MemoryBudget} allows for.
 *
 * <p>Use this class only on an event loop. Its initialization leaves a thread-local map of Netty in the thread, so
 * another thread would keep the class loader of a redeployed application.
 */
public final class ChannelBuffers {
    private static final ByteBufAllocator ALLOCATOR = keepsDefault() ? ByteBufAllocator.DEFAULT : newPool();

    private ChannelBuffers() {}

    private static boolean keepsDefault() {
        return System.getProperty("io.netty.allocator.type") != null
                || ByteBufAllocator.DEFAULT instanceof PooledByteBufAllocator;
    }

    /**
     * Has one arena, because each would keep a chunk for the thread of another node. Chunks have 4 MiB. Below 24 MB of
     * direct memory, where Netty's own pool has no arena, they have 2 MiB, and threads cache no buffers.
     */
    private static ByteBufAllocator newPool() {
        boolean direct = PooledByteBufAllocator.defaultPreferDirect();
        return PooledByteBufAllocator.defaultNumDirectArena() > 0
                ? new PooledByteBufAllocator(direct, 1, 1, 8 << 10, 9, 256, 64, false)
                : new PooledByteBufAllocator(direct, 1, 1, 8 << 10, 8, 0, 0, false);
    }

    /** To be called before the channel reads or writes. */
    public static void replaceDefault(Channel channel) {
        channel.config().setAllocator(ALLOCATOR);
    }

    /** To be called for each TLS handler before it reads. Returns the handler. */
    public static SslHandler receiveOnHeap(SslHandler handler) {
        handler.setCumulator(ChannelBuffers::joinOnHeap);
        return handler;
    }

    /**
     * Joins an incomplete record and the next read, on the heap. By default, each connection would keep direct memory
     * meanwhile: the buffers of up to 16 reads, with records that it has already decrypted.
     */
    private static ByteBuf joinOnHeap(ByteBufAllocator allocator, ByteBuf kept, ByteBuf read) {
        try {
            ByteBuf joined = allocator.heapBuffer(kept.readableBytes() + read.readableBytes());
            joined.writeBytes(kept).writeBytes(read);
            kept.release();
            return joined;
        } finally {
            read.release();
        }
    }
}
