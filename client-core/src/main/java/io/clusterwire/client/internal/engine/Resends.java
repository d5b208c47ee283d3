package io.clusterwire.client.internal.engine;

import io.clusterwire.client.ResendRule;
import io.clusterwire.client.internal.command.CommandParser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides what becomes of the calls of a lost connection. Only this class repeats what may have been executed. */
final class Resends {
    /** The blocked commands of a slot that take elements, such as BZPOPMIN. */
    private static final class Consumers {
        final Set<Call> blocked = new HashSet<>();
        /** The sequence number of the newest call when the last of them ended. */
        long until;
    }

    private final Map<Integer, Consumers> consumers = new HashMap<>();
    private final Timers timers;
    private final Cluster cluster;
    private final Dispatcher dispatcher;
    private final CommandParser parser;
    private final boolean isOrdered;

    Resends(Timers timers, Cluster cluster, Dispatcher dispatcher, CommandParser parser, boolean isOrdered) {
        this.timers = timers;
        this.cluster = cluster;
        this.dispatcher = dispatcher;
        this.parser = parser;
        this.isOrdered = isOrdered;
    }

    void lost(Link link, Trouble trouble) {
        List<Call> writes = new ArrayList<>();
        for (Call call = link.unanswered.poll(); call != null; call = link.unanswered.poll()) {
            call.state = Call.State.LOOSE;
            call.history().lost = true;
            call.history().awaitsResend = !call.internal;
            call.history().last = trouble;
            if (!call.isAbandoned() && !isRepeatable(call)) {
                dispatcher.giveUp(call, trouble);
            }
            if (call.read || call.use == Link.Use.SUBSCRIPTIONS) {
                sendAgain(call, link);
            } else {
                holdSlot(call);
                writes.add(call);
            }
        }
        for (Call call = link.unwritten.poll(); call != null; call = link.unwritten.poll()) {
            call.state = Call.State.LOOSE;
            call.history().last = trouble;
            if (trouble.isRefusal()) {
                dispatcher.fail(call, trouble);
            } else {
                sendAgain(call, link);
            }
        }
        if (!writes.isEmpty()) {
            new Fence(timers, cluster, dispatcher, link, writes, refusal -> fenced(writes, refusal)).due();
        }
    }

    /** The first condition. A write also needs a {@link Fence}, and {@link SlotOrder} stops what is overtaken. */
    private boolean isRepeatable(Call call) {
        return call.use == Link.Use.SUBSCRIPTIONS
                || call.resendRule == ResendRule.ALWAYS
                || (parser.resendRule(call.command()).compareTo(call.resendRule) <= 0 && !mayBeConsumed(call));
    }

    /** A blocked command may have taken what the first execution wrote. A second one would put it back. */
    private boolean mayBeConsumed(Call call) {
        Consumers found = consumers.get(call.slot);
        return !call.read && found != null && (!found.blocked.isEmpty() || found.until >= call.sequence);
    }

    /** A blocking command waits in a server while later ones go on. */
    void blocked(Call call) {
        if (!call.read) {
            consumers
                    .computeIfAbsent(call.slot, slot -> new Consumers())
                    .blocked
                    .add(call);
        }
    }

    /** A blocking command has ended. */
    void unblocked(Call call) {
        Consumers found = consumers.get(call.slot);
        if (found != null && found.blocked.remove(call)) {
            found.until = dispatcher.calls.lastSequence();
        }
    }

    /** The write keeps its place, also if its caller has a failure: later commands must not run before it. */
    private void holdSlot(Call call) {
        call.state = Call.State.FENCING;
        if (call.ordered) {
            dispatcher.order.hold(call.slot);
            dispatcher.order.executed(call);
        } else if (isOrdered && call.use == Link.Use.EXCLUSIVE && call.slot != Call.NO_SLOT) {
            dispatcher.order.reenter(call);
        }
    }

    private void fenced(List<Call> writes, @Nullable Trouble refusal) {
        for (Call call : writes) {
            call.state = Call.State.LOOSE;
            if (refusal == null || call.resendRule == ResendRule.ALWAYS) {
                dispatcher.sendAgain(call, timers.now());
            } else {
                dispatcher.fail(call, refusal.after(call.history().last));
            }
        }
    }

    private void sendAgain(Call call, Link link) {
        dispatcher.sendAgain(call, call.mayUseReplica ? timers.now() : link.node.retryAt);
    }
}
