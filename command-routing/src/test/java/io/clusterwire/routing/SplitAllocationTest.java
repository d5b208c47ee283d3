package io.clusterwire.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.HashTag;
import io.clusterwire.testing.Allocation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.lang.ref.WeakReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SplitAllocationTest {
    private static final int KEYS = 1000;

    /** With references of 8 bytes: 12 for the groups, and 8 in each of the four arrays of replies and values. */
    @ParameterizedTest
    @CsvSource({"MGET, '', *[:1]", "MSET, ' value', +\"OK\"", "DEL, '', :1"})
    void aKeyCostsLessThan48Bytes(String name, String value, String reply) {
        Commands commands = new Commands();
        commands.route(IntStream.range(0, KEYS)
                .mapToObj(slot -> " {" + HashTag.forSlot(slot) + "}" + value)
                .collect(Collectors.joining("", name, "")));
        RespValue ofPart = RespValue.parse(reply);
        ByteBuf out = Unpooled.buffer(100);

        long bytes = Allocation.leastBytesOf(() -> {
            SplitCommand split = new SplitCommand(commands.routing);
            ReplyMerge merge = new ReplyMerge(split);
            for (int part = 0; part < KEYS; part++) {
                split.writeTo(part, out.clear());
                merge.add(part, ofPart);
            }
            if (merge.reply().isError()) {
                throw new AssertionError(merge.reply());
            }
        });

        assertThat(bytes).isLessThan(48L * KEYS);
    }

    @Test
    void aMergeDoesNotKeepTheBytesOfItsCommand() {
        InFlight command = InFlight.of("MSET a 1 b 2");

        System.gc();

        assertThat(command.request().refersTo(null)).isTrue();
        assertThat(command.merge().add(0, RespValue.parse(":1"))).isFalse();
    }

    private record InFlight(ReplyMerge merge, WeakReference<ByteBuf> request) {
        static InFlight of(String line) {
            Commands commands = new Commands();
            ReplyMerge merge = new ReplyMerge(commands.split(line));
            return new InFlight(
                    merge, new WeakReference<>(commands.routing.command().buffer()));
        }
    }
}
