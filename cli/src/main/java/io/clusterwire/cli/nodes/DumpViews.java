package io.clusterwire.cli.nodes;

import io.clusterwire.cli.console.CliException;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.console.ExitStatus;
import io.clusterwire.cli.console.Progress;
import io.clusterwire.cli.console.Terminal;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.Observation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The listings of all DUMP arguments by the names that findings use, and the problems of the inputs. */
final class DumpViews {
    /**
     * A problem and where it is.
     *
     * @param file the input, as named on the command line
     * @param view name of the view
     * @param problem description of the problem
     */
    record Flaw(String file, String view, Problem problem) {}

    private final Map<String, Dump> dumps = new LinkedHashMap<>();
    private final List<Flaw> flaws = new ArrayList<>();
    private int status = ExitStatus.OK;

    private DumpViews() {}

    /** Reads every input; one that cannot be read is reported and left out. */
    static DumpViews read(DumpInputs inputs, Terminal terminal) {
        DumpViews all = new DumpViews();
        List<String> names = inputs.names(terminal);
        Progress progress = new Progress(terminal, names.size());
        for (String name : names) {
            try {
                all.add(name, inputs.read(name, terminal));
            } catch (CliException e) {
                progress.clear();
                terminal.complain(e.complaint());
                all.status = ExitStatus.gravest(all.status, e.status());
            }
            progress.step();
        }
        progress.clear();
        return all;
    }

    private void add(String file, List<Dump> parts) {
        boolean found = false;
        for (Dump part : parts) {
            boolean informative = part.view().isPresent()
                    || part.content() instanceof Dump.Info
                    || !part.context().troubles().isEmpty();
            if (informative) {
                found = true;
                String view = unused(
                        part.context().name().isEmpty()
                                ? baseName(file)
                                : part.context().name());
                dumps.put(view, part);
                part.problems().forEach(problem -> flaws.add(new Flaw(file, view, problem)));
            }
        }
        if (!found) {
            throw CliException.unreadable(
                    EscapedText.show(file) + ": found " + parts.get(0).format()
                            + ", which has no members of a cluster (expected: CLUSTER NODES, SLOTS, SHARDS or INFO, or"
                            + " nodes.conf)");
        }
    }

    /** The name of a file without folder and last extension. */
    private static String baseName(String name) {
        String file = name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1);
        int dot = file.lastIndexOf('.');
        return dot > 0 ? file.substring(0, dot) : file;
    }

    /** The name itself, or with a number from 2 on. */
    private String unused(String name) {
        String candidate = name;
        for (int i = 2; dumps.containsKey(candidate); i++) {
            candidate = name + "#" + i;
        }
        return candidate;
    }

    /** The listings with the other replies of their nodes, in the order given. */
    Map<String, Observation> observations() {
        Map<String, Observation> all = new LinkedHashMap<>();
        dumps.forEach((name, dump) -> all.put(name, Observation.of(dump)));
        return all;
    }

    /** Whether an input has a problem that changes the exit status. */
    boolean isFlawed() {
        return flaws.stream().anyMatch(flaw -> !flaw.problem().code().equals(Problem.CARRIAGE_RETURN));
    }

    /** The listings in the order given. */
    Map<String, Dump> dumps() {
        return dumps;
    }

    /**
     * The name of the one listing that has members.
     *
     * @throws CliException if there is none, or several
     */
    String only() {
        List<String> names = dumps.entrySet().stream()
                .filter(each -> each.getValue().view().isPresent())
                .map(Map.Entry::getKey)
                .toList();
        if (names.size() != 1) {
            throw names.isEmpty()
                    ? CliException.unreadable(
                            "no members of a cluster found (expected: CLUSTER NODES, SLOTS or SHARDS, or nodes.conf)")
                    : CliException.usage("expected one view, found " + names.size() + ": "
                            + String.join(", ", names.subList(0, Math.min(6, names.size()))));
        }
        return names.get(0);
    }

    /** The view in the listing of this name. */
    ClusterView view(String name) {
        return Objects.requireNonNull(dumps.get(name)).view().orElseThrow();
    }

    /** The views in the order given. */
    List<ClusterView> views() {
        return dumps.values().stream().flatMap(dump -> dump.view().stream()).toList();
    }

    /** Problems of the inputs that could be read. */
    List<Flaw> flaws() {
        return flaws;
    }

    /** Prints each problem on standard error. */
    void complain(Terminal terminal) {
        flaws.forEach(flaw -> terminal.complain(
                EscapedText.show(flaw.file()) + ": " + flaw.problem().message()));
    }

    /** The most severe status of the inputs that could not be read. */
    int status() {
        return status;
    }
}
