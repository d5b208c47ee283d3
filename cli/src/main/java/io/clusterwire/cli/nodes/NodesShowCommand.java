package io.clusterwire.cli.nodes;

import io.clusterwire.cli.console.CliException;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.console.ExitStatus;
import io.clusterwire.cli.console.Format;
import io.clusterwire.cli.console.Terminal;
import io.clusterwire.cli.console.Version;
import io.clusterwire.cli.nodes.AgreeingViews.Group;
import io.clusterwire.cli.nodes.AgreeingViews.Part;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.Observation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code clusterwire nodes show}: prints the nodes of a dump as a table or as JSON. */
@Command(
        name = "show",
        description = {
            "Shows a cluster: each primary with its replicas, or everything as JSON.",
            "Views share one table if they agree, or differ only in slots that changed during the collect."
        },
        footer = {"", "Example: clusterwire nodes show --sample"},
        mixinStandardHelpOptions = true,
        versionProvider = Version.class)
final class NodesShowCommand implements Callable<Integer> {
    private static final int SHOWN_NAMES = 6;

    private final Terminal terminal;

    @Mixin
    private DumpInputs inputs;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "One of: ${COMPLETION-CANDIDATES} (default: text).")
    private Format format = Format.text;

    private final List<Part> parts = new ArrayList<>();
    private @Nullable ClusterView first;
    private int status = ExitStatus.OK;

    NodesShowCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        List<String> names = inputs.names(terminal);
        for (String name : names) {
            reporting(() -> inputs.files(name).forEach(file -> reporting(() -> read(file))));
        }
        if (!parts.isEmpty()) {
            printTables(parts.size() > 1 || names.size() > 1);
        }
        parts.forEach(this::complain);
        return status;
    }

    /** The state is that of all views together, so it is printed once: above several tables, or with the only one. */
    private void printTables(boolean withHeadings) {
        Map<String, Observation> checked = new LinkedHashMap<>();
        parts.stream()
                .map(Part::observation)
                .filter(DumpViews::isInformative)
                .forEach(each -> checked.put("#" + checked.size(), each));
        Verdict verdict = Verdict.of(checked);
        List<Group> groups = AgreeingViews.of(parts);
        boolean several = groups.stream().filter(NodesShowCommand::hasNodes).count() > 1;
        if (several) {
            terminal.out().line(verdict.headline().text()).line("");
        }
        for (int i = 0; i < groups.size(); i++) {
            Group group = groups.get(i);
            if (withHeadings) {
                terminal.out().line((i == 0 ? "" : "\n") + heading(group));
            }
            if (hasNodes(group)) {
                ShardTable.print(group, verdict, !several, terminal);
            } else {
                DumpTable.print(group.shown().observation(), terminal.out());
            }
        }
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

    /** JSON is printed at once; tables wait for the other views. */
    private void read(String file) {
        List<Observation> listings = inputs.read(file, first, terminal);
        for (int i = 0; i < listings.size(); i++) {
            Dump dump = listings.get(i).dump();
            String heading = dump.context().name();
            Part part = new Part(
                    file, listings.size() == 1 ? "" : heading.isEmpty() ? "#" + (i + 1) : heading, listings.get(i));
            first = first == null && dump.content() instanceof Dump.Nodes nodes ? nodes.view() : first;
            if (format == Format.json) {
                terminal.out().json(json -> DumpJson.write(file, part.name(), part.observation(), json));
                complain(part);
            } else {
                parts.add(part);
            }
        }
        DumpViews.requireAnswer(listings);
    }

    private void complain(Part part) {
        terminal.out().flush();
        for (Problem problem : part.dump().problems()) {
            terminal.complain(EscapedText.show(part.file()) + ": " + EscapedText.readable(problem.message()));
        }
        status = ExitStatus.gravest(status, DumpViews.isFlawed(part.dump()) ? ExitStatus.FINDINGS : ExitStatus.OK);
    }

    private static String heading(Group group) {
        if (group.changed().isEmpty()) {
            return heading(group.parts(), "agree");
        }
        return heading(group.parts(), "differ only in slots that changed during the collect")
                + "\nchanged slots: " + NodeNames.slots(group.changed())
                + "\nnewest view: " + name(group.shown(), false);
    }

    private static String heading(List<Part> group, String relation) {
        Part one = group.get(0);
        String form = " (" + one.dump().format() + ")";
        if (group.size() == 1) {
            return name(one, true) + form;
        }
        boolean severalFiles = group.stream().anyMatch(part -> !part.file().equals(one.file()));
        return group.size() + " views " + relation + ": "
                + group.stream()
                        .limit(SHOWN_NAMES)
                        .map(part -> name(part, severalFiles))
                        .collect(Collectors.joining(", "))
                + (group.size() > SHOWN_NAMES ? " and " + (group.size() - SHOWN_NAMES) + " more" : "") + form;
    }

    private static String name(Part part, boolean withFile) {
        return ((withFile || part.name().isEmpty() ? EscapedText.show(part.file()) : "") + " "
                        + EscapedText.show(part.name()))
                .strip();
    }

    private static boolean hasNodes(Group group) {
        return !group.shown()
                .dump()
                .view()
                .map(ClusterView::nodes)
                .orElse(List.of())
                .isEmpty();
    }
}
