package io.clusterwire.cli.resp;

import io.clusterwire.cli.capture.Flow;
import io.clusterwire.cli.capture.Loss;
import io.clusterwire.cli.capture.Losses;
import io.clusterwire.cli.capture.Protocol;
import io.clusterwire.cli.capture.Stamp;
import io.clusterwire.cli.resp.Recognition.Held;
import io.clusterwire.resp.RespException;
import io.netty.buffer.ByteBuf;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits both directions of a connection into messages, and passes them on: to its recognition first, then to its pairing. */
final class RespConnection implements Protocol.Decoder, MessageSplitter.Listener {
    private final RespCapture capture;
    private final Flow flow;
    private final boolean fromStart;
    private final Losses losses;
    private final List<MessageSplitter> splitters;
    private final Recognition recognition;
    private int client;
    private @Nullable Pairing pairing;

    private boolean replication;

    private boolean requestsOnly;
    private long unreceived;
    private Stamp last = new Stamp(0, 0);

    RespConnection(RespCapture capture, Flow flow, boolean fromStart, Losses losses) {
        this.capture = capture;
        this.flow = flow;
        this.fromStart = fromStart;
        this.losses = losses;
        recognition = new Recognition(capture, flow, fromStart);
        client = fromStart ? 0 : Recognition.UNKNOWN;
        splitters = List.of(
                new MessageSplitter(capture, this, 0, fromStart), new MessageSplitter(capture, this, 1, fromStart));
    }

    @Override
    public void data(int side, ByteBuf bytes, Stamp stamp) {
        last = stamp;
        splitters.get(side).data(bytes, stamp);
        recognition.start(side);
        if (pairing != null) {
            pairing.flush();
        }
        if (isIgnored()) {
            splitters.forEach(MessageSplitter::loseAlignment);
            recognition.drop();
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
        } else {
            recognise(recognition.add(seen));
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

    private void recognise(int clientSide) {
        if (clientSide == Recognition.UNKNOWN) {
            return;
        }
        client = clientSide;
        Pairing pairs = new Pairing(flow(client), fromStart, capture.output, losses);
        pairing = pairs;
        if (fromStart && recognition.hasDropped()) {
            pairs.lostReplies();
        }
        for (Held each : recognition.take()) {
            // After a late start, anything else from the client is the tail of a command.
            if (each.side() != client || fromStart || each.message().hasCommandShape()) {
                pass(pairs, each);
            }
        }
    }

    private void pass(Pairing pairs, Held seen) {
        Message message = seen.message();
        if (seen.side() != client) {
            pairs.reply(message, seen.received());
        } else if (message.hasCommandShape() || !message.whole()) {
            pairs.command(message, seen.end());
        } else if (message.isPlaceholder()) {
            pairs.command(message, 0);
        } else if (!message.words().isEmpty()) {
            losses.add(Loss.MALFORMED, flow(seen.side()), message.stamp());
            pairs.command(Message.placeholder(true, message.stamp()), 0);
        }
    }

    @Override
    public void gap(int side, long length, boolean cut, Stamp stamp) {
        recognition.start(side);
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
        if (recognition.start(side)) {
            losses.add(Loss.LATE_START, flow(side), stamp);
        }
        lost(side);
    }

    private void lost(int side) {
        if (pairing == null) {
            recognition.drop();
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
            recognition.malformed(side);
        } else if (isClient(side)) {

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
            recognise(recognition.guessClient());
        }
        if (requestsOnly && !recognition.hasStarted(1 - client)) {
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
        return recognition.isForeign() || replication;
    }

    @Override
    public boolean isRecognised() {
        return pairing != null || replication;
    }

    @Override
    public long memory() {
        return recognition.memory()
                + splitters.get(0).memory()
                + splitters.get(1).memory()
                + (pairing == null ? 0 : pairing.memory());
    }

    private Flow flow(int side) {
        return side == 0 ? flow : flow.reversed();
    }
}
