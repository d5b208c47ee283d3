package io.clusterwire.cli.slot;

import io.clusterwire.nodes.internal.InputLines;
import io.clusterwire.slot.internal.Words;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;

/**
 * Reads keys from a stream, one per line or each ended by NUL. Keys are bytes and are not decoded, unless the stream is a text that begins with a byte
 * order mark: the mark is dropped, and UTF-16 is converted to UTF-8.
 */
final class KeyLines {
    /** Receives the key in {@code bytes[from..to)}, which is valid only during the call. */
    @FunctionalInterface
    interface Action {
        void accept(byte[] bytes, int from, int to);
    }

    private static final int BUFFER_BYTES = 1 << 16;

    private final InputStream in;
    private final byte end;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int at;
    /** The number of bytes in the buffer; -1 after the end of the stream. */
    private int length;

    private long count;
    private long firstLineWithCr;
    private long firstLineEndingInBlank;

    /** With {@code exact}, a byte order mark is a part of the first key. */
    KeyLines(InputStream source, boolean nul, boolean exact) throws IOException {
        in = exact ? source : InputLines.withoutMark(source);
        end = (byte) (nul ? 0 : '\n');
    }

    /** Passes on each key. The last key needs no line end. A CR belongs to the line end only before LF. */
    void forEach(Action action) throws IOException {
        while (hasMore()) {
            next(action);
        }
    }

    private void next(Action action) throws IOException {
        count++;
        byte[] bytes = buffer;
        int from = at;
        int to = Words.indexOf(buffer, from, length, end);
        if (to < length) {
            at = to;
        } else {
            bytes = acrossReads();
            from = 0;
            to = bytes.length;
        }
        boolean lineEnd = at++ < length && end == '\n';
        int keyEnd = lineEnd && to > from && bytes[to - 1] == '\r' ? to - 1 : to;
        if (end == '\n') {
            noteInvisibleBytes(bytes, from, keyEnd);
        }
        action.accept(bytes, from, keyEnd);
    }

    private void noteInvisibleBytes(byte[] bytes, int from, int to) {
        if (firstLineWithCr == 0 && Words.indexOf(bytes, from, to, '\r') < to) {
            firstLineWithCr = count;
        }
        if (firstLineEndingInBlank == 0 && to > from && (bytes[to - 1] == ' ' || bytes[to - 1] == '\t')) {
            firstLineEndingInBlank = count;
        }
    }

    /** Reads a key that does not end in the buffer. */
    private byte[] acrossReads() throws IOException {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        do {
            int from = at;
            at = Words.indexOf(buffer, from, length, end);
            whole.write(buffer, from, at - from);
        } while (at == length && hasMore());
        return whole.toByteArray();
    }

    private boolean hasMore() throws IOException {
        if (at == length) {
            at = 0;
            length = read();
        }
        return at < length;
    }

    private int read() throws IOException {
        try {
            return in.read(buffer);
        } catch (CharacterCodingException e) {
            throw new IOException(
                    "malformed UTF-16 after a byte order mark (give binary keys with -0 or --escaped)", e);
        }
    }

    /** Returns the number of the first line, from 1, that has a CR outside its line end; 0 if there is none. */
    long firstLineWithCr() {
        return firstLineWithCr;
    }

    /** Returns the number of the first line, from 1, that ends in a space or tab; 0 if there is none. */
    long firstLineEndingInBlank() {
        return firstLineEndingInBlank;
    }

    /** Returns the number of keys read. */
    long count() {
        return count;
    }
}
