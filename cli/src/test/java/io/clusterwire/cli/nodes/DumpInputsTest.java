package io.clusterwire.cli.nodes;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.clusterwire.cli.console.ExitStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every command that reads dumps takes the same inputs. */
class DumpInputsTest {
    private static final String STRAY = "10.0.0.9:7000> CLUSTER NODES\n" + "9".repeat(40)
            + " 10.0.0.9:7000@17000 myself,master - 0 0 0 connected\n";

    @TempDir
    private Path folder;

    static List<String> commands() {
        return List.of(
                "nodes show DUMP",
                "nodes check --fail-on warning DUMP",
                "nodes diff DUMP DUMP",
                "nodes map DUMP -o MAP",
                "nodes plan DUMP --rebalance",
                "simulate DUMP --runs 1 --node-timeout 500",
                "slot foo --nodes DUMP");
    }

    /** The view of one of the six nodes of a healthy cluster. */
    private static String view(int myself) {
        List<String> slots = List.of(" 0-5460", " 5461-10922", " 10923-16383", "", "", "");
        return each(i -> String.valueOf(i).repeat(40) + " 10.0.0." + i + ":7000@17000 " + (i == myself ? "myself," : "")
                + (i <= 3 ? "master -" : "slave " + String.valueOf(i - 3).repeat(40)) + " 0 0 " + ((i - 1) % 3 + 1)
                + " connected" + slots.get(i - 1) + "\n");
    }

    private static String each(Function<Integer, String> text) {
        return IntStream.rangeClosed(1, 6).boxed().map(text).collect(Collectors.joining());
    }

