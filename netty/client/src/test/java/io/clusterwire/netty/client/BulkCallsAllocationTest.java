package io.clusterwire.netty.client;

import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.slot.SlotHash;
import io.clusterwire.testing.Allocation;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The bytes of the caller and the event loop together. The node answers all parts with one write, as a server does. */
@Timeout(120)
class BulkCallsAllocationTest {
    private static final int KEYS = 1_000;
    private static final String VALUE = "value:0123456789";

    @AutoClose
    private final FakeNode node = new FakeNode();

    private final ClusterClient client = connect();

    @Test
    void shouldAllocateLittleForEachKeyOfMget() throws Exception {
        List<String> words = Stream.concat(Stream.of("MGET"), keys()).toList();
        String replies = ("*1\r\n$" + VALUE.length() + "\r\n" + VALUE + "\r\n").repeat(KEYS);
        assertThat(bytesOf("MGET", replies, () -> client.call(listOf(STRING), words)) / KEYS)
                .isBetween(50L, 300L);
    }

    @Test
    void shouldAllocateLittleForEachKeyOfMset() throws Exception {
        List<String> words = Stream.concat(Stream.of("MSET"), keys().flatMap(key -> Stream.of(key, VALUE)))
                .toList();
        assertThat(bytesOf("MSET", "+OK\r\n".repeat(KEYS), () -> client.call(STRING, words)) / KEYS)
                .isBetween(10L, 250L);
    }

    @Test
    void shouldCopyALargeArrayOnce() throws Exception {
        byte[] value = new byte[1_000_000];
        assertThat(bytesOf("SET", "+OK\r\n", () -> client.call(STRING, List.of("SET", "key", value))))
                .isBetween(1_000_000L, 1_100_000L);
    }

    /** Returns keys of different slots. */
    private static Stream<String> keys() {
        Set<Integer> slots = new HashSet<>();
        List<String> keys = new ArrayList<>();
        for (long i = 100_000_000_000L; keys.size() < KEYS; i++) {
            if (slots.add(SlotHash.slot("key:" + i))) {
                keys.add("key:" + i);
            }
        }
        return keys.stream();
    }

    private ClusterClient connect() {
        // Without leak detection, which records a stack trace for each buffer.
        node.transport.option(ChannelOption.ALLOCATOR, new UnpooledByteBufAllocator(true, true));
        return node.client().connect();
    }

    /** Returns the least of several rounds, since buffers and pools grow in the first ones. */
    private long bytesOf(String command, String replies, Supplier<CompletableFuture<?>> send) throws Exception {
        client.ready().get(); // Commands that wait for the topology are sent in the order of their slots.
        node.replies.put(command, "");
        node.replies.put("HLEN", replies + ":1\r\n");
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 8; round++) {
            long before = node.clientLoop.submit(Allocation::soFar).get() + Allocation.soFar();
            CompletableFuture<?> call = send.get();
            client.call("HLEN", "k").get();
            assertThat(call.get()).isNotNull();
            least = Math.min(least, node.clientLoop.submit(Allocation::soFar).get() + Allocation.soFar() - before);
            node.drain();
        }
        return least;
    }
}
