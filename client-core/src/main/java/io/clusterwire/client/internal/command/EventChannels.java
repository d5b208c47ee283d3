package io.clusterwire.client.internal.command;

import io.clusterwire.resp.command.CommandCursor;
import java.util.List;
import java.util.stream.IntStream;

/** Recognizes the channels and patterns of keyspace events. */
public final class EventChannels {
    /** How the channels of keyspace events start. */
    private static final List<String> EVENTS = List.of(
            "__keyspace@",
            "__keyevent@",
            "__subkeyspace@",
            "__subkeyevent@",
            "__subkeyspaceitem@",
            "__subkeyspaceevent@");

    private EventChannels() {}

    /** {@return whether a command subscribes to keyspace events, which a node publishes only for its own keys} */
    public static boolean subscribesToEvents(CommandCursor command) {
        boolean hasPatterns = command.isWord(0, "psubscribe");
        return (hasPatterns || command.isWord(0, "subscribe"))
                && IntStream.range(1, command.argumentCount())
                        .mapToObj(i -> CommandParser.text(command, i))
                        .anyMatch(name -> namesEvents(name, hasPatterns));
    }

    /** {@return whether a channel or pattern is one of keyspace events} */
    public static boolean namesEvents(String name, boolean isPattern) {
        return EVENTS.stream().anyMatch(name::startsWith) || (isPattern && isAimed(name));
    }

    /** {@return whether a pattern has the start of an event's channel, up to "key" at least, before its wildcard} */
    private static boolean isAimed(String pattern) {
        String[] parts = pattern.split("[*?\\[]", 2);
        return parts.length == 2
                && parts[0].contains("key")
                && EVENTS.stream().anyMatch(start -> start.startsWith(parts[0]));
    }
}
