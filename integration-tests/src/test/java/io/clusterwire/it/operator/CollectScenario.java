package io.clusterwire.it.operator;

import static io.clusterwire.it.operator.SmallCluster.Member.OTHER;
import static io.clusterwire.it.operator.SmallCluster.Member.PRIMARY;
import static io.clusterwire.it.operator.SmallCluster.Member.REPLICA;
import static io.clusterwire.it.operator.SmallCluster.Member.SMALL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.console.Terminal;
import io.clusterwire.cli.nodes.NodesCommand;
import io.clusterwire.it.operator.SmallCluster.Member;
import io.clusterwire.testing.Await;
import io.clusterwire.testing.Programs;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One run of the collect script, with one event before one of its commands.
 *
 * @param order the order in which the script visits the members; the two other replicas follow
 * @param member the node that gets the command
 */
record CollectScenario(CollectEvent event, List<Member> order, Point point, Member member) {
    /** The command before which the event happens. */
    enum Point {
        BEFORE_VIEW("CLUSTER NODES", 1),
        AFTER_VIEW("CLUSTER INFO", 1),
        /** Only primaries with keys get this command. */
        AMONG_PROBES("EVAL_RO", 1),
        BEFORE_SECOND_LOOK("CLUSTER NODES", 2);

        private final String command;
        private final int occurrence;

        Point(String command, int occurrence) {
            this.command = command;
            this.occurrence = occurrence;
        }
    }

    /**
     * A dump with its ground truth.
     *
     * @param writable whether a client could write to all slots after the script
     * @param missed whether a node was lost after the script's last command that can show it
     * @param lostAddress the address of the lost node; empty for none
     * @param lostId its id
     */
    record Outcome(String dump, boolean writable, boolean missed, String lostAddress, String lostId) {}

    static final List<Member> PRIMARY_FIRST = List.of(PRIMARY, SMALL, OTHER, REPLICA);
    static final List<Member> REPLICA_FIRST = List.of(REPLICA, OTHER, SMALL, PRIMARY);

    /**
     * Waits for the event before the chosen command, and lists the ports of all later commands. The script's time limit
     * must allow for the event and a slow machine, so the wrapper has a short one for the node that hangs.
     */
    private static final String WRAPPER = """
        if [ ! -e resumed ]; then
            case "$4 $5 ${6-}" in
                '%s'*)
                    read -r count <count
                    echo $((count + 1)) >count
                    if [ "$count" = %d ]; then
                        : >paused
                        until [ -e resumed ]; do sleep 0.1; done
                    fi
                    ;;
            esac
        fi
        if [ -e resumed ]; then
            echo "$4 $5 ${6-}" >>later
            [ ! -e "frozen-$4" ] || exec timeout 0.2 '%3$s' "$@"
        fi
        exec '%3$s' "$@"
        """;

    static List<CollectScenario> all() {
        List<CollectScenario> all = new ArrayList<>();
        for (CollectEvent event : CollectEvent.values()) {
            for (List<Member> order : List.of(PRIMARY_FIRST, REPLICA_FIRST)) {
                for (Point point : Point.values()) {
                    for (Member member : point == Point.AMONG_PROBES ? List.of(PRIMARY) : order) {
                        all.add(new CollectScenario(event, order, point, member));
                    }
                }
            }
        }
        return all;
    }

    String name() {
        return (event + "." + order.get(0) + "_first." + point + "." + member).toLowerCase(Locale.ROOT);
    }

    /** Runs the scenario on a new cluster, with its files in an empty folder. */
    Outcome run(Path folder) throws Exception {
        try (SmallCluster cluster = new SmallCluster(event.needsSpare())) {
            assertThat(nodes(cluster.replies(), "check").out())
                    .as("the state at the start")
                    .startsWith("ok: ");
            event.prepare(cluster);
            String command = cluster.node(member).port() + " " + point.command;
            Files.writeString(folder.resolve("count"), "1\n");
            Process script = startCollect(
                    folder,
                    WRAPPER.formatted(command, point.occurrence, Programs.cli()),
                    order.stream().map(each -> cluster.node(each).toString()).toArray(String[]::new));
            try {
                Path paused = folder.resolve("paused");
                Await.until("the command", Operator.LIMIT, () -> Files.exists(paused) || !script.isAlive());
                assertThat(paused).as("the script sends %s", command).exists();
                event.happen(cluster);
                Files.createFile(folder.resolve("frozen-" + cluster.frozenPort()));
                Files.createFile(folder.resolve("resumed"));
                String dump = awaitDump(script, folder);
                if (cluster.lost() == null) {
                    return new Outcome(dump, cluster.isWritable(), false, "", "");
                }
                String question = cluster.lost().port() + " " + event.shownBy();
                boolean missed = Files.readAllLines(folder.resolve("later")).stream()
                        .noneMatch(line -> line.startsWith(question));
                return new Outcome(dump, cluster.isWritable(), missed, "" + cluster.lost(), "" + cluster.lostId());
            } finally {
                script.descendants().forEach(ProcessHandle::destroyForcibly);
                script.destroyForcibly();
            }
        }
    }

    /** Starts the collect script in a folder, with the shell code {@code wrapper} in place of redis-cli. */
    static Process startCollect(Path folder, String wrapper, String... seeds) throws IOException {
        Files.writeString(folder.resolve("wrapper"), wrapper);
        Files.writeString(
                folder.resolve("script"),
                nodes("", "collect", "--timeout", "300", "--cli", "sh wrapper").out());
        return new ProcessBuilder(Stream.concat(Stream.of("sh", "script"), Stream.of(seeds))
                        .toList())
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("dump").toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    static String awaitDump(Process script, Path folder) throws Exception {
        assertThat(script.waitFor()).as("the exit status of the script").isZero();
        return Files.readString(folder.resolve("dump"));
    }

    /** Runs {@code clusterwire nodes} in this process. */
    static Handbook.Result nodes(String input, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int status = NodesCommand.of(Terminal.plain(new ByteArrayInputStream(input.getBytes(UTF_8)), out, err))
                .execute(arguments);
        return new Handbook.Result(status, out.toString(UTF_8), err.toString(UTF_8));
    }
}
