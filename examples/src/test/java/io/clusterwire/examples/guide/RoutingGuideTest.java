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
import io.clusterwire.routing.CommandRouting.Target;
import io.clusterwire.routing.CommandRouting.Use;
import io.clusterwire.routing.ErrorDecision;
import io.clusterwire.routing.Idempotence;
import io.clusterwire.routing.ReplyMerge;
import io.clusterwire.routing.SplitCommand;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Collections;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The decisions that docs/codecs/routing.md shows. */
class RoutingGuideTest {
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
        assertThat(execute("MGET a b {a}c")).hasToString("*[:15495, :3300, :15495]");
    }

    @Test
    void shouldRefuseWhatNeedsAConnectionOfItsOwn() {
        assertThat(execute("WAIT 1 0").text()).contains("a connection of its own");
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

    private static RespValue execute(String line) {
        CommandRouting routing = new CommandRouting(CommandTable.builtIn());
        ByteBuf in = Unpooled.copiedBuffer(line + "\r\n", UTF_8);
        RespRequestReader reader = new RespRequestReader();
        reader.next(in);

        Target target = routing.route(reader, in);
        if (routing.use() != Use.SHARED) {
            return RespText.error("ERR this command needs a connection of its own");
        }
        boolean isScript = routing.isScript(); // now: the routing describes only the last request
        Idempotence idempotence = routing.idempotence();
        assertThat(target).isEqualTo(Target.SLOTS);

        SplitCommand split = new SplitCommand(routing);
        ReplyMerge merge = new ReplyMerge(split);
        ByteBuf[] parts = new ByteBuf[split.size()];
        for (int part = 0; part < parts.length; part++) {
            parts[part] = Unpooled.buffer();
            split.writeTo(part, parts[part]);
        }
        for (int part = 0; part < parts.length; part++) {
            merge.add(part, call(split.slot(part), parts[part], isScript, idempotence));
        }
        return merge.reply();
    }

    /** A node on which the value of each key is its slot. */
    private static RespValue call(int slot, ByteBuf command, boolean isScript, Idempotence idempotence) {
        assertThat(isScript).isFalse();
        assertThat(idempotence).isEqualTo(Idempotence.SAME_REPLY);
        int keys = new RespRequestReader().next(command) - 1;
        return RespAggregate.of(RespType.ARRAY, false, Collections.nCopies(keys, RespScalar.of(slot)));
    }
}
