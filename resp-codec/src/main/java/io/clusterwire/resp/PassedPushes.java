package io.clusterwire.resp;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The pushes that a {@link ReplyStream} without a listener has passed. A program that takes none needs bounded memory,
 * and one that takes them learns of a loss.
 */
final class PassedPushes {
    /** The memory beyond which no further push is kept, in bytes. */
    private static final int LIMIT = 1 << 20;

    private static final long LOST = -1;

    private final Queue<RespValue> pushes = new ArrayDeque<>();

    /** About the memory of the pushes, or {@link #LOST}. */
    private long bytes;

    /** {@return whether there is neither a push nor a loss to report} */
    boolean isEmpty() {
        return bytes == 0;
    }

    void add(RespValue push) {
        if (bytes == LOST || bytes > LIMIT) {
            bytes = LOST;
            pushes.clear();
        } else {
            bytes += memoryOf(push);
            pushes.add(push);
        }
    }

    RespValue take() throws IOException {
        if (bytes == LOST) {
            throw new IOException(
                    "Pushes are lost, because too many have arrived before a reply. Give the ReplyStream a listener.");
        }
        RespValue push = pushes.remove();
        bytes -= memoryOf(push);
        return push;
    }

    private static long memoryOf(RespValue push) {
        long sum = 0;
        for (ValueWalk walk = new ValueWalk(push); walk.next(); ) {
            sum += 32L + (walk.value() instanceof RespText text ? text.length() : 0);
        }
        return sum;
    }
}
