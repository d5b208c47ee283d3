package io.clusterwire.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientCore.Event;
import io.clusterwire.testing.Allocation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The memory and the output of a core while the node B does not reply. */
class OutageLimitsTest {
    private static final String VALUE = "x".repeat(10_000);

    private Scenario scenario = new Scenario(ClientOptions.DEFAULT).run();

    /** Returns how many of some equal commands are accepted. */
    private int accepted(int count, String... words) {
        int accepted = 0;
        for (int i = 0; i < count; i++) {
            long before = scenario.core.memory();
            scenario.core.submit(words[0], scenario.now, words);
            accepted += scenario.core.memory() > before ? 1 : 0;
            scenario.run();
        }
        return accepted;
    }

    private void hang(ClientOptions options) {
        scenario = new Scenario(options)
                .run()
                .call("SET b1 x", CallOptions.DEFAULT)
                .after(1_000);
    }

    @Test
    void appliesAGivenLimitOfBytesToAFailingNodeAndNeverExceedsIt() {
        hang(ClientOptions.DEFAULT
                .withMaxUnfinishedCommands(1_000)
                .withMaxUnfinishedPerNode(1_000)
                .withMaxUnfinishedBytes(205_000));
        assertThat(accepted(30, "SET", "b", VALUE)).isEqualTo(20);
        assertThat(accepted(1, "SET", "c", VALUE.substring(5_000))).isZero();
    }

    @Test
    void appliesAGivenLimitOfCommandsToTheirParts() {
        hang(ClientOptions.DEFAULT
                .withMaxUnfinishedCommands(100)
                .withMaxUnfinishedPerNode(60)
                .withMaxUnfinishedBytes(1 << 20));
        assertThat(accepted(60, "MGET", "b", "f")).isEqualTo(49);
    }

    @Test
    void protectsOtherShardsWithTheGivenLimitForOneNode() {
        hang(ClientOptions.DEFAULT
                .withMaxUnfinishedCommands(100)
                .withMaxUnfinishedPerNode(50)
                .withMaxUnfinishedBytes(1 << 20));
        assertThat(accepted(60, "GET", "b")).isEqualTo(49);
        assertThat(accepted(50, "GET", "a")).isEqualTo(50);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET", "HGET"})
    void countsNoCommandForAHealthyShardAgainstAFailingNode(String command) {
        hang(ClientOptions.DEFAULT.withReadRule(ReadRule.REPLICA_PREFERRED));
        scenario.core.limitMemory(440_000);
        assertThat(accepted(20, command, "a", VALUE)).isEqualTo(20);
        assertThat(accepted(20, "SET", "b", VALUE)).isEqualTo(10);
    }

    @Test
    void countsNoPartForAHealthyShardAgainstAFailingNode() {
        hang(ClientOptions.DEFAULT);
        scenario.core.limitMemory(440_000);
        assertThat(accepted(1, "MSET", "a", VALUE, "b", VALUE.repeat(6), "f", VALUE.repeat(6)))
                .isZero();
        assertThat(accepted(1, "MSET", "a", VALUE.repeat(20), "b", VALUE.repeat(10)))
                .isOne();
    }

    @Test
    void admitsWhatDoesNotAddToTheBacklogOfAFailingNode() {
        hang(ClientOptions.DEFAULT.withReadRule(ReadRule.REPLICA_PREFERRED));
        scenario.core.limitMemory(440_000);
        assertThat(accepted(50, "SET", "b", VALUE)).isEqualTo(10);
        assertThat(accepted(20, "GET", "b")).isEqualTo(20);
        assertThat(accepted(1, "SCRIPT", "KILL")).isOne();
    }

    @Test
    void keepsRoomForOtherShardsAfterABurst() {
        scenario.core.limitMemory(530_000);
        assertThat(accepted(60, "SET", "b", VALUE)).isEqualTo(50);
        assertThat(accepted(9, "SET", "a", VALUE)).isEqualTo(2);
        assertThat(accepted(9, "SET", "c", VALUE)).isEqualTo(2);
    }

    @Test
    void countsAWriteThatHasTimedOutUntilItsReply() {
        scenario.call("SET b1 " + VALUE, CallOptions.DEFAULT.withTimeout(Duration.ofMillis(10)))
                .after(20);
        assertThat(scenario.core.memory()).isGreaterThan(VALUE.length());
        scenario.nodes.reply("B", "+OK");
        assertThat(scenario.core.memory()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 19, 20, 21, 39, 40, 41})
    void writesTheSameBytesInPieces(int most) {
        scenario.core.submit("GET", 0, "GET", "a");
        scenario.core.submit("GET", 0, "GET", "d");
        ByteBuf out = Unpooled.buffer();
        while (scenario.core.next() == Event.OUTPUT) {
            int expected = Math.min(out.readableBytes() + most, 40);
            assertThat(scenario.core.writeTo(out, most).readableBytes()).isEqualTo(expected);
        }
        assertThat(scenario.nodes.written(1, out)).containsExactly("A: GET a", "A: GET d");
    }

    @Test
    void finishesACommandWhoseCallIsReusedAfterAnEarlyReply() {
        ClientCore<String> core = scenario.core;
        core.submit("GET", 0, "GET", "a");
        assertThat(core.next()).isEqualTo(Event.OUTPUT);
        ByteBuf out = core.writeTo(Unpooled.buffer(), 5);
        scenario.blocksOutput = true;
        scenario.nodes.send("A", "-ERR early");
        core.submit("DEL", 0, "DEL", "d");
        assertThat(core.next()).isEqualTo(Event.OUTPUT);
        assertThat(scenario.nodes.written(core.link(), core.writeTo(out))).containsExactly("A: GET a", "A: DEL d");
    }

    @Test
    void needsNoMemoryForTheRestOfACommandAfterAnEarlyReply() {
        scenario.core.submit("SET", 0, "SET", "a", VALUE.repeat(1_000));
        assertThat(scenario.core.next()).isEqualTo(Event.OUTPUT);
        scenario.core.writeTo(Unpooled.buffer(), 5);
        scenario.blocksOutput = true;
        assertThat(Allocation.bytesOf(() -> scenario.nodes.send("A", "-ERR early")))
                .isLessThan(5_000_000);
    }
}
