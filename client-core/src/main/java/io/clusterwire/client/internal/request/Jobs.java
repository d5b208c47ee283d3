package io.clusterwire.client.internal.request;

import io.clusterwire.client.CommandRouting;
import io.clusterwire.client.ReplyMerge;
import io.clusterwire.client.SplitCommand;
import io.clusterwire.client.internal.command.PubSubMerge;
import io.clusterwire.client.internal.command.Scripts;
import io.clusterwire.client.internal.recovery.CacheInvalidation;
import io.clusterwire.client.internal.send.Dispatcher;
import io.clusterwire.client.internal.send.Endings;
import io.clusterwire.client.internal.state.Call;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.Node;
import io.clusterwire.client.internal.state.Timers;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.command.CommandCursor;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Starts the commands that need several calls: those for several slots, those for all nodes, and SCAN. */
public final class Jobs {
    private final Timers timers;
    private final RandomGenerator random;
    private final Cluster cluster;
    private final Calls calls;
    private final Endings endings;
    private final Dispatcher dispatcher;
    private final CacheInvalidation cache;
    private final Scripts scripts;
    private final long longestReply;

    public Jobs(
            Timers timers,
            RandomGenerator random,
            Cluster cluster,
            Calls calls,
            Endings endings,
            Dispatcher dispatcher,
            CacheInvalidation cache,
            Scripts scripts,
            long longestReply) {
        this.timers = timers;
        this.random = random;
        this.cluster = cluster;
        this.calls = calls;
        this.endings = endings;
        this.dispatcher = dispatcher;
        this.cache = cache;
        this.scripts = scripts;
        this.longestReply = longestReply;
    }

    void scan(Object owner, CommandCursor command, long deadline) {
        new Scan(calls, endings, dispatcher, cluster, timers, deadline).start(owner, command);
    }

    /** Sends a part of the command for each slot. */
    public void split(Object owner, CommandRouting routing, long deadline, Consumer<Call> describe) {
        SplitCommand split = new SplitCommand(routing);
        List<FanOut.Part> parts = new ArrayList<>();
        for (int part = 0; part < split.size(); part++) {
            ByteBuf command = Unpooled.buffer();
            split.writeTo(part, command);
            parts.add(new FanOut.Part(command, split.slot(part), null));
        }
        fanOut(new ReplyMerge(split), reply -> reply).start(owner, parts, deadline, describe);
    }

    /** Sends the command to all primaries or all nodes. */
    void spread(
            Object owner,
            CommandCursor command,
            ByteBuf bytes,
            boolean primaries,
            long deadline,
            Consumer<Call> describe) {
        scripts.remember(command);
        List<Node> nodes = new ArrayList<>(primaries ? cluster.shards() : cluster.members());
        if (command.isWord(0, "randomkey")) {
            // The merge alone would always choose the same among nodes that have one key each.
            Collections.shuffle(nodes, new Random(random.nextLong()));
        }
        List<FanOut.Part> parts = nodes.stream()
                .map(node -> new FanOut.Part(bytes, primaries ? cluster.slotOf(node) : Call.NO_SLOT, node))
                .toList();
        ReplyMerge merge = new ReplyMerge(
                Objects.requireNonNull(command.info()),
                nodes.stream().map(Node::toString).toList());
        PubSubMerge pubSub = PubSubMerge.of(command);
        fanOut(merge, reply -> pubSub == null ? reply : pubSub.apply(reply, nodes.size()))
                .start(owner, parts, deadline, describe.andThen(call -> call.keepOrder(false)));
    }

    private FanOut fanOut(ReplyMerge merge, Function<RespValue, RespValue> finish) {
        return new FanOut(calls, endings, dispatcher, cache, cluster, longestReply, merge, finish);
    }
}
