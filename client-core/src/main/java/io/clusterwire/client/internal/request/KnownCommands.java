package io.clusterwire.client.internal.request;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.internal.command.CommandParser;
import io.clusterwire.client.internal.command.CommandParser.Known;
import io.clusterwire.client.internal.state.Trouble;
import io.clusterwire.resp.ErrorReply;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.command.CommandTable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands of the options, and those that servers have described since. */
public final class KnownCommands {
    private final List<CommandParser> parsers = new ArrayList<>();
    private Known known;

    public KnownCommands(CommandTable table) {
        known = new Known(table, true);
    }

    public CommandParser newParser() {
        CommandParser parser = new CommandParser(() -> known);
        parsers.add(parser);
        return parser;
    }

    /** Lets all parsers free the memory of long commands. */
    public void trimParsers() {
        for (int i = 0; i < parsers.size(); i++) {
            parsers.get(i).trim();
        }
    }

    /** Adds the commands of a reply to COMMAND INFO. Returns why that is not possible, or null. */
    @Nullable
    Trouble learn(RespValue reply) {
        ErrorReply error = ErrorReply.of(reply);
        if (error != null) {
            if (error.is(ErrorReply.NOPERM) || error.message().startsWith("unknown ")) {
                known = new Known(known.table(), false);
            }
            return new Trouble(Reason.UNSUPPORTED, "COMMAND INFO: " + reply.text());
        }
        try {
            known = new Known(known.table().extendedBy(reply), true);
            return null;
        } catch (IllegalArgumentException e) {
            return new Trouble(Reason.UNSUPPORTED, "COMMAND INFO").because(e);
        }
    }
}
