package io.clusterwire.examples.guide;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.netty.resp.RespRequest;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespRequestReader;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.command.CommandTable;
import io.clusterwire.routing.CommandRouting;
import io.clusterwire.routing.ErrorDecision;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The decisions that docs/codecs/routing.md shows. */
class RoutingGuideTest {
    private final Client client = new Client();

    @Test
    void shouldRouteDeclaredCommands() {
        CommandTable commands = CommandTable.builtIn().declaring("""
                # name      arity  flags           first last step
                cache.mget  -2     readonly        1     -1   1
                queue|take  4      write,blocking  2     2    1
                cache.run   -3     write,numkeys=2
                """);
        CommandRouting declared = new CommandRouting(commands);
        assertThat(declared.route("QUEUE".getBytes(UTF_8), "TAKE".getBytes(UTF_8), new byte[] {'b'}, new byte[] {'0'}))
                .isEqualTo(CommandRouting.Target.SLOT);
        assertThat(declared.slot()).isEqualTo(3300);
        assertThat(declared.use()).isEqualTo(CommandRouting.Use.BLOCKING);
        assertThat(declared.route(
                        RespRequest.of("CACHE.RUN", "f", "1", "b", "a").arguments()))
                .isEqualTo(CommandRouting.Target.SLOT);
        assertThat(declared.slot()).isEqualTo(3300);
        assertThat(declared.route(
                        RespRequest.of("CACHE.RUN", "f", "2", "b", "a").arguments()))
                .isEqualTo(CommandRouting.Target.CROSS_SLOT);
        assertThat(declared.route(RespRequest.of("CACHE.RUN", "f", "0", "b").arguments()))
                .isEqualTo(CommandRouting.Target.ANY_NODE);
    }

    @Test
    void shouldMergeRepliesInTheOrderOfTheKeys() throws IOException {
        assertThat(client.execute("MGET a b {a}c")).hasToString("*[:15495, :3300, :15495]");
    }

    /** Clients fall back from HELLO only after these words. */
    @ParameterizedTest
    @ValueSource(strings = {"WAIT 1 0", "HELLO 3", "WATCH a", "EXEC", "DISCARD", "MSETEX 1 a 1 EX 10"})
    void shouldRefuseOneCommand(String line) throws IOException {
        assertThat(client.execute(line).text()).startsWith("ERR unknown command");
        assertThat(client.execute("GET a").isError()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"EXEC, EXECABORT", "DISCARD, OK"})
    void shouldRefuseAWholeTransaction(String end, String reply) throws IOException {
        assertThat(client.execute("MULTI").text()).isEqualTo("OK");
        for (String line : List.of("DEL a", "MULTI", "DISCARD now", "RESET", "DEL a b", "FLUSHALL")) {
            assertThat(client.execute(line).text()).startsWith("ERR ");
        }
        assertThat(client.execute(end).text()).startsWith(reply);
        assertThat(client.sent).isEmpty();
        assertThat(client.execute("GET a").isError()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"GET a, true", "TIME, true", "SET a 1, false", "DEL a, false", "EVAL s 1 a, false"})
    void shouldRetryNoWrite(String line, boolean isRetryable) throws IOException {
        client.execute(line);
        assertThat(client.sent).containsExactly(isRetryable);
    }

    @Test
    void shouldFollowAskAtOnce() {
        RespValue reply = RespText.error("ASK 15495 127.0.0.1:7001");
        SplittableRandom random = new SplittableRandom(1);
        boolean isScript = false;
        int errors = 0;

        if (reply.isError()) {
            ErrorDecision decision = ErrorDecision.of(reply, isScript);
            long delay = decision.delayMillis(++errors, random);
            assertThat(decision).isEqualTo(ErrorDecision.FOLLOW_ASKING);
            assertThat(delay).isZero();
        }
        assertThat(errors).isOne();
    }

    /** Nodes on which the value of each key is its slot. */
    private static final class Client extends RoutingGuide {
        /** For each command that was sent, whether it may be retried. */
        final List<Boolean> sent = new ArrayList<>();

        Client() {
            super(List.of());
        }

        @Override
        RespValue call(int slot, ByteBuf command, boolean isScript, boolean isRetryable) {
            sent.add(isRetryable);
            int keys = new RespRequestReader().next(command) - 1;
            return RespAggregate.of(RespType.ARRAY, false, Collections.nCopies(keys, RespScalar.of(slot)));
        }
    }
}
