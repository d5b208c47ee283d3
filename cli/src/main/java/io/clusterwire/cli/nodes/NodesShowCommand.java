package io.clusterwire.cli.nodes;

import io.clusterwire.cli.console.CliException;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.console.ExitStatus;
import io.clusterwire.cli.console.Format;
import io.clusterwire.cli.console.Terminal;
import io.clusterwire.cli.console.Version;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.Observation;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code clusterwire nodes show}: prints the nodes of a dump as a table or as JSON. */
@Command(
        name = "show",
        description = "Shows a cluster: each primary with its replicas, or everything as JSON.",
        footer = {"", "Example: clusterwire nodes show --sample"},
        mixinStandardHelpOptions = true,
        versionProvider = Version.class)
final class NodesShowCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private DumpInputs inputs;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "One of: ${COMPLETION-CANDIDATES} (default: text).")
    private Format format = Format.text;

    private int status = ExitStatus.OK;

    NodesShowCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        List<String> names = inputs.names(terminal);
        for (String name : names) {
            reporting(() -> {
                List<String> files = inputs.files(name);
                files.forEach(file -> reporting(() -> show(file, names.size() > 1 || files.size() > 1)));
            });
        }
        return status;
    }

    /** An input that cannot be read does not end the command. */
    private void reporting(Runnable reading) {
        try {
            reading.run();
        } catch (CliException e) {
            terminal.out().flush();
            terminal.complain(e.complaint());
            status = ExitStatus.gravest(status, e.status());
        }
    }

    private void show(String name, boolean severalFiles) {
        List<Observation> parts = inputs.read(name, null, terminal);
        for (int i = 0; i < parts.size(); i++) {
            Observation part = parts.get(i);
            Dump dump = part.dump();
            String heading = dump.context().name();
            String view = parts.size() == 1 ? "" : heading.isEmpty() ? "#" + (i + 1) : heading;
            if (format == Format.json) {
                terminal.out().json(json -> DumpJson.write(name, view, part, json));
            } else {
                if (severalFiles || parts.size() > 1) {
                    String where = (EscapedText.show(name) + " " + EscapedText.show(view)).strip();
                    terminal.out().line((i == 0 ? "" : "\n") + where + " (" + dump.format() + ")");
                }
                print(part);
            }
            terminal.out().flush();
            for (Problem problem : dump.problems()) {
                terminal.complain(EscapedText.show(name) + ": " + problem.message());
            }
            status = ExitStatus.gravest(status, DumpViews.isFlawed(dump) ? ExitStatus.FINDINGS : ExitStatus.OK);
        }
    }

    private void print(Observation part) {
        Dump dump = part.dump();
        ClusterView view = dump.view().orElse(null);
        if (view == null || view.nodes().isEmpty()) {
            DumpTable.print(part, terminal.out());
        } else {
            ShardTable.print(part, view, terminal);
        }
    }
}