    private static String collected() {
        return "# clusterwire nodes collect\n"
                + each(i -> ("%> CLUSTER NODES\n" + view(i)
                                + "%> CLUSTER INFO\ncluster_state:ok\n%> INFO replication\n# Replication\n"
                                + (i <= 3 ? "role:master" : "role:slave\nmaster_link_status:up")
                                + "\n%> DBSIZE\n(integer) 4711\n\n")
                        .replace("%", "10.0.0." + i + ":7000"));
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    private CliRun run(String command, Path dump) {
        Map<String, String> files = Map.of(
                "DUMP", dump.toString(), "MAP", folder.resolve("map.html").toString());
        return CliRun.of(Stream.of(command.split(" "))
                .map(word -> files.getOrDefault(word, word))
                .toArray(String[]::new));
    }

    private CliRun run(String command, String text) throws IOException {
        return run(command, Files.writeString(folder.resolve("dump.txt"), text));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldAcceptEachFormOfAHealthyCluster(String command) throws IOException {
        Path nodes = Files.createDirectories(folder.resolve("nodes/pod"))
                .resolve("..")
                .normalize();
        Files.writeString(nodes.resolve("1.txt"), view(1), UTF_16);
        Files.write(nodes.resolve("pod/2.txt.gz"), gzip(view(2)));
        Files.writeString(nodes.resolve(".hidden"), "no dump");

        List<CliRun> runs = List.of(
                run(command, collected()),
                run(command, ">>> Calling cluster nodes\n" + each(i -> "10.0.0." + i + ":7000: " + view(i) + "\n")),
                run(command, view(1).replace("\n", "\r\n")),
                run(command, view(1).replace("\n", "\r")),
                run(command, nodes));

        assertThat(runs)
                .allSatisfy(run -> assertThat(run.status()).as("%s", run).isZero());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldSayWhatToCollect(String command) throws IOException {
        CliRun run = run(command, "NAME READY STATUS\nredis-0 1/1 Running\n");

        assertThat(run.status()).isEqualTo(ExitStatus.UNREADABLE);
        assertThat(run.err()).contains("clusterwire nodes collect HOST:PORT");
    }

    @Test
    void usesTheNewerViewOfANodeInEitherOrder() throws IOException {
        String older = view(1).replace(" 0 0 ", " 0 1000 ").replace("10.0.0.3:", "10.0.9.3:");
        String newer = view(1).replace(" 0 0 ", " 0 2000 ");
        for (String text : List.of(older + "\n" + newer, newer + "\n" + older)) {
            Path dump = Files.writeString(folder.resolve("views.txt"), text);

            assertThat(CliRun.of("slot", "foo", "--nodes", dump.toString()).out())
                    .contains("10.0.0.3:7000");
        }
    }

    @Test
    void shouldChooseNeitherAStrayNodeNorAnOlderView() throws IOException {
        String newer = view(2).replace("2 connected 5461-10922", "9 connected 5461-13000")
                .replace("10923-", "13001-");

        CliRun run = run("slot foo --nodes DUMP", STRAY + "10.0.0.1:7000: " + view(1) + "10.0.0.2:7000: " + newer);

        assertThat(run.out()).endsWith("10.0.0.2:7000\n");
        assertThat(run.err()).contains("using the view 10.0.0.2:7000, one of 3 views");
    }

    @Test
    void shouldPlanDespiteAMarkThatOnlyAReplicaHas() throws IOException {
        String marked = view(4).replaceFirst("myself.*", "$0 [5->-" + "2".repeat(40) + "]");

        assertThat(run("nodes plan DUMP --rebalance", marked + "\n" + view(1)).status())
                .isZero();
        assertThat(run("nodes plan DUMP --rebalance", view(1) + "\n" + marked).status())
                .isZero();
    }

    @Test
    void shouldRefuseToPlanForTwoClusters() throws IOException {
        CliRun run = run("nodes plan DUMP --rebalance", view(1) + STRAY.replace("connected", "connected 0-16383"));

        assertThat(run.status()).isEqualTo(ExitStatus.USAGE);
        assertThat(run.err()).contains("expected views of one cluster");
    }

    @Test
    void shouldShowAndDrawWhatOtherRepliesReport() throws IOException {
        String text = collected().replace("status:up", "status:down");

        run("nodes map DUMP -o MAP", text);

        assertThat(Files.readString(folder.resolve("map.html"))).contains("may lack writes");
        assertThat(run("nodes show DUMP", text).out()).contains("degraded:", "4711");
        assertThat(run("nodes show DUMP --format json", text).out())
                .contains("\"master_link_status\":\"down\"", "\"keys\":4711");
    }

    @Test
    void shouldNotTakeRemarksForDamage() throws IOException {
        assertThat(run("nodes check DUMP", view(1) + "Yesterday it showed master,fail for a while.\n")
                        .out())
                .startsWith("ok");
        assertThat(run("nodes check DUMP", "cluster_state:ok <-- fine\ncluster_slots_ok:16384\n")
                        .out())
                .startsWith("ok");
    }

    @Test
    void shouldNotTakeThePortBeforeAListingForASlot() throws IOException {
        assertThat(run("nodes check DUMP", "7000\n" + view(1) + "7000\n" + view(2))
                        .out())
                .startsWith("ok");
    }

    @Test
    void shouldRefuseGzipThatIsIncompleteOrTooLarge() throws IOException {
        byte[] member = gzip("a".repeat(1 << 20));
        ByteArrayOutputStream large = new ByteArrayOutputStream();
        IntStream.rangeClosed(0, DumpFiles.MAX_UNPACKED_MIB).forEach(i -> large.writeBytes(member));

        CliRun tooLarge = run("nodes check DUMP", Files.write(folder.resolve("large.gz"), large.toByteArray()));

        assertThat(tooLarge.status()).isEqualTo(ExitStatus.UNREADABLE);
        assertThat(tooLarge.err()).contains("at most 512 MiB", "gzip -d");
        assertThat(CliRun.with(Arrays.copyOf(gzip(view(1)), 60), "nodes", "check")
                        .status())
                .isEqualTo(ExitStatus.ENDS_EARLY);
    }
}
