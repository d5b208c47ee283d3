package io.clusterwire.nodes.dump;

import static io.clusterwire.nodes.dump.Dumps.entries;
import static io.clusterwire.nodes.dump.Dumps.read;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.reply.ReplyReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Printed replies with fields that a later release may add. In the texts, a comma separates elements, {@code =} a name
 * and its value, and {@code @} marks the place of a new field.
 */
class UnknownFieldsDumpTest {
    private static final List<String> SLOTS = List.of(
            "0,8000,a,1,A,@hostname=h,b,2,B,@hostname=i,8001,16383,c,3,C,@hostname=j",
            "0,8000,a,1,A,hostname=h,@b,2,B,hostname=i,@8001,16383,c,3,C,hostname=j,@",
            "0,8000,a,1,A,@b,2,B,@8001,16383,c,3,C,@",
            "0,16383,,1,A,@hostname=h");
    private static final String SHARD =
            "slots=0,9,@nodes=id=A,@port=1,ip=a,role=master,@id=B,port=2,ip=b,role=replica,@";
    private static final List<String> OTHERS = List.of(
            SHARD + SHARD.replace("0,9", "10,19").replace('A', 'C').replace('B', 'D'),
            SHARD + "id=E,@slots=10,19,nodes=id=C,port=3,ip=c,role=master,id=F,@",
            "direction=to,node=A,@create-time=1,events=r,@direction=from,node=A,create-time=2,events=w,@");

    static List<String> scalars() {
        return List.of("x", "5", "-1", "1.5", "", "5,other=6");
    }

    static List<String> aggregates() {
        return List.of("x,y", "1,2", "1,2,3", "a=1,b=c", "1,x,a=2,3");
    }

    /** The output of {@code --raw} under RESP2 and RESP3, and that of {@code --csv}. */
    private static List<String> printed(String text, String field) {
        String elements = text.replace("@", field).replaceFirst(",$", "");
        for (char id = 'A'; id <= 'F'; id++) {
            elements = elements.replace("" + id, ("" + Character.toLowerCase(id)).repeat(40));
        }
        String flat = elements.replace('=', ',');
        return List.of(
                flat.replace(',', '\n') + "\n",
                elements.replace(',', '\n').replace('=', ' ') + "\n",
                flat.replaceAll("(?<=^|,)(?![-0-9.]+(?:,|$))([^,]*)", "\"$1\"") + "\n");
    }

    private static List<Dump> dumps(String text, String value) {
        return printed(text, "later_v2=" + value + ",").stream()
                .map(Dumps::read)
                .toList();
    }

    private static Dump plain(String text) {
        return read(printed(text, "").get(0));
    }

    private static void assertReportedIfRaw(Dump dump) {
        assertThat(dump.problems().isEmpty()).isEqualTo(dump.form().equals("csv"));
        assertThat(UnreadText.lacksParts(dump)).isFalse();
    }

    private static void assertSameView(Dump dump, String text) {
        assertThat(ReplyReader.viewOfSlots(entries(dump))).isEqualTo(ReplyReader.viewOfSlots(entries(plain(text))));
    }

    @ParameterizedTest
    @MethodSource("scalars")
    void shouldKeepScalarsOfSlots(String value) {
        for (String text : SLOTS) {
            for (Dump dump : dumps(text, value)) {
                assertSameView(dump, text);
                assertReportedIfRaw(dump);
                assertThat(entries(dump).get(0).nodes().get(0).metadata())
                        .containsEntry("later_v2", value.split(",", -1)[0]);
            }
        }
    }

    @Test
    void shouldKeepTheOnlyFieldOfASingleNode() {
        for (Dump dump : dumps("0,16383,,1,A,@", "5")) {
            assertReportedIfRaw(dump);
            assertThat(entries(dump).get(0).nodes().get(0).metadata()).containsEntry("later_v2", "5");
        }
    }

    /** Without its nesting, an aggregate looks like a damaged node or entry. */
    @ParameterizedTest
    @MethodSource("aggregates")
    void shouldReportAggregatesOfSlotsAndReadOn(String value) {
        for (String text : SLOTS) {
            Dump csv = csv(text, value);
            assertSameView(csv, text);
            assertThat(csv.problems())
                    .isNotEmpty()
                    .allMatch(problem -> problem.detail().equals("later_v2"));
        }
    }

    @ParameterizedTest
    @MethodSource("aggregates")
    void shouldIgnoreAggregatesOfShardsAndLinks(String value) {
        for (String text : OTHERS) {
            assertThat(csv(text, value).content()).isEqualTo(plain(text).content());
            assertThat(csv(text, value).problems()).isEmpty();
        }
    }

