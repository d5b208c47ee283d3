package io.clusterwire.netty.client;

import static io.clusterwire.resp.ReplyDecoder.BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.Allocation;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelOption;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A command needs its future, its copy of the words and its result. What a read or a write of the socket costs is shared by the commands of a batch, so the
 * node answers each batch with one write.
 */
@Timeout(120)
@SuppressWarnings("FutureReturnValueIgnored") // The last command of a round ends after the others.
class ClusterClientAllocationTest {
    private static final int COMMANDS = 1_000;
    private static final int ARRAY_HEADER = 16;
    private static final String VALUE = "value:0123456789";

    @AutoClose
    private final FakeNode node = new FakeNode();

    private final Batch batch = new Batch();
    private final ClusterClient client = connect();
    private volatile Object kept;

    private record Bytes(long caller, long loop) {}

    @Test
    void shouldAllocateOnlyTheResultOnTheEventLoop() throws Exception {
        // The smallest further object would have 16 bytes.
        assertThat(perCommand(() -> client.pipeline(BYTES, batch)).loop - ARRAY_HEADER - VALUE.length())
                .isBetween(0L, 15L);
    }

    @Test
    void shouldAllocateLittleOnTheThreadOfTheCaller() throws Exception {
        long reference = Allocation.bytesOf(() -> kept = new Object[1000]) / 1000;
        assertThat(kept).isNotNull();
        assertThat(perCommand(() -> client.pipeline(batch)).caller).isBetween(1L, 32 * reference);
        Runnable calls = () -> {
            for (int i = 0; i < COMMANDS; i++) {
                client.call(BYTES, "HGET", "k", "f");
            }
        };
        assertThat(perCommand(calls).caller).isBetween(1L, 80 * reference);
    }

    private ClusterClient connect() {
        for (int i = 0; i < COMMANDS; i++) {
            batch.add("HGET", "k", "f");
        }
        // Without leak detection, which records a stack trace for each buffer.
        node.transport.option(ChannelOption.ALLOCATOR, new UnpooledByteBufAllocator(true, true));
        return node.client().connect();
    }

    /** Returns the least of several rounds, since buffers and pools grow in the first ones. */
    private Bytes perCommand(Runnable send) throws Exception {
        String value = "$" + VALUE.length() + "\r\n" + VALUE + "\r\n";
        node.replies.put("HGET", "");
        node.replies.put("HLEN", value.repeat(COMMANDS) + ":1\r\n");
        long caller = Long.MAX_VALUE;
        long loop = Long.MAX_VALUE;
        for (int round = 0; round < 8; round++) {
            long before = allocatedOnTheLoop();
            caller = Math.min(caller, Allocation.bytesOf(send));
            assertThat(client.call("HLEN", "k").get().longValue()).isEqualTo(1);
            loop = Math.min(loop, allocatedOnTheLoop() - before);
            node.drain();
        }
        return new Bytes(caller / COMMANDS, loop / COMMANDS);
    }

    private long allocatedOnTheLoop() throws Exception {
        return node.clientLoop.submit(Allocation::soFar).get();
    }
}
