package io.clusterwire.client.internal.recovery;

import io.clusterwire.client.internal.command.CommandParser;
import io.clusterwire.client.internal.send.Dispatcher;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Link;
import io.clusterwire.client.internal.state.ReplyHandler;
import io.clusterwire.client.internal.state.Shard;
import io.clusterwire.client.internal.state.Timer;
import io.clusterwire.client.internal.state.Timers;
import io.clusterwire.client.internal.state.Trouble;
import io.clusterwire.client.internal.wire.ReplyFrame;
import io.clusterwire.resp.ErrorReply;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that a server does not execute the writes of a lost connection later, by closing that connection there.
 * CLIENT KILL names both its number and its address: after a restart, the number alone may be that of another client.
 * It names the address alone if the server reports no number, takes only one filter, or joins the filters with OR.
 */
final class Fence extends Timer implements Timer.Action, ReplyHandler {
    private static final long INTERVAL = 100;
    /** How long a node that cannot be reached delays commands for other nodes. */
    private static final long LONGEST_DELAY = 10_000;

    private final Timers timers;
    private final Cluster cluster;
    private final Calls calls;
    private final Dispatcher dispatcher;
    private final Link lost;
    private final int[] slots;
    private final long start;
    /** Null after the result has been delivered. */
    private @Nullable Result result;

    private final boolean isOptional;
    private boolean isAsking;
    private boolean namesId;

    /** Receives the result of a fence, once. */
    interface Result {
        /** Receives the reason why the writes may still take effect; null if they cannot. */
        void accept(@Nullable Trouble refusal);
    }

    Fence(
            Timers timers,
            Cluster cluster,
            Calls calls,
            Dispatcher dispatcher,
            Link lost,
            List<CoreCall> writes,
            boolean isOptional,
            Result result) {
        this.timers = timers;
        this.cluster = cluster;
        this.calls = calls;
        this.dispatcher = dispatcher;
        this.lost = lost;
        this.isOptional = isOptional;
        this.result = result;
        namesId = lost.greeting().connectionId() >= 0;
        slots = writes.stream()
                .mapToInt(call -> call.scope().isWide() ? CoreCall.NO_SLOT : call.slot())
                .distinct()
                .toArray();
        start = timers.now();
    }

    @Override
    public void due() {
        long now = timers.now();
        String address = lost.greeting().address();
        if (address != null && !isAsking && lost.node().health().mayConnect(now)) {
            isAsking = true;
            String id = String.valueOf(lost.greeting().connectionId());
            ByteBuf kill = namesId
                    ? CommandParser.encode("CLIENT", "KILL", "ID", id, "ADDR", address)
                    : CommandParser.encode("CLIENT", "KILL", "ADDR", address);
            dispatcher.sendOnce(calls.internal(kill, this, Timers.NEVER), lost.node());
        }
        if (lost.node().isReplaced() && now - lost.silence().since() >= Liveness.REPLACED_SILENCE && now > start) {
            // What a former primary executes does not reach its successor, unless it is promoted again first.
            // To exclude that, the slots would have to wait for ever for a node that has crashed.
            end(null);
        } else if (address == null && !lost.node().isReplaced()) {
            unsupported("CLIENT INFO has not reported its address");
        } else if (now - start >= LONGEST_DELAY && !Arrays.stream(slots).allMatch(this::delaysNoOtherNode)) {
            refuse("the node does not answer");
        } else if (result != null) {
            timers.schedule(this, now + INTERVAL);
        }
    }

    private boolean delaysNoOtherNode(int slot) {
        Shard owner = slot == CoreCall.NO_SLOT ? null : cluster.owner(slot);
        return owner != null && owner.primary() == lost.node();
    }

    @Override
    public void reply(CoreCall call, ReplyFrame reply) {
        if (!reply.isError()) {
            end(null);
        } else if (namesId && !reply.hasCode(ErrorReply.NOPERM) && result != null) {
            namesId = false;
            isAsking = false;
            due();
        } else {
            unsupported(reply.errorText());
        }
    }

    @Override
    public void failed(CoreCall call, Trouble trouble) {
        isAsking = false;
        if (trouble.isRefusal()) {
            refuse(trouble.text());
        }
    }

    private void unsupported(String why) {
        if (isOptional) {
            end(null);
        } else {
            refuse(why);
        }
    }

    private void refuse(String why) {
        end(Trouble.temporary("not sent again, because CLIENT KILL cannot end the old connection: " + why));
    }

    private void end(@Nullable Trouble refusal) {
        Result waiting = result;
        result = null;
        timers.cancel(this);
        if (waiting != null) {
            waiting.accept(refusal);
        }
    }
}
