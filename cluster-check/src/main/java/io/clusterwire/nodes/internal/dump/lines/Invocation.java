package io.clusterwire.nodes.internal.dump.lines;

import io.clusterwire.nodes.internal.dump.syntax.ClientOptions;
import io.clusterwire.nodes.internal.dump.syntax.CommandLine;
import io.clusterwire.nodes.internal.dump.syntax.ForeignText;
import io.clusterwire.nodes.internal.dump.syntax.ShellFilter;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A command of a terminal log, with what follows from the commands before it.
 *
 * @param command the command
 * @param line its line, from 1; 0 before the first command
 * @param client the client that runs it, which an earlier command may have started
 * @param moment how often the cluster was changed before its output was printed
 * @param filter what can have removed nodes from its output; null if nothing can: see {@link ShellLoop}
 */
public record Invocation(
        CommandLine command,
        int line,
        ClientOptions client,
        int moment,
        @Nullable ShellFilter filter) {
    static final Invocation NONE = new Invocation(CommandLine.NONE, 0, ClientOptions.NONE, 0, null);

    /** Whether it prints several replies, and can have removed nodes from each. */
    public boolean hasFilterOfLoop() {
        return filter != null && filter.repeats();
    }

    Invocation then(CommandLine next, int number) {
        boolean changed =
                next.action() == CommandLine.Action.CHANGE || command.action() == CommandLine.Action.LIST_THEN_CHANGE;
        ClientOptions own = next.client();
        return new Invocation(next, number, own == null ? client : own, moment + (changed ? 1 : 0), filter);
    }

    Invocation with(@Nullable ShellFilter other) {
        return Objects.equals(other, filter) ? this : new Invocation(command, line, client, moment, other);
    }

    /** This invocation after a line of its output: a command that was refused has changed nothing. */
    Invocation after(String output, int number) {
        boolean refused =
                command.action() == CommandLine.Action.CHANGE && number == line + 1 && ForeignText.isRefusal(output);
        return refused ? new Invocation(CommandLine.NONE, line, client, moment - 1, filter) : this;
    }
}
