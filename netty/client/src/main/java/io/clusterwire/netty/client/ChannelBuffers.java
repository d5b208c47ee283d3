package io.clusterwire.netty.client;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.util.internal.PlatformDependent;

/**
 * The allocator that the clients of a JVM use in place of Netty's default. With up to 512 MB of heap, the default of
 * Netty 4.2 pools no buffer above 16 KiB, and each release of such a buffer waits for all threads of the JVM. With
 * more heap, it takes megabytes for each event loop, however little direct memory there is.
 *
 * <p>Use this class only on an event loop. Its initialization leaves a thread-local map of Netty in the thread, so
 * another thread would keep the class loader of a redeployed application.
 */
final class ChannelBuffers {
    private static final ByteBufAllocator ALLOCATOR = keepsDefault() ? ByteBufAllocator.DEFAULT : newPool();

    private ChannelBuffers() {}

    private static boolean keepsDefault() {
        return Math.min(Runtime.getRuntime().maxMemory(), PlatformDependent.maxDirectMemory()) > 512 << 20
                || System.getProperty("io.netty.allocator.type") != null
                || ByteBufAllocator.DEFAULT instanceof PooledByteBufAllocator;
    }

    /** One arena with chunks of 1 MiB, and no thread caches. Netty's own pool keeps 4 MiB in each of its arenas. */
    private static ByteBufAllocator newPool() {
        return new PooledByteBufAllocator(PooledByteBufAllocator.defaultPreferDirect(), 1, 1, 8 << 10, 7, 0, 0, false);
    }

    /** Leaves an allocator that the channel's factory has set. */
    static void replaceDefault(Channel channel) {
        if (channel.alloc().equals(ByteBufAllocator.DEFAULT)) {
            channel.config().setAllocator(ALLOCATOR);
        }
    }
}
