package io.clusterwire.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespLimits;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Split commands keep the replies of A, while B does not answer. */
class PartialRepliesTest {
    private static final int LENGTH = 100_000;
    private static final String VALUE = "*1|+" + "x".repeat(LENGTH);

    private Scenario scenario =
            new Scenario(ClientOptions.DEFAULT.withLimits(RespLimits.DEFAULT.withLine(1 << 20))).run();

    private void read(int count) {
        for (int i = 0; i < count; i++) {
            scenario.call("MGET a" + i + " b" + i, CallOptions.DEFAULT).nodes.reply("A", VALUE);
        }
    }

    private List<String> failures() {
        return scenario.takeDecisions().stream()
                .filter(line -> line.contains("failed"))
                .toList();
    }

    @Test
    void countsRepliesUntilTheirCommandEnds() {
        read(3);
        assertThat(scenario.core.memory()).isBetween(3L * LENGTH, 4L * LENGTH);

        scenario.core.cancel("MGET a0 b0", scenario.now);
        scenario.nodes.reply("B", "*1|+y|*1|+y");
        assertThat(scenario.core.memory()).isBetween(1L * LENGTH, 2L * LENGTH);
        scenario.nodes.reply("B", "-ERR x");
        assertThat(scenario.core.memory()).isZero();
    }

    @Test
    void failsTheOldestReadsAboveTheLimit() {
        scenario.core.limitMemory(4L * LENGTH);

        read(5);

        assertThat(failures()).containsExactly("MGET a0 b0 failed: OVERLOAD?", "MGET a1 b1 failed: OVERLOAD?");
    }

    @Test
    void letsRepliesExceedTheLimitOfCommands() {
        scenario.core.limitMemory(LENGTH, 6L * LENGTH);

        read(5);

        assertThat(failures()).isEmpty();
    }

    @Test
    void givesCommandsTheRoomOfReplies() {
        scenario.core.limitMemory(4L * LENGTH);
        read(3);

        scenario.call("SET c1 " + "x".repeat(LENGTH), CallOptions.DEFAULT);

        assertThat(failures()).containsExactly("MGET a0 b0 failed: OVERLOAD?");
    }

    @Test
    void failsNoWrite() {
        for (int i = 0; i < 5; i++) {
            scenario.call("MSET a" + i + " x b" + i + " x", CallOptions.DEFAULT)
                    .nodes
                    .reply("A", "+OK");
        }

        scenario.core.limitMemory(0);

        scenario.after(1);
        assertThat(failures()).isEmpty();
    }

    @Test
    void letsAWriteWhoseReplyIsTooLongWaitForItsOtherParts() {
        scenario = new Scenario(ClientOptions.DEFAULT.withLimits(RespLimits.DEFAULT.withReply(1_000))).run();
        scenario.call("MSET a1 x b1 x c1 x", CallOptions.DEFAULT);
        scenario.nodes.reply("A", "+" + "x".repeat(600));
        scenario.nodes.reply("B", "+" + "x".repeat(600));
        assertThat(failures()).isEmpty();

        scenario.nodes.reply("C", "+OK");

        assertThat(failures()).containsExactly("MSET a1 x b1 x c1 x failed: UNSUPPORTED?");
    }
}
