package io.clusterwire.examples;

import io.clusterwire.examples.load.LoadCommand;
import io.clusterwire.examples.node.ClusterCommand;
import io.clusterwire.examples.node.NodeCommand;
import io.clusterwire.examples.proxy.ProxyCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import picocli.CommandLine;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The programs of this module as one command line. */
@CommandLine.Command(
        name = "clusterwire-examples",
        description = "Programs built on Clusterwire, for clusters of Redis and Valkey servers.",
        footer = {
            "",
            "Exit status: 0 success; 1 failure; 64 wrong usage.",
            "",
            "Example: java -jar clusterwire-examples.jar tour"
        },
        subcommands = {ClusterCommand.class, TourCommand.class, LoadCommand.class, ProxyCommand.class, NodeCommand.class
        },
        synopsisSubcommandLabel = "COMMAND",
        mixinStandardHelpOptions = true,
        versionProvider = Main.Version.class)
public final class Main implements Runnable {

    private static final int FAILED = 1;
    private static final int USAGE = 64;

    @Spec
    private CommandSpec spec;

    private Main() {}

    /**
     * Runs one command and ends the process with its exit status.
     *
     * @param arguments the command line
     */
    public static void main(String[] arguments) {
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        System.exit(run(out, err, arguments));
    }

    /** Runs one command and returns its exit status. */
    static int run(PrintWriter out, PrintWriter err, String... arguments) {
        CommandLine root = new CommandLine(new Main());
        root.setOut(out).setErr(err);
        root.registerConverter(Address.class, Address::parse);
        root.setUsageHelpAutoWidth(false).setUsageHelpWidth(100);
        root.setParameterExceptionHandler((e, rest) -> {
            err.println("clusterwire-examples: " + e.getMessage());
            err.println("try '" + e.getCommandLine().getCommandSpec().qualifiedName() + " --help'");
            return USAGE;
        });
        root.setExecutionExceptionHandler((e, command, parsed) -> {
            if (e instanceof IOException
                    || e instanceof IllegalArgumentException
                    || e instanceof IllegalStateException) {
                err.println("clusterwire-examples: " + e.getMessage());
                return FAILED;
            }
            throw e;
        });
        return root.execute(arguments);
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "expected a command");
    }

    /** The version that the jar was built as. */
    static final class Version implements IVersionProvider {

        @Override
        public String[] getVersion() throws IOException {
            String version = Main.class.getPackage().getImplementationVersion();
            String text = "clusterwire-examples " + (version == null ? "(not packaged)" : version);
            try (InputStream in = Main.class.getModule().getResourceAsStream(JarFile.MANIFEST_NAME)) {
                String commit =
                        in == null ? null : new Manifest(in).getMainAttributes().getValue("Clusterwire-Commit");
                return new String[] {commit == null ? text : text + " (commit " + commit + ")"};
            }
        }
    }
}
