package io.clusterwire.nodes.reply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.ClusterLink;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.Reading;
import io.clusterwire.nodes.Shard;
import io.clusterwire.nodes.SlotEntry;
import io.clusterwire.nodes.TopologyException;
import io.clusterwire.resp.RespValue;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is reported for the parts of a reply that cannot be used, and what remains. */
class ReplyProblemsTest {
    private static final String ID = "54bbde0d83dc401e6a9aebce5d38a6f0312dcafe";

    private static RespValue reply(String notation) {
        return RespValue.parse(notation.replace('\'', '"').replace("ID", "$\"" + ID + "\""));
    }

    private static List<String> messages(Reading<?> reading) {
        return reading.problems().stream().map(Problem::message).toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "$'x'|reply, reply: \"x\" (expected: an array) [bad-reply]",
                "*[*[$'x', :1, *[$'a', :1]]]|entry 1, first slot: \"x\" (expected: 0..9223372036854775807) [bad-number]",
                "*[*[:16383, :16384, *[$'a', :1]]]|entry 1, slots: \":16384\" (expected: 0..16383) [slot-out-of-range]",
                "*[*[:16384, :16385, *[$'a', :1]]]|entry 1, slots: \":16384\" (expected: 0..16383) [slot-out-of-range]",
                "*[*[:0, :1, *[$'a', *[]]]]|entry 1, node 1, port: \"ARRAY\" (expected: an integer) [bad-reply]",
                "*[*[:0, :1, *[:7, :1]]]|entry 1, node 1, endpoint: \":7\" (expected: a string) [bad-reply]",
            })
    void shouldNameThePartOfSlots(String notation, String message) {
        Reading<List<SlotEntry>> reading = ReplyReader.SLOTS.readLenient(reply(notation));

        assertThat(messages(reading)).containsExactly(message);
        assertThat(reading.value()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "*[:1]|0|shard 1, shard: \":1\" (expected: a map, or an array of keys and values) [bad-reply]",
                "*[%{$'slots' => *[]}]|0|shard 1: (expected: nodes) [bad-reply]",
                "*[%{$'slots' => *[:0, :1, :2], $'nodes' => *[]}]|1|"
                        + "shard 1, slots: \":2\" (expected: a last slot for each first one) [bad-reply]",
                "*[%{$'slots' => *[:2, :1, :0, :1], $'nodes' => *[]}]|1|"
                        + "shard 1, slots: \":2\" (expected: at most 1) [slot-range-reversed]",
                "*[%{$'slots' => *[:0, :1], $'nodes' => *[%{$'id' => ID, $'role' => $'master', $'ip' => $'h'}, :1]}]|1|"
                        + "shard 1, node 2, node: \":1\" (expected: a map, or an array of keys and values) [bad-reply]",
            })
    void shouldNameThePartOfShards(String notation, int shards, String message) {
        Reading<List<Shard>> reading = ReplyReader.SHARDS.readLenient(reply(notation));

        assertThat(messages(reading))
                .filteredOn(each -> !each.endsWith("[no-single-primary]"))
                .containsExactly(message);
        assertThat(reading.value())
                .hasSize(shards)
                .allMatch(shard -> shard.slots().toString().equals("[0-1]"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$'role' => :1",
                "$'port' => :1",
                "$'role' => $'x', $'port' => :-1",
                "$'role' => $'x', $'tls-port' => :-1",
                "$'role' => $'x', $'replication-offset' => :-1"
            })
    void shouldLeaveOutANodeOfAShard(String members) {
        Reading<List<Shard>> reading =
                ReplyReader.SHARDS.readLenient(reply("*[%{$'nodes' => *[%{$'id' => ID, " + members + "}]}]"));

        assertThat(messages(reading))
                .endsWith(
                        "shard 1, node 1: (expected: at least id and role, and numbers that can be used) [bad-reply]");
        assertThat(reading.value().get(0).nodes()).isEmpty();
    }

    private static Reading<List<ClusterLink>> link(String members) {
        return ReplyReader.LINKS.readLenient(reply("*[%{" + members + "}]"));
    }

    @Test
    void shouldReadLinksWithoutNumbers() {
        Reading<List<ClusterLink>> reading = link("$'direction' => $'to', $'node' => ID");

        assertThat(reading.problems()).isEmpty();
        assertThat(reading.value())
                .singleElement()
                .satisfies(link -> assertThat(link.createTime()).isZero());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$'node' => ID",
                "$'direction' => $'to'",
                "$'direction' => $'to', $'node' => ID, $'create-time' => :-1",
                "$'direction' => $'to', $'node' => ID, $'send-buffer-allocated' => :-1",
                "$'direction' => $'to', $'node' => ID, $'send-buffer-used' => :-1",
            })
    void shouldLeaveOutALink(String members) {
        Reading<List<ClusterLink>> reading = link(members);

        assertThat(messages(reading))
                .endsWith("link 1: (expected: at least direction and node, and numbers that can be used) [bad-reply]");
        assertThat(reading.value()).isEmpty();
    }

    @Test
    void shouldReadTheTextOfNodesStrictlyOrLeniently() {
        String line = ID + " 192.0.2.1:1@2 %s - 0 0 1 connected\\n";
        RespValue unknownFlag = reply("$'" + line.formatted("master,new") + "'");
        RespValue badLine = reply("$'" + line.formatted("master") + "x\\n'");

        assertThat(ReplyReader.NODES.read(unknownFlag).nodes()).hasSize(1);
        assertThat(ReplyReader.NODES.readLenient(unknownFlag).problems()).hasSize(1);
        assertThatThrownBy(() -> ReplyReader.NODES.read(badLine)).isInstanceOf(TopologyException.class);
        Reading<ClusterView> reading = ReplyReader.NODES.readLenient(badLine);
        assertThat(messages(reading)).hasSize(1);
        assertThat(reading.value().nodes()).hasSize(1);
    }

    @Test
    void shouldReportAFirstLineOfInfoWithoutAKey() {
        assertThat(messages(ReplyReader.INFO.readLenient(reply("$':a:b'"))))
                .containsExactly("line 1: \":a:b\" (expected: key:value, no blank in the key) [unknown-line]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", ":1", ":a:b", "a b:1", "\\xc3\\xa9", ID + " :0@0 master,noaddr - 0 0 1 connected"})
    void shouldReportLinesThatAreNotOfInfo(String line) {
        Reading<ClusterInfo> reading = ReplyReader.INFO.readLenient(
                reply("$'cluster_state:ok\\r\\n\\r\\n \\t\\n" + line + "\\n a : b:c \\n  '"));

        assertThat(reading.problems())
                .extracting(problem -> problem.code() + " " + problem.line())
                .containsExactly("unknown-line 4");
        assertThat(reading.value().values())
                .containsOnlyKeys("cluster_state", "a")
                .containsEntry("a", "b:c");
    }
}
