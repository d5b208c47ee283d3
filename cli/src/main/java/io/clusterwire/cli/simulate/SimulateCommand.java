package io.clusterwire.cli.simulate;

import io.clusterwire.cli.console.CliException;
import io.clusterwire.cli.console.Counted;
import io.clusterwire.cli.console.ExitStatus;
import io.clusterwire.cli.console.Format;
import io.clusterwire.cli.console.Input;
import io.clusterwire.cli.console.Terminal;
import io.clusterwire.cli.console.Version;
import io.clusterwire.cli.nodes.ZoneOption;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.simulation.Cluster;
import io.clusterwire.simulation.FailureReport;
import io.clusterwire.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code clusterwire simulate}: reports the effect of node failures on a cluster. */
@Command(
        name = "simulate",
        description = {
            "Simulates the cluster of DUMP, or one of --primaries and --replicas, and reports the effect of a failure.",
            "Connects to no server. WHAT is a node id, an address HOST:PORT, a HOST (all its nodes), zone:NAME, or",
            "primaries:K, replicas:K or nodes:K for K random nodes.",
            "Exit status 1 if some slots were not served again in at least one run, or a node of DUMP is unreadable."
        },
        footer = {"", "Example: clusterwire simulate --primaries 5 --replicas 1 --fail nodes:1 --then nodes:1"},
        mixinStandardHelpOptions = true,
        versionProvider = Version.class)
public final class SimulateCommand implements Callable<Integer> {
    private static final int MAX_DEFAULT_RUNS = 20;
    private static final int NODES_OF_DEFAULT_RUNS = 2000;

    private final Terminal terminal;

    @Parameters(
            paramLabel = "DUMP",
            arity = "0..1",
            description =
                    "File or folder with the output of nodes collect, CLUSTER NODES, SLOTS or SHARDS; - for standard input.")
    private @Nullable String dump;

    @Option(names = "--primaries", paramLabel = "N", description = "Number of primaries of a cluster without DUMP.")
    private @Nullable Integer primaries;

    @Option(names = "--replicas", paramLabel = "R", description = "Number of replicas of each primary (default: 0).")
    private @Nullable Integer replicas;

    @Option(
            names = "--fail",
            paramLabel = "WHAT",
            description = "The nodes that fail; repeatable, and all fail together.")
    private List<String> fail = List.of();

    @Option(names = "--then", paramLabel = "WHAT", description = "The nodes that fail after the cluster has settled.")
    private List<String> then = List.of();

    @Option(
            names = "--node-timeout",
            paramLabel = "MS",
            description = "cluster-node-timeout (default: ${DEFAULT-VALUE}).")
    private long nodeTimeout = 15_000;

    @Option(
            names = "--server",
            paramLabel = "RELEASE",
            description =
                    "Server release that the nodes behave like, such as redis-7.0 or valkey-9.0 (default: ${DEFAULT-VALUE}).")
    private String server = "valkey-9.0";

    @Option(
            names = "--runs",
            paramLabel = "K",
            description = "Number of runs (default: 20, fewer for more than 100 nodes).")
    private @Nullable Integer wantedRuns;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description =
                    "Seed of all random choices; the same seed gives the same output (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "One of: ${COMPLETION-CANDIDATES} (default: text).")
    private Format format = Format.text;

    @Mixin
    private ZoneOption zones;

    public SimulateCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        ServerVersion release = release();
        require(nodeTimeout >= 100 && nodeTimeout <= 600_000, "--node-timeout: " + nodeTimeout, "100..600000");
        require(then.isEmpty() || !fail.isEmpty(), "--then without --fail", "--fail WHAT first");
        DumpedCluster dumped = primaries == null ? dumped() : null;
        ClusterView view = dumped == null ? null : dumped.view();
        int size = view == null ? size() : view.nodes().size();
        int runs = runs(size);
        List<List<Loss>> losses =
                losses(view == null ? Loss.Targets.of(primaries(), size) : Loss.Targets.of(view, zones.byHost()));

