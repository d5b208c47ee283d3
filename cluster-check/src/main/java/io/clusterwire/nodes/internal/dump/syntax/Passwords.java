package io.clusterwire.nodes.internal.dump.syntax;

import io.clusterwire.nodes.internal.dump.notation.TextBlock;
import io.clusterwire.slot.internal.Escaped;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps passwords out of the text that problems, troubles and names quote. */
public final class Passwords {
    private static final int LONGEST = 500;
    private static final Pattern BEFORE = Pattern.compile(
            "(?:^|\\s)(?:-a|--pass|AUTH2?) |(?i:requirepass|masterauth|primaryauth)\\W|(?i:_auth|password)\"? ?[=:]|://(?=[^\\s@]*+@)");

    private Passwords() {}

    /** The beginning of a text, up to where a password may start. */
    public static String cut(String text) {
        String head = text.length() > LONGEST ? text.substring(0, LONGEST) : text;
        Matcher before = BEFORE.matcher(head);
        return before.find() ? head.substring(0, before.end()) + "..." : head;
    }

    /** The same as the detail of a problem; the text has one character for each byte. */
    public static String quote(String text) {
        byte[] bytes = TextBlock.bytes(cut(text));
        return Escaped.of(bytes, 0, bytes.length);
    }
}
