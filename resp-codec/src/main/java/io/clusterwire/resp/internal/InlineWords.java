package io.clusterwire.resp.internal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** Splits an inline request into words and removes their quotes, as {@code sdssplitargs} of the servers does. */
public final class InlineWords {
    private static final int KEPT_CAPACITY = 64 << 10;

    private ByteBuf words = Unpooled.buffer(0);
    private ByteBuf line = Unpooled.EMPTY_BUFFER;
    private int at;
    private int end;
    private int index;
    private boolean hasQuotes;
    private boolean balanced;

    private boolean joinsParts = true;

    /** Sets whether a word continues after a closing quote, as in Valkey since 9.0. */
    public void joinParts(boolean join) {
        joinsParts = join;
    }

    /** Starts with the line between {@code from} and {@code to}. */
    public void start(ByteBuf in, int from, int to) {
        line = in;
        at = from;
        end = to;
        words.clear();
        hasQuotes = in.indexOf(from, to, (byte) '"') >= 0 || in.indexOf(from, to, (byte) '\'') >= 0;
        balanced = true;
    }

    /** Forgets the buffer of the line, which belongs to the caller. */
    public void finish() {
        line = Unpooled.EMPTY_BUFFER;
    }

    /** Frees the words if their line was long. Returns whether it was. */
    public boolean trim() {
        boolean isLarge = words.capacity() > KEPT_CAPACITY;
        if (isLarge) {
            words = Unpooled.buffer(0);
        }
        return isLarge;
    }

    /** {@return whether a byte may precede a word: white space of the C library} */
    private static boolean isSpace(byte b) {
        return b == ' ' || (b >= '\t' && b <= '\r');
    }

    /** {@return whether a byte ends a word that is not quoted: white space, but not vertical tab and form feed} */
    private static boolean endsWord(byte b) {
        return b == ' ' || b == '\t' || b == '\r' || b == '\n';
    }

    /** {@return false if a quote has no end, or does not end its word where it must} */
    public boolean isBalanced() {
        return balanced;
    }

    /** {@return whether the words are in {@link #buffer()}} Those of a line without quotes stay in the line. */
    public boolean areCopied() {
        return hasQuotes;
    }

    /** {@return a buffer with all words of a line with quotes, one after the other} */
    public ByteBuf buffer() {
        return words;
    }

    public int index() {
        return index;
    }

    public int length() {
        return hasQuotes ? words.writerIndex() - index : at - index;
    }

    /** Reads the next word. Returns false after the last one, and after unbalanced quotes. */
    public boolean next() {
        while (at < end && isSpace(line.getByte(at))) {
            at++;
        }
        index = hasQuotes ? words.writerIndex() : at;
        if (at == end) {
            return false;
        }
        while (at < end && !endsWord(line.getByte(at))) {
            byte b = line.getByte(at++);
            if (b == '"' || b == '\'') {
                balanced = b == '"' ? doubleQuoted() : singleQuoted();
                if (!joinsParts || !balanced) {
                    balanced &= at == end || isSpace(line.getByte(at));
                    return balanced;
                }
            } else if (hasQuotes) {
                words.writeByte(b);
            }
        }
        return true;
    }

    private boolean doubleQuoted() {
        while (at < end) {
            byte b = line.getByte(at++);
            if (b == '"') {
                return true;
            }
            words.writeByte(b == '\\' && at < end ? escaped() : b);
        }
        return false;
    }

    private byte escaped() {
        byte kind = line.getByte(at++);
        if (kind == 'x' && end - at >= 2) {
            int high = Character.digit(line.getByte(at), 16);
            int low = Character.digit(line.getByte(at + 1), 16);
            if (high >= 0 && low >= 0) {
                at += 2;
                return (byte) (high << 4 | low);
            }
        }
        return switch (kind) {
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'b' -> '\b';
            case 'a' -> 7;
            default -> kind;
        };
    }

    private boolean singleQuoted() {
        while (at < end) {
            byte b = line.getByte(at++);
            if (b == '\'') {
                return true;
            }
            boolean quote = b == '\\' && at < end && line.getByte(at) == '\'';
            words.writeByte(quote ? line.getByte(at++) : b);
        }
        return false;
    }
}
