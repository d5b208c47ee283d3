package io.clusterwire.resp.internal;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;

/**
 * Encodes text as UTF-8 in chunks, without allocating. The bytes are those of {@code String.getBytes}, which decide the
 * slot of a key: an unpaired surrogate becomes {@code ?}.
 *
 * <p>The JDK's vectorized routines copy the characters and encode them as long as they are ASCII. The rest is encoded
 * here, because the JDK's UTF-8 encoder is not vectorized for it, and takes a third longer than this loop.
 * WriteTrafficBenchmark measures both parts, as the kinds {@code ascii} and {@code chinese}.
 */
final class TextEncoder {
    /** Characters in the longest chunk. */
    static final int MAX_CHUNK = 4096;

    /** For fewer characters, a loop is faster than the JDK's encoder (WriteTrafficBenchmark, kind get). */
    static final int SHORT_TEXT = 32;

    /** The bytes of the last chunk. */
    final byte[] bytes;

    private final char[] chars;
    private final CharBuffer in;
    private final ByteBuffer out;
    private final CharsetEncoder ascii = StandardCharsets.US_ASCII.newEncoder();

    /** Creates an encoder for chunks of so many characters, 2 or more. */
    TextEncoder(int chunk) {
        chars = new char[chunk];
        bytes = new byte[3 * chunk + Long.BYTES];
        in = CharBuffer.wrap(chars);
        out = ByteBuffer.wrap(bytes);
    }

    int chunk() {
        return chars.length;
    }

    /** {@return the end of the chunk that starts at an index} It does not divide a surrogate pair. */
    int chunkEnd(CharSequence text, int from) {
        int length = Chars.length(text);
        if (length - from <= chars.length) {
            return length;
        }
        int end = from + chars.length;
        return Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end;
    }

    /** Encodes a chunk into {@link #bytes}, and returns their number. */
    int encode(CharSequence text, int from, int end) {
        text.getChars(from, end, chars, 0);
        int count = end - from;
        if (count < SHORT_TEXT) {
            return encodeRest(chars, 0, count, bytes);
        }
        // The encoder stops before the first character that is not ASCII. It gets whole blocks, so that its branches
        // are predictable (WriteTrafficBenchmark, kind ascii). Its output for the characters after count is ignored.
        ascii.encode(in.clear().limit(Math.min(chars.length, Words.inBlocks(count))), out.clear(), false);
        int done = out.position();
        return done >= count ? count : encodeRest(chars, done, count, bytes);
    }

    private static int encodeRest(char[] chars, int from, int end, byte[] bytes) {
        int at = from;
        for (int i = from; i < end; i++) {
            int c = chars[i];
            if (c < 0x80) {
                bytes[at++] = (byte) c;
            } else if (c < 0x800) {
                bytes[at] = (byte) (0xc0 | c >>> 6);
                bytes[at + 1] = (byte) (0x80 | (c & 0x3f));
                at += 2;
            } else if ((c & 0xf800) != Character.MIN_SURROGATE) {
                Words.set(bytes, at, 0x8080e0 | c >>> 12 | (c << 2 & 0x3f00) | (c & 0x3f) << 16);
                at += 3;
            } else if (i + 1 < end && Character.isSurrogatePair(chars[i], chars[i + 1])) {
                int point = Character.toCodePoint(chars[i], chars[i + 1]);
                bytes[at] = (byte) (0xf0 | point >>> 18);
                bytes[at + 1] = (byte) (0x80 | (point >>> 12 & 0x3f));
                bytes[at + 2] = (byte) (0x80 | (point >>> 6 & 0x3f));
                bytes[at + 3] = (byte) (0x80 | (point & 0x3f));
                at += 4;
            } else if (i == from || !Character.isSurrogatePair(chars[i - 1], chars[i])) {
                // The second half of a pair was written with the first, so this surrogate is unpaired.
                bytes[at++] = '?';
            }
        }
        return at;
    }
}
