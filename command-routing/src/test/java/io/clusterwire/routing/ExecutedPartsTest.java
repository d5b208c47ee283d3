package io.clusterwire.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespValue;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node has executed does not count as refused. */
class ExecutedPartsTest {
    private final Commands commands = new Commands();

    @ParameterizedTest
    @CsvSource({
        "HIMPORT PREPARE f name, +\"OK\", +\"OK\", +\"OK\"",
        "HIMPORT DISCARD f, :0, :1, :1",
        "HIMPORT DISCARDALL, :2, :1, :2",
        "HIMPORT PREPARE f name, +\"OK\", -\"OOM full\", -\"OOM full (succeeded: a)\""
    })
    void shouldMergeRepliesThatAreNoArrays(String line, String first, String second, String merged) {
        assertThat(merge(line, first, second)).isEqualTo(RespValue.parse(merged));
    }

    @Test
    void shouldCountRepliesThatCannotBeMergedAsExecuted() {
        RespValue error = merge("HIMPORT PREPARE f name", "+\"OK\"", "+\"QUEUED\"");
        assertThat(ErrorDecision.of(error, false)).isEqualTo(ErrorDecision.REPORT_MAYBE_EXECUTED);
    }

    @ParameterizedTest
    @CsvSource({
        "ERR Target instance replied with error: BUSYKEY Target key name already exists., REPORT_MAYBE_EXECUTED",
        "IOERR error or timeout reading to target instance, REPORT_MAYBE_EXECUTED",
        "ERR syntax error, REPORT",
        "BUSYKEY Target key name already exists., REPORT"
    })
    void shouldKnowThatAFailedMigrateMayHaveMovedKeys(String error, ErrorDecision expected) {
        assertThat(ErrorDecision.of(error, false)).isEqualTo(expected);
    }

    /** A second EXEC could fail its condition on the writes of the first. */
    @Test
    void shouldNotRetryAConditionalExec() {
        commands.route("EXEC NX owner");
        assertThat(commands.routing.use()).isEqualTo(CommandRouting.Use.TRANSACTION);
        assertThat(commands.routing.idempotence()).isEqualTo(Idempotence.NONE);
    }

    private RespValue merge(String line, String first, String second) {
        commands.route(line);
        ReplyMerge merge = new ReplyMerge(commands.routing, List.of("a", "b"));
        merge.add(0, RespValue.parse(first));
        merge.add(1, RespValue.parse(second));
        return merge.reply();
    }
}
