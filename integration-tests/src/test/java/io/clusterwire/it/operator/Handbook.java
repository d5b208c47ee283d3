package io.clusterwire.it.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.console.Terminal;
import io.clusterwire.cli.nodes.NodesCommand;
import io.clusterwire.testkit.TestNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The commands of the operator's handbook on a damaged cluster, and what a person does about their advice. */
final class Handbook {
    /** The exit status of a command or script, and what it printed. */
    record Result(int status, String out, String err) {
        String all() {
            return out + err;
        }

        /** Whether a repair script has stopped. It also fails if it has no step, or has skipped all. */
        boolean hasStopped() {
            return status != 0 && !(err.isEmpty() && NOTHING_DONE.matcher(out).find());
        }
    }

    static final String AFTER_A_CRASH = "After a crash";

    private static final int MOST_ROUNDS = 8;
    private static final int MOST_COLLECTIONS = 30;
    private static final Pattern EDIT = Pattern.compile("sed -i.*? nodes.conf");
    private static final Pattern HEALTHY =
            Pattern.compile("(?s)(ok|degraded): (?!.*\n(error|warning) (?!no-replica\n)).*");
    private static final Pattern NOTHING_DONE = Pattern.compile("(?m)^(No command to run|0 of \\d+ steps are done)");
    private static final Pattern KEEPING = Pattern.compile("To keep [^\n]*?(--merge \\S*[0-9])");

    /** All that the commands and scripts have printed, and no dump. */
    final StringBuilder transcript = new StringBuilder();

    /** The value of {@code --cli}. */
    String cli;

    /** Further options of {@code nodes collect}, each after a blank. */
    String collectOptions = "";

    /** The environment variables of the scripts. */
    final Map<String, String> variables = new HashMap<>();

    /** Whether the commands get 192.0.2.x for each 127.0.0.x, because they never compare an own loopback address. */
    boolean hidesLoopback;

    private final Incidents incidents;
    private final Path folder;
    private String dump = "";

    Handbook(Incidents incidents, Path folder) throws IOException {
        this.incidents = incidents;
        this.cli = incidents.access.cli(incidents.cluster);
        this.folder = Files.createDirectories(folder);
    }

    /** Runs {@code clusterwire nodes} on the last dump. */
    Result nodes(String arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        String input = hidesLoopback ? dump.replace("127.0.0.", "192.0.2.") : dump;
        int status = NodesCommand.of(Terminal.plain(new ByteArrayInputStream(input.getBytes(UTF_8)), out, err))
                .execute(Stream.concat(Stream.of(arguments.split(" ")), Stream.of("--cli", cli))
                        .toArray(String[]::new));
        assertThat(status).as("%s%n%s%n%s", arguments, err, dump).isLessThan(2);
        String printed = out.toString(UTF_8);
        return new Result(
                status, hidesLoopback ? printed.replace("192.0.2.", "127.0.0.") : printed, err.toString(UTF_8));
    }

