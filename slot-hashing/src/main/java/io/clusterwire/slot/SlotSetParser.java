package io.clusterwire.slot;

import io.clusterwire.slot.internal.Escaped;

/**
 * Parses the text form of a slot set.
 *
 * <pre>
 * set       = *separator [ item *( 1*separator item ) *separator ]
 * item      = slot / slot "-" slot          ; the second not below the first
 * slot      = 1*DIGIT                       ; 0..16383
 * separator = " " / ","
 * </pre>
 */
final class SlotSetParser {
    private static final String SLOT = "a slot, 0..16383";

    private final CharSequence text;
    private int at;

    SlotSetParser(CharSequence text) {
        this.text = text;
    }

    SlotSet parse() {
        SlotSet.Builder slots = SlotSet.builder();
        while (skipSeparators()) {
            int first = slot();
            int last = first;
            if (next() == '-') {
                int start = ++at;
                last = slot();
                if (last < first) {
                    throw malformed(start, "a slot not below " + first);
                }
            }
            if (next() >= 0 && !isSeparator(next())) {
                throw malformed(at, "a digit, a hyphen, a space or a comma");
            }
            slots.addRange(first, last);
        }
        return slots.build();
    }

    private int slot() {
        int start = at;
        int slot = 0;
        while (next() >= '0' && next() <= '9') {
            slot = slot * 10 + next() - '0';
            if (slot >= SlotHash.SLOT_COUNT) {
                throw malformed(start, SLOT);
            }
            at++;
        }
        if (at == start) {
            throw malformed(start, SLOT);
        }
        return slot;
    }

    /** Returns whether anything follows the separators. */
    private boolean skipSeparators() {
        while (isSeparator(next())) {
            at++;
        }
        return next() >= 0;
    }

    /** Returns the next character, or -1 at the end. */
    private int next() {
        return at < text.length() ? text.charAt(at) : -1;
    }

    private static boolean isSeparator(int c) {
        return c == ' ' || c == ',';
    }

    private IllegalArgumentException malformed(int index, String expected) {
        String rest = text.subSequence(index, text.length()).toString();
        String found = rest.isEmpty() ? "the end" : '"' + Escaped.of(rest) + '"';
        return new IllegalArgumentException(
                "slot set: " + found + " (expected: " + expected + ") at character " + index);
    }
}
