package io.clusterwire.cli;

import io.clusterwire.cli.bus.BusCommand;
import io.clusterwire.cli.console.CliException;
import io.clusterwire.cli.console.ExitStatus;
import io.clusterwire.cli.console.Input;
import io.clusterwire.cli.console.Output;
import io.clusterwire.cli.console.OutputWriter;
import io.clusterwire.cli.console.Terminal;
import io.clusterwire.cli.console.Version;
import io.clusterwire.cli.nodes.NodesCommand;
import io.clusterwire.cli.resp.RespCommand;
import io.clusterwire.cli.shell.CompletionCommand;
import io.clusterwire.cli.shell.ManCommand;
import io.clusterwire.cli.simulate.SimulateCommand;
import io.clusterwire.cli.slot.RedirectCommand;
import io.clusterwire.cli.slot.SlotCommand;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** Entry point of {@code clusterwire}: runs a command and returns its exit status. */
@Command(
        name = "clusterwire",
        description =
                "Checks Redis and Valkey clusters from their output, and decodes hash slots, RESP and the cluster bus.",
        footer = {
            "",
            "Exit status: 0 success; 1 findings or problems; 2 input cannot be read, or output not written;",
            "3 input ends early; 64 wrong usage.",
            "",
            "Example: clusterwire nodes check --sample"
        },
        subcommands = CommandLine.HelpCommand.class,
        synopsisSubcommandLabel = "COMMAND",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class)
public final class Main implements Runnable {
    @Spec
    private CommandSpec spec;

    private Main() {}

    /**
     * Runs one command and ends the process with its exit status.
     *
     * @param args the command line
     */
    public static void main(String[] args) {
        Terminal terminal = Terminal.ofProcess(
                Input.ofProcess(),
                new FileOutputStream(FileDescriptor.out),
                new FileOutputStream(FileDescriptor.err),
                System.getenv());
        int status;
        try {
            status = run(ProcessArguments.decode(args), terminal);
        } catch (CliException e) {
            terminal.complain(e.complaint());
            status = e.status();
        }
        System.exit(status);
    }

    /** Runs one command on {@code terminal} and returns its exit status. Nothing is closed. */
    static int run(String[] args, Terminal terminal) {
        CommandLine commands = commands(terminal, args);
        int status;
        try {
            status = commands.execute(args);
            terminal.out().flush();
            terminal.err().flush();
        } catch (Output.Failure e) {
            status = statusOf(e, terminal);
        } catch (OutOfMemoryError e) {
            // The line or reply that filled the memory can be collected now.
            terminal.out().flush();
            terminal.complain("the input is too large to be read in this much memory (give java more with -Xmx)");
            status = ExitStatus.UNREADABLE;
        }
        return status;
    }

    private static int statusOf(Output.Failure failure, Terminal terminal) {
        if (failure.isClosedPipe()) {
            return ExitStatus.OK;
        }
        terminal.complain("standard output cannot be written: " + failure.reason());
        return ExitStatus.UNREADABLE;
    }

    /**
     * Returns the commands for {@code terminal}. If {@code args} start with the name of a command, only that one is built: picocli spends most of the
     * start-up time on reading annotations.
     */
    static CommandLine commands(Terminal terminal, String... args) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("slot", () -> new SlotCommand(terminal));
        commands.put("redirect", () -> new RedirectCommand(terminal));
        commands.put("nodes", () -> NodesCommand.of(terminal));
        commands.put("simulate", () -> new SimulateCommand(terminal));
        commands.put("resp", () -> new RespCommand(terminal));
        commands.put("bus", () -> new BusCommand(terminal));
        commands.put("completion", () -> new CompletionCommand(terminal));
        commands.put("man", () -> new ManCommand(terminal));
        CommandLine root = new CommandLine(new Main());
        boolean aboutAll = args.length > 0 && Set.of("completion", "man").contains(args[0]);
        if (args.length > 0 && commands.containsKey(args[0]) && !aboutAll) {
            commands.keySet().retainAll(Set.of(args[0]));
        }
        commands.forEach((name, command) -> root.addSubcommand(name, command.get()));
        root.setOut(new PrintWriter(new OutputWriter(terminal.out())));
        root.setErr(new PrintWriter(new OutputWriter(terminal.err())));
        root.setColorScheme(CommandLine.Help.defaultColorScheme(
                terminal.colour() ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF));
        root.setUsageHelpAutoWidth(false).setUsageHelpWidth(100);
        // A key may start with an at sign.
        root.setExpandAtFiles(false);
        root.setParameterExceptionHandler((e, given) -> explain(e, terminal));
        root.setExecutionExceptionHandler((e, command, parsed) -> {
            if (e instanceof CliException complaint) {
                terminal.out().flush();
                terminal.complain(complaint.complaint());
                return complaint.status();
            }
            if (e instanceof Output.Failure failure) {
                return statusOf(failure, terminal);
            }
            terminal.out().flush();
            terminal.complain(
                    "internal error: " + e + " at " + e.getStackTrace()[0] + " (please report it with the input)");
            return ExitStatus.UNREADABLE;
        });
        return root;
    }

    private static boolean hasJson(@Nullable OptionSpec format) {
        return format != null
                && Arrays.toString(format.type().getEnumConstants()).contains("json");
    }

    private static int explain(ParameterException e, Terminal terminal) {
        CommandSpec called = e.getCommandLine().getCommandSpec();
        List<String> unknown = e.getCommandLine().getUnmatchedArguments();
        // The missing option may be a misspelt one.
        ParameterException first = e instanceof MissingParameterException && !unknown.isEmpty()
                ? new UnmatchedArgumentException(e.getCommandLine(), unknown)
                : e;
        terminal.complain(String.valueOf(first.getMessage()));
        if (unknown.contains("--json") && hasJson(called.findOption("--format"))) {
            terminal.complain("use --format json");
        } else if (first instanceof UnmatchedArgumentException unmatched
                && unmatched.isUnknownOption()
                && !called.positionalParameters().isEmpty()) {
            String operand = called.positionalParameters().get(0).paramLabel();
            terminal.complain("put -- before a " + operand + " that starts with a hyphen");
        }
        if (!unknown.isEmpty()) {
            called.subcommands().values().stream()
                    .map(group -> group.getSubcommands().get(unknown.getFirst()))
                    .filter(Objects::nonNull)
                    .forEach(meant -> terminal.complain(
                            "did you mean '" + meant.getCommandSpec().qualifiedName() + "'?"));
        }
        if (first != e) {
            terminal.complain(String.valueOf(e.getMessage()));
        }
        terminal.complain("try '" + called.qualifiedName() + " --help'");
        return ExitStatus.USAGE;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "expected a command");
    }
}
