package io.clusterwire.netty.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespValue;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A future that the user completes is withdrawn before its callbacks run. */
@Timeout(120)
@SuppressWarnings("FutureReturnValueIgnored") // The node shows the effect.
class WithdrawalTest {
    @AutoClose
    private final FakeNode node = new FakeNode();

    static Stream<Named<Consumer<CompletableFuture<RespValue>>>> ways() {
        return Stream.of(
                named("cancel", call -> call.cancel(true)),
                named("orTimeout", call -> call.orTimeout(1, TimeUnit.MILLISECONDS)),
                named("completeOnTimeout", call -> call.completeOnTimeout(RespScalar.NULL, 1, TimeUnit.MILLISECONDS)),
                named("complete", call -> call.complete(RespScalar.NULL)),
                named("completeAsync", call -> call.completeAsync(() -> RespScalar.NULL)),
                named("obtrudeValue", call -> call.obtrudeValue(RespScalar.NULL)),
                named("obtrudeException", call -> call.obtrudeException(new TimeoutException())));
    }

    @ParameterizedTest
    @MethodSource("ways")
    void shouldHaveClosedABlockedConnectionForWhatACallbackSubmits(Consumer<CompletableFuture<RespValue>> way)
            throws Exception {
        ClusterClient client = node.client().connect();
        CompletableFuture<RespValue> call = client.call("BLPOP", "k", "0");
        Channel blocked = node.next("BLPOP").channel();
        CompletableFuture<Long> abandoned = call.handle(
                (reply, failure) -> client.counters().join().closedConnections().get("abandoned"));
        way.accept(call);
        assertThat(abandoned.get()).isEqualTo(1);
        blocked.closeFuture().sync();
    }

    @Test
    void shouldKeepTheOutcomeThatTheUserGave() throws Exception {
        ClusterClient client = node.client().connect();
        for (int i = 0; i < 200; i++) {
            CompletableFuture<RespValue> call = client.call("BLPOP", "k", "0");
            client.counters().get();
            assertThat(call.completeExceptionally(new TimeoutException())).isTrue();
            assertThatThrownBy(call::get).hasCauseInstanceOf(TimeoutException.class);
        }
    }

    @Test
    void shouldNotWriteACallThatWasCancelledWhileTheLoopRead() throws Exception {
        ClusterClient client = node.client().connect();
        client.ready().get();
        node.replies.put("MGET", "");
        // A command with several keys holds back the next one of its slot, which the core writes right after the reply.
        CompletableFuture<RespValue> first = client.call("MGET", "{k}1", "{k}2");
        CompletableFuture<RespValue> held = client.call("SET", "{k}1", "cancelled");
        first.thenRun(() -> held.cancel(false));
        client.counters().get();
        node.next("MGET").reply("*2\r\n_\r\n_\r\n");
        first.get();
        client.call("SET", "{k}1", "kept");
        assertThat(node.next("SET").words()).contains("kept");
    }

    @Test
    void shouldNotWaitAtCloseForAnyFutureThatWasCancelled() throws Exception {
        node.replies.put("HELLO", "");
        Batch batch = new Batch().add("GET", "k");
        List<Function<ClusterClient, CompletableFuture<?>>> kinds = List.of(
                ClusterClient::ready,
                ClusterClient::primaries,
                ClusterClient::replicas,
                client -> client.pipeline(batch).get(0),
                client -> client.transaction(batch),
                client -> client.transaction(ReplyDecoder.VALUE, batch),
                client -> client.session("k").call("GET", "k"));
        for (Function<ClusterClient, CompletableFuture<?>> kind : kinds) {
            ClusterClient client = node.client()
                    .options(ClientOptions.DEFAULT.withTimeout(Duration.ofDays(1)))
                    .connect();
            CompletableFuture<?> future = kind.apply(client);
            client.counters().get();
            assertThat(future.cancel(false)).isTrue();
            client.close();
            assertThat(future).isCancelled();
        }
    }
}
