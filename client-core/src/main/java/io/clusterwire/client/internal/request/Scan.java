package io.clusterwire.client.internal.request;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ResendRule;
import io.clusterwire.client.internal.command.CommandParser;
import io.clusterwire.client.internal.send.Dispatcher;
import io.clusterwire.client.internal.send.Endings;
import io.clusterwire.client.internal.send.Job;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Node;
import io.clusterwire.client.internal.state.Timers;
import io.clusterwire.client.internal.state.Trouble;
import io.clusterwire.client.internal.wire.Greeting;
import io.clusterwire.client.internal.wire.ReplyFrame;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.command.CommandCursor;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One step of a SCAN that visits the primaries one after the other. The pass over a node completes the slots that the
 * node had for itself both before and after it. Other slots stay pending, and their owners get another pass.
 */
final class Scan extends Job {
    /** The reply that the step waits for. */
    private enum Awaited {
        INFO,
        NODES,
        SLOTS,
        ID,
        PAGE
    }

    private static final int MOST_SETBACKS = 8;
    private static final long FIRST_DELAY = 10;

    private final Dispatcher dispatcher;
    private final Cluster cluster;
    private final Timers timers;
    private final ScanCursors cursors;
    private final long deadline;
    /** The cursor and the options. */
    private final List<String> arguments = new ArrayList<>();

    private ScanCursor cursor = ScanCursor.before(SlotSet.EMPTY, 0);
    private Awaited awaited = Awaited.INFO;
    private @Nullable Node node;
    private String run = "";
    private boolean hasAskedForId;
    private @Nullable NodeId id;
    /** The keys of this step; null until the node has sent them. */
    private @Nullable RespValue keys;

    private int length;

    Scan(
            Calls calls,
            Endings endings,
            Dispatcher dispatcher,
            Cluster cluster,
            Timers timers,
            ScanCursors cursors,
            long deadline) {
        super(calls, endings);
        this.dispatcher = dispatcher;
        this.cluster = cluster;
        this.timers = timers;
        this.cursors = cursors;
        this.deadline = deadline;
    }

    static boolean isPossible(CommandCursor command) {
        return command.argumentCount() > 1 && command.isWord(0, "scan");
    }

    void start(Object owner, CommandCursor command) {
        calls.own(this, owner);
        for (int i = 1; i < command.argumentCount(); i++) {
            arguments.add(CommandParser.text(command, i));
        }
        ScanCursor given = arguments.get(0).equals(ScanCursor.START)
                ? ScanCursor.before(cluster.owners().snapshot().slotsOf(null).complement(), 0)
                : cursors.parse(arguments.get(0));
        if (given == null || given.pending().isEmpty()) {
            calls.answer(this, RespText.error("ERR invalid cursor"), 0);
            return;
        }
        Node current = cluster.primaries().stream()
                .filter(primary -> primary.toString().equals(given.node()))
                .findFirst()
                .orElse(null);
        cursor = current == null ? ScanCursor.before(given.pending(), given.setbacks()) : given;
        node = cluster.nodeOf(cursor.pending().nextSet(0), current);
        Trouble overload = calls.admission.overload(
                1, arguments.stream().mapToLong(String::length).sum(), node, null);
        if (overload != null) {
            abort(overload);
        } else if (node == null) {
            complete(SlotSet.EMPTY);
        } else if (current != null) {
            ask(Awaited.PAGE);
        } else if (cursor.setbacks() == 0) {
            due();
        } else {
            timers.schedule(this, Math.min(deadline, timers.now() + (FIRST_DELAY << cursor.setbacks())));
        }
    }

    @Override
    public void due() {
        ask(Awaited.INFO);
    }

