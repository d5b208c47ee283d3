package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.console.Terminal;
import io.clusterwire.cli.nodes.NodesCommand;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.testing.Await;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import redis.clients.jedis.Jedis;

/** A cluster with keys, and the path of the handbook: collect, check, run the script, collect again. */
final class Operator implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String PASSWORD = Access.PASSWORD;

    /** Wraps the command line: records changes, and hangs after each new one, so that the script can be killed there. */
    private static final String WRAPPER = """
        input=
        [ -c /dev/stdin ] || input=$(cat)
        # Most calls only read, and have no input. They need no further process.
        pass() { [ -n "$input" ] || exec "$@"; printf %s "$input" | "$@"; exit; }
        words="$*$input"
        case $words in
            *EVAL_RO* | *' SELECT '* | *' TIME' | *rehearsal* | *' COPY '* | *' MULTI' | *' EXEC' | *' ASKING' | *MULTI?CLUSTER*) pass "$@" ;;
            *GETKEYSINSLOT* | *'MEMORY USAGE'* | *x20sizes* | *PING | *'FUNCTION LIST') pass "$@" ;;
            *SHARDS | *LINKS | *SLOT-STATS* | *'DUMP "'* | *'COUNTKEYSINSLOT '[0-9]*) pass "$@" ;;
            *'CLUSTER NODES' | *' INFO'* | *DBSIZE | *'CONFIG GET'* | *MYID | *' COUNTKEYS'* | *GETSLOTMIG* | *' STATUS '* | *'local filled'*) pass "$@" ;;
        esac
        printf %s "$input" | "$@" || exit
        change=$(printf %s "${words#* -p * }" | cksum)
        grep -qsxF "$change" changes && exit
        echo "$change" >> changes
        [ -e interrupt ] || exit 0
        : > hanging
        exec sleep 600
        """;

    private final TestCluster cluster;
    private final List<TestCluster> spares = new ArrayList<>();
    private final Path folder;
    private final boolean secure;
    private final String cli;
    private final List<byte[]> keys = new ArrayList<>();
    private String dump = "";
    private int interruptions;

    /**
     * Starts a cluster in which the scripts have the ACL rule of the handbook; if {@code secure}, with TLS and a
     * password.
     */
    Operator(Path folder, ClusterBuilder builder, boolean secure) throws IOException {
        Programs.cli(); // Without it the test is skipped, so no cluster should start.
        this.folder = folder;
        this.secure = secure;
        Files.writeString(folder.resolve("wrapper"), WRAPPER);
        Access access = secure ? Access.TLS : Access.HANDBOOK;
        cluster = access.applyTo(secure ? builder.password(PASSWORD) : builder).start();
        cli = "sh wrapper " + access.cli(cluster);
        write(IntStream.range(0, 100).mapToObj(i -> "key:" + i));
    }

    /** Returns a builder for servers with the usual bus ports and users. */
    static ClusterBuilder servers(int primaries, int replicas) {
        return LiveServers.direct(LiveServers.builder())
                .primaries(primaries)
                .replicas(replicas)
                .waitLimit(LIMIT);
    }

    /** The same with one replica each, which starts no election by itself. */
    static ClusterBuilder withoutElections(int primaries) {
        return servers(primaries, 1).setting("cluster-replica-no-failover", "yes");
    }

    /**
     * Waits until each node has had a new PONG of each other. A repair gives up no node whose last PONG can be as old
     * as the start of the others.
     */
    static void awaitPongs(TestCluster cluster) {
        long now = System.currentTimeMillis();
        for (TestNode node : cluster.nodes()) {
            cluster.await(
                    "new PONGs at " + node,
                    () -> node.view().nodes().stream().allMatch(line -> line.isMyself() || line.pongReceived() > now));
        }
    }

    void awaitPongs() {
        awaitPongs(cluster);
    }

    /** Starts a server that knows no other, without TLS and password. */
    TestNode addSpare() {
        TestCluster spare = Access.HANDBOOK.applyTo(servers(1, 0)).unformed(1).start();
        spares.add(spare);
        return spare.node(0);
    }

    TestNode node(int index) {
        return cluster.node(index);
    }

    /** Writes keys, with one byte for each character, and waits for the replicas. */
    void write(Stream<String> names) throws IOException {
        List<byte[]> added =
                names.map(name -> name.getBytes(StandardCharsets.ISO_8859_1)).toList();
        keys.addAll(added);
        atOwners(added, (owner, key) -> owner.set(key, key));
        awaitCopies();
    }

    /** Uses each key on a connection to its owner, which follows no redirection. */
    private void atOwners(List<byte[]> some, BiConsumer<Jedis, byte[]> action) throws IOException {
        ClusterView view = node(0).view();
        Map<NodeId, List<byte[]>> owned = some.stream()
                .collect(Collectors.groupingBy(
                        key -> view.owner(SlotHash.slot(key)).orElseThrow().id()));
        SocketFactory sockets = secure ? cluster.sslContext().getSocketFactory() : SocketFactory.getDefault();
        for (Map.Entry<NodeId, List<byte[]>> share : owned.entrySet()) {
            TestNode node = withId(share.getKey());
            try (Socket socket = sockets.createSocket(node.host(), node.port());
                    Jedis owner = new Jedis(() -> socket)) {
                socket.setSoTimeout((int) LIMIT.toMillis());
                if (secure) {
                    owner.auth(PASSWORD);
                }
                share.getValue().forEach(key -> action.accept(owner, key));
            }
        }
    }

    private TestNode withId(NodeId id) {
        return living().stream()
                .filter(node -> node.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private List<TestNode> living() {
        return Stream.concat(cluster.nodes().stream(), spares.stream().map(spare -> spare.node(0)))
                .filter(TestNode::isRunning)
                .toList();
    }

    private void awaitCopies() {
        for (TestNode node : living()) {
            cluster.await("a copy at " + node, () -> {
                NodeId primary = node.view().myself().orElseThrow().primaryId();
                return primary == null
                        || node.info("db0").equals(withId(primary).info("db0"));
            });
        }
    }

    /** Waits until every other running member lists a node with this flag. */
    void awaitFlag(NodeId id, String flag) {
        for (TestNode node : living()) {
            cluster.await(
                    flag + " at " + node,
                    () -> node.view().node(id).stream()
                            .allMatch(
                                    member -> member.isMyself() || member.hasFlag(flag) || member.hasFlag(flag + "?")));
        }
    }

    /** Runs {@code clusterwire nodes} on the last dump. */
    String nodes(String arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Terminal terminal = Terminal.plain(
                new ByteArrayInputStream(dump.getBytes(StandardCharsets.UTF_8)), out, OutputStream.nullOutputStream());
        int status = NodesCommand.of(terminal)
                .execute(Stream.concat(Stream.of(arguments.split(" ")), Stream.of("--cli", cli))
                        .toArray(String[]::new));
        assertThat(status).as("%s%n%s", arguments, dump).isLessThan(2);
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Collects from the first node and these, and returns the report. */
    String check(TestNode... more) throws Exception {
        String addresses = Stream.concat(Stream.of(node(0)), Stream.of(more))
                .map(node -> " " + node)
                .collect(Collectors.joining());
        dump = run(nodes("collect" + addresses));
        assertThat(nodes("check --format json")).contains("\"problems\":[]");
        return nodes("check");
    }

    /** Collects until the report matches an expression, and returns it. */
    String awaitReport(String expression, TestNode... more) {
        Await.until(expression, LIMIT, () -> {
            String report = check(more);
            if (!Pattern.compile(expression, Pattern.DOTALL).matcher(report).find()) {
                throw new IllegalStateException(report + dump);
            }
            return true;
        });
        return nodes("check");
    }

    /** Runs the repair script as it is, which must change nothing, and then as {@link #runInterrupted}. */
    void repair(String... arguments) throws Exception {
        String script = nodes("check --repair");
        assertThat(runWithoutChange(script)).as(dump).contains("Nothing was changed");
        runInterrupted(script, arguments);
    }

    /** Kills the script after each of its changes and starts it again; when it has ended, one more run must change nothing. */
    void runInterrupted(String script, String... arguments) throws Exception {
        interruptions = 0;
        Files.createFile(folder.resolve("interrupt"));
        run(script, arguments);
        Files.delete(folder.resolve("interrupt"));
        assertThat(interruptions).as(dump).isPositive();
        runWithoutChange(script, arguments);
    }

    String runWithoutChange(String script, String... arguments) throws Exception {
        Files.deleteIfExists(folder.resolve("changes"));
        String said = run(script, arguments);
        assertThat(folder.resolve("changes")).as(said).doesNotExist();
        return said;
    }

    /** Returns what a script says. It must fail before its first change. */
    String refusal(String script, String... arguments) throws Exception {
        Files.writeString(folder.resolve("refusing"), script);
        return runWithoutChange("! sh refusing \"$@\" 2>&1", arguments);
    }

    /** Runs a script, which must succeed, and returns its standard output. */
    String run(String script, String... arguments) throws Exception {
        Files.writeString(folder.resolve("script"), script);
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of("sh", "script"), Stream.of(arguments))
                        .toList())
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("out").toFile())
                .redirectError(folder.resolve("err").toFile());
        builder.environment().putAll(Map.of("WAIT_SECONDS", "60", "TMPDIR", folder.toString()));
        builder.environment().put("REDISCLI_AUTH", PASSWORD);
        Path hanging = folder.resolve("hanging");
        Process shell = builder.start();
        shell.getOutputStream().close();
        try {
            Await.until(
                    "the end of the script", LIMIT.multipliedBy(2), () -> !shell.isAlive() || Files.exists(hanging));
        } finally {
            kill(shell.toHandle());
        }
        int status = shell.waitFor();
        if (Files.deleteIfExists(hanging)) {
            interruptions++;
            return run(script, arguments);
        }
        String out = Files.readString(folder.resolve("out"));
        String said = out + Files.readString(folder.resolve("err"));
        assertThat(status).as("%s%n%s", said, dump).isZero();
        assertThat(script + said).doesNotContain(PASSWORD);
        return out;
    }

    private static void kill(ProcessHandle process) {
        List<ProcessHandle> children = process.isAlive() ? process.children().toList() : List.of();
        process.destroyForcibly();
        children.forEach(Operator::kill);
    }

    /** Asserts that the running servers are one cluster with every key, and that a new report has no other warnings than these. */
    void assertWhole(String... warnings) throws IOException {
        cluster.await("agreement", () -> LiveServers.agree(living()));
        awaitReport("^(ok|degraded): (?!.*\n *(error|warning) (?!(" + String.join("|", warnings) + ")[\n:]))");
        EndState.assertWhole(living(), this::unreadable);
        awaitCopies();
    }

    private List<String> unreadable() throws IOException {
        List<String> unreadable = new ArrayList<>();
        atOwners(keys, (owner, key) -> {
            if (!Arrays.equals(owner.get(key), key)) {
                unreadable.add(new String(key, StandardCharsets.ISO_8859_1));
            }
        });
        return unreadable;
    }

    @Override
    public void close() {
        spares.forEach(TestCluster::close);
        cluster.close();
    }
}
