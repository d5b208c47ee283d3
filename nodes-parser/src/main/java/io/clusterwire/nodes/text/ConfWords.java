package io.clusterwire.nodes.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.nodes.internal.QuotedText;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The words of a nodes.conf line. Servers split it like a line of their configuration: at any blanks, and a word may be in quotes.
 *
 * <pre>
 * word = '"' *( char / "\n" / "\r" / "\t" / "\b" / "\a" / "\xHH" / "\" char ) '"'
 *      / "'" *( char / "\'" ) "'"
 *      / 1*( char other than blanks )
 * </pre>
 */
final class ConfWords {
    private final byte[] in;
    private final int end;
    private final List<byte[]> words = new ArrayList<>();
    private final boolean quotes;
    private int at;

    private ConfWords(byte[] in, int from, int to, boolean quotes) {
        this.quotes = quotes;
        this.in = in;
        this.at = from;
        this.end = to;
    }

    /** {@code in[from..to)} with its words unquoted and one space between them; lines without tabs and quotes are left as they are. */
    static byte[] plain(byte[] in, int from, int to) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(to - from);
        for (int start = from; start < to; ) {
            int newline = start;
            while (newline < to && in[newline] != '\n') {
                newline++;
            }
            int stop = newline > start && in[newline - 1] == '\r' ? newline - 1 : newline;
            List<byte[]> words = isPlain(in, start, stop) ? null : of(in, start, stop);
            if (words == null) {
                out.write(in, start, stop - start);
            } else {
                for (int i = 0; i < words.size(); i++) {
                    out.writeBytes(i == 0 ? new byte[0] : new byte[] {' '});
                    out.writeBytes(words.get(i));
                }
            }
            out.write(in, stop, Math.min(newline + 1, to) - stop);
            start = newline + 1;
        }
        return out.toByteArray();
    }

    /** Whether the line has neither tabs nor quotes, so that its words have single spaces between them. */
    static boolean isPlain(byte[] in, int from, int to) {
        for (int i = from; i < to; i++) {
            if (in[i] == '\t' || in[i] == '"' || in[i] == '\'') {
                return false;
            }
        }
        return true;
    }

    /**
     * The words of a line. If a quote is not closed or not followed by a blank, or a word holds a blank, the server refuses the line: then quotes are read as
     * ordinary characters.
     */
    private static List<byte[]> of(byte[] in, int from, int to) {
        ConfWords line = new ConfWords(in, from, to, true);
        return line.split() ? line.words : splitAtBlanks(in, from, to);
    }

    private static List<byte[]> splitAtBlanks(byte[] in, int from, int to) {
        ConfWords line = new ConfWords(in, from, to, false);
        line.split();
        return line.words;
    }

    private boolean split() {
        while (skipBlanks()) {
            byte[] word = word();
            if (word == null) {
                return false;
            }
            words.add(word);
        }
        return true;
    }

    private boolean skipBlanks() {
        while (at < end && isBlank(in[at])) {
            at++;
        }
        return at < end;
    }

    private byte @Nullable [] word() {
        byte quote = quotes && (in[at] == '"' || in[at] == '\'') ? in[at] : 0;
        int from = at;
        if (quote == 0) {
            while (at < end && !isBlank(in[at])) {
                at++;
            }
            return Arrays.copyOfRange(in, from, at);
        }
        at++;
        while (at < end && in[at] != quote) {
            boolean escaped = in[at] == '\\' && (quote == '"' || (at + 1 < end && in[at + 1] == quote));
            at += escaped ? 2 : 1;
        }
        if (at >= end || (at + 1 < end && !isBlank(in[at + 1]))) {
            return null;
        }
        at++;
        byte[] word = quote == '"' ? QuotedText.unquote(in, from, at) : single(from + 1, at - 1);
        for (byte b : word) {
            if (isBlank(b)) {
                return null;
            }
        }
        return word;
    }

    /** Between single quotes a backslash escapes only a single quote. */
    private byte[] single(int from, int to) {
        return new String(in, from, to - from, ISO_8859_1).replace("\\'", "'").getBytes(ISO_8859_1);
    }

    static boolean isBlank(byte b) {
        return b == ' ' || (b >= '\t' && b <= '\r');
    }
}
