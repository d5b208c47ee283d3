package io.clusterwire.netty.client;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientCore;
import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.resp.RespValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The calls that a client and its sessions have in common. */
abstract class CommandSender {
    final Host host;

    CommandSender(Host host) {
        this.host = host;
    }

    /** Returns this object if it is a session. */
    abstract @Nullable Session asSession();

    private Call<RespValue> newCall(CallOptions options, List<Command> commands) {
        return new Call<>(host, asSession(), options, commands, ClientCore::replyValue);
    }

    /**
     * Sends a command of texts.
     *
     * @param words the name and the arguments, sent as UTF-8
     * @return the reply, which may be an error of the server; fails with a {@link ClientException} if there is none, also for an invalid command
     */
    public CompletableFuture<RespValue> call(String... words) {
        return send(CallOptions.DEFAULT, words);
    }

    /**
     * Sends a command of bytes.
     *
     * @param words the name and the arguments, copied
     * @return as for {@link #call(String...)}
     */
    public CompletableFuture<RespValue> call(byte[]... words) {
        return send(CallOptions.DEFAULT, words);
    }

    /**
     * Sends a command of texts with its own options.
     *
     * @param options what is different for this command
     * @param words the name and the arguments, sent as UTF-8
     * @return as for {@link #call(String...)}
     */
    public CompletableFuture<RespValue> call(CallOptions options, String... words) {
        return send(options, words);
    }

    /**
     * Sends a command of bytes with its own options.
     *
     * @param options what is different for this command
     * @param words the name and the arguments, copied
     * @return as for {@link #call(String...)}
     */
    public CompletableFuture<RespValue> call(CallOptions options, byte[]... words) {
        return send(options, words);
    }

    /**
     * Sends commands together. They are not atomic: each is routed, counts against {@link ClientOptions#withLoad}, and succeeds or fails by itself.
     *
     * @param batch the commands
     * @return an unmodifiable list with a future for each command, as for {@link #call(String...)}
     */
    public List<CompletableFuture<RespValue>> pipeline(Batch batch) {
        return pipeline(CallOptions.DEFAULT, batch);
    }

    /**
     * Sends commands together, with their own options.
     *
     * @param options what is different for each of these commands
     * @param batch the commands
     * @return as for {@link #pipeline(Batch)}
     */
    public List<CompletableFuture<RespValue>> pipeline(CallOptions options, Batch batch) {
        List<Call<RespValue>> calls = new ArrayList<>(batch.size());
        for (Command command : batch.commands) {
            calls.add(newCall(options, List.of(command)));
        }
        host.submit(calls);
        return Collections.unmodifiableList(calls);
    }

    /**
     * Sends commands for one slot between MULTI and EXEC.
     *
     * @param batch the commands, without MULTI and EXEC
     * @return the reply to EXEC, as for {@link #call(String...)}; fails with {@link Reason#TRANSACTION_ABORTED} if a key that the session watches has changed
     */
    public CompletableFuture<RespValue> transaction(Batch batch) {
        return transaction(CallOptions.DEFAULT, batch);
    }

    /**
     * Sends commands for one slot between MULTI and EXEC, with their own options.
     *
     * @param options what is different for this transaction
     * @param batch the commands, without MULTI and EXEC
     * @return as for {@link #transaction(Batch)}
     */
    public CompletableFuture<RespValue> transaction(CallOptions options, Batch batch) {
        if (batch.commands.stream().anyMatch(Command::delimitsTransaction)) {
            return invalid(
                    "transaction: MULTI, EXEC or DISCARD in the batch (expected: only the commands between them)");
        }
        List<Command> commands = new ArrayList<>(batch.size() + 2);
        commands.add(Command.MULTI);
        commands.addAll(batch.commands);
        commands.add(Command.EXEC);
        return submit(newCall(options, commands));
    }

    private CompletableFuture<RespValue> send(CallOptions options, Object[] words) {
        Command command;
        try {
            command = new Command(words);
        } catch (IllegalArgumentException e) {
            return invalid(String.valueOf(e.getMessage()));
        }
        return submit(newCall(options, List.of(command)));
    }

    private Call<RespValue> submit(Call<RespValue> call) {
        host.submit(List.of(call));
        return call;
    }

    private Call<RespValue> invalid(String message) {
        Call<RespValue> call = newCall(CallOptions.DEFAULT, List.of());
        call.refuse(new ClientException(Reason.UNSUPPORTED, false, message));
        return call;
    }
}
