package io.clusterwire.client.internal.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ErrorDecision;
import io.clusterwire.client.TopologyPolicy;
import io.clusterwire.client.internal.command.Scripts;
import io.clusterwire.nodes.reply.Redirect;
import io.clusterwire.nodes.reply.RedirectCursor;
import io.clusterwire.resp.ErrorReply;
import io.netty.buffer.ByteBuf;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Acts on error replies that are not for the caller: follows redirections, and sends commands again that a node could not execute. */
final class ErrorReplies {
    private static final long FIRST_EXCLUSION = 1_000;
    private static final long LONGEST_EXCLUSION = 30_000;

    private final Timers timers;
    private final RandomGenerator random;
    private final Cluster cluster;
    private final TopologyPolicy<Node, Shard> topology;
    private final Dispatcher dispatcher;
    private final Scripts scripts;

    private final RedirectCursor redirection = new RedirectCursor();

    ErrorReplies(
            Timers timers,
            RandomGenerator random,
            Cluster cluster,
            TopologyPolicy<Node, Shard> topology,
            Dispatcher dispatcher,
            Scripts scripts) {
        this.timers = timers;
        this.random = random;
        this.cluster = cluster;
        this.topology = topology;
        this.dispatcher = dispatcher;
        this.scripts = scripts;
    }

    /** Returns whether the error is the final reply of a call. If not, the call is on its way again, or has failed. */
    boolean isFinal(Call call, Link link, ReplyFrame reply) {
        ByteBuf error = reply.buffer;
        int index = reply.textIndex();
        int length = reply.textLength();
        ByteBuf cause = link.earlierError;
        if (cause != null && (link.multiRefused || reply.hasCode(ErrorReply.EXECABORT))) {
            error = cause;
            index = 0;
            length = cause.readableBytes();
        }
        ErrorDecision decision = ErrorDecision.of(error, index, length, call.script);
        if (decision.isTopologyStale() && decision != ErrorDecision.FOLLOW) {
            topology.stale(link.node, timers.now());
        }
        boolean redirects = decision == ErrorDecision.FOLLOW || decision == ErrorDecision.FOLLOW_ASKING;
        if (redirects && call.node != null) {
            return true; // The caller wants this node and no other.
        }
        if (decision == ErrorDecision.REPORT || decision == ErrorDecision.REPORT_MAYBE_EXECUTED) {
            return !hidesEarlierAttempt(call, link, reply);
        }
        String text = link.node + " replied " + error.toString(index, length, UTF_8);
        Trouble trouble = Trouble.temporary(
                cause == null || call.earlierReplies > 0 ? text : text + " after " + cause.toString(UTF_8));
        call.history().last = trouble;
        if (!redirects) {
            link.node.trouble = trouble;
        }
        return switch (decision) {
            case FOLLOW, FOLLOW_ASKING -> !follow(call, link, decision, error, index, length);
            case AUTHENTICATE -> !authenticate(call, link);
            case SEND_SCRIPT -> !sendScript(call);
            default -> !retry(call, link.node, decision);
        };
    }

    /** An error about the state of the node would tell the caller that a repeated write has changed nothing. */
    private boolean hidesEarlierAttempt(Call call, Link link, ReplyFrame reply) {
        boolean hides = call.wasLost()
                && !call.read
                && Stream.of(
                                ErrorReply.OOM,
                                ErrorReply.NOPERM,
                                ErrorReply.MISCONF,
                                ErrorReply.NOREPLICAS,
                                ErrorReply.EXECABORT)
                        .anyMatch(reply::hasCode);
        if (hides) {
            dispatcher.fail(
                    call,
                    Trouble.temporary("the first reply was lost, then " + link.node + " replied " + reply.errorText()));
        }
        return hides;
    }

    private boolean follow(Call call, Link link, ErrorDecision decision, ByteBuf error, int index, int length) {
        Redirect.Kind kind = redirection.read(error, index, length);
        if (kind == Redirect.Kind.MALFORMED || kind == Redirect.Kind.NONE) {
            return false;
        }
        if (call.script && redirection.slot() != call.slot) {
            return false; // The script has made this error itself.
        }
        Call.History history = call.history();
        if (++history.redirections > ErrorDecision.MAX_REDIRECTIONS) {
            String text = "more than " + ErrorDecision.MAX_REDIRECTIONS + " redirections in a row";
            dispatcher.fail(call, new Trouble(Reason.TOO_MANY_REDIRECTIONS, text).after(history.last));
            return true;
        }
        if (redirection.slot() < 0) {
            return false; // REDIRECT: the server is no member of a cluster.
        }
        if (call.slot != redirection.slot() && call.session == null) {
            // The server has found a key that the client has not.
            if (call.ordered) {
                dispatcher.order.leave(call);
            }
            call.slot = redirection.slot();
            call.mayUseReplica = false;
        }
        Node target = cluster.target(redirection.toRedirect().target(), link.node);
        long delay = decision.delayMillis(history.redirections, random);
        if (target == null) {
            topology.unserved(timers.now());
            dispatcher.sendAgain(call, Timers.NEVER);
        } else if (decision == ErrorDecision.FOLLOW_ASKING) {
            dispatcher.counters.asked++;
            target.replaced = false;
            dispatcher.sendAgain(call, timers.now(), target);
        } else {
            dispatcher.counters.moved++;
            if (call.mayUseReplica && !link.node.primary) {
                exclude(link.node);
            }
            if (target == link.node) {
                // The name may lead to another server now.
                dispatcher.connections.drain(link);
            }
            if (cluster.moved(redirection.slot(), target)) {
                dispatcher.ownerChanged(redirection.slot());
            }
            topology.moved(redirection.slot(), target, timers.now());
            dispatcher.sendAgain(call, timers.now() + delay);
        }
        return true;
    }

    private boolean retry(Call call, Node node, ErrorDecision decision) {
        dispatcher.counters.retries++;
        call.history().redirections = 0;
        call.history().refusals++;
        if (decision == ErrorDecision.REROUTE) {
            topology.unserved(timers.now());
        }
        if (decision == ErrorDecision.RETRY_ELSEWHERE && call.mayUseReplica) {
            exclude(node);
            if (dispatcher.isServable(call)) {
                dispatcher.sendAgain(call, timers.now());
                return true;
            }
        }
        dispatcher.sendAgain(call, timers.now() + 1 + decision.delayMillis(call.history().refusals, random));
        return true;
    }

    /** Prefers other nodes for reads for a while. */
    private void exclude(Node node) {
        if (node.excludedUntil <= timers.now()) {
            long time = Math.min(FIRST_EXCLUSION << Math.min(node.exclusions++, Byte.SIZE), LONGEST_EXCLUSION);
            node.excludedUntil = timers.now() + time;
        }
    }

    /** Replaces the connection by one that is authenticated, and sends the call once more. */
    private boolean authenticate(Call call, Link link) {
        if (!dispatcher.connections.hasPassword() || call.history().refusals++ > 0) {
            return false;
        }
        dispatcher.connections.drain(link);
        dispatcher.sendAgain(call, timers.now());
        return true;
    }

    private boolean sendScript(Call call) {
        ByteBuf eval = scripts.withScript(call.command());
        if (eval == null) {
            return false;
        }
        dispatcher.calls.replace(call, eval);
        dispatcher.sendAgain(call, timers.now());
        return true;
    }
}
