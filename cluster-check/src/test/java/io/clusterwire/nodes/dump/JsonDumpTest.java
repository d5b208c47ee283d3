package io.clusterwire.nodes.dump;

import static io.clusterwire.nodes.dump.Dumps.entries;
import static io.clusterwire.nodes.dump.Dumps.problems;
import static io.clusterwire.nodes.dump.Dumps.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.TopologyException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replies in JSON, and as JavaScript and Python print them. */
class JsonDumpTest {
    private static final String ID = "54bbde0d83dc401e6a9aebce5d38a6f0312dcafe";

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            delimiter = ' ',
            value = {
                "\"a\\\"b\" a\"b",
                "\"a\\\\b\" a\\b",
                "\"a\\/b\" a/b",
                "\"\\b\\f\\r\\t\" `\b\f\r\t`",
                "\"\\x41b\" Ab",
                "\"\\u0041b\" Ab",
                "\"\\u00e9b\" \u00e9b",
                "\"\\u20acb\" \u20acb",
                "\"\\xc3\\xa9b\" \u00e9b",
                "\"\\x4g\" x4g",
                "\"\\u004g\" u004g",
                "\"\\u00000\" `\0000`",
                "\"\\x000\" `\0000`",
                "\"\\ud83d\\ude00b\" \ud83d\ude00b",
                "\"\\ud83db\" ?b",
                "\"\\ud83d\\t\" `?\t`",
                "\"\\ud83d\\xde00\" ?\ufffd00",
                "\"\\ud83d-ude00\" ?-ude00",
                "\"\\ud83d\\u0041b\" ?Ab",
                "\"\\ud83d\\ude0g\" ?ude0g",
                "\"\\ude00\\ude00b\" ??b",
                "'a\"b' a\"b",
                "'a\\'b' a'b",
                "b'ab' ab",
                "b\"ab\" ab",
                "u'ab' ab",
                "ab ab",
                "b b",
            })
    void shouldReadStrings(String printed, String host) {
        Dump dump = read("[[0,5,[" + printed + ",1]]]");

        assertThat(dump.problems()).isEmpty();
        assertThat(entries(dump).get(0).nodes().get(0).endpoint().host()).isEqualTo(host);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[ [ 0 , 5 , [ 'a' , 1 ] ] ]",
                "[\n\t[\r\n0\n,\n5\n,\n[\n'a'\n,\n1\n]\n]\n]\n\n",
                "[[0,5,['a',1]]] ",
                "[[0,5,['a',1,],],]",
                "[[0,5,['a',1 , ] , ] , ]",
                "[(0,5,('a',1))]",
                "[[0L,5L,['a',1L]]]"
            })
    void shouldReadArrays(String printed) {
        Dump dump = read(printed);

        assertThat(dump.problems()).isEmpty();
        assertThat(dump).extracting(Dump::format).isEqualTo("slots-json2");
        assertThat(entries(dump)).isEqualTo(entries(read("*1\r\n*3\r\n:0\r\n:5\r\n*2\r\n+a\r\n:1\r\n")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{'slots':[0,5],'nodes':[{'id':'%s','role':'master','ip':'a'}]}]",
                "[ { 'slots' : [ 0 , 5 ] , 'nodes' : [ { 'id' : '%s' , 'role' : 'master' , 'ip' : 'a' , } ] } ]",
                "[{slots:[0,5],nodes:[{id:'%s',role:'master',ip:'a'}]}]",
                "[{'slots':[(0,1),(2,5)],'nodes':[{b'id':b'%s',b'role':b'master',b'ip':b'a'}]}]",
                "[{b'slots':[0,5],b'nodes':[{b'id':b'%s',b'role':b'master',b'ip':b'a'}]}]",
            })
    void shouldReadObjects(String printed) {
        Dump dump = read(printed.formatted(ID));

        assertThat(dump.problems()).isEmpty();
        assertThat(dump.format()).isEqualTo("shards-json3");
        assertThat(dump.view().orElseThrow().nodes()).singleElement().satisfies(node -> {
            assertThat(node.id()).hasToString(ID);
            assertThat(node.host()).isEqualTo("a");
            assertThat(node.slots()).hasToString("0-5");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "None", "undefined"})
    void shouldReadNulls(String printed) {
        assertThat(entries(read("[[0,5,[" + printed + ",1]]]"))
                        .get(0)
                        .nodes()
                        .get(0)
                        .endpoint())
                .hasToString(":1");
    }

    @ParameterizedTest
    @CsvSource({"true,#t", "True,#t", "false,#f", "False,#f"})
    void shouldReadBooleans(String printed, String found) {
        assertThat(problems(read("[[0,5,['a',1]],[" + printed + ",5,['a',1]]]")))
                .containsExactly("0 entry 2, first slot " + found + " | an integer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "[]", "]"})
    void shouldReportTextAfterTheReply(String text) {
        assertThat(problems(read("[[0,5,['a',1]]] " + text)))
                .containsExactly("1 column 17 " + text + " | the end of the reply");
    }

    /** Reading ends at the first fault. An array that begins before it is used. */
    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            delimiter = ';',
            value = {
                "[;1;column 2 | a value, found the end of the input",
                "[6,7,[b;1;column 8 | ',' or ']'",
                "[6,7,['b;1;column 9 | a closing quote, found the end of the line",
                "[6,7,['b\\;1;column 10 | a closing quote, found the end of the line",
                "`[6,7,['b\n',1]]]`;1;column 9 \\x0a',1]]] | a closing quote, found the end of the line",
                "[6,7,['\\x4;1;column 11 | a closing quote, found the end of the line",
                "[6,7,['\\ud83d;1;column 14 | a closing quote, found the end of the line",
                "[6,7,['\\ud83d\\;1;column 15 | a closing quote, found the end of the line",
                "[6,7,['b',,1]],[8,9,['c',1]]];1;column 11 ,1]],[8,9,['c',1]]] | a value",
                "[6,7,['b',1;2;column 12 | ',' or ']'",
                "[6,7,['b',1,;2;column 13 | a value, found the end of the input",
                "[6,7,['b',1];2;column 13 | ',' or ']'",
                "[6,7,['b',1] 3]];2;column 14 3]] | ',' or ']'",
                "(6,7,('b',1] 3]];2;column 12 ] 3]] | ',' or ')'",
                "error:;1;column 6 : | ',' or ']'",
                "error:\";1;column 8 | a closing quote, found the end of the line",
            })
    void shouldReportTheFirstFault(String second, int entries, String problem) {
        Dump dump = read("[[0,5,['a',1]],\n" + second);

        assertThat(problems(dump).get(0)).isEqualTo("2 " + problem);
        assertThat(dump.problems()).as("the fault and the entry with it").hasSizeLessThanOrEqualTo(2);
        assertThat(entries(dump)).hasSize(entries);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            delimiter = ';',
            value = {
                "'b';column 69 | ':'",
                "'b' 1}]]];column 70 1}]]] | ':'",
                "'b':;column 70 | a value, found the end of the input",
                "'b':'x;column 72 | a closing quote, found the end of the line",
                "('b';column 70 | ',' or ')'",
                "('b':['c']}]]];column 70 :['c']}]]] | ',' or ')'",
            })
    void shouldLeaveOutAnIncompleteMember(String member, String problem) {
        Dump dump = read("[[0,5,['a',1,'" + ID + "',{'a':'x'," + member);

        assertThat(problems(dump)).hasSize(1);
        assertThat(problems(dump).get(0)).isEqualTo("1 " + problem);
        assertThat(entries(dump).get(0).nodes().get(0).metadata()).isEqualTo(Map.of("a", "x"));
    }

    @Test
    void shouldUseTheBeginningOfAnArrayInAnObject() {
        Dump dump = read("[{'nodes':[{'id':'" + ID + "','role':'master','ip':'h'}],'slots':[0,5,");

        assertThat(dump.problems()).hasSize(1);
        assertThat(dump.view().orElseThrow().nodes().get(0).slots()).hasToString("0-5");
    }

    @Test
    void shouldLimitTheDepth() {
        String start = "[[0,5,['a',1]],";
        assertThat(problems(read(start + "[".repeat(64) + "]".repeat(64) + "]")))
                .noneMatch(JsonDumpTest::isDepth);
        assertThat(problems(read(start + "[".repeat(63)))).noneMatch(JsonDumpTest::isDepth);
        assertThat(problems(read(start + "[".repeat(64)))).anyMatch(JsonDumpTest::isDepth);
        assertThat(problems(read(start + "[".repeat(65) + "]".repeat(65) + "]")))
                .anyMatch(JsonDumpTest::isDepth);
    }

    private static boolean isDepth(String problem) {
        return problem.endsWith("at most 64 levels");
    }

    @Test
    void shouldThrowForAnErrorReply() {
        assertThatThrownBy(() -> read("error:\"ERR no 'slots'\""))
                .isInstanceOfSatisfying(TopologyException.class, e -> {
                    assertThat(e.problem().code()).isEqualTo(Problem.ERROR_REPLY);
                    assertThat(e.problem().detail()).isEqualTo("ERR no 'slots'");
                });
    }
}
