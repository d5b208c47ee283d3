package io.clusterwire.resp.internal;

/**
 * Reads text without a virtual call if it is a {@code String}. A call through {@code CharSequence} becomes virtual for
 * strings too, once it has met three classes (CompareTextKeys).
 */
public final class Chars {
    private Chars() {}

    public static int length(CharSequence text) {
        return text instanceof String string ? string.length() : text.length();
    }

    public static char at(CharSequence text, int index) {
        return text instanceof String string ? string.charAt(index) : text.charAt(index);
    }
}
