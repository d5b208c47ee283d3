package io.clusterwire.bus;

import io.clusterwire.slot.internal.Escaped;
import io.clusterwire.slot.internal.Utf8;

/**
 * The texts that a frame may contain. Servers save them in nodes.conf unchecked, and then cannot start from that file.
 * Source: Valkey 9.1 and Redis 8.8, started with each character in each field.
 */
final class ConfText {
    /** What no text may contain, besides blanks and control characters. */
    private static final String SYNTAX = "\"',=";
    /** What the value of a field after the hostname may not contain. */
    private static final String NOT_IN_FIELD = SYNTAX + "!#$%&()*+;<>?@[]^{|}~";
    /** Redis, whose only such text is the human name, refuses more characters than Valkey. */
    private static final String NOT_IN_NAME = NOT_IN_FIELD + ":\\\u007f";

    private ConfText() {}

    /** {@return true for a usual address, which is valid and ASCII} Each gossip entry has one, so no branch. */
    static boolean isUsualAddress(CharSequence text) {
        int bits = 0;
        for (int i = 0, length = text.length(); i < length; i++) {
            char c = text.charAt(i);
            bits |= c | (c - '-') | ((c ^ '=') - 1); // negative for = and for everything before the hyphen
        }
        return bits >>> 7 == 0;
    }

    /** {@return the length of an IP or hostname in UTF-8} Throws {@link IllegalArgumentException} if it is invalid. */
    static long addressLength(String field, CharSequence text) {
        return length(field, text, SYNTAX);
    }

    /** Does the same for the text of an extension. */
    static long extensionLength(int type, CharSequence text) {
        return switch (type) {
            case ExtensionType.HUMAN_NODENAME -> length("extension", text, NOT_IN_NAME);
            case ExtensionType.CLIENT_IPV4, ExtensionType.CLIENT_IPV6, ExtensionType.AVAILABILITY_ZONE ->
                length("extension", text, NOT_IN_FIELD);
            default -> isUsualAddress(text) ? text.length() : addressLength("extension", text);
        };
    }

    private static long length(String field, CharSequence text, String refused) {
        boolean isPlain = true;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c < '-' || c > '9') && (c < 'a' || c > 'z') && (c < 'A' || c > 'Z')) {
                isPlain = false;
                if (c <= ' ' || refused.indexOf(c) >= 0) {
                    throw new IllegalArgumentException(field + ": \"" + Escaped.of(text.toString())
                            + "\" (expected: no \"" + Escaped.of(String.valueOf(c))
                            + "\", which servers cannot read from their nodes.conf)");
                }
            }
        }
        return isPlain ? text.length() : Utf8.length(text);
    }
}
