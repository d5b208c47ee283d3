package io.clusterwire.nodes.reply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.nodes.TopologyException;
import io.clusterwire.resp.ErrorReplyException;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.command.CommandTable;
import io.clusterwire.slot.SlotTable;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Whatever reads an error reply has the whole error as the cause of its exception. */
class ErrorCauseTest {
    private static final String ERROR = "NOPERM User monitoring has no permissions to run the 'cluster|slots' command";
    private static final RespValue REPLY = RespText.error(ERROR);

    @Test
    void shouldKeepTheErrorOfATopologyCommand() {
        for (ReplyReader<?> reader : List.of(
                ReplyReader.NODES, ReplyReader.SLOTS, ReplyReader.SHARDS, ReplyReader.INFO, ReplyReader.LINKS)) {
            assertCause(TopologyException.class, () -> reader.read(REPLY));
            assertCause(TopologyException.class, () -> reader.readLenient(REPLY));
        }
        SlotTableReader<String> slots = new SlotTableReader<>(Object::toString);
        slots.begin(new SlotTable<String>().draft());
        assertCause(TopologyException.class, () -> slots.read(Unpooled.copiedBuffer("-" + ERROR + "\r\n", UTF_8)));
    }

    @Test
    void shouldKeepTheErrorOfOtherCommands() {
        assertCause(IllegalArgumentException.class, () -> CommandTable.builtIn().extendedBy(REPLY));
        assertCause(IllegalStateException.class, REPLY::longValue);
    }

    @Test
    void shouldHaveNoCauseForOtherReplies() {
        assertThatThrownBy(() -> ReplyReader.SLOTS.read(RespScalar.of(1))).hasNoCause();
        assertThatThrownBy(() -> CommandTable.builtIn().extendedBy(RespScalar.of(1)))
                .hasNoCause();
        assertThatThrownBy(() -> RespText.simple("OK").longValue()).hasNoCause();
    }

    private static void assertCause(Class<?> type, ThrowingCallable read) {
        assertThatThrownBy(read)
                .isInstanceOf(type)
                .cause()
                .isInstanceOf(ErrorReplyException.class)
                .hasMessage(ERROR);
    }
}