    private void ask(Awaited next) {
        awaited = next;
        arguments.set(0, cursor.position());
        ByteBuf command = switch (next) {
            case INFO -> CommandParser.encode("INFO", "server");
            case NODES -> CommandParser.encode("CLUSTER", "NODES");
            case SLOTS -> CommandParser.encode("CLUSTER", "SLOTS");
            case ID -> CommandParser.encode("CLUSTER", "MYID");
            case PAGE -> CommandParser.encode(arguments, "SCAN");
        };
        CoreCall call = calls.create(command, 0, command.readableBytes(), node, null, deadline);
        adopt(call, 0);
        call.address(cursor.pending().nextSet(0), node);
        call.traits().describe(true, false, ResendRule.ALWAYS);
        dispatcher.start(call, this);
    }

    @Override
    public void reply(CoreCall call, ReplyFrame reply) {
        Node from = Objects.requireNonNull(node);
        if (awaited == Awaited.PAGE) {
            length = reply.length();
            page(reply.value());
        } else if (awaited == Awaited.INFO) {
            run = NodeFacts.run(reply.value(), from);
            ask(Awaited.NODES);
        } else if (awaited == Awaited.ID) {
            hasAskedForId = true;
            id = Greeting.idOf(reply.value());
            ask(Awaited.SLOTS);
        } else {
            NodeFacts facts = awaited == Awaited.NODES
                    ? NodeFacts.ofNodes(reply.value(), run)
                    : NodeFacts.ofSlots(reply, run, cluster, from, id);
            if (facts != null && facts.slots().isEmpty() && awaited == Awaited.SLOTS && !hasAskedForId) {
                ask(Awaited.ID); // It may list a former IP for itself: see OwnEntries.
            } else if (facts != null) {
                compare(facts, from);
            } else if (awaited == Awaited.NODES) {
                ask(Awaited.SLOTS);
            } else {
                abort(new Trouble(
                        Reason.UNSUPPORTED,
                        "SCAN: " + from + " does not report its slots"
                                + (reply.isError() ? ": " + reply.errorText() : "")));
            }
        }
    }

    private void compare(NodeFacts facts, Node from) {
        SlotSet claimed = facts.slots().intersect(cursor.pending());
        if (keys != null) {
            complete(facts.stamp() == cursor.stamp() ? claimed.intersect(cursor.claimed()) : SlotSet.EMPTY);
        } else if (claimed.isEmpty()) {
            complete(claimed);
        } else {
            cursor = new ScanCursor(
                    ScanCursor.START, cursor.setbacks(), cursor.pending(), claimed, facts.stamp(), from.toString());
            ask(Awaited.PAGE);
        }
    }

    private void page(RespValue page) {
        if (page.bare() instanceof RespAggregate elements
                && elements.children().size() == 2
                && elements.child(0).bare() instanceof RespText next) {
            keys = elements.child(1);
            if (next.isText(ScanCursor.START)) {
                ask(Awaited.INFO);
            } else {
                answer(cursor.at(next.text()));
            }
        } else {
            calls.answer(this, page, length);
        }
    }

    /** Ends the pass over a node. */
    private void complete(SlotSet slots) {
        if (!slots.isEmpty()) {
            answer(ScanCursor.before(cursor.pending().minus(slots), 0));
            return;
        }
        cluster.doubt();
        if (cursor.setbacks() < MOST_SETBACKS) {
            answer(ScanCursor.before(cursor.pending(), cursor.setbacks() + 1));
        } else {
            abort(new Trouble(
                    Reason.TOO_MANY_REDIRECTIONS,
                    "SCAN may miss keys: slot " + cursor.pending().nextSet(0)
                            + " is being migrated, or has no stable owner"));
        }
    }

    private void answer(ScanCursor next) {
        calls.answer(
                this,
                RespAggregate.array(RespText.bulk(cursors.text(next)), keys == null ? RespAggregate.array() : keys),
                length);
    }

    @Override
    public @Nullable Node successor(CoreCall call) {
        return null;
    }

    @Override
    public void failed(CoreCall call, Trouble trouble) {
        if (call.node() == null) {
            complete(SlotSet.EMPTY);
        } else {
            abort(trouble);
        }
    }
}
