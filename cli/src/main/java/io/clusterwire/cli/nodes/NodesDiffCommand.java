package io.clusterwire.cli.nodes;

import io.clusterwire.cli.console.CliException;
import io.clusterwire.cli.console.ExitStatus;
import io.clusterwire.cli.console.Format;
import io.clusterwire.cli.console.Terminal;
import io.clusterwire.cli.console.TextTable;
import io.clusterwire.cli.console.Version;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.check.ViewDiff;
import io.clusterwire.slot.NodeId;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.core.JsonGenerator;

/** {@code clusterwire nodes diff}: what changed from one dump to another. */
@Command(
        name = "diff",
        description = {
            "Prints what changed from the first dump to the second: nodes, slots, roles, addresses, epochs, flags.",
            "With --sample: from the sample before its failure to the sample.",
            "Exit status 1 if anything changed."
        },
        footer = {
            "",
            "Example:",
            "  L='0123456789abcdef0123456789abcdef01234567 192.0.2.1:6379@16379 master - 0 0 1 connected'",
            "  echo \"$L 0-99\" > before.txt; echo \"$L 0-50\" > after.txt",
            "  clusterwire nodes diff before.txt after.txt"
        },
        mixinStandardHelpOptions = true,
        versionProvider = Version.class)
final class NodesDiffCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private DumpInputs inputs;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "One of: ${COMPLETION-CANDIDATES} (default: text).")
    private Format format = Format.text;

    NodesDiffCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        DumpViews dumps = DumpViews.read(inputs, terminal);
        List<ClusterView> views = dumps.views();
        if (dumps.status() != ExitStatus.OK) {
            return dumps.status();
        }
        if (inputs.isSample()) {
            views = List.of(beforeFailure(views.get(0)), views.get(0));
        } else if (views.size() != 2 && dumps.byArgument().size() == 2) {
            views = dumps.byArgument().stream()
                    .map(each -> new ViewChoice(each)
                            .requireOneCluster()
                            .announce(terminal)
                            .view())
                    .toList();
        }
        if (views.size() != 2) {
            throw CliException.usage(
                    "expected two DUMPs to compare, found " + dumps.byArgument().size());
        }
        ViewDiff diff = ViewDiff.between(views.get(0), views.get(1));
        if (format == Format.json) {
            terminal.out().json(json -> write(diff, json));
        } else {
            print(diff, views.get(0), views.get(1));
        }
        terminal.out().flush();
        dumps.complain(terminal);
        views.forEach(view -> ViewChoice.hiddenOwners(view).ifPresent(terminal::complain));
        return diff.isEmpty() && !dumps.isFlawed() ? ExitStatus.OK : ExitStatus.FINDINGS;
    }

    private static ClusterView beforeFailure(ClusterView sample) {
        return sample.withNodes(sample.nodes().stream()
                .map(node -> node.hasFlag(ClusterNode.SUSPECTED)
                        ? node.toBuilder()
                                .flags(List.of(ClusterNode.MASTER))
                                .linkState(ClusterNode.CONNECTED)
                                .build()
                        : node)
                .toList());
    }

    private void print(ViewDiff diff, ClusterView before, ClusterView after) {
        TextTable table = new TextTable();
        diff.joined().forEach(node -> table.row("joined", NodeNames.name(node), "", String.join(",", node.flags())));
        diff.left().forEach(node -> table.row("left", NodeNames.name(node), String.join(",", node.flags()), ""));
        for (ViewDiff.Moved moved : diff.moved()) {
            table.row("slots", NodeNames.slots(moved.slots()), name(before, moved.from()), name(after, moved.to()));
        }
        for (ViewDiff.Change change : diff.changes()) {
            table.row(change.field(), NodeNames.name(after, change.node()), change.before(), change.after());
        }
        table.print(terminal.out());
        if (diff.isEmpty()) {
            terminal.out().line("no difference");
        }
    }

    private static String name(ClusterView view, @Nullable NodeId id) {
        return id == null ? "nobody" : NodeNames.name(view, id);
    }

    private static void write(ViewDiff diff, JsonGenerator json) {
        json.writeStartObject();
        members("joined", diff.joined(), json);
        members("left", diff.left(), json);
        json.writeArrayPropertyStart("moved");
        for (ViewDiff.Moved moved : diff.moved()) {
            json.writeStartObject();
            json.writeStringProperty("from", text(moved.from()));
            json.writeStringProperty("to", text(moved.to()));
            json.writeStringProperty("slots", moved.slots().toString(","));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayPropertyStart("changes");
        for (ViewDiff.Change change : diff.changes()) {
            json.writeStartObject();
            json.writeStringProperty("node", change.node().toString());
            json.writeStringProperty("field", change.field());
            json.writeStringProperty("before", change.before());
            json.writeStringProperty("after", change.after());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void members(String name, List<ClusterNode> nodes, JsonGenerator json) {
        json.writeArrayPropertyStart(name);
        for (ClusterNode node : nodes) {
            json.writeString(node.id().toString());
        }
        json.writeEndArray();
    }

    private static @Nullable String text(@Nullable NodeId id) {
        return id == null ? null : id.toString();
    }
}
