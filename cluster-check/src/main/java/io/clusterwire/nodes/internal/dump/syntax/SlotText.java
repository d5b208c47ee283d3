package io.clusterwire.nodes.internal.dump.syntax;

import io.clusterwire.slot.SlotHash;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The slots in the pasted line of a node: how they continue on the next line, and where a remark begins after them. */
public final class SlotText {
    /** What a line end between two words replaces. */
    public enum Break {
        NOTHING,
        BLANK,
        /** Both give ascending slots, as for {@code 0-54} and {@code 60}. */
        EITHER
    }

    /**
     * Text after the slots.
     *
     * @param start its index in the line
     * @param number the index of a number before it that may be a slot or its first word, as in {@code 20 minutes ago}; -1 for none
     * @param marked whether it begins like a comment and names no slots; otherwise it may replace slots that the listing lacks
     */
    public record Remark(int start, int number, boolean marked) {}

    /** Signs that begin a comment; the last are the arrows U+2190..U+21FF in UTF-8. */
    private static final String MARK = "(?<!-)<[-=<]|#|//|\\(|(?<= )(?:--|[-=]>|- )|\\xe2[\\x86\\x87]";

    private static final Pattern ARROW = Pattern.compile("<[-=<]|\\xe2[\\x86\\x87]");
    private static final Pattern MARKED = Pattern.compile(MARK);
    private static final Pattern REMARK =
            Pattern.compile(MARK + "|(?<= )(?![ 0-9]|[\\[-][0-9]|\\[\\S{0,12}-[<>]-).", Pattern.DOTALL);
    private static final Pattern FIELDS = Pattern.compile("(?:[^ ]++ ){7}[a-z]*+");
    private static final Pattern NAMES_SLOTS = Pattern.compile("[0-9]-[0-9]|\\) [0-9]|\\.\\.\\.");
    private static final Pattern RANGE = Pattern.compile("(0|[1-9][0-9]{0,4})(?:-([0-9]{0,5}))?");
    private static final Pattern OPEN = Pattern.compile("\\[(?:[0-9-]++(?:[<>][0-9a-z-]*+\\]?|$)|$)");
    private static final Pattern END_OF_OPEN = Pattern.compile("^[0-9a-z<>-]*+(?:\\]|$)");

    private SlotText() {}

    /** Whether a text has only numbers of up to five digits, ranges and blanks. */
    public static boolean isSlots(String text) {
        int digits = 0;
        int hyphens = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            digits = c >= '0' && c <= '9' ? digits + 1 : 0;
            hyphens = c == ' ' ? 0 : hyphens + (c == '-' ? 1 : 0);
            if (digits > 5 || hyphens > 1 || (digits == 0 && c != ' ' && c != '-')) {
                return false;
            }
        }
        return !text.isBlank();
    }

    /** Whether a line without blanks around it can continue the slots of the line before it. */
    public static boolean isRest(String line, boolean inOpenSlot) {
        if (line.isEmpty() || (!inOpenSlot && (line.equals("-") || line.startsWith("- ")))) {
            return false;
        }
        String text = OPEN.matcher(inOpenSlot ? END_OF_OPEN.matcher(line).replaceFirst("0") : line)
                .replaceAll("0");
        Matcher mark = ARROW.matcher(text);
        return !line.equals("[") && isSlots(mark.find() ? text.substring(0, mark.start()) : text);
    }

    /** What is between the last word of a line and the first of the next. */
    public static Break between(String last, String first) {
        if (last.lastIndexOf('[') > last.lastIndexOf(']') || NodeLine.isLinkState(last + first)) {
            return Break.NOTHING;
        }
        int[] before = range(last);
        int[] after = range(first);
        if (before == null || range(last + first) == null) {
            return Break.BLANK;
        }
        return after == null || before[1] < before[0] || after[0] <= before[1] ? Break.NOTHING : Break.EITHER;
    }

    /** The first and the last slot of a range that may be incomplete, -1 for a missing last; null for other words. */
    private static int @Nullable [] range(String word) {
        Matcher range = RANGE.matcher(word);
        if (!range.matches()) {
            return null;
        }
        int first = Integer.parseInt(range.group(1));
        int last = range.group(2) == null ? first : range.group(2).isEmpty() ? -1 : Integer.parseInt(range.group(2));
        return Math.max(first, last) < SlotHash.SLOT_COUNT ? new int[] {first, last} : null;
    }

    /** The remark in the line of a node with single blanks between its words; null if there is none. */
    public static @Nullable Remark remark(String line) {
        Matcher fields = FIELDS.matcher(line);
        Matcher remark = REMARK.matcher(line);
        if (!fields.lookingAt() || !remark.find(fields.end())) {
            return null;
        }
        int start = remark.start();
        String text = line.substring(start);
        int word = line.lastIndexOf(' ', start - 2) + 1;
        char first = text.charAt(0);
        if (first < 0x80
                && Character.isLetter(first)
                && word > fields.end()
                && line.substring(word, start).matches("[0-9]++ ")) {
            return new Remark(start, word, false);
        }
        boolean marked = MARKED.matcher(line)
                .region(start, line.length())
                .useTransparentBounds(true)
                .lookingAt();
        return new Remark(start, -1, marked && !NAMES_SLOTS.matcher(text).find());
    }
}
