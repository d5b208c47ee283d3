package io.clusterwire.resp;

import io.clusterwire.resp.internal.BufferCopy;
import io.clusterwire.resp.internal.Words;
import io.netty.buffer.ByteBuf;

/**
 * Copies the arguments of a request. From direct memory, one loop over whole words fetches several of them.
 * That spares each its NIO view or its last single bytes ({@code ReadRequestTrafficBenchmark}).
 */
final class ArgumentCopier {
    /** For a longer argument that has not been fetched, a view of its own is faster. */
    private static final int LONGEST = 256;

    /** The most bytes that are fetched at once. */
    private static final int WINDOW = 512;

    /** It grows with the requests, so that a reader of short ones stays small. */
    private byte[] window = {};

    /** {@return copies of the arguments of the reader's last request, which are in {@code source}} */
    byte[][] copy(RespRequestReader request, ByteBuf source) {
        byte[][] copies = new byte[request.argumentCount()][];
        // In a composite buffer, each word would cost a search for its component.
        if (!BufferCopy.UNSAFE && Words.array(source) == null && source.isDirect() && source.isContiguous()) {
            copyByWords(request, source, copies);
        } else {
            for (int i = 0; i < copies.length; i++) {
                copies[i] = BufferCopy.copyOf(source, request.argumentIndex(i), request.argumentLength(i));
            }
        }
        return copies;
    }

    private void copyByWords(RespRequestReader request, ByteBuf source, byte[][] copies) {
        int last = copies.length - 1;
        int limit = last < 0 ? 0 : request.argumentIndex(last) + request.argumentLength(last);
        BufferCopy.checkReadable(source, 0, limit);
        // The range of the source that is in the window.
        int start = 0;
        int end = -1;
        for (int i = 0; i <= last; i++) {
            int index = request.argumentIndex(i);
            int length = request.argumentLength(i);
            if (index + length > end) {
                if (length > LONGEST) {
                    copies[i] = BufferCopy.copyOf(source, index, length);
                    continue;
                }
                start = index;
                end = index + fetch(source, index, limit - index);
            }
            byte[] own = new byte[length];
            System.arraycopy(window, index - start, own, 0, length);
            copies[i] = own;
        }
    }

    /** Copies the wanted bytes into the window, or as many as it may have, and returns the number of its bytes. */
    private int fetch(ByteBuf source, int index, int wanted) {
        int count = Math.min(Words.inBlocks(Math.min(WINDOW, wanted)), source.capacity() - index);
        if (window.length < count) {
            window = new byte[count];
        }
        BufferCopy.get(source, index, window, 0, count);
        return count;
    }
}
