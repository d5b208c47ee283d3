package io.clusterwire.netty.client;

import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.RespValue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The decoded result of a future reply. Unlike a stage of {@code thenApply}, it passes a cancellation on to the reply.
 */
final class DecodedFuture<T> extends CancellableFuture<@Nullable T> {
    private final CompletableFuture<RespValue> reply;

    private DecodedFuture(CompletableFuture<RespValue> reply) {
        super(reply instanceof LoopFuture<?> ofClient ? ofClient.thread : null);
        this.reply = reply;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The result gets the outcome.
    static <T> CompletableFuture<@Nullable T> of(CompletableFuture<RespValue> reply, ReplyDecoder<T> decoder) {
        DecodedFuture<T> result = new DecodedFuture<>(reply);
        reply.<@Nullable T>thenApply(value -> Replies.decode(value, decoder)).whenComplete((value, failure) -> {
            if (failure == null) {
                result.succeed(value);
            } else {
                result.fail(failure);
            }
        });
        return result;
    }

    @Override
    void withdraw() {
        reply.cancel(false);
    }
}
