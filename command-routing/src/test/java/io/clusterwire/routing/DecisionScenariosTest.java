package io.clusterwire.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterwire.resp.RespValue;
import io.clusterwire.routing.CommandRouting.Target;
import io.clusterwire.routing.CommandRouting.Use;
import io.clusterwire.slot.HashTag;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Situations in the life of a client, from the command to the last decision about it. */
class DecisionScenariosTest {
    private final Commands commands = new Commands();
    private final SplittableRandom random = new SplittableRandom(5);

    /** What the client does about an error reply to a command. */
    private ErrorDecision decide(String command, String error) {
        commands.route(command);
        return ErrorDecision.of(error, commands.routing.isScript());
    }

    @Test
    void keysInTwoSlotsOfOneNodeStillMakeTwoParts() {
        SplitCommand split = commands.split("MGET {" + HashTag.forSlot(1) + "} {" + HashTag.forSlot(2) + "}");
        assertThat(split.size()).isEqualTo(2);
    }

    @Test
    void twoNodesRedirectToEachOther() {
        List<Long> delays = new ArrayList<>();
        for (int errors = 1; errors <= 3; errors++) {
            ErrorDecision decision = decide("GET a", "MOVED 15495 192.0.2." + errors + ":6379");
            assertThat(decision).isEqualTo(ErrorDecision.FOLLOW);
            delays.add(decision.delayMillis(errors, random));
        }
        assertThat(delays).containsExactly(0L, 2L, 4L);
        assertThat(ErrorDecision.MAX_REDIRECTIONS).isEqualTo(16);
    }

    @Test
    void askIsFollowedOnceAndChangesNoRoute() {
        ErrorDecision decision = decide("GET a", "ASK 15495 192.0.2.1:6379");
        assertThat(decision).isEqualTo(ErrorDecision.FOLLOW_ASKING);
        assertThat(decision.isTopologyStale()).isFalse();
        assertThat(decision.delayMillis(1, random)).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "some keys of a slot have migrated            | MGET {a}1 {a}2 | TRYAGAIN Multiple keys | RETRY",
                "a node has left the cluster                  | GET a          | CLUSTERDOWN Hash slot not served |"
                        + " REROUTE",
                "a replica loads its data                     | GET a          | LOADING the dataset    |"
                        + " RETRY_ELSEWHERE",
                "a replica has lost its primary               | GET a          | MASTERDOWN Link with MASTER is down |"
                        + " RETRY_ELSEWHERE",
                "a primary became a replica                   | SET a 1        | READONLY You can't write | REROUTE",
                "a script writes on a replica                 | EVAL s 0       | READONLY You can't write. script:"
                        + " 4ca2 | REPORT_MAYBE_EXECUTED",
                "the memory is full                           | SET a 1        | OOM command not allowed | REPORT",
                "the value has another type                   | LPUSH a 1      | WRONGTYPE Operation    | REPORT",
                "the user lacks a permission                  | SET a 1        | NOPERM this user       | REPORT",
                "a code only starts like a known one          | GET a          | MOVEDX 1 192.0.2.1:1   |"
                        + " REPORT_MAYBE_EXECUTED",
                "a failover ends a blocking command           | BLPOP a 10     | UNBLOCKED force unblock from |"
                        + " REROUTE",
                "the slot moves during a blocking command     | BLPOP a 10     | MOVED 15495 192.0.2.1:1 | FOLLOW",
                "the slot has moved before EXEC               | EXEC           | MOVED 15495 192.0.2.1:1 | FOLLOW",
                "the slot migrates at EXEC                    | EXEC           | ASK 15495 192.0.2.1:1  |"
                        + " FOLLOW_ASKING",
                "a command of the transaction was refused     | EXEC           | EXECABORT Transaction discarded"
                        + " because of previous errors. | REPORT",
                "the node does not know the script            | EVALSHA x 1 a  | NOSCRIPT No matching script |"
                        + " SEND_SCRIPT",
                "the server is older than HELLO               | HELLO 3        | ERR unknown command `HELLO` | REPORT",
            })
    void errors(String situation, String command, String error, ErrorDecision expected) {
        assertThat(decide(command, error)).as(situation).isEqualTo(expected);
    }

    /** Whether a command that was written before its connection broke may be sent again. */
    @ParameterizedTest
    @CsvSource({
        "SET a 1, SAME_REPLY",
        "GET a, SAME_REPLY",
        "SET a 1 NX, SAME_DATA",
        "INCR a, NONE",
        "BLPOP a 0, NONE",
        "EXEC, NONE",
    })
    void theConnectionBreaksBeforeTheReply(String command, Idempotence expected) {
        commands.route(command);
        assertThat(commands.routing.idempotence()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"SUBSCRIBE x y, SUBSCRIPTION", "CLIENT REPLY OFF, SESSION", "BLPOP a 10, BLOCKING", "MULTI, TRANSACTION"
    })
    void aCommandThatWouldDisturbOthersIsKeptOffSharedConnections(String command, Use expected) {
        commands.route(command);
        assertThat(commands.routing.use()).isEqualTo(expected);
    }

    @Test
    void aScanContinuesAtTheNodeThatGaveTheCursor() {
        assertThat(commands.route("SCAN 17")).isEqualTo(Target.NAMED_NODE);
        assertThat(commands.route("CLUSTERSCAN 0-{06S}-0")).isEqualTo(Target.SLOT);
        assertThat(commands.routing.slot()).isZero();
    }

    @Test
    void onePartOfAWriteFails() {
        SplitCommand split = commands.split("MSET a 1 b 2");
        ReplyMerge merge = new ReplyMerge(split);
        merge.add(Commands.partOf(split, "a"), RespValue.parse("+\"OK\""));
        merge.add(Commands.partOf(split, "b"), RespValue.parse("-\"OOM command not allowed\""));
        assertThat(merge.reply().text()).isEqualTo("OOM command not allowed (succeeded: slot 15495)");
        assertThat(ErrorDecision.of(merge.reply(), false)).isEqualTo(ErrorDecision.REPORT_MAYBE_EXECUTED);
        assertThat(ErrorDecision.of("OOM command not allowed (in a script)", false))
                .isEqualTo(ErrorDecision.REPORT);
    }

    @Test
    void aValueLooksLikeAnError() {
        assertThat(ErrorDecision.of(RespValue.parse("-\"BUSY today\""), false)).isEqualTo(ErrorDecision.RETRY);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ErrorDecision.of(RespValue.parse("$\"BUSY today\""), false));
    }
}
