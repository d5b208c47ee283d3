package io.clusterwire.netty.node;

import java.util.List;
import java.util.Locale;

/**
 * A command of a {@link Store}, as the reply to COMMAND describes it. It is routed by the declared keys. If servers have a command of this name, their
 * keys and their flag {@code write} count too.
 *
 * @param name in lower case; a subcommand follows its command and a bar
 * @param arity number of arguments, the name included; negative for at least so many
 * @param flags the node acts on {@code write}, {@code readonly}, {@code blocking}, {@code denyoom}, {@code loading}, {@code no_auth} and {@code no_multi}
 * @param firstKey the first argument that is a key; 0 for none
 * @param lastKey the last one; negative counts from the end
 * @param step distance between keys
 */
public record CommandDescription(String name, int arity, List<String> flags, int firstKey, int lastKey, int step) {
    /**
     * Checks the components, and converts the name to lower case.
     *
     * @param name the component
     * @param arity the component
     * @param flags the component
     * @param firstKey the component
     * @param lastKey the component
     * @param step the component
     * @throws IllegalArgumentException if the name is empty, the arity is 0, or the keys are no range
     */
    public CommandDescription {
        name = name.toLowerCase(Locale.ROOT);
        flags = List.copyOf(flags);
        boolean isRange = firstKey > 0 && step > 0 && (lastKey < 0 || lastKey >= firstKey);
        if (name.isEmpty() || arity == 0 || (firstKey != 0 && !isRange)) {
            throw new IllegalArgumentException("command: '" + name
                    + "' (expected: a name, an arity other than 0, and no keys or a range of them)");
        }
    }

    /**
     * Reads commands, one per line: {@code name arity [flag,… [first-key last-key step]]}, such as {@code get 2 readonly,fast 1 1 1}.
     *
     * @param table the lines; blank ones are ignored
     * @return the commands, unmodifiable
     * @throws IllegalArgumentException if a line has another form; the message contains it
     */
    public static List<CommandDescription> parse(String table) {
        return table.lines()
                .filter(line -> !line.isBlank())
                .map(CommandDescription::parseLine)
                .toList();
    }

    private static CommandDescription parseLine(String line) {
        String[] words = line.strip().split("\\s+", -1);
        String invalid = "command: " + line + " (expected: name arity [flags [first-key last-key step]])";
        boolean hasKeys = words.length == 6;
        if (!hasKeys && words.length != 2 && words.length != 3) {
            throw new IllegalArgumentException(invalid);
        }
        try {
            return new CommandDescription(
                    words[0],
                    Integer.parseInt(words[1]),
                    words.length > 2 ? List.of(words[2].split(",", -1)) : List.of(),
                    hasKeys ? Integer.parseInt(words[3]) : 0,
                    hasKeys ? Integer.parseInt(words[4]) : 0,
                    hasKeys ? Integer.parseInt(words[5]) : 0);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(invalid, e);
        }
    }
}
