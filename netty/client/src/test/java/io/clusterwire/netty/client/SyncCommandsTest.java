package io.clusterwire.netty.client;

import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static io.clusterwire.resp.ReplyDecoder.listOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.resp.ErrorReplyException;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.RespValue;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
@ParameterizedClass
@ValueSource(booleans = {false, true})
class SyncCommandsTest {
    private static final Batch INCREMENT = new Batch().add("INCR", "k");

    @AutoClose
    private final FakeNode node = new FakeNode();

    private final ClusterClient client = node.client().connect();
    private final SyncCommands sync;

    SyncCommandsTest(boolean isWrapped) {
        sync = isWrapped ? new Wrapper(client).sync() : client.sync();
    }

    /** A thread, what its call has returned or thrown, and whether it was interrupted afterwards. */
    private static final class Worker {
        final CompletableFuture<Object> outcome = new CompletableFuture<>();
        final Thread thread;
        volatile boolean staysInterrupted;

        Worker(Supplier<?> call) {
            thread = Thread.startVirtualThread(() -> {
                Object result;
                try {
                    result = call.get();
                } catch (RuntimeException e) {
                    result = e;
                }
                staysInterrupted = Thread.currentThread().isInterrupted();
                outcome.complete(result);
            });
        }
    }

    @BeforeEach
    void connect() {
        client.ready().join();
        node.replies.put("HGET", "-WRONGTYPE x\r\n");
    }

    @Test
    void shouldReturnResults() {
        node.replies.put("LPOP", "_\r\n");
        node.replies.put("EXEC", "*1\r\n:7\r\n");

        assertThat(sync.call(LONG, "GET", "7")).isEqualTo(7);
        assertThat(sync.call(LONG, List.of("GET", 8))).isEqualTo(8);
        assertThat(sync.call(STRING, "LPOP", "k")).isNull();
        assertThat(sync.transaction(listOf(LONG), INCREMENT)).containsExactly(7L);
        assertThat(sync.pipeline(STRING, new Batch().add("GET", "a").add("LPOP", "k")))
                .containsExactly("a", null);
        assertThat(sync.pipeline(STRING, new Batch())).isEmpty();
    }

    @Test
    void shouldNameTheCommandOfAnErrorReply() {
        node.replies.put("EXEC", "*2\r\n:1\r\n-WRONGTYPE x\r\n");
        node.replies.put("hget", "-WRONGTYPE x\r\n");
        Batch batch = new Batch().add("INCR", "k").add("hget", "k", "f");

        assertThat(thrown(() -> sync.call(STRING, List.of("hget".getBytes(UTF_8), "k", "f"))))
                .hasMessage("WRONGTYPE x (HGET)")
                .isInstanceOfSatisfying(
                        ErrorReplyException.class, e -> assertThat(e.error()).hasToString("WRONGTYPE x"));
        assertThat(thrown(() -> sync.transaction(listOf(LONG), batch)))
                .hasMessage("WRONGTYPE x (HGET, command 2 of 2 in the transaction; the others were executed)");
        assertThat(thrown(() -> sync.pipeline(STRING, batch)))
                .hasMessage("WRONGTYPE x (HGET, command 2 of 2 in the pipeline)");
        assertThat(sync.call(VALUE, "HGET", "k", "f").isError()).isTrue();
        assertThat(sync.pipeline(VALUE, batch)).extracting(RespValue::isError).containsExactly(false, true);
    }

