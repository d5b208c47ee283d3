package io.clusterwire.netty.client;

import io.clusterwire.client.CallOptions;
import io.clusterwire.resp.ReplyDecoder;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Implements only the two abstract methods, as a wrapper for tracing does. */
record Wrapper(ClusterCommands commands) implements ClusterCommands {
    @Override
    public <T> CompletableFuture<T> call(CallOptions options, ReplyDecoder<T> decoder, List<?> words) {
        return commands.call(options, decoder, words);
    }

    @Override
    public <T> CompletableFuture<T> transaction(CallOptions options, ReplyDecoder<T> decoder, Batch batch) {
        return commands.transaction(options, decoder, batch);
    }
}
