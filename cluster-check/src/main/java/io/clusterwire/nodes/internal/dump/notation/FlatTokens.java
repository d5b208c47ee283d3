package io.clusterwire.nodes.internal.dump.notation;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.internal.Problems;
import io.clusterwire.nodes.internal.QuotedText;
import io.clusterwire.slot.internal.Escaped;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The elements of a reply that was printed without its nesting, and the line of each. */
public final class FlatTokens {
    private final List<String> tokens = new ArrayList<>();
    private final List<Integer> lines = new ArrayList<>();
    private boolean resp3;
    private boolean raw;

    private FlatTokens() {}

    private static final Pattern SHARDS =
            Pattern.compile("(?:slots|nodes)\n(?:[0-9]{1,5}|id|slots.*|nodes.*|)|slots [0-9]{1,5}\n.*|nodes id .*\n.*");
    private static final Pattern LINKS =
            Pattern.compile("direction\n(?:to|from)|direction (?:to|from)\n.*|create-time.*\n.*");
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]{0,63}");
    private static final Pattern ID = Pattern.compile("[0-9A-Za-z]{40}");
    /** In CLUSTER SLOTS, the metadata of the first node follows two slots, a host, a port and an id. */
    private static final int FIRST_METADATA = 5;

    private static final Pattern INDEXES = Pattern.compile("(?: *+[0-9]{1,9}[)#~]){1,64} ");

    /** Whether a reply whose elements are printed without nesting, one on each line, begins with these two lines. */
    public static boolean isRaw(String first, String second) {
        if (first.isEmpty() || first.length() > 100) {
            return false;
        }
        String both = first + "\n" + second;
        return (first.matches("[0-9]{1,5}") && second.matches("[0-9]{1,5}"))
                || SHARDS.matcher(both).matches()
                || LINKS.matcher(both).matches();
    }

    /** Whether a line has a key and its value. */
    public static boolean isPair(String line) {
        return FlatFields.isKnown(word(line));
    }

    /** Whether a word can be the name of a field that no known release has. */
    public static boolean isNewName(String word) {
        return !FlatFields.isKnown(word) && isName(word);
    }

    static boolean isName(String word) {
        return NAME.matcher(word).matches() && !isId(word);
    }

    public static boolean isId(String word) {
        return ID.matcher(word).matches();
    }

    /** Whether a line can be a new name and a value of one word. Only in RESP3 do they share a line. */
    public static boolean isNewPair(String line) {
        int blank = line.indexOf(' ');
        return blank > 0 && blank == line.lastIndexOf(' ') && isNewName(word(line));
    }

    /**
     * Whether a line shows that a reply is in RESP3.
     *
     * @param index of the line in the reply, from 0
     * @param before the line before it
     */
    private static boolean showsResp3(String line, int index, String before) {
        return (isPair(line) && line.indexOf(' ') > 0) || (index == FIRST_METADATA && isId(before) && isNewPair(line));
    }

    /** Whether a reply of several lines has no indentation. */
    public static boolean isFlatTty(TextBlock text) {
        int first = text.nextFilled(0);
        for (int i = first + 1; i < text.size(); i++) {
            if (text.line(i).startsWith(" ")) {
                return false;
            }
        }
        return text.nextFilled(first + 1) < text.size() && !text.line(first).contains(" => ");
    }

    /** The text before the first blank. */
    public static String word(String line) {
        int blank = line.indexOf(' ');
        return blank < 0 ? line : line.substring(0, blank);
    }

    public static FlatTokens raw(TextBlock text) {
        FlatTokens all = new FlatTokens();
        all.raw = true;
        int first = text.nextFilled(0);
        // A blank at the end is an empty value, unless each line has one. The second line never has an empty value.
        boolean isFilled = text.line(text.nextFilled(first + 1)).endsWith(" ");
        for (int i = first; i < text.size(); i++) {
            String rest = isFilled ? text.line(i).stripTrailing() : text.line(i);
            all.resp3 |= showsResp3(rest, i - first, i > first ? text.line(i - 1) : "");
            if (all.resp3 && isNewPair(rest)) {
                all.add(word(rest), i + 1);
                all.add(rest.substring(rest.indexOf(' ') + 1), i + 1);
                continue;
            }
            // nodes id 07c3… is a key, and the first key and value of its value
            while (FlatFields.isKnown(word(rest)) && rest.indexOf(' ') > 0) {
                all.add(word(rest), i + 1);
                rest = rest.substring(rest.indexOf(' ') + 1);
            }
            all.add(rest, i + 1);
        }
        return all;
    }

    /** The elements of a reply that was printed on a terminal, without its indentation. */
    public static FlatTokens tty(TextBlock text) {
        FlatTokens all = new FlatTokens();
        for (int i = text.nextFilled(0); i < text.size(); i = text.nextFilled(i + 1)) {
            String line = text.line(i);
            Matcher indexes = INDEXES.matcher(line);
            String item = indexes.lookingAt() ? line.substring(indexes.end()) : line.strip();
            byte[] bytes = TextBlock.bytes(item);
            if (item.startsWith("\"")) {
                item = new String(QuotedText.unquote(bytes, 0, bytes.length), StandardCharsets.ISO_8859_1);
            } else if (item.startsWith("(integer) ")) {
                item = item.substring("(integer) ".length());
            } else if (item.startsWith("(nil)") || item.startsWith("(empty ")) {
                item = "";
            }
            all.add(item, i + 1);
        }
        return all;
    }

    public static FlatTokens csv(TextBlock text) {
        FlatTokens all = new FlatTokens();
        int number = text.nextFilled(0);
        String line = text.line(number);
        int at = 0;
        while (at <= line.length()) {
            int end = at;
            if (at < line.length() && line.charAt(at) == '"') {
                end = closingQuote(line, at);
                byte[] quoted = TextBlock.bytes(line.substring(at, Math.min(line.length(), end + 1)));
                all.add(
                        new String(QuotedText.unquote(quoted, 0, quoted.length), StandardCharsets.ISO_8859_1),
                        number + 1);
                end++;
            } else {
                end = line.indexOf(',', at);
                end = end < 0 ? line.length() : end;
                String word = line.substring(at, end);
                all.add(word.equals("NULL") || word.equals("NIL") ? "" : word, number + 1);
            }
            at = end + 1;
        }
        return all;
    }

    private static int closingQuote(String line, int from) {
        int i = from + 1;
        while (i < line.length() && line.charAt(i) != '"') {
            i += line.charAt(i) == '\\' ? 2 : 1;
        }
        return i;
    }

    private void add(String token, int line) {
        tokens.add(token);
        lines.add(line);
    }

    int size() {
        return tokens.size();
    }

    /** An element, by index from 0; empty after the last. */
    String text(int index) {
        return index < tokens.size() ? tokens.get(index) : "";
    }

    /** The line of an element, from 1; 0 after the last. */
    int line(int index) {
        return index < lines.size() ? lines.get(index) : 0;
    }

    /** Whether a key was on one line with its value. */
    public boolean isResp3() {
        return resp3;
    }

    /** Reports a new field of raw output, where it could also be the output of another program. */
    void reportNewField(int index, Problems problems) {
        if (raw) {
            String found = Escaped.of((text(index) + " " + text(index + 1)).strip());
            problems.add(Problem.UNKNOWN_AUX, line(index), "element " + (index + 1), found, "a known field");
        }
    }

    void report(int index, Problems problems, String code, String expected) {
        problems.add(code, line(index), "element " + (index + 1), Escaped.of(text(index)), expected);
    }
}
