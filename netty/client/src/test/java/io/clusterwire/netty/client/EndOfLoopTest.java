package io.clusterwire.netty.client;

import static io.clusterwire.netty.client.FakeNode.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.resp.RespValue;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The caller's event loop ends while the client has no connection, whose end would wake it. Netty reports the end of
 * each loop of the JVM on the one thread of its global executor.
 */
@Timeout(60)
@SuppressWarnings("FutureReturnValueIgnored") // The tests wait for the effects.
class EndOfLoopTest {
    private final FakeNode node = new FakeNode();
    private final CompletableFuture<Boolean> endOfTest = new CompletableFuture<>();

    @AfterEach
    void close() {
        endOfTest.complete(true);
        node.close();
    }

    private ClusterClient clientWithoutConnection() {
        return node.client()
                .addressMapping(address -> {
                    endOfTest.join();
                    return address;
                })
                .connect();
    }

    private Future<?> endLoopWhenIdle(ClusterClient client) throws Exception {
        client.counters().get();
        node.clientLoop.submit(() -> {}).sync();
        return node.clientLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    @Test
    void shouldHaveEndedItsCallsWhenTheGroupReportsItsEnd() throws Exception {
        ClusterClient client = clientWithoutConnection();
        CompletableFuture<RespValue> call = client.call("PING");
        CompletableFuture<Throwable> outcome = new CompletableFuture<>();
        node.clientLoop.terminationFuture().addListener(done -> {
            Throwable thrown = catchThrowable(call::join);
            client.close();
            client.closeAsync(Duration.ZERO).join();
            outcome.complete(thrown);
        });
        endLoopWhenIdle(client);
        assertThat(outcome.get()).hasRootCauseMessage(failure(call).getMessage());
        assertThat(failure(call).reason()).isEqualTo(Reason.CLOSED);
    }

    @Test
    void shouldLetACallbackCloseTheClientButNotWait() throws Exception {
        ClusterClient client = clientWithoutConnection();
        CompletableFuture<Throwable> callback = client.call("PING").handle((reply, failure) -> {
            client.close();
            return catchThrowable(client.closeAsync(Duration.ZERO)::join);
        });
        endLoopWhenIdle(client).sync();
        assertThat(callback.get()).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void shouldEndACallForWhichTheGlobalExecutorAlreadyWaits() throws Exception {
        ClusterClient client = clientWithoutConnection();
        CompletableFuture<RespValue> call = client.call("PING");
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        Future<?> waiting = GlobalEventExecutor.INSTANCE.submit(() -> {
            started.complete(true);
            client.close();
        });
        started.get();
        endLoopWhenIdle(client);
        waiting.get();
        assertThat(failure(call).reason()).isEqualTo(Reason.CLOSED);
    }

    /** The client has ended, so the stage does not depend on the global executor. */
    @Test
    void shouldLetTheGlobalExecutorWaitForAStageOfAnotherExecutor() throws Exception {
        ClusterClient client = clientWithoutConnection();
        CompletableFuture<Boolean> stage = client.call("PING").handleAsync((reply, failure) -> true, never -> {});
        endLoopWhenIdle(client).sync();
        Future<Throwable> waiting =
                GlobalEventExecutor.INSTANCE.submit(() -> catchThrowable(() -> stage.get(1, TimeUnit.MILLISECONDS)));
        assertThat(waiting.get()).isInstanceOf(TimeoutException.class);
    }

    @Test
    void shouldNotWaitOnTheGlobalExecutorForALoopThatHadEndedBefore() throws Exception {
        node.clientLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        CompletableFuture<ClusterClient> created = new CompletableFuture<>();
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        Future<Throwable> waiting = GlobalEventExecutor.INSTANCE.submit(() -> {
            started.complete(true);
            CompletableFuture<RespValue> call = created.get().call("PING");
            created.get().close();
            return catchThrowable(call::join);
        });
        // Until then, the executor may still be reporting the end of the loop, and would end the new client too.
        started.get();
        ClusterClient client = clientWithoutConnection();
        created.complete(client);
        assertThat(waiting.get()).isInstanceOf(IllegalStateException.class);
        client.close(); // Waits for the end. Until then, the client can still answer.
        assertThat(failure(client.counters()).reason()).isEqualTo(Reason.CLOSED);
    }
}
