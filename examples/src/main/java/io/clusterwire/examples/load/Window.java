package io.clusterwire.examples.load;

import io.clusterwire.client.ClientException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Backpressure: limits the calls in flight, and reports their outcomes in the order of the input. */
final class Window {
    static final int MAX_COMMANDS = 4000;
    static final int MAX_BYTES = 2 << 20;

    private record Call(
            List<Position> positions,
            int weight,
            long size,
            @Nullable String refusal,
            CompletableFuture<@Nullable List<ReplyError>> errors) {}

    private final Queue<Call> calls = new ArrayDeque<>();
    private final Report report;
    private int commands;
    private long bytes;

    Window(Report report) {
        this.report = report;
    }

    /**
     * Waits for room and starts a call, unless an earlier call has failed. A call above a limit runs alone.
     *
     * @param positions that of one command, or those from MULTI to EXEC
     * @param weight what the call counts toward {@link #MAX_COMMANDS}
     * @param size what it counts toward {@link #MAX_BYTES}
     * @param refusal see {@link Report#failed}
     */
    void send(
            List<Position> positions,
            int weight,
            long size,
            @Nullable String refusal,
            Supplier<CompletableFuture<@Nullable List<ReplyError>>> call) {
        if (commands + weight > MAX_COMMANDS || bytes + size > MAX_BYTES) {
            // Room for many calls at once lets the client write them together.
            while (!calls.isEmpty() && (commands + weight > MAX_COMMANDS / 2 || bytes + size > MAX_BYTES / 2)) {
                awaitOldest();
            }
        }
        while (!calls.isEmpty() && calls.element().errors().isDone()) {
            awaitOldest();
        }
        if (!report.isStopped()) {
            calls.add(new Call(positions, weight, size, refusal, call.get()));
            commands += weight;
            bytes += size;
        }
    }

    void drain() {
        while (!calls.isEmpty()) {
            awaitOldest();
        }
    }

    private void awaitOldest() {
        Call call = calls.remove();
        commands -= call.weight();
        bytes -= call.size();
        try {
            report.replied(
                    call.positions(), Objects.requireNonNull(call.errors().join()));
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof ClientException failure)) {
                throw e;
            }
            report.failed(call.positions(), failure, call.refusal());
        }
    }
}
