package io.clusterwire.it.operator;

import io.clusterwire.client.CallOptions;
import io.clusterwire.examples.Address;
import io.clusterwire.examples.client.BlockingClient;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterNode.OpenSlot;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.command.MigrateOptions;
import io.clusterwire.nodes.command.SlotCommands;
import io.clusterwire.nodes.reply.ReplyReader;
import io.clusterwire.resp.ErrorReply;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Moves slots with their keys from primary to primary while clients use them.
 *
 * <p>For each slot: the target starts to import it and the source to migrate it. From then on the source replies ASK for keys that it does
 * not have. MIGRATE moves the keys in batches. Then SETSLOT NODE announces the new owner: to the target first, then to the source and the others.
 *
 * <p>A run that was interrupted anywhere can be repeated with the same moves: it asks source and target how far each slot is, and
 * continues there. Not thread-safe.
 */
final class Reshard implements AutoCloseable {

    /**
     * Slots to move.
     *
     * @param slots the slots; each is owned by one of the two nodes, or is moving between them
     * @param from the primary that owns them
     * @param to the new owner
     */
    record Move(SlotSet slots, NodeId from, NodeId to) {}

    /** The steps of moving a slot, in order. */
    enum Step {
        IMPORTING,
        MIGRATING,
        KEYS_MOVED,
        TARGET_OWNS,
        SOURCE_KNOWS,
        ALL_KNOW
    }

    /** Called after each step. An exception ends the resharding there. */
    @FunctionalInterface
    interface Progress {

        /**
         * Called when a step is complete.
         *
         * @param slot the slot
         * @param step the step
         * @param keys number of keys that the step has moved
         */
        void done(int slot, Step step, int keys) throws IOException;
    }

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long MIGRATE_MILLIS = 5_000;
    private static final int BATCH = 100;
    private static final int MIGRATE_TRIES = 5;
    /**
     * A key that exists at both nodes was being moved when a run ended. The source serves it as long as it has it, so its value is
     * the newer one.
     */
    private static final MigrateOptions REPLACE = MigrateOptions.NONE.withReplace();

    private final Address seed;
    private final Progress progress;
    private final BlockingClient client;
    private final ClusterView members;
    private final SlotCommands commands;

    /**
     * Connects and reads the members of the cluster.
     *
     * @param seed any member
     * @param progress called after each step
     */
    Reshard(Address seed, ServerVersion version, Progress progress) throws IOException {
        this.seed = seed;
        this.progress = progress;
        client = BlockingClient.connect(seed.toSocketAddress());
        commands = new SlotCommands(version);
        members = view(seed);
    }

    /**
     * Carries out moves, one slot after the other.
     *
     * @throws IOException if a server cannot be reached or refuses a command; repeat the call when the cause is removed
     * @throws IllegalStateException if a slot is owned by neither its source nor its target
     */
    void run(List<Move> moves) throws IOException {
        for (Move move : moves) {
            ClusterNode source = myself(move.from());
            ClusterNode target = myself(move.to());
            for (int slot = move.slots().nextSet(0);
                    slot < SlotHash.SLOT_COUNT;
                    slot = move.slots().nextSet(slot + 1)) {
                resume(slot, move, source, target);
            }
        }
    }

    /** Continues the move of a slot from the state that source and target report. */
    private void resume(int slot, Move move, ClusterNode source, ClusterNode target) throws IOException {
        boolean left = source.slots().contains(slot);
        boolean arrived = target.slots().contains(slot);
        if (!left && !arrived) {
            throw new IllegalStateException(
                    "slot " + slot + " is owned by neither " + move.from() + " nor " + move.to());
        }
        if (!arrived) {
            bring(slot, move);
        } else if (isOpen(slot, target.importing())) {
            ask(move.to(), out -> commands.setSlotNode(out, slot, move.to()));
        }
        // A source that learned of the new owner over the bus still keeps the slot open until SETSLOT NODE.
        if (left || isOpen(slot, source.migrating())) {
            announce(slot, move);
        }
    }

    private static boolean isOpen(int slot, List<OpenSlot> open) {
        return open.stream()
                .anyMatch(one ->
                        one.slots().first() <= slot && slot <= one.slots().last());
    }

