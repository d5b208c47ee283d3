package io.clusterwire.routing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.resp.RespRequestReader;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.SlotHash;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands for several slots or nodes: their parts, and one reply from many. */
class SplitCommandTest {
    private final Commands commands = new Commands();

    @ParameterizedTest
    @CsvSource({
        "MGET {a}1 {b}1 {a}2, MGET {a}1 {a}2, MGET {b}1",
        "DEL {a}1 {b}1 {a}1, DEL {a}1 {a}1, DEL {b}1",
        "MSET {a}1 x {b}1 y {a}2 z, MSET {a}1 x {a}2 z, MSET {b}1 y",
        "MSETEX 3 {b}1 x {a}1 y {b}2 z EX 10, MSETEX 1 {a}1 y EX 10, MSETEX 2 {b}1 x {b}2 z EX 10",
    })
    void aPartHasTheKeysOfOneSlotInTheirOrder(String line, String partOfA, String partOfB) {
        SplitCommand split = commands.split(line);
        assertThat(split.size()).isEqualTo(2);
        assertThat(Commands.line(split, Commands.partOf(split, "a"))).isEqualTo(partOfA);
        assertThat(Commands.line(split, Commands.partOf(split, "b"))).isEqualTo(partOfB);
    }

    @Test
    void manyKeysMakeOnePartForEachSlot() {
        String line = IntStream.range(0, 5000).mapToObj(i -> " key:" + i).collect(Collectors.joining("", "TOUCH", ""));
        SplitCommand split = commands.split(line);
        long slots = IntStream.range(0, 5000)
                .map(i -> SlotHash.slot("key:" + i))
                .distinct()
                .count();
        assertThat(split.size()).isEqualTo((int) slots);
        assertThat(IntStream.range(0, split.size())
                        .mapToObj(part -> Commands.line(split, part))
                        .mapToInt(part -> part.split(" ", -1).length - 1)
                        .sum())
                .isEqualTo(5000);
    }

    @Test
    void otherCommandsAreNotSplit() {
        assertThatIllegalArgumentException().isThrownBy(() -> commands.split("SUNION a b"));
        assertThatIllegalArgumentException().isThrownBy(() -> commands.split("PING"));
    }

    /** Merges the replies to the parts for the hash tags a and b. */
    private String merge(String line, String replyOfA, String replyOfB) {
        SplitCommand split = commands.split(line);
        ReplyMerge merge = new ReplyMerge(split);
        assertThat(merge.add(Commands.partOf(split, "b"), RespValue.parse(replyOfB)))
                .isFalse();
        assertThat(merge.add(Commands.partOf(split, "a"), RespValue.parse(replyOfA)))
                .isTrue();
        return merge.reply().toString();
    }

    @Test
    void valuesAreReturnedInTheOrderOfTheKeys() {
        assertThat(merge("MGET {a}1 {b}1 {a}2", "*[$\"x\", nil]", "*[$\"y\"]")).isEqualTo("*[$\"x\", $\"y\", nil]");
    }

    @Test
    void countsAreAdded() {
        assertThat(merge("DEL {a}1 {b}1 {a}2", ":2", ":1")).isEqualTo(":3");
    }

    @Test
    void aWriteSucceedsIfAllPartsDo() {
        assertThat(merge("MSET {a}1 x {b}1 y", "+\"OK\"", "+\"OK\"")).isEqualTo("+\"OK\"");
        assertThat(merge("MSETEX 2 {a}1 x {b}1 y", ":1", ":1")).isEqualTo(":1");
    }