    @Test
    void shouldThrowOtherFailuresThemselves() {
        node.replies.put("INCR", "");
        CallOptions brief = CallOptions.DEFAULT.withTimeout(Duration.ofMillis(1));

        assertThat(thrown(() -> sync.call(LONG, "GET", "text")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("GET: ");
        assertThat(reasonOf(() -> sync.call(LONG))).isEqualTo(Reason.UNSUPPORTED);
        assertThat(reasonOf(() -> sync.call(brief, LONG, "INCR", "k"))).isEqualTo(Reason.TIMEOUT);
    }

    @Test
    void shouldGiveEachCallOfAClosedClientItsOwnFailure() {
        client.close();

        Throwable first = thrown(() -> sync.call(LONG, "INCR", "k"));

        assertThat(first).isInstanceOf(ClientException.class).isNotSameAs(thrown(() -> sync.call(LONG, "INCR", "k")));
    }

    @Test
    void shouldKeepTheFramesOfADecoderAndOfTheLastCallerOnly() {
        RuntimeException constant = new UnsupportedOperationException();
        ReplyDecoder<String> failing = STRING.map(_ -> {
            throw constant;
        });
        int[] depths = new int[2];

        for (int i = 0; i < depths.length; i++) {
            assertThat(thrown(() -> sync.call(failing, "GET", "k"))).isSameAs(constant);
            depths[i] = constant.getStackTrace().length;
        }

        assertThat(depths[1]).isEqualTo(depths[0]);
    }

    @Test
    void shouldWaitForAWholePipelineAndSayThatAPartWasExecuted() throws Exception {
        node.replies.put("INCR", "");
        Worker worker = new Worker(
                () -> sync.pipeline(VALUE, new Batch().add("SELECT", "1").add("INCR", "k")));
        FakeNode.Request last = node.next("INCR");
        client.counters().get();
        assertThat(worker.outcome).isNotDone();

        last.reply(":1\r\n");

        ClientException failure = (ClientException) worker.outcome.get();
        assertThat(failure)
                .hasMessageStartingWith("command 1 of 2 in the pipeline: SELECT: ")
                .hasMessageEndingWith("(other commands may have been executed)");
        assertThat(failure.reason()).isEqualTo(Reason.UNSUPPORTED);
        assertThat(failure.mayBeExecuted()).isTrue();
        Batch refused = new Batch().add("MULTI").add("INCR", "k").add("EXEC");
        assertThat(((ClientException) thrown(() -> sync.pipeline(VALUE, refused))).mayBeExecuted())
                .isFalse();
    }

    @Test
    void shouldKeepTheOrderInAPipelineWhateverItsOptions() throws Exception {
        node.replies.put("MSET", "");
        Batch batch = new Batch().add("MSET", "{k}1", "x", "{k}2", "x").add("GET", "{k}1");
        Worker worker = new Worker(() -> sync.pipeline(CallOptions.DEFAULT.withAwaited(true), STRING, batch));

        FakeNode.Request first = node.next("MSET");
        client.counters().get();
        CompletableFuture<?> later = client.call("GET", "other");
        assertThat(node.next("GET").words()).contains("other");

        first.reply("+OK\r\n");
        later.get();
        assertThat(worker.outcome.get()).isInstanceOf(List.class);
    }

    @Test
    void shouldNotLetThreadsTakeTurns() throws Exception {
        node.replies.put("EVAL", "");
        List<Worker> workers = List.of("{k}1", "{k}2").stream()
                .map(own -> new Worker(() -> sync.call(LONG, "EVAL", "script", "2", "{k}shared", own)))
                .toList();

        node.next("EVAL");
        node.next("EVAL").reply(":1\r\n:1\r\n");

        assertThat(workers)
                .allSatisfy(worker -> assertThat(worker.outcome.get()).isEqualTo(1L));
    }

    @Test
    void shouldCancelAtAnInterrupt() throws Exception {
        Batch pops = new Batch().add("BLPOP", "k", "0").add("GET", "k");
        for (Supplier<?> call :
                List.<Supplier<?>>of(() -> sync.call(VALUE, "BLPOP", "k", "0"), () -> sync.pipeline(VALUE, pops))) {
            Worker worker = new Worker(call);
            Channel blocked = node.next("BLPOP").channel();

            worker.thread.interrupt();

            ClientException failure = (ClientException) worker.outcome.get();
            assertThat(failure.reason()).isEqualTo(Reason.CANCELLED);
            assertThat(failure.mayBeExecuted()).isTrue();
            assertThat(worker.staysInterrupted).isTrue();
            blocked.closeFuture().sync();
        }
    }

    @Test
    void shouldKnowThatAnInterruptedCallWasNotSent() throws Exception {
        node.replies.put("MSET", "");
        CompletableFuture<?> earlier = client.call("MSET", "{k}1", "x", "{k}2", "x");
        FakeNode.Request request = node.next("MSET");
        Worker worker = new Worker(() -> sync.call(LONG, "INCR", "{k}1"));
        while (client.counters().get().unfinishedCommands() < 2) {
            Thread.onSpinWait();
        }

        worker.thread.interrupt();

        assertThat(((ClientException) worker.outcome.get()).mayBeExecuted()).isFalse();
        request.reply("+OK\r\n");
        earlier.get();
        sync.call(STRING, "GET", "{k}1");
        assertThat(node.drain()).containsExactly("GET {k}1");
    }

    @Test
    void shouldReturnAReplyThatIsBeingDecodedAtAnInterrupt() throws Exception {
        CompletableFuture<Thread> caller = new CompletableFuture<>();
        ReplyDecoder<String> interrupting = STRING.map(job -> {
            Thread thread = caller.join();
            thread.interrupt();
            // It has noticed the interrupt when it waits for this loop, or has ended.
            while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
            return job;
        });

        Worker worker = new Worker(() -> sync.call(interrupting, "GET", "job"));
        caller.complete(worker.thread);

        assertThat(worker.outcome.get()).isEqualTo("job");
        assertThat(worker.staysInterrupted).isTrue();
    }

    @Test
    void shouldEndAtAnInterruptAlthoughTheLoopIsBlocked() throws Exception {
        Semaphore blocking = new Semaphore(0);
        Worker worker = new Worker(() -> sync.call(VALUE, "BLPOP", "k", "0"));
        node.next("BLPOP");
        node.clientLoop.execute(blocking::acquireUninterruptibly);
        while (!blocking.hasQueuedThreads()) {
            Thread.onSpinWait();
        }

        worker.thread.interrupt();

        try {
            assertThat(((ClientException) worker.outcome.get()).reason()).isEqualTo(Reason.CANCELLED);
        } finally {
            blocking.release();
        }
    }

    @Test
    void shouldSendNothingOnTheEventLoopOrForAnInterruptedThread() throws Exception {
        for (ThrowingCallable call : List.<ThrowingCallable>of(
                () -> sync.call(LONG, "INCR", "k"),
                () -> sync.pipeline(LONG, INCREMENT),
                () -> sync.transaction(VALUE, INCREMENT))) {
            assertThat(node.clientLoop.submit(() -> catchThrowable(call)).get())
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("event loop");

            Thread.currentThread().interrupt();
            ClientException failure = catchThrowableOfType(ClientException.class, call);
            assertThat(Thread.interrupted()).isTrue();
            assertThat(failure.reason()).isEqualTo(Reason.CANCELLED);
            assertThat(failure.mayBeExecuted()).isFalse();
        }

        sync.call(STRING, "GET", "k");
        assertThat(node.drain()).doesNotContain("INCR k");
    }

    @Test
    void shouldRunNoTransactionWithoutTheWatchOfAnInterruptedThread() {
        try (Session session = client.session("k")) {
            Thread.currentThread().interrupt();
            assertThat(reasonOf(() -> session.sync().call(STRING, "WATCH", "k")))
                    .isEqualTo(Reason.CANCELLED);
            assertThat(Thread.interrupted()).isTrue();

            assertThat(reasonOf(() -> session.sync().transaction(VALUE, INCREMENT)))
                    .isEqualTo(Reason.TRANSACTION_ABORTED);
        }
    }

    @Test
    void shouldServeAFake() {
        ClientException lost = new ClientException(Reason.CONNECTION_LOST, true, "lost");
        ClusterCommands fake = new ClusterCommands() {
            @Override
            public <T> CompletableFuture<T> call(CallOptions options, ReplyDecoder<T> decoder, List<?> words) {
                return CompletableFuture.completedFuture(RespValue.parse(":7")).thenApply(decoder::decode);
            }

            @Override
            public <T> CompletableFuture<T> transaction(CallOptions options, ReplyDecoder<T> decoder, Batch batch) {
                return CompletableFuture.<T>failedFuture(lost).thenApply(result -> result);
            }
        };

        assertThat(fake.sync().pipeline(LONG, INCREMENT)).containsExactly(7L);
        assertThatThrownBy(() -> fake.sync().transaction(VALUE, INCREMENT)).isSameAs(lost);
    }

    /** Returns the failure of a call, whose stack trace must have the caller. */
    private static Throwable thrown(ThrowingCallable call) {
        Throwable thrown = catchThrowable(call);
        assertThat(thrown.getStackTrace())
                .extracting(StackTraceElement::getMethodName)
                .contains("thrown");
        return thrown;
    }

    private static Reason reasonOf(ThrowingCallable call) {
        return ((ClientException) thrown(call)).reason();
    }
}
