package io.clusterwire.netty.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
@SuppressWarnings("FutureReturnValueIgnored") // The node shows the effect.
class BulkCallsTest {
    private static final int COMMANDS = 3_000;

    @AutoClose
    private final FakeNode node = new FakeNode();

    private final ClusterClient client = node.client().connect();

    @ParameterizedTest
    @ValueSource(ints = {100, 16_383, 16_384, 99_999, 100_000, 1_000_000})
    void shouldSendTheWordsAsTheyWereAtTheCall(int length) throws Exception {
        byte[] value = "v".repeat(length).getBytes(UTF_8);
        List<Object> words = List.of("SET", "é\ud800", value, RespText.bulk("PX"), 42, "".getBytes(UTF_8));
        List<String> expected = List.of("SET", "é?", "v".repeat(length), "PX", "42", "");
        Batch batch = new Batch().add(words);
        CompletableFuture<RespValue> call = client.call(words);
        Arrays.fill(value, (byte) 'x');
        call.get();
        client.pipeline(batch).get(0).get();
        client.transaction(batch).get();
        client.pipeline(batch).get(0).get();
        for (int i = 0; i < 4; i++) {
            assertThat(node.next("SET").words()).isEqualTo(expected);
        }
        assertThat(batch.commands().get(0))
                .containsExactly(
                        "SET", "é\ud800", expected.get(2).getBytes(UTF_8), "PX".getBytes(UTF_8), "42", new byte[0]);
    }

    @Test
    void shouldWriteTheStartOfALongPipelineFirstAndKeepTheOrder() throws Exception {
        List<Integer> writes = new CopyOnWriteArrayList<>();
        onWrite(writes::add);
        List<CompletableFuture<RespValue>> replies = client.pipeline(gets());
        client.call("GET", Integer.toString(COMMANDS)).get();
        for (int i = 0; i < COMMANDS; i++) {
            assertThat(replies.get(i).get().text()).isEqualTo(Integer.toString(i));
        }
        assertThat(node.drain().stream().filter(words -> words.startsWith("GET")))
                .containsExactlyElementsOf(IntStream.rangeClosed(0, COMMANDS)
                        .mapToObj(i -> "GET " + i)
                        .toList());
        int all = writes.stream().mapToInt(Integer::intValue).sum();
        assertThat(writes.get(0)).isBetween(all / 10, all / 4);
    }

    @Test
    void shouldEndAllCallsIfTheLoopEndsWithinAPipeline() throws Exception {
        node.replies.put("GET", "");
        onWrite(bytes -> node.clientLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS));
        client.pipeline(gets()).forEach(FakeNode::failure);
    }

    @Test
    void shouldEndAllCallsIfTheClientStopsWithinAPipeline() throws Exception {
        node.replies.put("GET", "");
        ByteBuf broken = Unpooled.buffer(1);
        broken.writeByte('+').release();
        onWrite(bytes -> client.driver.received(1, broken)); // The core throws.
        client.pipeline(gets()).forEach(FakeNode::failure);
    }

    private static Batch gets() {
        Batch batch = new Batch();
        for (int i = 0; i < COMMANDS; i++) {
            batch.add("GET", Integer.toString(i));
        }
        return batch;
    }

    private void onWrite(IntConsumer action) throws Exception {
        client.call("SET", "k", "v").get();
        node.clientChannels.get(0).pipeline().addLast(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
                action.accept(((ByteBuf) message).readableBytes());
                context.write(message, promise);
            }
        });
        client.counters().get();
    }
}