    @Test
    void anErrorNamesThePartsThatSucceeded() {
        assertThat(merge("MSET {a}1 x {b}1 y", "+\"OK\"", "-\"OOM command not allowed\""))
                .isEqualTo("-\"OOM command not allowed (succeeded: slot 15495)\"");
        assertThat(merge("MGET {a}1 {b}1", "-\"ERR x\"", "-\"ERR x\"")).isEqualTo("-\"ERR x\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "MGET {a}1 {b}1 | *[nil] | *[nil, nil]",
                "MGET {a}1 {b}1 | *[nil] | +\"OK\"",
                "DEL {a}1 {b}1  | :1 | +\"OK\"",
                "DEL {a}1 {b}1  | +\"OK\" | :1",
                "DEL {a}1 {b}1  | *[:1] | *[:1, :2]",
            })
    void repliesThatDoNotFitEachOtherAreAnError(String line, String replyOfA, String replyOfB) {
        assertThat(merge(line, replyOfA, replyOfB)).startsWith("-\"ERR ");
    }

    /** Merges the replies of nodes A, B, … to the same command. */
    private String merge(String line, String... replies) {
        commands.route(line);
        List<String> nodes = IntStream.range(0, replies.length)
                .mapToObj(i -> String.valueOf((char) ('A' + i)))
                .toList();
        ReplyMerge merge = new ReplyMerge(commands.routing, nodes);
        for (int i = 0; i < replies.length; i++) {
            assertThat(merge.add(i, RespValue.parse(replies[i]))).isEqualTo(i == replies.length - 1);
        }
        return merge.reply().toString();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DBSIZE             | :2 | :3 | :5 | :10",
                "KEYS *             | *[$\"a\"] | *[] | *[$\"b\", $\"c\"] | *[$\"a\", $\"b\", $\"c\"]",
                "SCRIPT EXISTS x y  | *[:1, :1] | *[:1, :0] | *[:1, :1] | *[:1, :0]",
                "PUBSUB NUMSUB a    | *[$\"a\", :1] | *[$\"a\", :0] | *[$\"a\", :2] | *[$\"a\", :3]",
                "WAIT 1 0           | :2 | :1 | :3 | :1",
                "WAITAOF 1 1 0      | *[:1, :2] | *[:1, :0] | *[:0, :3] | *[:0, :0]",
                "SCRIPT LOAD x      | $\"d\" | $\"d\" | $\"d\" | $\"d\"",
                "SCRIPT LOAD x      | $\"d\" | -\"OOM x\" | $\"d\" | -\"OOM x (succeeded: A, C)\"",
                "SCRIPT KILL        | -\"NOTBUSY x\" | +\"OK\" | -\"NOTBUSY x\" | +\"OK\"",
                "SCRIPT KILL        | -\"NOTBUSY x\" | -\"NOTBUSY x\" | -\"NOTBUSY x\" | -\"NOTBUSY x\"",
                "SCRIPT KILL        | -\"NOTBUSY x\" | -\"UNKILLABLE x\" | -\"NOTBUSY x\" | -\"UNKILLABLE x\"",
                "INFO               | $\"x\" | -\"ERR y\" | $\"z\" | %{$\"A\" => $\"x\", $\"B\" => -\"ERR y\", $\"C\""
                        + " => $\"z\"}",
                "FLUSHALL           | +\"OK\" | +\"OK\" | +\"OK\" | +\"OK\"",
            })
    void repliesOfSeveralNodesAreMergedByThePolicyOfTheCommand(
            String line, String a, String b, String c, String expected) {
        assertThat(merge(line, a, b, c)).isEqualTo(expected);
    }

    @Test
    void aPartIsNotWrittenFromALaterCommand() {
        SplitCommand split = commands.split("DEL a b");
        commands.route("MGET c d");
        assertThatIllegalStateException().isThrownBy(() -> Commands.line(split, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEL x y\r\n", "*3\r\n$3\r\nDEL\r\n$1\r\nx\r\n"})
    void aPartIsNotWrittenFromALaterRequestThatWasOnlyRead(String later) {
        ByteBuf in = Unpooled.copiedBuffer("MGET a b\r\n" + later, UTF_8);
        RespRequestReader reader = new RespRequestReader();
        reader.next(in);
        commands.routing.route(reader, in);
        SplitCommand split = new SplitCommand(commands.routing);
        assertThat(Commands.line(split, 0)).isEqualTo("MGET b");

        reader.next(in);
        ByteBuf out = Unpooled.buffer();
        assertThatIllegalStateException().isThrownBy(() -> split.writeTo(0, out));
        assertThat(out.writerIndex()).isZero();
        assertThatIllegalStateException().isThrownBy(() -> new SplitCommand(commands.routing));
        assertThat(split.slot(0)).isEqualTo(3300);
    }

    @Test
    void aPartThatDoesNotFitLeavesNothing() {
        SplitCommand split = commands.split("MSET a 1 b 0123456789");
        ByteBuf out = Unpooled.buffer(0, 30).writeByte('x');
        assertThatThrownBy(() -> split.writeTo(0, out)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThat(out.writerIndex()).isOne();
        assertThat(Commands.line(split, 0)).isEqualTo("MSET b 0123456789");
    }

    @Test
    void aPartKnowsItsNumberOfKeys() {
        SplitCommand split = commands.split("MSET {a}1 x b y {a}2 z");
        assertThat(split.keyCount(Commands.partOf(split, "a"))).isEqualTo(2);
        assertThat(split.keyCount(Commands.partOf(split, "b"))).isOne();
        assertThatThrownBy(() -> split.keyCount(2)).isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void aReplicaCanBeLeftOutButNoShard() {
        commands.route("PUBSUB NUMSUB a");
        ReplyMerge counts = new ReplyMerge(commands.routing, List.of("A", "B", "C"));
        commands.route("LATENCY LATEST");
        ReplyMerge reports = new ReplyMerge(commands.routing, List.of("A", "B"));
        ReplyMerge none = new ReplyMerge(commands.routing, List.of("A"));

        assertThat(counts.skip(0)).isFalse();
        counts.add(1, RespValue.parse("*[$\"a\", :1]"));
        counts.add(2, RespValue.parse("*[$\"a\", :2]"));
        assertThat(counts.reply()).hasToString("*[$\"a\", :3]");
        reports.add(1, RespValue.parse("*[]"));
        assertThat(reports.skip(0)).isTrue();
        assertThat(reports.reply()).hasToString("%{$\"B\" => *[]}");
        assertThatIllegalStateException().isThrownBy(() -> reports.skip(1));
        none.skip(0);
        assertThat(none.reply().isError()).isTrue();
        ReplyMerge values = new ReplyMerge(commands.split("MGET a b"));
        assertThatIllegalStateException().isThrownBy(() -> values.skip(0));
        commands.route("FLUSHALL");
        ReplyMerge shards = new ReplyMerge(commands.routing, List.of("A", "B"));
        assertThatIllegalStateException().isThrownBy(() -> shards.skip(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"MGET a b", "GET a", "TIME", "SCAN 0", "NOSUCH"})
    void onlyACommandForAllNodesHasAMergeByNode(String line) {
        commands.route(line);
        assertThatIllegalArgumentException().isThrownBy(() -> new ReplyMerge(commands.routing, List.of("A", "B")));
    }

    @Test
    void longListsOfPartsAreCut() {
        String[] replies = IntStream.range(0, 20)
                .mapToObj(i -> i == 0 ? "-\"ERR x\"" : "+\"OK\"")
                .toArray(String[]::new);
        assertThat(merge("FLUSHALL", replies)).endsWith("(succeeded: B, C, D, E, F, G, H, I, J, K, ...)\"");
    }

    @Test
    void aReplyNeedsAllParts() {
        commands.route("DBSIZE");
        ReplyMerge merge = new ReplyMerge(commands.routing, List.of("A", "B"));
        merge.add(0, RespValue.parse(":1"));
        assertThatIllegalStateException().isThrownBy(merge::reply);
        assertThatIllegalStateException().isThrownBy(() -> merge.add(0, RespValue.parse(":1")));
    }
}