        MigrationNotes migration = new MigrationNotes();
        List<FailureReport> reports = new Runs(runs, size, Runtime.getRuntime().maxMemory())
                .execute(terminal, (number, progress) -> {
                    Simulation simulation = view == null ? Simulation.of(primaries(), replicas()) : Simulation.of(view);
                    simulation
                            .seed(seed + number)
                            .nodeTimeout(nodeTimeout)
                            .release(release)
                            .progress(progress);
                    return migration.run(simulation, choices(losses, seed + number));
                });
        FailureSummary summary = new FailureSummary(reports, !fail.isEmpty());
        if (format == Format.json) {
            migration.lines(runs).forEach(terminal::complain);
            summary.json(seed, terminal.out());
        } else {
            terminal.out()
                    .line(FailureSummary.describe(view, size, nodeTimeout, release) + "; " + Counted.of(runs, "run")
                            + ", seed " + seed);
            summary.text(view, terminal.out());
            migration.lines(runs).forEach(line -> terminal.out().line("note: " + line));
        }
        terminal.out().flush();
        boolean recovered = fail.isEmpty() || summary.recovered() == runs;
        return recovered && (dumped == null || dumped.complete()) ? ExitStatus.OK : ExitStatus.FINDINGS;
    }

    /** Fewer runs for large clusters, so that all runs together take about a minute. */
    private int runs(int size) {
        if (wantedRuns == null) {
            return Math.clamp(NODES_OF_DEFAULT_RUNS / size, 1, MAX_DEFAULT_RUNS);
        }
        require(wantedRuns >= 1 && wantedRuns <= 100_000, "--runs: " + wantedRuns, "1..100000");
        return wantedRuns;
    }

    private ServerVersion release() {
        try {
            ServerVersion version = ServerVersion.parse(server);
            require(version.isAtLeast(6, 2, 0), "--server: " + version, "redis-6.2 or later, valkey-7.2 or later");
            return version;
        } catch (IllegalArgumentException e) {
            throw CliException.usage("--server: " + e.getMessage());
        }
    }

    private static void require(boolean condition, String found, String expected) {
        if (!condition) {
            throw CliException.usage(found + " (expected: " + expected + ")");
        }
    }

    private int primaries() {
        return primaries == null ? 0 : primaries;
    }

    private int replicas() {
        return replicas == null ? 0 : replicas;
    }

    private int size() {
        require(dump == null, "both DUMP and --primaries", "one of them");
        require(zones.byHost().isEmpty(), "--zone with --primaries", "a DUMP that has the hosts");
        require(primaries() >= 1 && primaries() <= 2000, "--primaries: " + primaries, "1..2000");
        require(replicas() >= 0 && replicas() <= 10, "--replicas: " + replicas, "0..10");
        return primaries() * (1 + replicas());
    }

    private DumpedCluster dumped() {
        require(replicas == null, "--replicas without --primaries", "both, or a DUMP");
        if (dump == null && terminal.interactive()) {
            throw CliException.usage("no cluster given (expected: a DUMP, or --primaries N --replicas R)");
        }
        return DumpedCluster.read(dump == null ? Input.STANDARD_INPUT : dump, zones, terminal);
    }

    private List<List<Loss>> losses(Loss.Targets targets) {
        List<List<Loss>> losses = new ArrayList<>();
        if (!fail.isEmpty()) {
            losses.add(fail.stream().map(text -> Loss.parse(text, targets)).toList());
        }
        then.forEach(text -> losses.add(List.of(Loss.parse(text, targets))));
        return losses;
    }

    private static List<Function<Cluster, Set<Integer>>> choices(List<List<Loss>> losses, long seed) {
        Random random = new Random(seed);
        List<Function<Cluster, Set<Integer>>> choices = new ArrayList<>();
        for (List<Loss> together : losses) {
            choices.add(cluster -> {
                Set<Integer> numbers = new TreeSet<>();
                together.forEach(loss -> numbers.addAll(loss.choose(cluster, random)));
                return numbers;
            });
        }
        return choices;
    }
}
