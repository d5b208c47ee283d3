package io.clusterwire.netty.client;

import static io.clusterwire.netty.client.FakeNode.failure;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientException.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** If the client refuses a part of a transaction, it sends none of it. */
@Timeout(120)
class RefusedTransactionTest {
    @AutoClose
    private final FakeNode node = new FakeNode();

    private final ClusterClient client = node.client().connect();

    @ParameterizedTest
    @ValueSource(strings = {"MULTI", "exec", "Discard"})
    void shouldSendNoCommandOfAPipelineThatDelimitsATransaction(String name) throws Exception {
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (Object word : List.of(name, name.getBytes(UTF_8))) {
            Batch batch = new Batch().add("INCR", "k").add(List.of(word)).add("INCR", "k");
            for (ClusterCommands commands : List.of(client, client.session("k"), new Wrapper(client))) {
                calls.addAll(commands.pipeline(batch));
                calls.addAll(commands.pipeline(STRING, batch));
            }
        }

        assertThat(calls).hasSize(36).allSatisfy(call -> {
            assertThat(failure(call).reason()).isEqualTo(Reason.UNSUPPORTED);
            assertThat(failure(call).mayBeExecuted()).isFalse();
        });
        client.call("GET", "k").get();
        assertThat(node.drain()).doesNotContain("INCR k");
    }

    @Test
    void shouldSendAPipelineWithSuchAWordAsAnArgument() throws Exception {
        Batch batch = new Batch().add("GET", "MULTI");

        assertThat(client.pipeline(STRING, batch).getFirst().get()).isEqualTo("MULTI");
    }

    static Stream<Function<Session, CompletableFuture<?>>> refusals() {
        Batch start = new Batch().add("MULTI").add("INCR", "k");
        return Stream.of(
                session -> session.call("MULTI"),
                session -> session.pipeline(start).getFirst(),
                session -> session.transaction(start));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void shouldStopTheLaterCallsOfASessionAndNoEarlierOne(Function<Session, CompletableFuture<?>> refusal)
            throws Exception {
        Session session = client.session("k");

        // On the event loop, so that none of the calls has reached the core at the refusal.
        List<CompletableFuture<?>> calls = node.clientLoop
                .submit(() -> List.<CompletableFuture<?>>of(
                        session.call(STRING, "GET", "k"),
                        session.call(STRING, "SET", "k", "v"),
                        refusal.apply(session),
                        session.call("INCR", "k")))
                .get();

        assertThat(calls.get(0).get()).isEqualTo("k");
        assertThat(calls.get(1).get()).isEqualTo("OK");
        assertThat(failure(calls.get(2)).reason()).isEqualTo(Reason.UNSUPPORTED);
        assertThat(failure(calls.get(3)).reason()).isEqualTo(Reason.TRANSACTION_ABORTED);
        assertThat(node.drain()).doesNotContain("INCR k");
    }
}
