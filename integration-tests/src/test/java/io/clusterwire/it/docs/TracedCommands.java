package io.clusterwire.it.docs;

import io.clusterwire.client.CallOptions;
import io.clusterwire.netty.client.Batch;
import io.clusterwire.netty.client.ClusterCommands;
import io.clusterwire.resp.RespValue;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The guide's wrapper for tracing. */
@SuppressWarnings("FutureReturnValueIgnored") // The callback only ends the span.
record TracedCommands(ClusterCommands client, ObservationRegistry registry) implements ClusterCommands {
    @Override
    public CompletableFuture<RespValue> call(CallOptions options, List<?> words) {
        String name = !words.isEmpty() && words.get(0) instanceof String first ? first : "command";
        return trace(name, () -> client.call(options, words));
    }

    @Override
    public CompletableFuture<RespValue> transaction(CallOptions options, Batch batch) {
        return trace("MULTI", () -> client.transaction(options, batch));
    }

    private CompletableFuture<RespValue> trace(String name, Supplier<CompletableFuture<RespValue>> call) {
        Observation span = Observation.start("redis.call", registry).contextualName(name);
        CompletableFuture<RespValue> future = call.get();
        future.whenComplete((reply, failure) -> {
            if (failure != null || reply.isError()) {
                span.error(failure != null ? failure : new IllegalStateException(reply.text()));
            }
            span.stop();
        });
        return future;
    }
}
