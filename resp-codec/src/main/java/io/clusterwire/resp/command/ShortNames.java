package io.clusterwire.resp.command;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds most commands by one load from the request: those without subcommands whose name has up to eight letters. Immutable. */
final class ShortNames {
    /** Turns letters into lower case, and no other byte into a letter or into 0. */
    private static final long LOWER_CASE = 0x2020202020202020L;

    /** Open addressing; at most half of the places are used. 0 marks a free one. */
    private final long[] names;

    private final @Nullable CommandInfo[] commands;

    ShortNames(Collection<CommandInfo> all) {
        List<CommandInfo> some = all.stream().filter(ShortNames::fits).toList();
        names = new long[Integer.highestOneBit(Math.max(1, some.size())) * 4];
        commands = new CommandInfo[names.length];
        for (CommandInfo command : some) {
            long name = 0;
            for (int i = 0; i < command.name().length(); i++) {
                name |= (long) command.name().charAt(i) << (i * Byte.SIZE);
            }
            int place = place(name);
            names[place] = name;
            commands[place] = command;
        }
    }

    private static boolean fits(CommandInfo command) {
        String name = command.name();
        boolean fits = !command.hasSubcommands() && !name.isEmpty() && name.length() <= Long.BYTES;
        for (int i = 0; fits && i < name.length(); i++) {
            fits = name.charAt(i) >= 'a' && name.charAt(i) <= 'z';
        }
        return fits;
    }

    /**
     * Returns null for a name that is not here, although it may be that of a command.
     *
     * @param word eight bytes that start with the name, the first in the lowest bits
     * @param length of the name, 1 to 8
     */
    @Nullable
    CommandInfo find(long word, int length) {
        return commands[place((word | LOWER_CASE) & (-1L >>> (Long.SIZE - length * Byte.SIZE)))];
    }

    /** The place of a name, or the free one where it belongs. */
    private int place(long name) {
        int place = (int) ((name * 0x9e3779b97f4a7c15L) >>> 40) & (names.length - 1);
        while (names[place] != name && names[place] != 0) {
            place = (place + 1) & (names.length - 1);
        }
        return place;
    }
}
