package io.clusterwire.resp.internal;

import java.io.IOException;
import java.io.OutputStream;

/** Encodes one command into an array of its size, so that a stream gets it in one call. */
public final class CommandBytes {
    private CommandBytes() {}

    public static void writeAndFlush(OutputStream out, byte[][] words) throws IOException {
        if (words.length == 0) {
            throw new IllegalArgumentException("arguments: 0 (expected: 1 or more, the name included)");
        }
        long size = headerSize(words.length);
        for (byte[] word : words) {
            size += headerSize(word.length) + word.length + 2;
        }
        // IntegerPrinter writes eight bytes at once, also at the end.
        byte[] bytes = new byte[Math.toIntExact(size + Long.BYTES)];
        int at = IntegerPrinter.header('*', words.length, bytes, 0);
        for (byte[] word : words) {
            at = IntegerPrinter.header('$', word.length, bytes, at);
            at = IntegerPrinter.payload(word, word.length, bytes, at);
        }
        out.write(bytes, 0, at);
        out.flush();
    }

    private static long headerSize(int number) {
        return 1L + IntegerPrinter.printedLength(number) + 2;
    }
}
