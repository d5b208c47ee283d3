package io.clusterwire.client.internal.command;

import io.clusterwire.resp.command.CommandTable;

/** Creates parsers for tests. */
public final class Parsers {
    private Parsers() {}

    /** Returns a parser that knows only the built-in commands. */
    public static CommandParser builtIn() {
        return new CommandParser(() -> new CommandParser.Known(CommandTable.builtIn(), false));
    }
}
