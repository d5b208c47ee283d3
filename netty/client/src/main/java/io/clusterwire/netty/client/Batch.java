package io.clusterwire.netty.client;

import java.util.ArrayList;
import java.util.List;

/**
 * A list of commands for {@link ClusterClient#pipeline} or {@link ClusterClient#transaction}. It can be sent any number of times. Not thread-safe while
 * commands are added.
 */
public final class Batch {
    final List<CommandCopy> commands = new ArrayList<>();

    /** Creates an empty batch. */
    public Batch() {}

    /**
     * Adds a command of texts.
     *
     * @param words the name and the arguments, sent as UTF-8
     * @return this batch
     * @throws IllegalArgumentException if there is no word, or one is null
     */
    public Batch add(String... words) {
        commands.add(new CommandCopy(words));
        return this;
    }

    /**
     * Adds a command of bytes.
     *
     * @param words the name and the arguments, copied
     * @return this batch
     * @throws IllegalArgumentException if there is no word, or one is null
     */
    public Batch add(byte[]... words) {
        commands.add(new CommandCopy(words));
        return this;
    }

    /**
     * Adds a command with binary or mixed words.
     *
     * @param words the name and the arguments, copied. Each is a {@code String}, {@code byte[]}, {@code RespText},
     *     {@code Integer}, {@code Long} or {@code Double}
     * @return this batch
     * @throws IllegalArgumentException if there is no word, or one is null or has another type
     */
    public Batch add(List<?> words) {
        commands.add(new CommandCopy(words.toArray(new Object[0])));
        return this;
    }

    /** {@return an unmodifiable copy of the commands, for tests with a fake {@link ClusterCommands}} Each word is a {@code String} or a {@code byte[]}. */
    public List<List<Object>> commands() {
        return commands.stream().map(CommandCopy::words).toList();
    }

    /** {@return the number of commands} */
    public int size() {
        return commands.size();
    }
}