    Result run(String script, String... arguments) throws Exception {
        Files.writeString(folder.resolve("script"), script);
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of("sh", "script"), Stream.of(arguments))
                        .toList())
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("out").toFile())
                .redirectError(folder.resolve("err").toFile());
        builder.environment().put("WAIT_SECONDS", "60");
        builder.environment().compute("REDISCLI_AUTH", (name, old) -> incidents.access.password());
        builder.environment().putAll(variables);
        Process shell = builder.start();
        try {
            assertThat(shell.waitFor(5, TimeUnit.MINUTES)).as("the script ends").isTrue();
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }
        return new Result(
                shell.exitValue(), Files.readString(folder.resolve("out")), Files.readString(folder.resolve("err")));
    }

    private Result noted(String title, Result result) {
        transcript.append("$ ").append(title).append('\n').append(result.all());
        return result;
    }

    /** Collects from all running nodes, and returns the report. */
    Result check() throws Exception {
        return collect(incidents.running().stream().map(TestNode::toString).toArray(String[]::new));
    }

    /** As {@link #check}, when the cluster has settled. The report must agree with what clients find. */
    Result checkAgainstClients() throws Exception {
        ClientView before = ClientView.of(incidents);
        for (int attempt = 0; attempt < MOST_COLLECTIONS; attempt++) {
            Result report = check();
            ClientView after = ClientView.of(incidents);
            if (after.equals(before)) {
                after.assertAgreesWith(report);
                return report;
            }
            before = after;
        }
        throw new AssertionError("the cluster does not settle: " + before);
    }

    /** Collects from these addresses, and returns the report. */
    Result collect(String... addresses) throws Exception {
        dump = run(nodes("collect" + collectOptions).out(), addresses).out();
        Result report = noted("check", nodes("check"));
        assertThat(report.err().lines()).as(dump).allMatch(line -> line.contains("--cli: the password is not printed"));
        return report;
    }

    /** Runs the repair script for the last dump. */
    Result repair(String... arguments) throws Exception {
        return noted(
                "repair " + String.join(" ", arguments),
                run(nodes("check --repair").out(), arguments));
    }

    /** Plans on the last dump, and runs the script in spite of warnings. Returns the refusal if there is no plan. */
    Result move(TestNode from, TestNode to, int slots) throws Exception {
        Result plan = nodes("plan --format commands --from " + from.id() + " --to " + to.id() + " --slots " + slots);
        transcript.append("$ plan\n").append(plan.err());
        return plan.status() == 0 ? noted("move", run(plan.out())) : plan;
    }

    /** Checks and repairs until the cluster is healthy, apart from missing replicas. Every stop must say what to do. */
    void restoreHealth() throws Exception {
        for (int round = 0; !isHealthy(); round++) {
            assertThat(round).as("the rounds of repairs in %s", transcript).isLessThan(MOST_ROUNDS);
            List<String> arguments = new ArrayList<>(List.of("--allow", "data-loss"));
            // The former id of a node that has returned is gone too.
            if (incidents.hasLostNodes() || transcript.indexOf("add --gone if it will never return") >= 0) {
                arguments.add("--gone");
            }
            Result result = repair(arguments.toArray(String[]::new));
            for (Matcher offer = KEEPING.matcher(result.err());
                    offer.find() && !String.join(" ", arguments).contains(offer.group(1));
                    offer = KEEPING.matcher(result.err())) {
                arguments.addAll(List.of(offer.group(1).split(" ")));
                result = repair(arguments.toArray(String[]::new));
            }
            if (result.hasStopped()) {
                follow(result);
            } else if (!result.out().contains("  done")
                    && nodes("check").out().contains("replica-not-synced")
                    && incidents.repairReplication()) {
                incidents.awaitReplicas();
            }
            incidents.awaitAgreement();
        }
    }

    /**
     * Repairs without {@code --gone} as far as possible. Returns whether that is enough to start the crashed nodes: no
     * error is left, except for a move to one of them.
     */
    boolean repairForReturn() throws Exception {
        for (int round = 0; round < MOST_ROUNDS; round++) {
            String report = checkAgainstClients().out();
            Result result = repair("--allow", "data-loss");
            if (result.hasStopped()) {
                if (result.err().matches("(?s).*--(gone|merge|keep).*")) {
                    return false;
                }
                follow(result);
            } else if (!result.out().contains("  done")) {
                return !report.matches("(?s).*\nerror (?!open-slot\n).*");
            }
            incidents.awaitAgreement();
        }
        throw new AssertionError("the repairs do not end: " + transcript);
    }

    /** Starts the crashed nodes, with the steps that the report of the last dump advises or points to. */
    void startCrashedNodes() throws Exception {
        String report = nodes("check").out().replaceAll("\\s+", " ");
        String advice = report.contains('"' + AFTER_A_CRASH + '"') ? report + afterACrash() : report;
        Matcher edit = EDIT.matcher(advice);
        for (TestNode node : incidents.cluster.nodes()) {
            if (node.isRunning()) {
                continue;
            }
            if (advice.contains("CLUSTER BUMPEPOCH") && incidents.replica(0) != null) {
                raiseEpochsAbove(node);
            }
            if (edit.find(0)) {
                Result edited = run(
                        "cd \"$1\" && " + edit.group(), incidents.folder(node).toString());
                assertThat(edited.status()).as(edited.all()).isZero();
            }
        }
        incidents.cluster.nodes().stream().filter(node -> !node.isRunning()).forEach(incidents::start);
        incidents.awaitAgreement();
    }

    /** The section of the handbook about the start of a crashed node. */
    static String afterACrash() throws IOException {
        String page = HandbookShell.page();
        int start = page.indexOf("\n## " + AFTER_A_CRASH + "\n");
        return page.substring(start, page.indexOf("\n## ", start + 1));
    }

    private void raiseEpochsAbove(TestNode target) {
        TestNode source = incidents.sourceOf(target);
        if (source != null
                && incidents.partner(target).isRunning()
                && incidents.partner(target).isPrimary()) {
            source.text("CLUSTER", "BUMPEPOCH");
            TestNode successor = incidents.partner(target);
            incidents.cluster.await(
                    "a new epoch", () -> successor.text("CLUSTER", "BUMPEPOCH").startsWith("BUMPED"));
        }
    }

    /** When nothing else is left, the operator permits the search for stranded keys that the report has left out. */
    private boolean isHealthy() throws Exception {
        String report = checkAgainstClients().out();
        if (HEALTHY.matcher(report).matches() && report.contains("Not checked: stranded keys")) {
            incidents.permit("+eval", "+eval_ro");
            report = check().out();
        }
        return HEALTHY.matcher(report).matches();
    }

    /** Does what a script that has stopped advises. */
    void follow(Result stopped) {
        if (stopped.err().matches("(?s).*refuses (EVAL|CONFIG).*")) {
            assertThat(incidents.access).isIn(Access.NO_EVAL, Access.NO_CONFIG);
            incidents.permit("+eval", "+eval_ro", "+config");
        } else if (stopped.err().contains("Raise maxmemory")) {
            incidents.running().forEach(node -> node.text("CONFIG", "SET", "maxmemory", "0"));
        } else if (stopped.err().contains("masterauth")) {
            incidents.repairReplication();
        } else {
            assertThat(stopped.err()).containsPattern("Collect and (check|plan) again|clusterwire nodes check");
        }
    }

    String dump() {
        return dump;
    }
}
