package io.clusterwire.routing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.Allocation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ErrorDecisionTest {
    private @Nullable ErrorDecision last;

    private static ErrorDecision decide(String error, boolean script) {
        ByteBuf in = Unpooled.copiedBuffer("-" + error + "\r\n", UTF_8);
        ErrorDecision decision = ErrorDecision.of(in, 1, in.writerIndex() - 3, script);
        assertThat(ErrorDecision.of(error, script)).isEqualTo(decision);
        return decision;
    }

    @ParameterizedTest
    @CsvSource({
        "MOVED 3999 192.0.2.1:6381, FOLLOW",
        "REDIRECT 192.0.2.1:6381, FOLLOW",
        "ASK 3999 192.0.2.1:6381, FOLLOW_ASKING",
        "TRYAGAIN Multiple keys request during rehashing of slot, RETRY",
        "BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE., RETRY",
        "LOADING Redis is loading the dataset in memory, RETRY_ELSEWHERE",
        "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'., RETRY_ELSEWHERE",
        "CLUSTERDOWN The cluster is down, REROUTE",
        "CLUSTERDOWN Hash slot not served, REROUTE",
        "READONLY You can't write against a read only replica., REROUTE",
        "'UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)', REROUTE",
        "UNBLOCKED client unblocked via CLIENT UNBLOCK, REPORT",
        "UNBLOCKED the stream key no longer exists, REPORT",
        "ERR max number of clients reached, RECONNECT",
        "ERR max number of clients + cluster connections reached, RECONNECT",
        "NOAUTH Authentication required., AUTHENTICATE",
        "NOSCRIPT No matching script. Please use EVAL., SEND_SCRIPT",
        "CROSSSLOT Keys in request don't hash to the same slot, REPORT",
        "OOM command not allowed when used memory > 'maxmemory'., REPORT",
        "WRONGTYPE Operation against a key holding the wrong kind of value, REPORT",
        "NOPERM this user has no permissions to run the 'get' command, REPORT",
        "NOREPLICAS Not enough good replicas to write., REPORT",
        "MISCONF Redis is configured to save RDB snapshots, REPORT",
        "WRONGPASS invalid username-password pair or user is disabled., REPORT",
        "NOPROTO unsupported protocol version, REPORT",
        "DENIED Redis is running in protected mode, REPORT",
        "BUSYKEY Target key name already exists., REPORT",
        "BUSYGROUP Consumer Group name already exists, REPORT",
        "NOGROUP No such key 's' or consumer group 'g', REPORT",
        "NOTBUSY No scripts in execution right now., REPORT",
        "UNKILLABLE Sorry the script already executed write commands against the dataset., REPORT",
        "ERR syntax error, REPORT",
        "IOERR error or timeout reading from target instance, REPORT_MAYBE_EXECUTED",
    })
    void decidesByTheCode(String error, ErrorDecision expected) {
        assertThat(decide(error, false)).isEqualTo(expected);
    }

    /** The texts are those of the servers' sources. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.",
                "BUSY Valkey is busy running a script. You can only call FUNCTION KILL or SHUTDOWN NOSAVE.",
                "BUSY KeyDB is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.",
                "BUSY Valkey is busy running a module command.",
                "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.",
                "MASTERDOWN Link with MASTER is down and slave-serve-stale-data is set to 'no'.",
                "MASTERDOWN Link with MASTER is down, replica-serve-stale-data is set to 'no' and 'allow-stale' flag"
                        + " is not set on the script.",
                "READONLY Can not run script with write flag on readonly replica",
                "LOADING Dragonfly is loading the dataset in memory",
                "LOADING KeyDB is loading the dataset in memory",
                "LOADING kvrocks is restoring the db from backup",
                "TRYAGAIN Can't write to slot being migrated which is in write forbidden phase",
                "CLUSTERDOWN The cluster is not initialized"
            })
    void retriesAScriptThatHasNotStartedAsAPlainCommand(String error) {
        assertThat(decide(error, true)).isEqualTo(decide(error, false)).matches(decision -> !decision.mayBeExecuted());
        assertThat(decide(error + " script: 4ca2, on @user_script:1.", true).mayBeExecuted())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"MOVEDX 1 a:1", "ASKINGX", "moved 1 a:1", "", " MOVED 1 a:1", "QUOTA exceeded"})
    void unknownCodesAreReportedAsMaybeExecuted(String error) {
        assertThat(decide(error, false)).isEqualTo(ErrorDecision.REPORT_MAYBE_EXECUTED);
        assertThat(ErrorDecision.REPORT_MAYBE_EXECUTED.mayBeExecuted()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "READONLY You can't write against a read only replica. script:"
                        + " 4ca238f611c9d0ae4e9a75a5dbac22aedc1e3b50, on @user_script:1.",
                "OOM command not allowed when used memory > 'maxmemory'.",
                "BUSY the lock is held by another caller",
                "TRYAGAIN quota used up",
                "LOADING the cart",
                "MOVED to the archive",
                "NOSCRIPT here",
                "CLUSTERDOWN The cluster is down script: 4ca2, on @user_script:1.",
                "EXECABORT Transaction discarded because of: CLUSTERDOWN The cluster is down",
                "ERR Script attempted to access a non local key in a cluster node",
                "WRONGTYPE Operation against a key holding the wrong kind of value"
            })
    void aScriptThatFailsMayHaveChangedData(String error) {
        assertThat(decide(error, true)).isEqualTo(ErrorDecision.REPORT_MAYBE_EXECUTED);
    }

    @ParameterizedTest
    @CsvSource({
        "MOVED 3999 192.0.2.1:6381, FOLLOW",
        "ASK 3999 192.0.2.1:6381, FOLLOW_ASKING",
        "TRYAGAIN Multiple keys request during rehashing of slot, RETRY",
        "CLUSTERDOWN The cluster is down, REROUTE",
        "NOSCRIPT No matching script. Please use EVAL., SEND_SCRIPT",
    })
    void aScriptThatDidNotStartIsSentAgain(String error, ErrorDecision expected) {
        assertThat(decide(error, true)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "EXECABORT Transaction discarded because of previous errors., REPORT",
        "EXECABORT Transaction discarded because of: OOM command not allowed when used memory > 'maxmemory'., REPORT",
        "EXECABORT Transaction discarded because of: LOADING Redis is loading the dataset in memory, RETRY_ELSEWHERE",
        "EXECABORT Transaction discarded because of: NEWCODE text, REPORT",
        "EXECABORT Transaction discarded because of:, REPORT",
    })
    void anAbortedTransactionIsJudgedByItsCause(String error, ErrorDecision expected) {
        assertThat(decide(error, false)).isEqualTo(expected);
    }

    @Test
    void onlyWrongRoutesMakeTheTopologyStale() {
        assertThat(ErrorDecision.values())
                .filteredOn(ErrorDecision::isTopologyStale)
                .containsExactly(ErrorDecision.FOLLOW, ErrorDecision.REROUTE);
    }

    @Test
    void redirectionsInARowAreFollowedMoreAndMoreSlowly() {
        SplittableRandom random = new SplittableRandom(1);
        List<Long> delays = IntStream.rangeClosed(1, 10)
                .mapToObj(errors -> ErrorDecision.FOLLOW.delayMillis(errors, random))
                .toList();
        assertThat(delays).containsExactly(0L, 2L, 4L, 8L, 16L, 32L, 64L, 100L, 100L, 100L);
    }

    @ParameterizedTest
    @CsvSource({
        "RETRY, 1, 5", "RETRY, 2, 10", "RETRY, 99, 100",
        "REROUTE, 1, 50", "REROUTE, 99, 1000", "RECONNECT, 1, 50",
        "RETRY_ELSEWHERE, 1, 100", "RETRY_ELSEWHERE, 3, 400", "RETRY_ELSEWHERE, 99, 2000",
        "AUTHENTICATE, 1, 0", "SEND_SCRIPT, 99, 0"
    })
    void otherDelaysAreRandomUpToALimit(ErrorDecision decision, int errors, long limit) {
        SplittableRandom random = new SplittableRandom(1);
        long longest = 0;
        for (int i = 0; i < 10_000; i++) {
            long delay = decision.delayMillis(errors, random);
            assertThat(delay).isBetween(0L, limit);
            longest = Math.max(longest, delay);
        }
        assertThat(longest).isGreaterThanOrEqualTo(limit * 9 / 10);
    }

    @Test
    void decidingAllocatesNothing() {
        ByteBuf in = Unpooled.copiedBuffer("UNKILLABLE Sorry", UTF_8);
        assertThat(Allocation.bytesPerCall(() -> last = ErrorDecision.of(in, 0, in.writerIndex(), false)))
                .isZero();
        assertThat(last).isEqualTo(ErrorDecision.REPORT);
    }
}