    /** Moves the keys and makes the target the owner. */
    private void bring(int slot, Move move) throws IOException {
        ask(move.to(), out -> commands.setSlotImporting(out, slot, move.from()));
        progress.done(slot, Step.IMPORTING, 0);
        ask(move.from(), out -> commands.setSlotMigrating(out, slot, move.to()));
        progress.done(slot, Step.MIGRATING, 0);
        for (int keys = moveKeys(slot, move); keys > 0; keys = moveKeys(slot, move)) {
            progress.done(slot, Step.KEYS_MOVED, keys);
        }
        ask(move.to(), out -> commands.setSlotNode(out, slot, move.to()));
        progress.done(slot, Step.TARGET_OWNS, 0);
    }

    /** Announces the new owner to the source and the other primaries. */
    private void announce(int slot, Move move) throws IOException {
        ask(move.from(), out -> commands.setSlotNode(out, slot, move.to()));
        progress.done(slot, Step.SOURCE_KNOWS, 0);
        for (ClusterNode member : members.nodes()) {
            boolean isOther = !member.id().equals(move.from()) && !member.id().equals(move.to());
            if (isOther && member.role() == NodeRole.PRIMARY && !member.hasFlag(ClusterNode.FAIL)) {
                tell(member.id(), slot, move.to());
            }
        }
        progress.done(slot, Step.ALL_KNOW, 0);
    }

    /** Announces the owner to another primary, which saves redirections. The cluster bus informs nodes that cannot be reached. */
    private void tell(NodeId other, int slot, NodeId owner) {
        try {
            ask(other, out -> commands.setSlotNode(out, slot, owner));
        } catch (IOException e) {
            // The cluster bus will inform it.
        }
    }

    /** Moves one batch of keys and returns their number. */
    private int moveKeys(int slot, Move move) throws IOException {
        Address target = address(move.to());
        RespValue reply = ask(move.from(), out -> commands.getKeysInSlot(out, slot, BATCH));
        List<byte[]> keys = ((RespAggregate) reply)
                .children().stream().map(key -> ((RespText) key).toByteArray()).toList();
        if (keys.isEmpty()) {
            return 0;
        }
        for (int tries = 1; ; tries++) {
            RespValue done = call(
                    address(move.from()),
                    out -> commands.migrate(out, target.host(), target.port(), keys, MIGRATE_MILLIS, REPLACE));
            if (!done.isError()) {
                return keys.size();
            }
            // IOERR: source and target lost contact. Some keys may have been moved; GETKEYSINSLOT returns those that
            // were
            // not.
            if (tries == MIGRATE_TRIES || !done.text().startsWith(ErrorReply.IOERR)) {
                throw new IOException("keys of slot " + slot + ": " + move.from() + " returned " + done.text());
            }
        }
    }

    private ClusterNode myself(NodeId id) throws IOException {
        return view(address(id)).myself().orElseThrow();
    }

    private Address address(NodeId id) throws IOException {
        ClusterNode node = members.node(id).orElseThrow(() -> new IllegalArgumentException(id + " is no member"));
        if (node.host() != null) {
            return new Address(node.host(), node.port());
        }
        if (node.isMyself()) {
            return seed; // A server that has met no other node does not know its own IP.
        }
        throw new IOException(seed + " knows no address of " + id);
    }

    /** Sends a command to one node and returns its reply. An error reply is thrown. */
    private RespValue ask(NodeId node, Consumer<RespWriter> command) throws IOException {
        return checked(call(address(node), command));
    }

    private RespValue call(Address node, Consumer<RespWriter> command) throws IOException {
        ByteBuf bytes = Unpooled.buffer();
        RespWriter writer = new RespWriter();
        writer.wrap(bytes);
        command.accept(writer);
        CallOptions options =
                CallOptions.DEFAULT.withNode(node.toSocketAddress()).withTimeout(TIMEOUT);
        try {
            return client.send(options, bytes).join();
        } catch (CompletionException e) {
            throw new IOException(node + ": " + e.getMessage(), e);
        }
    }

    private static RespValue checked(RespValue reply) throws IOException {
        if (reply.isError()) {
            throw new IOException(reply.text());
        }
        return reply;
    }

    private ClusterView view(Address node) throws IOException {
        return ReplyReader.NODES.read(call(node, out -> out.command("CLUSTER", "NODES")));
    }

    @Override
    public void close() {
        client.close();
    }
}
