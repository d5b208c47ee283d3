package io.clusterwire.netty.client;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientException;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespWriter;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** A command or transaction, and the future of its reply. If the user completes it in any way, as {@code orTimeout} does, the command is cancelled. */
final class Call extends LoopFuture<RespValue> {
    final CallOptions options;
    final @Nullable Session session;
    /** A lower bound of the length on the wire, in bytes. */
    final long length;

    /** The position in {@link Calls}; negative while the core does not have the call. */
    int index = -1;

    private final Host host;
    private List<Command> commands;

    Call(Host host, @Nullable Session session, CallOptions options, List<Command> commands) {
        super(host.loop);
        this.host = host;
        this.session = session;
        this.options = Objects.requireNonNull(options, "options");
        this.commands = commands;
        long sum = 0;
        for (int i = 0; i < commands.size(); i++) {
            sum += commands.get(i).length();
        }
        length = sum;
    }

    /** Encodes the commands and drops them, since users keep futures. */
    void moveTo(RespWriter writer) {
        for (int i = 0; i < commands.size(); i++) {
            commands.get(i).writeTo(writer);
        }
        commands = List.of();
    }

    void reply(RespValue reply) {
        super.complete(reply);
    }

    void fail(Throwable failure) {
        super.completeExceptionally(failure);
    }

    /** Fails a call that the core will never see, unless it is complete, and its session. */
    void refuse(ClientException failure) {
        commands = List.of();
        if (session != null) {
            session.abort(failure);
        }
        fail(failure);
    }

    @Override
    public RespValue join() {
        if (!isDone()) {
            endOfRead().join();
        }
        return super.join();
    }

    @Override
    public RespValue get() throws InterruptedException, ExecutionException {
        if (!isDone()) {
            endOfRead().get();
        }
        return super.get();
    }

    /** Completes after all replies that arrive with this one. A thread that is woken earlier catches up with the loop and waits again for each few replies. */
    private CompletableFuture<Boolean> endOfRead() {
        return handleAsync((reply, failure) -> true, this::runAfterRead);
    }

    private void runAfterRead(Runnable task) {
        if (!host.loop.inEventLoop() || host.loop.isShuttingDown()) {
            task.run();
            return;
        }
        try {
            host.loop.execute(task);
        } catch (RejectedExecutionException e) {
            task.run();
        }
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        return withdrawIf(super.cancel(mayInterruptIfRunning));
    }

    @Override
    public boolean complete(RespValue value) {
        return withdrawIf(super.complete(value));
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        return withdrawIf(super.completeExceptionally(failure));
    }

    private boolean withdrawIf(boolean completed) {
        if (completed) {
            host.post(core -> core.cancel(this, Host.now()));
        }
        return completed;
    }
}
