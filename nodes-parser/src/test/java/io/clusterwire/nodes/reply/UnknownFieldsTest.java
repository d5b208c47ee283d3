package io.clusterwire.nodes.reply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.Reading;
import io.clusterwire.nodes.SlotEntry;
import io.clusterwire.nodes.TopologyException;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.SlotTable;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A later release may add a field of any type to CLUSTER SLOTS, SHARDS and LINKS. */
class UnknownFieldsTest {
    private static final String ID = "$\"" + "a".repeat(40) + "\"";

    static List<String> values() {
        return List.of(
                ":5",
                ":-1",
                ",1.5",
                "#t",
                "(123456789012345678901234567890",
                "nil",
                "-\"ERR not known\"",
                "*[]",
                "*[$\"x\", :1]",
                "~[:1]",
                "%{$\"ip\" => :1, :2 => *[*[nil], %{$\"port\" => #f}]}");
    }

    private static RespValue slots(String field) {
        String node = "*[$\"192.0.2.1\", :6379, " + ID + ", %{" + field + ", $\"hostname\" => $\"one\"}]";
        return RespValue.parse("*[*[:0, :9, " + node + "], *[:10, :16383, " + node + "]]");
    }

    private static ByteBuf bytes(RespValue reply, int protocol) {
        ByteBuf bytes = Unpooled.buffer();
        new RespWriter().wrap(bytes).protocol(protocol).reply(reply);
        return bytes;
    }

    private static RespValue received(RespValue reply, int protocol) {
        return new RespValueReader(push -> {}).next(bytes(reply, protocol));
    }

    @ParameterizedTest
    @MethodSource("values")
    void shouldReadSlots(String value) {
        RespValue reply = slots("$\"later\" => " + value);
        SlotTableReader<List<SlotEntry.Node>> reader = new SlotTableReader<>(nodes -> nodes);
        for (int protocol = 2; protocol <= 3; protocol++) {
            List<SlotEntry.Node> nodes =
                    ReplyReader.SLOTS.read(received(reply, protocol)).get(1).nodes();
            assertThat(nodes.get(0).endpoint().hostname()).isEqualTo("one");

            ByteBuf in = bytes(reply, protocol);
            int length = in.writerIndex();
            for (int split = 0; split < length; split++) {
                SlotTable.Draft<List<SlotEntry.Node>> draft = new SlotTable<List<SlotEntry.Node>>().draft();
                reader.begin(draft);
                assertThat(reader.read(in.setIndex(0, split))).isFalse();
                assertThat(reader.read(in.writerIndex(length))).isTrue();
                assertThat(draft.get(0)).isEqualTo(nodes).isSameAs(draft.get(16383));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({":5, 5", "',1.5', 1.5", "'#t', 1", "'#f', 0", "(12345678901234567890, 12345678901234567890", "nil, ''"})
    void shouldKeepScalarsAsTheSameTextInBothProtocols(String value, String text) {
        for (int protocol = 2; protocol <= 3; protocol++) {
            Reading<List<SlotEntry>> reading =
                    ReplyReader.SLOTS.readLenient(received(slots("$\"later\" => " + value), protocol));
            assertThat(reading.problems()).isEmpty();
            assertThat(reading.value().get(0).nodes().get(0).metadata()).containsEntry("later", text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"*[:1]", "%{:1 => :2}", "-\"ERR not known\""})
    void shouldListWhatItLeavesOut(String value) {
        Reading<List<SlotEntry>> reading = ReplyReader.SLOTS.readLenient(slots("$\"later\" => " + value));

        assertThat(reading.problems()).extracting(Problem::code).containsOnly(Problem.UNKNOWN_AUX);
        assertThat(reading.value().get(0).nodes().get(0).metadata()).containsOnlyKeys("hostname");
    }

    @ParameterizedTest
    @ValueSource(strings = {"$\"ip\" => :5", "$\"hostname\" => *[]"})
    void shouldRefuseAnAddressThatIsNoString(String field) {
        assertThatThrownBy(() -> ReplyReader.SLOTS.read(slots(field)))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("a string");
    }

    @ParameterizedTest
    @MethodSource("values")
    void shouldReadShards(String value) {
        assertIgnored(
                ReplyReader.SHARDS,
                "*[%{@$\"slots\" => *[:0, :9], $\"nodes\" => *[%{@$\"id\" => " + ID
                        + ", $\"ip\" => $\"192.0.2.1\", $\"port\" => :1, $\"role\" => $\"master\"}]}]",
                value);
    }

    @ParameterizedTest
    @MethodSource("values")
    void shouldReadLinks(String value) {
        assertIgnored(ReplyReader.LINKS, "*[%{@$\"direction\" => $\"to\", $\"node\" => " + ID + "}]", value);
    }

    /** Adds a field at each {@code @} of a reply. */
    private static <T> void assertIgnored(ReplyReader<T> reader, String notation, String value) {
        T expected = reader.read(RespValue.parse(notation.replace("@", "")));
        RespValue reply = RespValue.parse(notation.replace("@", "$\"later\" => " + value + ", "));
        for (int protocol = 2; protocol <= 3; protocol++) {
            assertThat(reader.read(received(reply, protocol))).isEqualTo(expected);
            assertThat(reader.readLenient(received(reply, protocol)).problems()).isEmpty();
        }
    }
}
