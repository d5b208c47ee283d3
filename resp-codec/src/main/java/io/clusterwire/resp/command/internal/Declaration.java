package io.clusterwire.resp.command.internal;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * One line of the notation that {@link io.clusterwire.resp.command.CommandTable#declaring} describes.
 *
 * @param name in lower case
 * @param arity number of arguments, the name included; negative for at least so many
 * @param flags in lower case
 * @param firstKey the first argument that is a key; 0 for none
 * @param lastKey the last one; negative counts from the end
 * @param step distance between keys
 */
public record Declaration(String name, int arity, List<String> flags, int firstKey, int lastKey, int step) {
    /** Starts the flag that says where the count of keys is. */
    public static final String KEY_COUNT_PREFIX = "numkeys=";

    /** The whole flag. Its groups are the position of the count and, if given, the distance between the keys. */
    public static final Pattern KEY_COUNT = Pattern.compile(KEY_COUNT_PREFIX + "([1-9]\\d{0,8})(?:/([1-9]\\d{0,8}))?");

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /**
     * Checks the components of a declaration.
     *
     * @param name the component
     * @param arity the component
     * @param firstKey the component
     * @param lastKey the component
     * @param step the component
     * @throws IllegalArgumentException if the name is empty, the arity is 0, or the keys are no range
     */
    public static void check(String name, int arity, int firstKey, int lastKey, int step) {
        boolean isRange = firstKey > 0 && step > 0 && (lastKey < 0 || lastKey >= firstKey);
        if (name.isEmpty() || arity == 0 || (firstKey != 0 && !isRange)) {
            throw new IllegalArgumentException("command: '" + name
                    + "' (expected: a name, an arity other than 0, and no keys or a range of them)");
        }
    }

    /**
     * {@return the declarations in a text}
     *
     * @param text one declaration per line
     * @throws IllegalArgumentException if a line has another form
     */
    public static List<Declaration> parse(String text) {
        return text.replace(BYTE_ORDER_MARK, "")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(Declaration::parseLine)
                .toList();
    }

    private static Declaration parseLine(String line) {
        String[] words = line.toLowerCase(Locale.ROOT).split("\\s+", -1);
        String invalid = "command: " + line + " (expected: name arity [flags [first-key last-key step]])";
        boolean hasKeys = words.length == 6;
        if (!hasKeys && words.length != 2 && words.length != 3) {
            throw new IllegalArgumentException(invalid);
        }
        try {
            Declaration read = new Declaration(
                    words[0],
                    Integer.parseInt(words[1]),
                    words.length > 2 ? List.of(words[2].split(",", -1)) : List.of(),
                    hasKeys ? Integer.parseInt(words[3]) : 0,
                    hasKeys ? Integer.parseInt(words[4]) : 0,
                    hasKeys ? Integer.parseInt(words[5]) : 0);
            check(read.name, read.arity, read.firstKey, read.lastKey, read.step);
            for (String flag : read.flags) {
                if (flag.startsWith(KEY_COUNT_PREFIX)
                        && !KEY_COUNT.matcher(flag).matches()) {
                    throw new IllegalArgumentException("command: " + line
                            + " (expected: numkeys=position or numkeys=position/step, each 1 or more)");
                }
            }
            return read;
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(invalid, e);
        }
    }
}
