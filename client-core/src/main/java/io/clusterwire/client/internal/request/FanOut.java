package io.clusterwire.client.internal.request;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ReplyMerge;
import io.clusterwire.client.internal.recovery.CacheInvalidation;
import io.clusterwire.client.internal.send.Dispatcher;
import io.clusterwire.client.internal.send.Endings;
import io.clusterwire.client.internal.send.Job;
import io.clusterwire.client.internal.state.Call;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.Node;
import io.clusterwire.client.internal.state.Shard;
import io.clusterwire.client.internal.state.Trouble;
import io.clusterwire.client.internal.wire.ReplyFrame;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A command of the host that is executed in parts, by several nodes or for several slots, and gets one reply. */
final class FanOut extends Job {
    /** One part: for the owner of a slot, for a node, or with both for a primary and then for its successor. */
    record Part(ByteBuf command, int slot, @Nullable Node node) {}

    private final Dispatcher dispatcher;
    private final CacheInvalidation cache;
    private final Cluster cluster;
    private final long longestReply;
    private final ReplyMerge merge;
    private final Function<RespValue, RespValue> finish;
    private final Set<Node> nodes = new HashSet<>();
    /** For a host that caches: the keys of each part that has its reply, and the invalidations until then. */
    private final Map<Long, List<String>> answered = new TreeMap<>();

    private @Nullable Trouble failure;
    private boolean executed;
    private long length;

    /** @param finish makes the reply for the host of the merged one */
    FanOut(
            Calls calls,
            Endings endings,
            Dispatcher dispatcher,
            CacheInvalidation cache,
            Cluster cluster,
            long longestReply,
            ReplyMerge merge,
            Function<RespValue, RespValue> finish) {
        super(calls, endings);
        this.dispatcher = dispatcher;
        this.cache = cache;
        this.cluster = cluster;
        this.longestReply = longestReply;
        this.merge = merge;
        this.finish = finish;
    }

    /** Sends all parts, or none if a limit has no room for them. The limit of a node counts them as one command. */
    void start(Object host, List<Part> parts, long deadline, Consumer<Call> describe) {

        calls.own(this, host);
        long bytes =
                parts.stream().mapToLong(part -> part.command.readableBytes()).sum();
        for (Part part : parts) {
            Trouble overload = calls.overload(parts.size(), bytes, cluster.nodeOf(part.slot, part.node));
            if (overload != null) {
                abort(overload);
                return;
            }
        }
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            Node node = cluster.nodeOf(part.slot, part.node);
            Call call = calls.create(
                    part.command,
                    part.command.readerIndex(),
                    part.command.readableBytes(),
                    node != null && nodes.add(node) ? node : null,
                    deadline);
            adopt(call, i);
            call.address(part.slot, part.node);
            describe.accept(call);
            dispatcher.dispatch(call);
        }
    }

    @Override
    public @Nullable Node successor(Call call) {
        if (call.slot() == Call.NO_SLOT) {
            return call.node();
        }
        Shard shard = cluster.owner(call.slot());
        return shard != null && nodes.add(shard.primary()) ? shard.primary() : null;
    }

    @Override
    public boolean mayBeExecuted() {
        return executed || super.mayBeExecuted();
    }

    @Override
    public void reply(Call call, ReplyFrame reply) {
        executed |= !reply.isError();
        length += reply.length();
        if (length > longestReply) {
            // Not by abort: the other parts of a write are still executed.
            calls.fail(
                    this,
                    new Trouble(
                            Reason.UNSUPPORTED,
                            "merged reply exceeds limit reply (expected: at most " + longestReply + " bytes)"));
            return;
        }

        if (cache.isActive() && call.traits().isRead()) {
            answered.computeIfAbsent(cache.invalidations(), key -> new ArrayList<>())
                    .addAll(cache.keys(call));
        }
        add(call, reply.value());
    }

    @Override
    public void failed(Call call, Trouble trouble) {
        executed |= call.mayBeExecuted();
        failure = failure == null ? trouble : failure;
        String message = String.valueOf(trouble.toFailure(call.mayBeExecuted()).getMessage());
        add(call, RespText.error(message.replace('\r', ' ').replace('\n', ' ')));
    }

    private void add(Call call, RespValue reply) {
        if (!merge.add(call.part(), reply)) {
            return;
        }

        RespValue merged = merge.reply();
        if (failure != null && merged.isError()) {
            int succeeded = merged.text().lastIndexOf(" (succeeded: ");
            String text = failure.text() + (succeeded < 0 ? "" : merged.text().substring(succeeded));
            calls.fail(this, new Trouble(failure.reason(), text, failure.cause(), failure.isOvertaken()));
        } else {
            calls.answer(this, finish.apply(merged), (int) length);
            // The host has seen these invalidations before the values that they may concern.
            answered.remove(cache.invalidations());
            cache.invalidate(answered.values().stream().flatMap(List::stream).toList());
        }
    }
}
