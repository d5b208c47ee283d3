package io.clusterwire.resp.internal;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes long arrays in pieces. A channel, and so its stream, copies all the bytes of a write into direct memory, which
 * the thread then keeps. After a partial write, it copies the whole rest again.
 */
public final class StreamWrites {
    /** The most bytes of one write. A {@code Socket} cuts its writes to this length, so it gets no more system calls. */
    public static final int LONGEST = 128 << 10;

    private StreamWrites() {}

    public static void write(OutputStream out, byte[] bytes, int from, int length) throws IOException {
        for (int left = length; left > 0; left -= LONGEST) {
            out.write(bytes, from + (length - left), Math.min(left, LONGEST));
        }
    }
}
