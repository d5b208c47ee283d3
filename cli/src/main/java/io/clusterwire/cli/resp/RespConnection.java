package io.clusterwire.cli.resp;

import io.clusterwire.cli.capture.Flow;
import io.clusterwire.cli.capture.Loss;
import io.clusterwire.cli.capture.Losses;
import io.clusterwire.cli.capture.Protocol;
import io.clusterwire.cli.capture.Stamp;
import io.clusterwire.resp.RespException;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds out whether a connection is RESP and which side is its client. Messages are held back until then. */
final class RespConnection implements Protocol.Decoder, MessageSplitter.Listener {
    private static final int UNKNOWN = -1;
    private static final int MAX_HELD = 1024;
    private static final int FIRST_EPHEMERAL_PORT = 32768;

    private static final int FIRST_UNPRIVILEGED_PORT = 1024;

    /** A message, the position of its end, and the number of the other side's bytes that its sender had received. */
    private record Held(int side, Message message, boolean inline, long end, long received) {}

    private final RespCapture capture;
    private final Flow flow;
    private final boolean fromStart;
    private final Losses losses;
    private final List<MessageSplitter> splitters;
    private final boolean[] started = new boolean[2];
    private final List<Held> held = new ArrayList<>();
    private long heldMemory;
    private boolean droppedHeld;
    private int client;
    private @Nullable Pairing pairing;
    private boolean foreign;
    private boolean replication;
    /** Whether the side that opened the connection has sent something that is no command. */
    private boolean junk;

    private boolean requestsOnly;
    private long unreceived;
    private Stamp last = new Stamp(0, 0);

    RespConnection(RespCapture capture, Flow flow, boolean fromStart, Losses losses) {
        this.capture = capture;
        this.flow = flow;
        this.fromStart = fromStart;
        this.losses = losses;
        client = fromStart ? 0 : UNKNOWN;
        splitters = List.of(
                new MessageSplitter(capture, this, 0, fromStart), new MessageSplitter(capture, this, 1, fromStart));
    }

    @Override
    public void data(int side, ByteBuf bytes, Stamp stamp) {
        last = stamp;
        splitters.get(side).data(bytes, stamp);
        started[side] = true;
        if (pairing != null) {
            pairing.flush();
        }
        if (isIgnored()) {
            splitters.forEach(MessageSplitter::loseAlignment);
            dropHeld();
        }
    }

    @Override
    public void unreceived(long bytes) {
        unreceived = bytes;
    }

    @Override
    public void unseen(int side) {
        if (pairing != null && !replication && !isClient(side)) {
            requestsOnly = true;
            pairing.lostReplies();
        }
    }

    @Override
    public void message(int side, Message message, boolean inline) {
        Held seen = new Held(
                side,
                message,
                inline,
                splitters.get(side).position(),
                splitters.get(1 - side).length() - unreceived);
        if (startsReplication(side, message)) {
            replication = true;
            losses.add(Loss.REPLICATION, flow(side).toString());
        } else if (pairing != null) {
            pass(pairing, seen);
        } else if (inline && message.word(2).startsWith("http/")) {
            foreign = true;
        } else {
            junk |= inline && message.hasCommandShape() && !isCommand(seen);
            held.add(seen);
            heldMemory += message.memory();
            int found = clientShownBy(side, message, inline);
            if (found != UNKNOWN) {
                recognise(found);
            } else if (held.size() > MAX_HELD) {
                guessClient();
            }
        }
    }

    /** On a link for replication or atomic slot migration, both sides send commands, and nobody replies. */
    private boolean startsReplication(int side, Message message) {
        if (message.is("replconf", "ack") || message.is("replconf", "getack")) {
            return !fromStart || isClient(side);
        }
        return isClient(side)
                && (message.word(0).equals("psync")
                        || message.word(0).equals("sync")
                        || message.is("cluster", "syncslots"));
    }

    private int clientShownBy(int side, Message message, boolean inline) {
        if (message.hasCommandShape() && !Evidence.isPush(message) && !isClient(1 - side)) {
            // Other protocols have lines like inline commands, and a reply can look like a command.
            return !inline && (fromStart ? !junk : capture.isCommand(message.word(0)) && !hasServerPort(side))
                    ? side
                    : UNKNOWN;
        }
        if (isClient(side)) {
            return UNKNOWN;
        }
        if (fromStart && !started[0] && message.value().type() == RespType.SIMPLE_STRING) {
            foreign = true; // a greeting, as in POP3
        }
        return answers(side, message) || Evidence.isPush(message) || Evidence.isServerError(message)
                ? 1 - side
                : UNKNOWN;
    }

    /** Whether a message is the reply to a held command. Single lines count only on a port that no other protocol owns. */
    private boolean answers(int side, Message reply) {
        boolean lines = flow(side).from().port() >= FIRST_UNPRIVILEGED_PORT;
        return held.stream()
                .anyMatch(each -> each.side != side
                        && each.message.hasCommandShape()
                        && (!each.inline
                                || Evidence.hasLengths(reply)
                                || (lines
                                        && isCommand(each)
                                        && Evidence.canAnswer(each.message.word(0), reply.value()))));
    }

    private boolean isCommand(Held seen) {
        return seen.message.hasCommandShape() && capture.isCommand(seen.message.word(0));
    }

    private boolean hasServerPort(int side) {
        return flow(side).from().port() < FIRST_EPHEMERAL_PORT
                && flow(side).to().port() >= FIRST_EPHEMERAL_PORT;
    }

