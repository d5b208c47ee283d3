package io.clusterwire.cli.nodes;

import io.clusterwire.cli.console.Terminal;
import io.clusterwire.cli.console.Version;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code clusterwire nodes}: reads descriptions of a cluster that its nodes printed. */
@Command(
        name = "nodes",
        description = "Reads the output of CLUSTER NODES, SLOTS, SHARDS, LINKS and INFO, and nodes.conf.",
        footer = {"", "Example: clusterwire nodes check --sample"},
        synopsisSubcommandLabel = "COMMAND",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class)
public final class NodesCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    private NodesCommand() {}

    /** Creates the command with its subcommands, which read from and write to {@code terminal}. */
    public static CommandLine of(Terminal terminal) {
        return new CommandLine(new NodesCommand())
                .addSubcommand(new NodesCollectCommand(terminal))
                .addSubcommand(new NodesShowCommand(terminal))
                .addSubcommand(new NodesCheckCommand(terminal))
                .addSubcommand(new NodesDiffCommand(terminal))
                .addSubcommand(new NodesMapCommand(terminal))
                .addSubcommand(new NodesPlanCommand(terminal));
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "expected a command");
    }
}
