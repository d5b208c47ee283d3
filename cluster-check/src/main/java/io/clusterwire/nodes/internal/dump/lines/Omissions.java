package io.clusterwire.nodes.internal.dump.lines;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.internal.dump.syntax.Passwords;
import java.util.Locale;
import java.util.regex.Pattern;

/** Finds signs that a person shortened a listing: an ellipsis, or a word such as "snip". */
public final class Omissions {
    private static final int LONGEST = 200;

    /** Three dots, or U+2026 or U+22EE in UTF-8. */
    private static final String DOTS = "\\. ?\\. ?\\.|\\xe2\\x80\\xa6|\\xe2\\x8b\\xae";

    private static final String WORDS =
            "\\b(?:snip(?:ped|pet)?|omitted|elided|truncated|shortened|abridged|trimmed|excerpt|etc\\.?(?!/)"
                    + "|brevity|(?:lines|slots|entries|rest) (?:removed|skipped|hidden)|only the (?:[a-z0-9]+ )?relevant"
                    + "|left out|cut off|and so on|long list|partial (?:output|list)"
                    + "|(?:[0-9]+|many|and) (?:more|other)(?! [a-z])|(?:more|other|many|similar|remaining|lots of) (?:lines|entries|ranges)"
                    + "|(?:[0-9]+|many) (?:more|other) (?:nodes|slots|masters|primaries|slaves|replicas)"
                    + "|(?:some|part|rest|a few) of (?:the )?(?:[0-9]+ )?(?:lines|output|list|listing|entries|file)"
                    + "|(?:first|last|relevant|some|few) (?:[0-9]+ )?(?:lines|part))\\b";

    /** Dots at the end of a sentence omit nothing. */
    private static final Pattern LINE = Pattern.compile("(?:^[^a-z0-9]{0,8}|\\| )(?:" + DOTS
            + ")|^\\.\\.?$|^[^a-z0-9]+(?:cut|skipped|removed|more)[^a-z0-9]*$|" + WORDS);

    private static final Pattern REMARK = Pattern.compile(DOTS + "|" + WORDS + "|\\b(?:more|many|lots of) slots");

    private Omissions() {}

    /** Whether a line that is no part of a listing stands for lines that are left out, or announces an excerpt. */
    public static boolean isMark(Line line) {
        return (line.kind == LineKind.TEXT || line.kind == LineKind.FENCE) && matches(LINE, line.text);
    }

    /** Whether the text after the slots of a node stands for more slots. */
    public static boolean isInRemark(String remark) {
        return matches(REMARK, remark);
    }

    private static boolean matches(Pattern pattern, String text) {
        return text.length() <= LONGEST
                && pattern.matcher(text.strip().toLowerCase(Locale.ROOT)).find();
    }

    public static Problem problem(int line, String found) {
        return new Problem(Dump.SHORTENED, line, "", Passwords.quote(found.strip()), "the whole output");
    }
}
