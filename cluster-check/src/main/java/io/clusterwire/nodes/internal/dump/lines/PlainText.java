package io.clusterwire.nodes.internal.dump.lines;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.nodes.internal.QuotedText;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/**
 * A line as plain text: without byte order mark, terminal colours, non-breaking and invisible spaces.
 *
 * <p>Lines that contain written-out line ends ({@code \n}), as in JSON logs and quoted replies, are unescaped. Their line ends become {@link
 * #SOFT_LINE_END}, so that lines are still counted as in the input.
 */
public final class PlainText {
    /** A line end that was written out. */
    static final byte SOFT_LINE_END = 0x0b;

    private static final byte ESCAPE = 0x1b;

    private final byte[] in;
    private final ByteArrayOutputStream out;
    private int at;

    private PlainText(byte[] in) {
        this.in = in;
        this.out = new ByteArrayOutputStream(in.length);
    }

    /** The plain text of a line; the line itself if there is nothing to change. */
    static byte[] of(byte[] text) {
        return isPlain(text) ? text : new PlainText(text).rewrite();
    }

    private static boolean isPlain(byte[] text) {
        for (int i = 0; i < text.length; i++) {
            byte b = text[i];
            if (b == ESCAPE || b == SOFT_LINE_END || b == '\\' || (b < 0 && invisible(text, i) > 0)) {
                return false;
            }
        }
        return true;
    }

    private byte[] rewrite() {
        boolean written = false;
        for (int i = 1; i < in.length; i++) {
            written |= in[i - 1] == '\\' && in[i] == 'n';
        }
        while (at < in.length) {
            next(written);
        }
        return out.toByteArray();
    }

    /** Copies, changes or skips what is at {@link #at}. */
    private void next(boolean written) {
        byte b = in[at];
        int invisible = invisible(in, at);
        if (invisible > 0) {
            // The only one of two bytes is the non-breaking space.
            if (invisible == 2) {
                out.write(' ');
            } else if (isBoxDrawing(in, at)) {
                out.write('|');
            }
            at += invisible;
        } else if (b == ESCAPE) {
            skipControlSequence();
        } else if (b == '\\' && written) {
            unescape();
        } else {
            out.write(b == SOFT_LINE_END ? ' ' : b);
            at++;
        }
    }

    /** The length of a non-breaking space (U+00A0), a zero-width character (U+200B..U+200F), a box drawing character or a byte order mark (U+FEFF); 0 for others. */
    private static int invisible(byte[] text, int i) {
        if (text[i] >= 0 || i + 1 >= text.length) {
            return 0;
        }
        if (text[i] == (byte) 0xc2) {
            return text[i + 1] == (byte) 0xa0 ? 2 : 0;
        }
        if (i + 2 >= text.length) {
            return 0;
        }
        int last = text[i + 2] & 0xff;
        boolean zeroWidth = text[i] == (byte) 0xe2 && text[i + 1] == (byte) 0x80 && last >= 0x8b && last <= 0x8f;
        boolean mark = text[i] == (byte) 0xef && text[i + 1] == (byte) 0xbb && last == 0xbf;
        return zeroWidth || mark || isBoxDrawing(text, i) ? 3 : 0;
    }

    /** Whether a line of a terminal window or table is at an index: U+2500..U+257F. */
    private static boolean isBoxDrawing(byte[] text, int i) {
        return text[i] == (byte) 0xe2 && (text[i + 1] == (byte) 0x94 || text[i + 1] == (byte) 0x95);
    }

    /** Skips {@code ESC [ … letter}, and of any other sequence the escape character. */
    private void skipControlSequence() {
        at++;
        if (at < in.length && in[at] == '[') {
            at++;
            while (at < in.length && in[at] >= ' ' && in[at] < '@') {
                at++;
            }
            at = Math.min(in.length, at + 1);
        }
    }

    /** Unescapes a character, however often it was escaped: a log in JSON within a log in JSON has {@code \\n}. */
    private void unescape() {
        while (at < in.length && in[at] == '\\') {
            at++;
        }
        if (at == in.length) {
            return;
        }
        byte letter = in[at++];
        int digits = letter == 'u' ? 4 : letter == 'x' ? 2 : 0;
        int code = digits == 0 ? -1 : QuotedText.hex(in, at, digits);
        if (code >= 0) {
            at += digits;
            byte[] character = digits == 2
                    ? new byte[] {(byte) code}
                    : Character.toString(code).getBytes(UTF_8);
            boolean colour = code == ESCAPE;
            if (colour) {
                at--;
                skipControlSequence();
            } else if (code == '\n') {
                out.write(SOFT_LINE_END);
            } else if (code != '\r') {
                out.writeBytes(character);
            }
        } else if (letter == 'n') {
            out.write(SOFT_LINE_END);
        } else if (letter == 't') {
            out.write('\t');
        } else if (letter != 'r') {
            out.write(letter);
        }
    }

    /** Whether a text has the byte order mark of UTF-8, with which no server reads a nodes.conf. */
    public static boolean hasMark(byte[] text) {
        return text.length >= 3 && Arrays.equals(text, 0, 3, new byte[] {(byte) 0xef, (byte) 0xbb, (byte) 0xbf}, 0, 3);
    }
}
