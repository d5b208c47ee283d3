package io.clusterwire.nodes.dump;

import static io.clusterwire.nodes.dump.Dumps.entries;
import static io.clusterwire.nodes.dump.Dumps.problems;
import static io.clusterwire.nodes.dump.Dumps.read;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterLink;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.Shard;
import io.clusterwire.slot.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replies without their nesting, as redis-cli prints them with {@code --raw} and {@code --csv}. */
class RawDumpTest {
    private static final String A = "54bbde0d83dc401e6a9aebce5d38a6f0312dcafe";
    private static final String B = "bed2c1d4dab4dd641ab6eb4b52b6e167d7507416";

    /** One element on each line. */
    private static Dump raw(String elements) {
        return read(elements.replace("A", A).replace("B", B).replace(' ', '\n') + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "0 5 a 1 what,5 element 5 what | the next part of CLUSTER SLOTS",
        "0 5 a 1 A ip,6 element 6 ip | the next part of CLUSTER SLOTS",
        "0 5 a 1 A ip b ip,8 element 8 ip | the next part of CLUSTER SLOTS",
        "0 16383 a 65535 16383 16383 b 65536,5 element 5 16383 | the next part of CLUSTER SLOTS",
        "0 5 a 1 A 6 16384 b 1 B,6 element 6 6 | the next part of CLUSTER SLOTS",
    })
    void shouldReportWhereSlotsEnd(String elements, String problem) {
        Dump dump = raw(elements);

        assertThat(problems(dump)).containsExactly(problem);
        assertThat(entries(dump)).hasSize(1);
    }

