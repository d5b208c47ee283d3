package io.clusterwire.cli.console;

import io.clusterwire.slot.internal.Words;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Escaped text: bytes between double quotes, {@code \\ \" \xHH} inside them, other bytes 0x20..0x7e as themselves.
 */
public final class EscapedText {
    private static final char[] HEX = "0123456789abcdef".toCharArray();

    /** An escaped backslash, or the escaped UTF-8 bytes of one character outside ASCII. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\\\\\|\\\\x[c-f][0-9a-f](?:\\\\x[89ab][0-9a-f]){1,3}");

    private static final Pattern PRINTABLE = Pattern.compile("[^\\p{C}\\p{Z}\\\\\\ufffd]");

    private EscapedText() {}

    /** Returns a message in which the escaped UTF-8 of each printable character is that character again. */
    public static String readable(String message) {
        return ESCAPE.matcher(message).replaceAll(found -> {
            String character = new String(parse('"' + found.group() + '"'), StandardCharsets.UTF_8);
            return PRINTABLE.matcher(character).matches() ? character : "$0";
        });
    }

    /** {@code bytes} as escaped text, quotes included. */
    public static String quote(byte[] bytes) {
        StringBuilder text = new StringBuilder(bytes.length + 2).append('"');
        for (byte b : bytes) {
            if (b == '"' || b == '\\') {
                text.append('\\').append((char) b);
            } else if (b >= 0x20 && b < 0x7f) {
                text.append((char) b);
            } else {
                text.append("\\x").append(HEX[(b >> 4) & 15]).append(HEX[b & 15]);
            }
        }
        return text.append('"').toString();
    }

    /** Returns {@code bytes} unchanged if they are readable (see {@link #isPlain}), otherwise as escaped text. */
    public static String show(byte[] bytes) {
        if (isPlainAscii(bytes, 0, bytes.length)) {
            return new String(bytes, StandardCharsets.US_ASCII);
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return isPlain(text) ? text : quote(bytes);
        } catch (CharacterCodingException e) {
            return quote(bytes);
        }
    }

    /** Whether {@code bytes[from..to)} are ASCII that {@link #show} leaves unchanged. */
    public static boolean isPlainAscii(byte[] bytes, int from, int to) {
        int at = from;
        long others;
        while ((others = Words.outside(Words.getPadded(bytes, at), ' ', '~')) == 0 && at < to) {
            at += Long.BYTES;
        }
        if (at + (Long.numberOfTrailingZeros(others) >>> 3) < to) {
            return false;
        }
        return from == to || bytes[from] != '"';
    }

    /** Returns {@code text} unchanged if it is readable, otherwise as escaped text. */
    public static String show(String text) {
        return show(text.getBytes(StandardCharsets.UTF_8));
    }

    /** {@code text} with its control and invisible characters written as {@code \\xHH} of their UTF-8, so that a terminal does not obey them. */
    public static String harmless(String text) {
        return harmless(text, "");
    }

    /** As {@link #harmless(String)}, but control characters that are in {@code kept} stay. */
    public static String harmless(String text, String kept) {
        StringBuilder shown = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((isControl(c) || isInvisible(c)) && kept.indexOf(c) < 0) {
                String quoted = quote(String.valueOf(c).getBytes(StandardCharsets.UTF_8));
                shown.append(quoted, 1, quoted.length() - 1);
            } else {
                shown.append(c);
            }
        }
        return shown.toString();
    }

    /**
     * Returns the bytes of escaped text.
     *
     * @throws CliException if the text is malformed; the message has the position and what was expected
     */
    public static byte[] parse(String text) {
        int end = text.length() - 1;
        if (end < 1 || text.charAt(0) != '"' || text.charAt(end) != '"') {
            throw malformed(text, 0, "a text between double quotes");
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(end);
        for (int i = 1; i < end; i++) {
            char c = text.charAt(i);
            if (c == '\\') {
                i = unescape(text, i, end, bytes);
            } else if (c < 0x20 || c > 0x7e) {
                throw malformed(text, i, "bytes outside 0x20..0x7e written as \\xHH");
            } else if (c == '"') {
                throw malformed(text, i, "a double quote inside written as \\\"");
            } else {
                bytes.write(c);
            }
        }
        return bytes.toByteArray();
    }

    /** Reads the escape at {@code at} and returns the index of its last character. */
    private static int unescape(String text, int at, int end, ByteArrayOutputStream bytes) {
        char kind = at + 1 < end ? text.charAt(at + 1) : 0;
        if (kind == '\\' || kind == '"') {
            bytes.write(kind);
            return at + 1;
        }
        int high = kind == 'x' && at + 3 < end ? hexDigit(text.charAt(at + 2)) : -1;
        int low = high >= 0 ? hexDigit(text.charAt(at + 3)) : -1;
        if (low < 0) {
            throw malformed(text, at, "one of \\\\ \\\" \\xHH");
        }
        bytes.write(high << 4 | low);
        return at + 3;
    }

    /** Returns the value of an ASCII hex digit, or -1 for any other character, digits of other scripts included. */
    private static int hexDigit(char c) {
        return c < 0x80 ? Character.digit(c, 16) : -1;
    }

    private static CliException malformed(String text, int at, String expected) {
        String shown = text.length() > 64 ? text.substring(0, 64) + "..." : text;
        return CliException.unreadable("escaped text, character " + (at + 1) + ": expected " + expected + ", found "
                + quote(shown.getBytes(StandardCharsets.UTF_8)));
    }

    /** Whether the text has no C0, DEL or C1 control and does not start with a double quote, which marks escaped text. */
    private static boolean isPlain(String text) {
        if (text.startsWith("\"")) {
            return false;
        }
        return text.chars().noneMatch(EscapedText::isControl);
    }

    /** Whether a character is invisible and changes the order in which others are shown, or joins or hides them. */
    public static boolean isInvisible(int c) {
        return c == 0x061c
                || (c >= 0x200b && c <= 0x200f)
                || (c >= 0x202a && c <= 0x202e)
                || (c >= 0x2060 && c <= 0x206f)
                || c == 0xfeff;
    }

    private static boolean isControl(int c) {
        return c < 0x20 || (c >= 0x7f && c <= 0x9f);
    }
}
