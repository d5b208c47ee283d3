package io.clusterwire.netty.client;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.resp.ErrorReplyException;
import io.clusterwire.resp.ReplyDecoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls that wait for their results, from {@link ClusterCommands#sync()}. Thread-safe, and made for many threads, also
 * virtual ones.
 *
 * <pre>{@code
 * SyncCommands redis = client.sync();
 * long visits = redis.call(ReplyDecoder.LONG, "INCR", "visits");
 * }</pre>
 *
 * <h2>Failures</h2>
 *
 * <p>A call throws what its future would fail with, and the stack trace has the caller. That is a
 * {@link ClientException} if there is no reply, an {@link ErrorReplyException} for an error reply, and an
 * {@link IllegalStateException} for a reply that does not fit the decoder. The decoder {@link ReplyDecoder#VALUE}
 * returns an error reply instead.
 *
 * <p>An interrupt cancels the call, which then throws with {@link Reason#CANCELLED}. The thread stays interrupted. If
 * the client has already read the reply, the call returns it. A command that was sent may still be executed.
 *
 * <p>Nothing is sent for a thread that is already interrupted, whose call throws with {@code CANCELLED} too. Nor is
 * anything sent on the client's event loop, where a call throws {@link IllegalStateException}.
 *
 * <h2>Order</h2>
 *
 * <p>The commands of a thread take effect in that thread's order, also if it mixes these calls with futures, or goes on
 * after a timeout. But <b>threads that wait count as separate clients</b>. They do not wait for each other, and a SET
 * that is retried after a lost connection can overwrite what another thread wrote in between.
 *
 * <p>So a command or transaction never fails with {@link Reason#OVERTAKEN}, except for an XADD whose reply was
 * lost. The commands of a pipeline are ordered as futures are, and can fail in that way.
 */
public final class SyncCommands {
    private static final CallOptions AWAITED = CallOptions.DEFAULT.withAwaited(true);

    private final ClusterCommands commands;

    SyncCommands(ClusterCommands commands) {
        this.commands = commands;
    }

    /**
     * Sends a command, and waits for its reply.
     *
     * @param <T> the type of the result
     * @param decoder such as {@link ReplyDecoder#STRING}
     * @param words the name and the arguments, sent as UTF-8
     * @return the result; null for a missing value
     */
    public <T> @Nullable T call(ReplyDecoder<T> decoder, String... words) {
        return call(AWAITED, decoder, words);
    }

    /**
     * Sends a command with binary or mixed words, and waits for its reply.
     *
     * @param <T> the type of the result
     * @param decoder such as {@link ReplyDecoder#BYTES}
     * @param words as for {@link ClusterCommands#call(CallOptions, List)}
     * @return the result; null for a missing value
     */
    public <T> @Nullable T call(ReplyDecoder<T> decoder, List<?> words) {
        return call(AWAITED, decoder, words);
    }

    /**
     * Sends a command with its own options, and waits for its reply.
     *
     * @param <T> the type of the result
     * @param options what is different for this command
     * @param decoder such as {@link ReplyDecoder#STRING}
     * @param words the name and the arguments, sent as UTF-8
     * @return the result; null for a missing value
     */
    public <T> @Nullable T call(CallOptions options, ReplyDecoder<T> decoder, String... words) {
        return await(
                () -> commands.<T>call(options.withAwaited(true), decoder, words), words.length == 0 ? null : words[0]);
    }

    /**
     * Sends a command with binary or mixed words and its own options, and waits for its reply.
     *
     * @param <T> the type of the result
     * @param options what is different for this command
     * @param decoder such as {@link ReplyDecoder#BYTES}
     * @param words as for {@link ClusterCommands#call(CallOptions, List)}
     * @return the result; null for a missing value
     */
    public <T> @Nullable T call(CallOptions options, ReplyDecoder<T> decoder, List<?> words) {
        return await(
                () -> commands.<T>call(options.withAwaited(true), decoder, words),
                words.isEmpty() ? null : words.getFirst());
    }

    /**
     * Sends commands together, as {@link ClusterCommands#pipeline(Batch)} does, and waits for all of them. They keep
     * their order, but are not atomic.
     *
     * <p>If some have failed, it throws the failure of the first one, with its position in the batch. The others may
     * have been executed, so {@link ClientException#mayBeExecuted()} is false only if that holds for the whole batch.
     *
     * @param <T> the type of the results
     * @param decoder the decoder of every reply. {@link ReplyDecoder#VALUE} fits all, and returns error replies
     * @param batch the commands
     * @return an unmodifiable list with the result of each command; null for a missing value
     */
    public <T> List<@Nullable T> pipeline(ReplyDecoder<T> decoder, Batch batch) {
        return pipeline(CallOptions.DEFAULT, decoder, batch);
    }

    /**
     * Sends commands together with their own options, and waits as {@link #pipeline(ReplyDecoder, Batch)} does.
     *
     * @param <T> the type of the results
     * @param options what is different for each of these commands
     * @param decoder the decoder of every reply
     * @param batch the commands
     * @return an unmodifiable list with the result of each command; null for a missing value
     */
    public <T> List<@Nullable T> pipeline(CallOptions options, ReplyDecoder<T> decoder, Batch batch) {
        Supplier<List<CompletableFuture<@Nullable T>>> send = () -> commands.<T>pipeline(options, decoder, batch);
        List<CompletableFuture<@Nullable T>> calls = Waiting.start(commands, send);
        calls.forEach(call -> Waiting.await(call, calls));
        List<@Nullable T> results = new ArrayList<>(calls.size());
        for (CompletableFuture<@Nullable T> call : calls) {
            Throwable failure = Waiting.failureOf(call);
            if (failure != null) {
                String name =
                        CommandCopy.name(batch.commands.get(results.size()).firstWord());
                String position = "command " + (results.size() + 1) + " of " + calls.size() + " in the pipeline";
                throw Failures.ofPipeline(
                        failure, name, position, calls.stream().anyMatch(Waiting::mayBeExecuted));
            }
            results.add(call.resultNow());
        }
        return Collections.unmodifiableList(results);
    }

    /**
     * Sends commands for one slot between MULTI and EXEC, and waits for the array of their replies.
     *
     * @param <T> the type of the result
     * @param decoder such as {@code listOf(LONG)}
     * @param batch the commands, without MULTI and EXEC
     * @return the result. It throws as {@link ClusterCommands#transaction(ReplyDecoder, Batch)} fails
     */
    public <T> @Nullable T transaction(ReplyDecoder<T> decoder, Batch batch) {
        return transaction(AWAITED, decoder, batch);
    }

    /**
     * Sends commands for one slot between MULTI and EXEC with their own options, and waits for the array of their
     * replies.
     *
     * @param <T> the type of the result
     * @param options what is different for this transaction
     * @param decoder such as {@code listOf(LONG)}
     * @param batch the commands, without MULTI and EXEC
     * @return as for {@link #transaction(ReplyDecoder, Batch)}
     */
    public <T> @Nullable T transaction(CallOptions options, ReplyDecoder<T> decoder, Batch batch) {
        return await(() -> commands.<T>transaction(options.withAwaited(true), decoder, batch), "EXEC");
    }

    private <T> @Nullable T await(Supplier<CompletableFuture<@Nullable T>> send, @Nullable Object firstWord) {
        CompletableFuture<@Nullable T> call = Waiting.start(commands, send);
        Waiting.await(call, List.of(call));
        Throwable failure = Waiting.failureOf(call);
        if (failure != null) {
            throw Failures.ofCall(failure, CommandCopy.name(firstWord));
        }
        return call.resultNow();
    }
}
