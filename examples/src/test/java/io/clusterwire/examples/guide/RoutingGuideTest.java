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
import io.clusterwire.routing.ReplyMerge;
import io.clusterwire.routing.SplitCommand;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Collections;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The decisions that docs/codecs/routing.md shows. */
class RoutingGuideTest {
    private final CommandRouting routing = new CommandRouting(CommandTable.builtIn());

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
    void shouldMergeRepliesInTheOrderOfTheKeys() {
        assertThat(routing.route(RespRequest.of("MGET", "a", "b", "{a}c").arguments()))
                .isEqualTo(CommandRouting.Target.SLOTS);

        SplitCommand split = new SplitCommand(routing);
        ReplyMerge merge = new ReplyMerge(split);
        for (int part = 0; part < split.size(); part++) {
            ByteBuf command = Unpooled.buffer();
            split.writeTo(part, command);
            merge.add(part, call(split.slot(part), command));
        }
        RespValue reply = merge.reply();

        assertThat(reply).hasToString("*[:15495, :3300, :15495]");
    }

    @Test
    void shouldFollowAskAtOnce() {
        routing.route(RespRequest.of("GET", "a").arguments());
        RespValue reply = RespText.error("ASK 15495 127.0.0.1:7001");
        SplittableRandom random = new SplittableRandom(1);
        int errors = 1;

        ErrorDecision decision = ErrorDecision.of(reply.text(), routing.isScript());
        long delay = decision.delayMillis(errors, random);

        assertThat(decision).isEqualTo(ErrorDecision.FOLLOW_ASKING);
        assertThat(delay).isZero();
    }

    /** A node on which the value of each key is its slot. */
    private static RespValue call(int slot, ByteBuf command) {
        int keys = new RespRequestReader().next(command) - 1;
        return RespAggregate.of(RespType.ARRAY, false, Collections.nCopies(keys, RespScalar.of(slot)));
    }
}
