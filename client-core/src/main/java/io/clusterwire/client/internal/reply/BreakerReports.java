package io.clusterwire.client.internal.reply;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.client.internal.state.Circuit.Speed;
import io.clusterwire.client.internal.state.CircuitBreaker;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Faults;
import io.clusterwire.client.internal.state.Node;
import io.clusterwire.client.internal.state.NodeHealth;
import io.clusterwire.client.internal.state.Purpose;
import io.clusterwire.client.internal.state.Timers;
import io.clusterwire.client.internal.state.Trouble;
import io.clusterwire.client.internal.wire.ReplyFrame;
import io.clusterwire.resp.ErrorReply;
import io.clusterwire.routing.ErrorDecision;
import java.util.List;

/** Reports to the {@link CircuitBreaker} of a node what its replies show. Inactive unless the client fails fast. */
public final class BreakerReports {
    /** Servers give these errors before they look at a key. Any other ERR comes from a command that has run. */
    private static final List<String> EARLY_ERRORS =
            List.of("ERR unknown ", "ERR wrong number of arguments", "ERR Can't execute", "ERR Can not execute");

    private final boolean isActive;
    private final long usualTimeout;
    private final Timers timers;
    private final Faults faults;

    public BreakerReports(ClientOptions options, Timers timers, Faults faults) {
        this.faults = faults;
        isActive = options.failsFast();
        usualTimeout = options.timeout().toMillis();
        this.timers = timers;
    }

    /** A node has replied with a temporary error. */
    void refused(Node node, CoreCall call, String error, Trouble trouble) {
        if (!isActive) {
            return;
        }
        boolean isTryAgain = error.startsWith(ErrorReply.TRYAGAIN);
        node.breaker().repliedWithError(isTryAgain);
        if (call.traits().isInternal()) {
            return;
        }
        Purpose purpose = call.traits().purpose();
        if (isTryAgain) {
            // The node has looked the keys up. It serves those that do not migrate.
            node.breaker().accepted(purpose, call.traits().isRead());
        } else if (!error.startsWith(ErrorReply.NOSCRIPT) && !error.contains("Hash slot not served")) {
            node.breaker().refused(purpose, error.contains("only accepts read commands"), trouble, timers.now());
        }
    }

    /** {@return the milliseconds after which to retry a refused call, given the usual backoff} */
    long backoff(long usual) {
        return isActive ? Math.min(usual, CircuitBreaker.LONGEST_RETRY_DELAY) : usual;
    }

    /** A node has sent the final reply to a call, for which the caller may have stopped waiting. */
    void answered(Node node, CoreCall call, ReplyFrame reply) {
        Purpose purpose = call.traits().purpose();
        if (!isActive || call.traits().isInternal() || call.isReport() || purpose == Purpose.WATCH) {
            return;
        }
        CircuitBreaker<CoreCall> breaker = node.breaker();
        boolean isRead = call.traits().isRead();
        boolean showsOnlySpeed = purpose == Purpose.KEYS && !wasExecuted(reply);
        // The time in the client's own queues and backoff says nothing about the node.
        long latency = timers.now() - call.writtenAt();
        if (call.startedAt() + latency >= call.deadline()) {
            breaker.answeredLate(purpose, isRead, latency, timers.now());
            if (!showsOnlySpeed) {
                breaker.accepted(purpose, isRead);
            }
        } else if (showsOnlySpeed) {
            breaker.answeredWithin(purpose, latency);
        } else {
            breaker.served(purpose, isRead, latency, speed(call, latency), timers.now());
            // A node whose replies take a second is silent again before the next one.
            if (latency < NodeHealth.UNAVAILABLE_AFTER) {
                faults.served(node, purpose, timers.now());
            }
        }
    }

    private Speed speed(CoreCall call, long latency) {
        if (latency < usualTimeout) {
            return Speed.FAST;
        }
        return call.traits().isBlocking() ? Speed.UNKNOWN : Speed.SLOW;
    }

    /** Servers check the arity, permissions and memory also while they refuse keys. Unknown codes come from scripts. */
    private static boolean wasExecuted(ReplyFrame reply) {
        if (reply.isError() && reply.hasCode(ErrorReply.ERR)) {
            return EARLY_ERRORS.stream().noneMatch(reply.errorText()::startsWith);
        }
        return !reply.isError()
                || reply.hasCode(ErrorReply.WRONGTYPE)
                || reply.hasCode(ErrorReply.NOGROUP)
                || reply.hasCode(ErrorReply.BUSYGROUP)
                || reply.hasCode(ErrorReply.BUSYKEY)
                || ErrorDecision.of(reply.buffer(), reply.textIndex(), reply.textLength(), false)
                        .mayBeExecuted();
    }
}
