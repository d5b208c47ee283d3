package io.clusterwire.cli.resp;

import io.clusterwire.cli.capture.Flow;
import io.clusterwire.cli.capture.Loss;
import io.clusterwire.cli.capture.Losses;
import io.clusterwire.resp.Push;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import java.util.LinkedList;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Matches the replies of one connection to its commands, by their order. */
final class Pairing {
    private static final Pattern MONITOR_LINE = Pattern.compile("[0-9]{1,12}\\.[0-9]{6} \\[");
    private static final Set<String> SUBSCRIBER_COMMANDS = Set.of("ping", "quit", "reset");

    private final Flow flow;
    private final ExchangeOutput output;
    private final Losses losses;
    // A linked list returns its memory after a deep pipeline.
    @SuppressWarnings("JdkObsolete")
    private final Queue<Message> waiting = new LinkedList<>();

    private long memory;
    /** Whether every command and reply of the connection has been seen. */
    private boolean complete;
    /** Whether a pair has been made since bytes were last missing. */
    private boolean paired;

    private boolean doubted;
    private boolean repliesOff;
    private boolean skipNext;
    private boolean subscribed;
    /** Confirmations that the last command for several channels still gets. */
    private int confirmations;

    Pairing(Flow flow, boolean fromStart, ExchangeOutput output, Losses losses) {
        this.flow = flow;
        this.complete = fromStart;
        this.output = output;
        this.losses = losses;
    }

    void command(Message command) {
        String mode = command.is("client", "reply") && command.words().size() == 3 ? command.word(2) : "";
        boolean on = mode.equals("on") || (command.word(0).equals("reset") && !skipNext);
        repliesOff = !on && (repliesOff || mode.equals("off"));
        boolean unanswered = !on && (repliesOff || skipNext || mode.equals("skip"));
        skipNext = !repliesOff && mode.equals("skip");
        if (unanswered) {
            output.unanswered(flow, command);
        } else {
            waiting.add(command);
            memory += command.memory();
        }
    }

    void reply(Message reply) {
        Message command = waiting.peek();
        Push push = pushOf(reply.value(), command);
        if (push != null ? !confirms(push, command) : isMonitorLine(reply.value())) {
            output.push(flow.reversed(), reply);
            return;
        }
        if (command == null ? paired : !paired && waiting.size() > 1) {
            doubt();
        }
        if (command != null) {
            memory -= waiting.remove().memory();
            paired = true;
            subscribed &= !command.word(0).equals("reset");
        }
        output.reply(flow, command, reply);
    }

    /** Under RESP2 a push is an array, which is also what a list with the element "message" looks like. */
    private @Nullable Push pushOf(RespValue value, @Nullable Message command) {
        boolean subscriber = subscribed
                || confirmations > 0
                || command == null
                || command.word(0).endsWith("subscribe")
                || SUBSCRIBER_COMMANDS.contains(command.word(0));
        return subscriber ? Push.ofSubscriber(value) : Push.of(value);
    }

    /** The first confirmation of a command that subscribes or unsubscribes counts as its reply. */
    private boolean confirms(Push push, @Nullable Message command) {
        if (!push.isSubscription() || push.size() != 2) {
            return false;
        }
        subscribed = push.value().type() == RespType.ARRAY && !push.get(1).equals(RespScalar.of(0L));
        if (confirmations > 0) {
            confirmations--;
            return false;
        }
        if (command == null
                || !command.word(0).equals(push.kind())
                || (command.words().size() > 1 && !command.words().get(1).equals(push.get(0)))) {
            return false;
        }
        confirmations = Math.max(0, command.words().size() - 2);
        return true;
    }

    private static boolean isMonitorLine(RespValue value) {
        return value.type() == RespType.SIMPLE_STRING
                && MONITOR_LINE.matcher(value.text()).lookingAt();
    }

    /** Notes that bytes are missing. If they are the server's, they can contain the reply to any waiting command. */
    void lost(boolean replies) {
        complete = false;
        paired = false;
        if (waiting.size() > 1) {
            doubt();
        }
        if (replies) {
            giveUp();
        }
    }

    private void doubt() {
        if (!complete && !doubted) {
            doubted = true;
            losses.add(Loss.UNCERTAIN_PAIRS, flow.toString());
        }
    }

    /** Prints the waiting commands without replies. */
    void giveUp() {
        waiting.forEach(command -> output.unanswered(flow, command));
        waiting.clear();
        memory = 0;
        confirmations = 0;
    }

    long memory() {
        return memory;
    }
}
