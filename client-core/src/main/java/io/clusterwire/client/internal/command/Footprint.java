package io.clusterwire.client.internal.command;

import io.clusterwire.resp.command.CommandCursor;
import io.clusterwire.resp.command.CommandInfo;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The data that a command or transaction uses.
 *
 * @param keys the keys that it names, one character for each byte
 * @param isOpen whether it may use other keys of its slot too: a script, SORT with patterns, an unknown command
 */
public record Footprint(Set<String> keys, boolean isOpen) {
    static Footprint of(CommandCursor command) {
        Set<String> keys = new LinkedHashSet<>();
        for (int i = 0; i < command.keyCount(); i++) {
            keys.add(CommandParser.text(command, command.keyArgument(i)));
        }
        CommandInfo info = command.info();
        return new Footprint(
                keys,
                info == null
                        || info.isScript()
                        || info.name().startsWith("sort")
                        || command.keyCount() < 0
                        || (keys.isEmpty() && (info.isWrite() || info.isReadOnly())));
    }
}