    /** Decides by the ports where the content has not, as in a capture of one direction. */
    private void guessClient() {
        int guess = client != UNKNOWN ? client : hasServerPort(0) ? 1 : hasServerPort(1) ? 0 : UNKNOWN;
        if (guess != UNKNOWN && (hasReplies(1 - guess) || (!started[1 - guess] && hasOnlyCommands(guess)))) {
            recognise(guess);
        }
        dropHeld();
    }

    private boolean hasReplies(int side) {
        boolean lines = flow(side).from().port() >= FIRST_UNPRIVILEGED_PORT && !started[1 - side];
        return held.stream()
                .anyMatch(each -> each.side == side
                        && (Evidence.hasLengths(each.message)
                                || (lines && each.message.value().equals(RespText.simple("OK")))
                                || (hasDefaultPort(side)
                                        && each.message.value().type() == RespType.SIMPLE_STRING
                                        && each.message.whole()
                                        && !started[1 - side])));
    }

    private boolean hasOnlyCommands(int side) {
        List<Held> commands =
                held.stream().filter(each -> each.message.hasCommandShape()).toList();
        return commands.stream().anyMatch(each -> !each.inline && !junk)
                || (hasDefaultPort(1 - side)
                        ? commands.stream().anyMatch(this::isCommand)
                        : !junk
                                && flow(side).to().port() >= FIRST_UNPRIVILEGED_PORT
                                && commands.stream().anyMatch(each -> Evidence.isDistinct(each.message)));
    }

    private boolean hasDefaultPort(int side) {
        return flow(side).from().port() == capture.defaultPort();
    }

    private void recognise(int clientSide) {
        client = clientSide;
        Pairing pairs = new Pairing(flow(client), fromStart, capture.output, losses);
        pairing = pairs;
        if (fromStart && droppedHeld) {
            pairs.lostReplies();
        }
        for (Held each : held) {
            // After a late start, anything else from the client is the tail of a command.
            if (each.side != client || fromStart || each.message.hasCommandShape()) {
                pass(pairs, each);
            }
        }
        dropHeld();
    }

    private void dropHeld() {
        droppedHeld = true;
        held.clear();
        heldMemory = 0;
    }

    private void pass(Pairing pairs, Held seen) {
        Message message = seen.message;
        if (seen.side != client) {
            pairs.reply(message, seen.received);
        } else if (message.hasCommandShape() || !message.whole()) {
            pairs.command(message, seen.end);
        } else if (message.isPlaceholder()) {
            pairs.command(message, 0);
        } else if (!message.words().isEmpty()) {
            losses.add(Loss.MALFORMED, flow(seen.side), message.stamp());
            pairs.command(Message.placeholder(true, message.stamp()), 0);
        }
    }

    @Override
    public void gap(int side, long length, boolean cut, Stamp stamp) {
        started[side] = true;
        unreceived = 0;
        boolean bothAligned = splitters.stream().allMatch(MessageSplitter::isAligned);
        Message start = splitters.get(side).interrupt(stamp);
        if (start != null) {
            message(side, start, false);
        } else if (pairing != null && isClient(side) && bothAligned) {
            // At least one command is missing, and its reply must not go to the next one.
            pairing.command(
                    Message.placeholder(false, stamp), splitters.get(side).length());
        }
        splitters.get(side).advance(length);
        lost(side);
    }

    @Override
    public void skipped(int side, Stamp stamp) {
        if (!started[side]) {
            started[side] = true;
            losses.add(Loss.LATE_START, flow(side), stamp);
        }
        lost(side);
    }

    private void lost(int side) {
        if (pairing == null) {
            dropHeld();
        } else if (!replication && isClient(side)) {
            pairing.lostCommands();
        } else if (!replication) {
            pairing.lostReplies();
        }
    }

    @Override
    public void tooLarge(int side, Stamp stamp) {
        losses.add(Loss.LARGE_ITEM, flow(side), stamp);
    }

    @Override
    public void malformed(int side, RespException cause, Stamp stamp) {
        // The detail of the exception quotes bytes, which can be a password.
        losses.add(
                Loss.MALFORMED,
                "packet " + stamp.packet() + ", " + flow(side) + ": error:"
                        + cause.kind().code());
        if (pairing == null && !isClient(side)) {
            foreign = fromStart;
            dropHeld();
        } else if (isClient(side)) {
            // The reply of the server shows whether this is a faulty client or another protocol.
            junk = true;
            message(side, Message.placeholder(true, stamp), false);
            if (pairing != null) {
                lost(side);
            }
        } else {
            lost(side);
        }
    }

    @Override
    public void closed() {
        if (pairing != null && !replication) {
            pairing.giveUp();
        }
    }

    @Override
    public void end() {
        for (int side = 0; side < 2; side++) {
            Message start = splitters.get(side).interrupt(last);
            if (start != null) {
                losses.add(Loss.EARLY_END, flow(side).toString());
                message(side, start, false);
            }
        }
        if (pairing == null && !isIgnored()) {
            guessClient();
        }
        if (requestsOnly && !started[1 - client]) {
            losses.add(Loss.ONE_DIRECTION, flow(client).toString());
        }
        closed();
    }

    @Override
    public boolean isClient(int side) {
        return side == client;
    }

    @Override
    public boolean isIgnored() {
        return foreign || replication;
    }

    @Override
    public boolean isRecognised() {
        return pairing != null || replication;
    }

    @Override
    public long memory() {
        return heldMemory
                + splitters.get(0).memory()
                + splitters.get(1).memory()
                + (pairing == null ? 0 : pairing.memory());
    }

    private Flow flow(int side) {
        return side == 0 ? flow : flow.reversed();
    }
}
