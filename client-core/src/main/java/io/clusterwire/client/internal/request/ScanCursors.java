package io.clusterwire.client.internal.request;

import org.jspecify.annotations.Nullable;

/**
 * Parses and prints the cursors of scans. Within a pass only the position changes, so the rest of the last cursor is
 * remembered with its text: its two sets of slots take more memory than a page of a hundred keys.
 */
final class ScanCursors {
    /** The last cursor that was printed, with an empty position. */
    private @Nullable ScanCursor pass;

    private String passText = "";

    /** {@return the cursor of a text; null if no step has returned it} */
    @Nullable
    ScanCursor parse(String text) {
        int digits = text.length() - passText.length();
        return pass != null
                        && digits > 0
                        && text.endsWith(passText)
                        && text.chars().limit(digits).allMatch(digit -> digit >= '0' && digit <= '9')
                ? pass.at(text.substring(0, digits))
                : ScanCursor.parse(text);
    }

    String text(ScanCursor cursor) {
        if (cursor.pending().isEmpty()) {
            return cursor.text();
        }
        ScanCursor rest = cursor.at("");
        if (!rest.equals(pass)) {
            passText = rest.text();
            pass = rest;
        }
        return cursor.position() + passText;
    }
}
