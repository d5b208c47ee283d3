package io.clusterwire.client.internal.request;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.internal.command.CommandParser;
import io.clusterwire.client.internal.state.Trouble;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.command.CommandTable;
import org.jspecify.annotations.Nullable;

/** The commands of the options, and those that servers have described since. */
public final class KnownCommands {
    private CommandTable table;

    public KnownCommands(CommandTable table) {
        this.table = table;
    }

    public CommandParser newParser() {
        return new CommandParser(() -> table);
    }

    /** Adds the commands of a reply to COMMAND INFO. Returns why that is not possible, or null. */
    @Nullable
    Trouble learn(RespValue reply) {
        if (reply.isError()) {
            return new Trouble(Reason.UNSUPPORTED, "COMMAND INFO: " + reply.text());
        }
        try {
            table = table.extendedBy(reply);
            return null;
        } catch (IllegalArgumentException e) {
            return new Trouble(Reason.UNSUPPORTED, "COMMAND INFO").because(e);
        }
    }
}
