package io.clusterwire.client.internal.command;

import io.clusterwire.resp.command.CommandCursor;
import io.clusterwire.resp.command.CommandInfo;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The data that a command or transaction uses.
 *
 * @param keys the keys that it names, one character for each byte
 * @param channels the shard channels that it names, in the same form. A script can use a name as key and as channel
 * @param isOpen whether it may use other keys of its slot too: a script, SORT with patterns, an unknown command
 */
public record Footprint(Set<String> keys, Set<String> channels, boolean isOpen) {
    static Footprint of(CommandCursor command, boolean usesChannels) {
        Set<String> names = new LinkedHashSet<>();
        for (int i = 0; i < command.keyCount(); i++) {
            names.add(CommandParser.text(command, command.keyArgument(i)));
        }
        CommandInfo info = command.info();
        boolean mayPublish = info == null || info.isScript();
        return new Footprint(
                usesChannels ? Set.of() : names,
                usesChannels || mayPublish ? names : Set.of(),
                info == null
                        || info.isScript()
                        || info.name().startsWith("sort")
                        || command.keyCount() < 0
                        || (names.isEmpty() && (info.isWrite() || info.isReadOnly())));
    }

    /** {@return the keys and the channels, which both decide the route} */
    public Set<String> names() {
        if (channels.isEmpty()) {
            return keys;
        }
        Set<String> names = new LinkedHashSet<>(keys);
        names.addAll(channels);
        return names;
    }
}
