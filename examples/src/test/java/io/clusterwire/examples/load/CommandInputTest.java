package io.clusterwire.examples.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespWriter;
import io.clusterwire.testing.Allocation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class CommandInputTest {
    /** Steps of 4 MiB would allocate ten times the command. */
    @Test
    void shouldAllocateInProportionToALongCommand() throws IOException {
        int length = 72 << 20;
        ByteBuf bytes = Unpooled.buffer(length + 100);
        new RespWriter().wrap(bytes).command(3).argument("SET").argument("k").argument(new byte[length]);
        CommandInput input = new CommandInput(new ByteBufInputStream(bytes), 512 << 20);

        long before = Allocation.soFar();
        while (!input.next()) {
            assertThat(input.fill()).isTrue();
        }
        assertThat(Allocation.soFar() - before).isBetween((long) length, 7L * length);
        assertThat(input.size()).isGreaterThan(length);
    }
}
