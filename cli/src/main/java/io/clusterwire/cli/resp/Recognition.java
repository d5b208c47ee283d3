package io.clusterwire.cli.resp;

import io.clusterwire.cli.capture.Flow;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import java.util.ArrayList;
import java.util.List;

/** Finds out whether a connection is RESP and which side is its client. Messages are held back until then. */
final class Recognition {
    static final int UNKNOWN = -1;

    private static final int MAX_HELD = 1024;
    private static final int FIRST_EPHEMERAL_PORT = 32768;
    private static final int FIRST_UNPRIVILEGED_PORT = 1024;

    /** A message, the position of its end, and the number of the other side's bytes that its sender had received. */
    record Held(int side, Message message, boolean inline, long end, long received) {}

    private final RespCapture capture;
    private final Flow flow;
    private final boolean fromStart;
    private final boolean[] started = new boolean[2];
    private final List<Held> held = new ArrayList<>();
    private long memory;
    private boolean dropped;
    private boolean foreign;
    /** Whether the side that opened the connection has sent something that is no command. */
    private boolean junk;

    Recognition(RespCapture capture, Flow flow, boolean fromStart) {
        this.capture = capture;
        this.flow = flow;
        this.fromStart = fromStart;
    }

    /** Holds a message, and returns the client's side if the messages so far show it. */
    int add(Held seen) {
        Message message = seen.message;
        if (seen.inline && message.word(2).startsWith("http/")) {
            foreign = true;
            return UNKNOWN;
        }
        // After junk, the reply of the server shows whether this is a faulty client or another protocol.
        junk |= message.isPlaceholder() || (seen.inline && message.hasCommandShape() && !isCommand(seen));
        held.add(seen);
        memory += message.memory();
        int client = clientShownBy(seen.side, message, seen.inline);
        return client == UNKNOWN && held.size() > MAX_HELD ? guessClient() : client;
    }

    /** Notes malformed bytes from a side that is not known to be the client. */
    void malformed(int side) {
        foreign |= fromStart && !hasDefaultPort(side);
        drop();
    }

    /** Notes that a side has sent bytes, and returns whether they are its first. */
    boolean start(int side) {
        boolean first = !started[side];
        started[side] = true;
        return first;
    }

    boolean hasStarted(int side) {
        return started[side];
    }

    /** Returns the held messages, and holds them no longer. */
    List<Held> take() {
        List<Held> all = List.copyOf(held);
        held.clear();
        memory = 0;
        return all;
    }

    void drop() {
        dropped = true;
        held.clear();
        memory = 0;
    }

    boolean hasDropped() {
        return dropped;
    }

    boolean isForeign() {
        return foreign;
    }

    long memory() {
        return memory;
    }

    private boolean isClient(int side) {
        return fromStart && side == 0;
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
    int guessClient() {
        int guess = fromStart ? 0 : hasServerPort(0) ? 1 : hasServerPort(1) ? 0 : UNKNOWN;
        if (guess != UNKNOWN && (hasReplies(1 - guess) || (!started[1 - guess] && hasOnlyCommands(guess)))) {
            return guess;
        }
        drop();
        return UNKNOWN;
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

    private Flow flow(int side) {
        return side == 0 ? flow : flow.reversed();
    }
}
