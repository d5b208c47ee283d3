package io.clusterwire.netty.node;

/** A pattern of PSUBSCRIBE, KEYS and SCAN: {@code *}, {@code ?}, {@code [a-z]}, {@code [^a]} and {@code \} before a plain character. Immutable. */
public final class Glob {
    private static final int NO_MATCH = -1;

    private final byte[] pattern;

    /**
     * Creates a pattern.
     *
     * @param pattern the pattern; not to be changed
     */
    public Glob(byte[] pattern) {
        this.pattern = pattern;
    }

    /**
     * {@return whether the whole text matches}
     *
     * @param text the text
     */
    public boolean matches(byte[] text) {
        // Returns only to the last star, because earlier ones cannot help: the work is at most pattern times text.
        int p = 0;
        int t = 0;
        int star = -1;
        int starText = 0;
        while (t < text.length) {
            int next = p < pattern.length && pattern[p] != '*' ? match(p, text[t] & 0xff) : NO_MATCH;
            if (next != NO_MATCH) {
                p = next;
                t++;
            } else if (p < pattern.length && pattern[p] == '*') {
                star = ++p;
                starText = t;
            } else if (star >= 0) {
                p = star;
                t = ++starText;
            } else {
                return false;
            }
        }
        while (p < pattern.length && pattern[p] == '*') {
            p++;
        }
        return p == pattern.length;
    }

    /** The position after the element at {@code p} if that matches a character, or {@link #NO_MATCH}. */
    private int match(int p, int c) {
        if (pattern[p] == '[') {
            return matchClass(p + 1, c);
        }
        boolean escaped = pattern[p] == '\\' && p + 1 < pattern.length;
        int plain = escaped ? p + 1 : p;
        return at(plain) == c || (!escaped && pattern[p] == '?') ? plain + 1 : NO_MATCH;
    }

    private int matchClass(int first, int c) {
        boolean not = first < pattern.length && pattern[first] == '^';
        boolean found = false;
        int p = not ? first + 1 : first;
        while (p < pattern.length && pattern[p] != ']') {
            if (pattern[p] == '\\' && p + 1 < pattern.length) {
                found |= at(p + 1) == c;
                p += 2;
            } else if (p + 2 < pattern.length && pattern[p + 1] == '-') {
                found |= Math.min(at(p), at(p + 2)) <= c && c <= Math.max(at(p), at(p + 2));
                p += 3;
            } else {
                found |= at(p++) == c;
            }
        }
        return found == not ? NO_MATCH : Math.min(pattern.length, p + 1);
    }

    private int at(int p) {
        return pattern[p] & 0xff;
    }
}
