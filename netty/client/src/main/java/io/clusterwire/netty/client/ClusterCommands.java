package io.clusterwire.netty.client;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.resp.ErrorReplyException;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The calls that {@link ClusterClient} and {@link Session} have in common. Code that depends on this interface can be tested with a mock. A fake needs only
 * {@link #call(CallOptions, List)} and {@link #transaction(CallOptions, Batch)}: all other methods are built on these
 * two. They pass a cancellation on to the futures of these two, so a wrapper should return the futures that it gets,
 * and not stages that depend on them.
 *
 * <p>A call copies its words and never blocks. Its future fails with a {@link ClientException} if there is no reply, also for an invalid command. What an
 * error reply does depends on the method:
 *
 * <ul>
 *   <li>With a {@link ReplyDecoder}, the future fails with {@link ErrorReplyException}. It gives null for a missing value, and fails with
 *       {@link IllegalStateException} if the reply does not fit the decoder. The command has been executed in that case.
 *   <li>Without a decoder, the error is the result: check {@link RespValue#isError()}.
 * </ul>
 *
 * <p>The functions of a decoder, as in {@link ReplyDecoder#map}, run on the event loop. They may start calls, but must
 * not wait for one. Whatever they throw, also an {@link Error}, fails only their own call, which has been executed.
 * Except in a transaction, an {@link IllegalStateException} becomes the cause of another one that names the command,
 * and an {@link OutOfMemoryError} is reported as {@link Reason#OVERLOAD}.
 *
 * <p>A list of words is read on the caller's thread: what the list throws reaches the caller, and nothing is sent. A
 * word of an unsupported type fails the call, without a call of its {@code toString}.
 */
public interface ClusterCommands {
    /**
     * Sends a command and decodes its reply.
     *
     * @param <T> the type of the result
     * @param decoder such as {@link ReplyDecoder#STRING}
     * @param words the name and the arguments, sent as UTF-8
     * @return the result; null for a missing value
     */
    default <T> CompletableFuture<@Nullable T> call(ReplyDecoder<T> decoder, String... words) {
        return call(CallOptions.DEFAULT, decoder, words);
    }

    /**
     * Sends a command with binary or mixed words, and decodes its reply.
     *
     * @param <T> the type of the result
     * @param decoder such as {@link ReplyDecoder#BYTES}
     * @param words as for {@link #call(CallOptions, List)}
     * @return the result; null for a missing value
     */
    default <T> CompletableFuture<@Nullable T> call(ReplyDecoder<T> decoder, List<?> words) {
        return call(CallOptions.DEFAULT, decoder, words);
    }

    /**
     * Sends a command with its own options, and decodes its reply.
     *
     * @param <T> the type of the result
     * @param options what is different for this command
     * @param decoder such as {@link ReplyDecoder#STRING}
     * @param words the name and the arguments, sent as UTF-8
     * @return the result; null for a missing value
     */
    default <T> CompletableFuture<@Nullable T> call(CallOptions options, ReplyDecoder<T> decoder, String... words) {
        return call(options, decoder, Arrays.asList(words));
    }

    /**
     * Sends a command with binary or mixed words and its own options, and decodes its reply.
     *
     * @param <T> the type of the result
     * @param options what is different for this command
     * @param decoder such as {@link ReplyDecoder#BYTES}
     * @param words as for {@link #call(CallOptions, List)}
     * @return the result; null for a missing value
     */
    default <T> CompletableFuture<@Nullable T> call(CallOptions options, ReplyDecoder<T> decoder, List<?> words) {
        return DecodedFuture.of(call(options, words), decoder);
    }

    /**
     * Sends a command.
     *
     * @param words the name and the arguments, sent as UTF-8
     * @return the reply, which may be an error
     */
    default CompletableFuture<RespValue> call(String... words) {
        return call(CallOptions.DEFAULT, words);
    }

    /**
     * Sends a command with binary or mixed words.
     *
     * @param words as for {@link #call(CallOptions, List)}
     * @return the reply, which may be an error
     */
    default CompletableFuture<RespValue> call(List<?> words) {
        return call(CallOptions.DEFAULT, words);
    }

    /**
     * Sends a command with its own options.
     *
     * @param options what is different for this command
     * @param words the name and the arguments, sent as UTF-8
     * @return the reply, which may be an error
     */
    default CompletableFuture<RespValue> call(CallOptions options, String... words) {
        return call(options, Arrays.asList(words));
    }

    /**
     * Sends a command with binary or mixed words and its own options.
     *
     * @param options what is different for this command
     * @param words the name and the arguments. Each is a {@code String}, {@code byte[]}, {@link RespText},
     *     {@code Integer}, {@code Long} or {@code Double}
     * @return the reply, which may be an error
     */
    CompletableFuture<RespValue> call(CallOptions options, List<?> words);

    /**
     * Sends commands together. They are not atomic: each is routed, counts against {@link ClientOptions#withLoad}, and succeeds or fails by itself.
     *
     * @param batch the commands
     * @return an unmodifiable list with the future reply of each command, which may be an error
     */
    default List<CompletableFuture<RespValue>> pipeline(Batch batch) {
        return pipeline(CallOptions.DEFAULT, batch);
    }

    /**
     * Sends commands together, with their own options.
     *
     * @param options what is different for each of these commands
     * @param batch the commands
     * @return as for {@link #pipeline(Batch)}
     */
    default List<CompletableFuture<RespValue>> pipeline(CallOptions options, Batch batch) {
        return batch.commands().stream().map(words -> call(options, words)).toList();
    }

    /**
     * Sends commands together, as {@link #pipeline(Batch)} does, and decodes their replies.
     *
     * @param <T> the type of the results
     * @param decoder the decoder of every reply
     * @param batch the commands
     * @return an unmodifiable list with the future result of each command
     */
    default <T> List<CompletableFuture<@Nullable T>> pipeline(ReplyDecoder<T> decoder, Batch batch) {
        return pipeline(CallOptions.DEFAULT, decoder, batch);
    }

    /**
     * Sends commands together, with their own options, and decodes their replies.
     *
     * @param <T> the type of the results
     * @param options what is different for each of these commands
     * @param decoder the decoder of every reply
     * @param batch the commands
     * @return an unmodifiable list with the future result of each command
     */
    default <T> List<CompletableFuture<@Nullable T>> pipeline(
            CallOptions options, ReplyDecoder<T> decoder, Batch batch) {
        List<CompletableFuture<@Nullable T>> results = new ArrayList<>();
        batch.commands().forEach(words -> results.add(call(options, decoder, words)));
        return Collections.unmodifiableList(results);
    }

    /**
     * Sends commands for one slot between MULTI and EXEC.
     *
     * @param batch the commands, without MULTI and EXEC
     * @return the reply to EXEC, which may be an error; fails with {@link Reason#TRANSACTION_ABORTED} if a key that the session watches has changed
     */
    default CompletableFuture<RespValue> transaction(Batch batch) {
        return transaction(CallOptions.DEFAULT, batch);
    }

    /**
     * Sends commands for one slot between MULTI and EXEC, with their own options.
     *
     * @param options what is different for this transaction
     * @param batch the commands, without MULTI and EXEC
     * @return as for {@link #transaction(Batch)}
     */
    CompletableFuture<RespValue> transaction(CallOptions options, Batch batch);

    /**
     * Sends commands for one slot between MULTI and EXEC, and decodes the array of their replies.
     *
     * <p>Handlers such as {@code exceptionally} get each failure of this future wrapped in a
     * {@link java.util.concurrent.CompletionException}. The futures of the client's other methods give them the bare
     * exception. {@code join} and {@code get} report both in the same way.
     *
     * @param <T> the type of the result
     * @param decoder such as {@code listOf(LONG)}
     * @param batch the commands, without MULTI and EXEC
     * @return the result. If one command has an error, it fails with {@link ErrorReplyException}, although the others
     *     have been executed
     */
    default <T> CompletableFuture<@Nullable T> transaction(ReplyDecoder<T> decoder, Batch batch) {
        return transaction(CallOptions.DEFAULT, decoder, batch);
    }

    /**
     * Sends commands for one slot between MULTI and EXEC, with their own options, and decodes the array of their
     * replies.
     *
     * @param <T> the type of the result
     * @param options what is different for this transaction
     * @param decoder such as {@code listOf(LONG)}
     * @param batch the commands, without MULTI and EXEC
     * @return as for {@link #transaction(ReplyDecoder, Batch)}
     */
    default <T> CompletableFuture<@Nullable T> transaction(CallOptions options, ReplyDecoder<T> decoder, Batch batch) {
        return DecodedFuture.of(transaction(options, batch), decoder);
    }
}