    @Test
    void shouldReadReplicasWithAnEmptyHost() {
        Dump dump = raw("0 5 a 1 A  2 B");

        assertThat(dump.problems()).isEmpty();
        assertThat(entries(dump).get(0).nodes())
                .extracting(node -> node.endpoint() + " " + node.id())
                .containsExactly("a:1 " + A, ":2 " + B);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "007", "6379", "123456789012345678"})
    void shouldKeepTextThatLooksLikeANumber(String number) {
        String shard = "slots 0 16383 nodes id A port 1 ip a endpoint N hostname N role master health online"
                + " availability-zone N id B";
        String slots = "0 5 N 1 A ip a availability-zone N N 2 B ip b availability-zone N 6 16383 N 3 A ip c";
        for (String elements : List.of(shard, slots)) {
            String lines = elements.replace("N", number)
                            .replace("A", A)
                            .replace("B", B)
                            .replace(' ', '\n') + "\n";
            String resp3 = lines.replaceAll("(?m)^([a-z-]{2,})\n(?<!master\n|online\n)", "$1 ");
            String csv =
                    lines.strip().replaceAll("(?m)^(?![0-9]{1,5}$).+", "\"$0\"").replace('\n', ',');
            Dump named = raw(elements.replace("N", "name.example"));
            for (String text : List.of(lines, resp3, csv)) {
                Dump dump = read(text);

                assertThat(dump.problems()).as(text).isEmpty();
                assertThat(dump.content())
                        .as(text)
                        .hasToString(named.content().toString().replace("name.example", number));
            }
        }
    }

    /** Older releases of Garnet send this field in place of {@code ip} and {@code endpoint}. */
    @Test
    void shouldReadTheAddressOfANodeInBothProtocols() {
        String node = "id %s\nport 1\naddress h\nrole %s\nhealth online\n";
        String resp3 = "slots 0\n16383\nnodes " + node.formatted(A, "master") + node.formatted(B, "replica");
        String loops = ("redis-1\n" + resp3).repeat(2) + ("redis-2\n" + resp3.replace(' ', '\n')).repeat(2);

        List<Dump> dumps = DumpReader.readAll(loops.getBytes(UTF_8), null);

        assertThat(dumps).hasSize(4);
        for (Dump dump : dumps) {
            assertThat(dump.problems()).isEmpty();
            assertThat(((Dump.Shards) dump.content()).shards())
                    .extracting(RawDumpTest::describe)
                    .containsExactly("[0-16383] null [" + A + " h:1, " + B + " h:1]");
        }
    }

    @Test
    void shouldReadIndentedElements() {
        Dump dump = read("    0\n    5\n\n    1\n    " + A + "\n");

        assertThat(dump.problems()).isEmpty();
        assertThat(entries(dump).get(0).nodes())
                .extracting(node -> node.endpoint() + " " + node.id())
                .containsExactly(":1 " + A);
    }

    private static String describe(Shard shard) {
        return shard.slots() + " " + shard.id() + " "
                + shard.nodes().stream()
                        .map(node -> node.id() + " " + node.endpoint())
                        .toList();
    }

    @Test
    void shouldFindTheEndOfAShard() {
        Dump dump = raw(
                "slots 0 5 nodes id A role master port 1 id B role slave port 2 id C slots  nodes id A role master port 3"
                        + " slots 6 7 8 8 nodes id B role master nodes id A role master id D");

        assertThat(dump.problems()).extracting(Problem::expected).containsOnly("endpoint, ip or hostname", "slots");
        assertThat(dump.format()).isEqualTo("shards-raw2");
        assertThat(((Dump.Shards) dump.content()).shards())
                .extracting(RawDumpTest::describe)
                .containsExactly(
                        "[0-5] C [" + A + " :1, " + B + " :2]",
                        "[] null [" + A + " :3]",
                        "[6-7, 8] null [" + B + " :0]",
                        "[] D [" + A + " :0]");
    }

    @ParameterizedTest
    @CsvSource({
        "slots 0 5 what nodes id A role master ip h,'4 element 4 what | slots, nodes or id'",
        "slots 0 5 nodes id A What role master ip h,7 element 7 What | the name of a member",
    })
    void shouldReportUnknownMembersOfAShard(String elements, String problem) {
        Dump dump = raw(elements);

        assertThat(problems(dump)).containsExactly(problem);
        assertThat(((Dump.Shards) dump.content()).shards())
                .extracting(RawDumpTest::describe)
                .containsExactly("[0-5] null [" + A + " h:0]");
    }

    @Test
    void shouldReadMapsOfResp3() {
        Dump dump = read("""
                $ redis-cli -3 --raw cluster shards
                slots 0
                5
                nodes id %s
                port 1
                role master
                id %s
                port 2
                role slave
                The end
                """.formatted(A, B));

        assertThat(problems(dump))
                .filteredOn(problem -> !problem.endsWith("endpoint, ip or hostname"))
                .containsExactly("10 The end | a line of the reply");
        assertThat(dump.format()).isEqualTo("shards-raw3");
        assertThat(((Dump.Shards) dump.content()).shards())
                .extracting(RawDumpTest::describe)
                .containsExactly("[0-5] null [" + A + " :1, " + B + " :2]");
    }

    @Test
    void shouldNameTheLineOfAMapOfResp3() {
        assertThat(problems(read("slots 0\n5\nport 1\nnodes id " + A + "\nrole x\n"))
                        .get(0))
                .isEqualTo("3 element 4 port | slots, nodes or id");
    }

    @ParameterizedTest
    @CsvSource({"' ',links-raw3", "'\n',links-raw2"})
    void shouldReadLinks(String separator, String format) {
        String link = """
                direction to
                node %s
                create-time 1
                events rw
                send-buffer-allocated 2
                send-buffer-used 3
                """.formatted(A).replace(" ", separator);
        Dump dump = read(link + link.replace("to", "from"));

        assertThat(dump.problems()).isEmpty();
        assertThat(dump.format()).isEqualTo(format);
        NodeId node = NodeId.parse(A);
        assertThat(((Dump.Links) dump.content()).links())
                .containsExactly(
                        new ClusterLink("to", node, 1, "rw", 2, 3), new ClusterLink("from", node, 1, "rw", 2, 3));
    }

    @Test
    void shouldReportATruncatedLink() {
        Dump dump = raw("direction to node A create-time 1 direction from node A create-time");

        assertThat(problems(dump).get(0)).isEqualTo("0 link 2, create-time | 0..9223372036854775807");
        assertThat(((Dump.Links) dump.content()).links()).hasSize(1);
    }

    @Test
    void shouldReadCommaSeparatedValues() {
        Dump dump = read("0,5,\"a\\\"b\",1,\"" + A + "\",,\"b\",2,\"" + B + "\",\"ip\",\"\",6,7,NULL,3,\"" + A
                + "\",,8,9,NIL,4,\"" + A + "\",\n");

        assertThat(dump.problems()).isEmpty();
        assertThat(dump.format()).isEqualTo("slots-csv");
        assertThat(entries(dump))
                .extracting(entry -> entry.slots() + " "
                        + entry.nodes().stream()
                                .map(node -> node.endpoint() + " " + node.metadata())
                                .toList())
                .containsExactly("0-5 [a\"b:1 {}, b:2 {ip=}]", "6-7 [:3 {}]", "8-9 [:4 {}]");
    }

    @Test
    void shouldNameTheElementOfCommaSeparatedValues() {
        assertThat(problems(read("\n0,5,\"a\",1,\"x\",y\n")))
                .containsExactly("2 element 5 x | the next part of CLUSTER SLOTS");
    }

    /** As some web pages show it: indexes, but no indentation. */
    @Test
    void shouldReadTerminalRepliesWithoutIndentation() {
        Dump dump = read("""
                1) 1) (integer) 0
                2) (integer) 5
                3) 1) (nil)
                2) (integer) 1
                3) "%s"
                4) (empty array)
                4) 1) "b"
                2) (integer) 2
                3) "%s"
                4) (empty array)
                5) x
                """.formatted(A, B));

        assertThat(problems(dump)).containsExactly("11 element 11 x | the next part of CLUSTER SLOTS");
        assertThat(dump.format()).isEqualTo("slots-tty2");
        assertThat(entries(dump).get(0).nodes())
                .extracting(node -> node.endpoint() + " " + node.id())
                .containsExactly(":1 " + A, "b:2 " + B);
    }
}
