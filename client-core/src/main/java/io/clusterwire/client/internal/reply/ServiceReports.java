package io.clusterwire.client.internal.reply;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.client.ErrorDecision;
import io.clusterwire.client.internal.link.Faults;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Node;
import io.clusterwire.client.internal.state.NodeHealth;
import io.clusterwire.client.internal.state.Purpose;
import io.clusterwire.client.internal.state.Service;
import io.clusterwire.client.internal.state.Timers;
import io.clusterwire.client.internal.state.Trouble;
import io.clusterwire.client.internal.wire.ReplyFrame;
import io.clusterwire.resp.ErrorReply;
import java.util.List;

/** Records in the {@link Service}s of a node what its replies show. Does nothing unless the client fails fast. */
public final class ServiceReports {
    private static final Trouble LATE = Trouble.temporary("its replies come after the timeout");

    /** Servers give these errors before they look at a key. Any other ERR comes from a command that has run. */
    private static final List<String> EARLY_ERRORS =
            List.of("ERR unknown ", "ERR wrong number of arguments", "ERR Can't execute", "ERR Can not execute");

    /** Errors must recur while they are current, also if the probe visits several nodes of a shard in turn. */
    private static final long LONGEST_BACKOFF = 400;

    private final boolean isActive;
    private final long usualTimeout;
    private final Timers timers;
    private final Faults faults;

    public ServiceReports(ClientOptions options, Timers timers, Faults faults) {
        this.faults = faults;
        isActive = options.failsFast();
        usualTimeout = options.timeout().toMillis();
        this.timers = timers;
    }

    /** A node has replied with a temporary error. */
    void refused(Node node, CoreCall call, String error, Trouble trouble) {
        if (!isActive || call.traits().isInternal()) {
            return;
        }
        Service<CoreCall> service = node.service(call.traits().purpose());
        if (error.startsWith(ErrorReply.TRYAGAIN)) {
            // The node has looked the keys up. It serves those that do not migrate.
            service.endErrors(call.traits().isRead());
        } else if (!error.startsWith(ErrorReply.NOSCRIPT) && !error.contains("Hash slot not served")) {
            node.noteFailure(trouble);
            service.failed(error.contains("only accepts read commands"), timers.now(), timers.now());
        }
    }

    /** {@return the milliseconds after which to retry a refused call, given the usual backoff} */
    long backoff(long usual) {
        return isActive ? Math.min(usual, LONGEST_BACKOFF) : usual;
    }

    /** A node has sent the final reply to a call, for which the caller may have stopped waiting. */
    void answered(Node node, CoreCall call, ReplyFrame reply) {
        Purpose purpose = call.traits().purpose();
        if (!isActive || call.traits().isInternal() || call.isReport() || purpose == Purpose.WATCH) {
            return;
        }
        Service<CoreCall> service = node.service(purpose);
        boolean showsOnlySpeed = purpose == Purpose.KEYS && !wasExecuted(reply);
        // The time in the client's own queues and backoff says nothing about the node.
        long latency = timers.now() - call.writtenAt();
        boolean isLate = call.startedAt() + latency >= call.deadline();
        if (isLate) {
            node.noteFailure(LATE);
            service.answeredLate(call.traits().isRead(), latency, timers.now());
            if (!showsOnlySpeed) {
                service.endErrors(call.traits().isRead());
            }
        } else if (showsOnlySpeed) {
            service.answeredWithin(latency);
        } else if (purpose == Purpose.KEYS) {
            node.servedKeys();
            for (int i = 0; i < node.services().size(); i++) {
                servedInTime(node.services().get(i), call, latency);
            }
        } else {
            servedInTime(service, call, latency);
        }
        // A node whose replies take a second is silent again before the next one.
        if (!isLate && !showsOnlySpeed && latency < NodeHealth.FAILING_AFTER) {
            faults.served(node, purpose, timers.now());
        }
    }

    private void servedInTime(Service<CoreCall> service, CoreCall call, long latency) {
        service.endErrors(call.traits().isRead());
        service.answeredWithin(latency);
        // A call with a long timeout of its own must not hide that the replies are too late for the others.
        if (latency < usualTimeout) {
            service.endLateReplies();
        } else if (!call.traits().isBlocking()) {
            service.continueLateReplies(timers.now());
        }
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
