package io.clusterwire.netty.node;

import io.clusterwire.resp.command.internal.Declaration;
import java.util.List;
import java.util.Locale;

/**
 * A command of a {@link Store}, as the reply to COMMAND describes it. It is routed by the declared keys. If servers have a command of this name, their
 * keys and their flag {@code write} count too.
 *
 * @param name in lower case; a subcommand follows its command and a bar
 * @param arity number of arguments, the name included; negative for at least so many
 * @param flags the node acts on {@code write}, {@code readonly}, {@code blocking}, {@code denyoom}, {@code loading},
 *     {@code no_auth}, {@code no_multi} and {@code numkeys=}. The flag {@code numkeys=2} says that argument 2 is a
 *     count of keys, which follow it, as in EVAL. A store's own subcommand cannot have keys or the flag {@code write}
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
        Declaration.check(name, arity, firstKey, lastKey, step);
    }

    /**
     * Reads commands in the notation of {@link io.clusterwire.resp.command.CommandTable#declaring}, one per line:
     * {@code name arity [flag,… [first-key last-key step]]}, such as {@code get 2 readonly,fast 1 1 1}.
     *
     * @param table the lines; blank ones and comments are ignored
     * @return the commands, unmodifiable
     * @throws IllegalArgumentException if a line has another form; the message contains it
     */
    public static List<CommandDescription> parse(String table) {
        return Declaration.parse(table).stream()
                .map(line -> new CommandDescription(
                        line.name(), line.arity(), line.flags(), line.firstKey(), line.lastKey(), line.step()))
                .toList();
    }
}
