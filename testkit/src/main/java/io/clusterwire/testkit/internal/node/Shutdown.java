package io.clusterwire.testkit.internal.node;

import static io.clusterwire.testkit.internal.node.Commands.require;

import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.Request;
import io.clusterwire.node.NodeCore;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** {@code SHUTDOWN [NOSAVE|SAVE] [NOW] [FORCE] [ABORT]}, and from Valkey 9.0 on {@code [SAFE] [FAILOVER]}. */
final class Shutdown {
    private static final RespValue FAILED = RespText.error("ERR Errors trying to SHUTDOWN. Check logs.");

    private final NettyNode node;
    private final NodeCore core;
    private final Replicas replicas;
    private final BooleanSupplier save;
    private final Logger log;
    /** The reply to the clients that wait for the end; incomplete while a shutdown is in progress. */
    private CompletableFuture<RespValue> outcome = CompletableFuture.completedFuture(FAILED);

    Shutdown(NettyNode node, NodeCore core, Replicas replicas, BooleanSupplier save, Logger log) {
        this.node = node;
        this.core = core;
        this.replicas = replicas;
        this.save = save;
        this.log = log;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The outcome is completed in any case.
    void execute(Request request) {
        Set<String> options = options(request);
        if (options.contains("abort")) {
            require(outcome.complete(FAILED), "ERR No shutdown in progress.");
            request.reply().simpleString("OK");
            return;
        }
        CompletableFuture<RespValue> attempt = outcome.isDone() ? new CompletableFuture<>() : outcome;
        outcome = attempt;
        request.replyLater(attempt);
        CompletableFuture<Boolean> drained = node.drain(attempt);
        if (options.contains("now")) {
            drained.complete(false);
        }
        drained.thenRunAsync(
                        () -> {
                            if (!attempt.isDone() && node.isRunning()) {
                                finish(options);
                            }
                        },
                        node.eventLoop())
                .whenComplete((result, failure) -> {
                    if (failure != null) {
                        attempt.completeExceptionally(failure);
                    }
                    attempt.complete(FAILED);
                });
    }

    private Set<String> options(Request request) {
        Set<String> options = IntStream.range(1, request.size())
                .mapToObj(i -> Commands.word(request, i))
                .collect(Collectors.toSet());
        String known =
                "nosave|save|now|force|abort" + (core.options().version().isValkey(9, 0) ? "|safe|failover" : "");
        boolean isContradictory =
                options.containsAll(List.of("save", "nosave")) || (options.contains("abort") && options.size() > 1);
        require(!isContradictory && options.stream().allMatch(option -> option.matches(known)), "ERR syntax error");
        return options;
    }

    /** Saves and ends in one task of the loop, so that no write comes between. */
    private void finish(Set<String> options) {
        boolean isForced = options.contains("force");
        if (options.contains("safe") && !isForced && !core.state().slots().isEmpty()) {
            log.log(Level.WARNING, "SHUTDOWN SAFE is refused: this primary has slots");
        } else if (options.contains("nosave") || save.getAsBoolean() || isForced) {
            if (options.contains("failover")) {
                replicas.nameSuccessor();
            }
            node.kill();
        }
    }
}