    private static Dump csv(String text, String value) {
        return read(printed(text, "later_v2=" + value + ",").get(2));
    }

    @ParameterizedTest
    @MethodSource("scalars")
    void shouldIgnoreFieldsOfShardsAndLinks(String value) {
        for (String text : OTHERS) {
            for (Dump dump : dumps(text, value)) {
                assertThat(dump.content()).isEqualTo(plain(text).content());
                assertReportedIfRaw(dump);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0,5,a,1,A,ip=x,b,2,ip=y", // A node has lost its id.
                "0,5,a,1,A,later=1,b,2,later=1",
                "0,5,a,1,A,later=x,6,b,2,B,later=x", // An entry has lost a slot.
                "0,5,a,1,A,later=1,6,9",
                "0,5,redis-0,1,A,ip=x,redis-1,2", // A replica is cut off after its port.
                "0,5,redis-0,1,A,redis-1,2",
                "0,5,a,1,A,later", // A field with an empty value, or the host of a replica that is cut off.
                "slots=0,5,nodes=id=B,port=2,ip=b,role=master,id=A,later=a,1,port=9,port=1,ip=a,role=replica",
                "slots=0,5,nodes=id=A,port=1,ip=a,role=master,later=1,port=2,ip=b,role=replica",
                "slots=0,5,nodes=id=A,port=1,ip=a,role=master,stray,health=fail",
                "slots=0,5,nodes=id=A,port=1,ip=a,role=master,id=B,po", // Cut off, so this is no id of the shard.
                "slots=0,5,snip,8,9,nodes=id=A,port=1,ip=a,role=master", // A stray line hides a range.
                "slots=0,5,lines=removed,8,9,nodes=id=A,port=1,ip=a,role=master",
                "slots=6,9,nodes=id=B,port=2,ip=b,role=master,slots,stray,0,5,nodes=id=A,port=1,ip=a,role=master",
            })
    void shouldNotTakeDamageForANewField(String text) {
        assertThat(UnreadText.isIn(plain(text))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0,5,a,1,A,b,2,B",
                "0,5,a,1,A,hostname=h",
                "slots=0,5,nodes=id=A,port=1,ip=a,role=master,health=online"
            })
    void shouldNotTakeAHeadingForANewField(String text) throws IOException {
        for (String listing : printed(text, "").subList(0, 2)) {
            for (String heading : List.of("second server\n", "second server\n\n")) {
                byte[] both = (listing + heading + listing).getBytes(UTF_8);

                assertThat(DumpReader.observe(new ByteArrayInputStream(both), null))
                        .extracting(each -> each.dump().content())
                        .containsExactly(plain(text).content(), plain(text).content());
            }
        }
    }

    @Test
    void shouldNotTakeAnOmissionForANewField() throws IOException {
        String text =
                printed("0,5,a,1,A,ip=x,@9,12,b,2,B,ip=y", "output=omitted,").get(1);

        assertThat(DumpReader.observe(new ByteArrayInputStream(text.getBytes(UTF_8)), null))
                .flatExtracting(each -> each.dump().problems())
                .extracting(Problem::code)
                .contains(Dump.SHORTENED);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"5|(integer) 5|5", "1.5|(double) 1.5|1.5", "true|(true)|1", "null|(nil)|''"})
    void shouldKeepScalarsOfNestedListings(String json, String terminal, String text) {
        for (Dump dump : nested(json, terminal)) {
            assertThat(dump.problems()).isEmpty();
            assertThat(entries(dump).get(0).nodes().get(0).metadata()).containsEntry("later", text);
        }
    }

    @Test
    void shouldNotDoubtANestedListingWithAnAggregate() {
        for (Dump dump : nested("[1,2]", "\n            1) (integer) 1\n            2) (integer) 2")) {
            assertThat(dump.problems()).extracting(Problem::code).containsExactly(Problem.UNKNOWN_AUX);
            assertThat(UnreadText.lacksParts(dump)).isFalse();
            assertThat(entries(dump).get(0).nodes().get(0).metadata()).containsOnlyKeys("ip");
        }
    }

    private static List<Dump> nested(String json, String terminal) {
        String id = "a".repeat(40);
        return List.of(
                read("[[0,5,[\"a\",1,\"" + id + "\",{\"later\":" + json + ",\"ip\":\"b\"}]]]"),
                read("""
                1) 1) (integer) 0
                   2) (integer) 5
                   3) 1) "a"
                      2) (integer) 1
                      3) "%s"
                      4) 1# "later" => %s
                         2# "ip" => "b"
                """.formatted(id, terminal)));
    }
}
