package io.clusterwire.cli.resp;

import io.clusterwire.cli.capture.Flow;
import io.clusterwire.cli.capture.Loss;
import io.clusterwire.cli.capture.Losses;
import io.clusterwire.cli.capture.Protocol;
import io.clusterwire.cli.capture.Stamp;
import io.clusterwire.resp.Push;
import io.clusterwire.resp.RespAggregate;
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

    private record Held(int side, Message message) {}

    private final RespCapture capture;
    private final Flow flow;
    private final boolean fromStart;
    private final Losses losses;
    private final List<MessageSplitter> splitters;
    private final boolean[] started = new boolean[2];
    private final List<Held> held = new ArrayList<>();
    private long heldMemory;
    private int client;
    private @Nullable Pairing pairing;
    private boolean foreign;
    private boolean replication;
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
        if (isIgnored()) {
            splitters.forEach(MessageSplitter::loseAlignment);
            dropHeld();
        }
    }

    @Override
    public void message(int side, Message message, boolean inline) {
        if (startsReplication(side, message)) {
            replication = true;
            losses.add(Loss.REPLICATION, flow(side).toString());
        } else if (pairing != null) {
            pass(pairing, side, message);
        } else if (inline && message.word(2).startsWith("http/")) {
            foreign = true;
        } else {
            held.add(new Held(side, message));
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
        if (message.hasCommandShape() && !isPush(message) && !isClient(1 - side)) {
            // Other protocols have lines like inline commands, and a reply can look like a command.
            return !inline && (fromStart || (capture.isCommand(message.word(0)) && !hasServerPort(side)))
                    ? side
                    : UNKNOWN;
        }
        if (isClient(side)) {
            return UNKNOWN;
        }
        boolean answers = held.stream().anyMatch(each -> each.side != side && each.message.hasCommandShape());
        if (fromStart && !started[0] && message.value().type() == RespType.SIMPLE_STRING) {
            foreign = true; // a greeting, as in POP3
        }
        return answers
                        || isPush(message)
                        || (fromStart && message.value().isError())
                        || Redirections.of(message.value()) != null
                ? 1 - side
                : UNKNOWN;
    }

    private static boolean isPush(Message message) {
        Push push = Push.ofSubscriber(message.value());
        return push != null && (push.isMessage() || !message.hasCommandShape());
    }

    private boolean hasServerPort(int side) {
        return flow(side).from().port() < FIRST_EPHEMERAL_PORT
                && flow(side).to().port() >= FIRST_EPHEMERAL_PORT;
    }

    /** Decides by the ports where the content has not, as in a capture of one direction. Single lines are no evidence of RESP. */
    private void guessClient() {
        int guess = client != UNKNOWN ? client : hasServerPort(0) ? 1 : hasServerPort(1) ? 0 : UNKNOWN;
        if (guess != UNKNOWN
                && held.stream()
                        .anyMatch(each -> each.side != guess
                                && each.message.whole()
                                && (each.message.value().type() == RespType.BULK_STRING
                                        || each.message.value().equals(RespText.simple("OK"))
                                        || !each.message.words().isEmpty()))) {
            recognise(guess);
        }
        dropHeld();
    }

    private void recognise(int clientSide) {
        client = clientSide;
        Pairing pairs = new Pairing(flow(client), fromStart, capture.output, losses);
        pairing = pairs;
        for (Held each : held) {
            // Anything else from the client is the tail of a command.
            if (each.side != client || each.message.hasCommandShape()) {
                pass(pairs, each.side, each.message);
            }
        }
        dropHeld();
    }

    private void dropHeld() {
        held.clear();
        heldMemory = 0;
    }

    private void pass(Pairing pairs, int side, Message message) {
        if (side != client) {
            pairs.reply(message);
        } else if (message.hasCommandShape() || !message.whole()) {
            pairs.command(message);
        } else if (!message.words().isEmpty()) {
            losses.add(Loss.MALFORMED, flow(side), message.stamp());
        }
    }

    @Override
    public void gap(int side, long length, boolean cut, Stamp stamp) {
        started[side] = true;
        boolean bothAligned = splitters.stream().allMatch(MessageSplitter::isAligned);
        Message start = splitters.get(side).interrupt(stamp);
        if (start != null) {
            message(side, start, false);
        } else if (pairing != null && isClient(side) && bothAligned) {
            // At least one command is missing, and its reply must not go to the next one.
            pairing.command(Message.of(RespAggregate.array(), false, stamp, 0));
        }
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
        } else if (!replication) {
            pairing.lost(side != client);
        }
    }

    @Override
    public void tooLarge(int side, Stamp stamp) {
        losses.add(Loss.LARGE_ITEM, flow(side), stamp);
    }

    @Override
    public void malformed(int side, RespException cause, Stamp stamp) {
        if (pairing == null) {
            foreign = fromStart;
        } else {
            // The detail of the exception quotes bytes, which can be a password.
            losses.add(
                    Loss.MALFORMED,
                    "packet " + stamp.packet() + ", " + flow(side) + ": error:"
                            + cause.kind().code());
        }
        lost(side);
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
