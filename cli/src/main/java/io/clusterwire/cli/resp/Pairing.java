package io.clusterwire.cli.resp;

import io.clusterwire.cli.capture.Flow;
import io.clusterwire.cli.capture.Loss;
import io.clusterwire.cli.capture.Losses;
import io.clusterwire.cli.capture.Stamp;
import io.clusterwire.resp.RespText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Matches the replies of one connection to its commands, by their order. Where bytes are missing, the order can be wrong. A reply then gets no command
 * that the server had not received, and pairs are marked as uncertain until the connection is idle, unless the client never pipelines.
 *
 * <p>The marks begin after a gap in the packets, at the start of the capture if the client is already pipelining, after
 * a reply that no command explains, and after an error that may be a refusal of CLIENT REPLY.
 *
 * <p>They end when the connection has been idle for a second, because no reply is outstanding then. If the capture
 * shows no pipelining, they also end after 16 pairs, because the client seems to wait for each reply. That is a guess:
 * a client that keeps a constant number of commands in flight can look the same.
 */
final class Pairing {
    /** After this time without a reply, no reply is on its way, except for a blocking command. */
    private static final long IDLE_NANOS = Stamp.SECOND;
    /** Memory of waiting commands above which they are printed if the capture has no reply at all. */
    private static final int MAX_WITHOUT_REPLIES = 1 << 20;

    private static final int MAX_SECRET_QUEUED = 1024;
    /** After so many pairs without pipelining, a client is taken to wait for each reply. */
    private static final int SEQUENTIAL_PAIRS = 16;

    /** A command, the position of its end in the client's stream, and whether commands can be missing before it. */
    private record Waiting(Message command, long end, boolean afterHole) {
        boolean isUnknown() {
            return command.words().isEmpty();
        }
    }

    /** A reply, and how many bytes of the client's stream the server had received. */
    private record Reply(Message message, long received) {}

    private final Flow flow;
    private final ExchangeOutput output;
    private final Losses losses;
    private final ReplyMode mode = new ReplyMode();
    private final Subscriptions subscriptions = new Subscriptions();

    // A linked list returns its memory after a deep pipeline.
    @SuppressWarnings("JdkObsolete")
    private final Queue<Waiting> waiting = new LinkedList<>();

    private List<Reply> batch = new ArrayList<>(0);
    private long memory;
    private int unknown;

    /** Whether every command and reply so far has been seen. */
    private boolean complete;
    /** Whether a pair has been made since bytes were last missing. */
    private boolean paired;

    /** Whether the connection has been idle since then, so that no reply is owed for a missing command. */
    private boolean settled;
    /** The number of pairs; -1 once the client has pipelined. */
    private int sequential;

    private boolean hole;
    private boolean uncertain;
    private boolean reported;
    private @Nullable Stamp lastReply;
    private long lastActivity;

    /** The commands of the open transaction whose results can have secrets, by their positions. */
    private Map<Integer, Message> secretQueued = Map.of();

    private int queued;

    Pairing(Flow flow, boolean fromStart, ExchangeOutput output, Losses losses) {
        this.flow = flow;
        this.complete = fromStart;
        this.output = output;
        this.losses = losses;
    }

    void command(Message command, long end) {
        flush();
        long now = command.stamp().nanos();
        if (waiting.isEmpty() && !hole && lastReply != null && now - lastActivity >= IDLE_NANOS) {
            uncertain = false;
            settled = true;
        }
        lastActivity = now;
        Waiting first = waiting.peek();
        if (first != null
                && lastReply == null
                && memory > MAX_WITHOUT_REPLIES
                && !ReplyMode.asksForSilence(first.command)
                && (command.stamp().since(first.command.stamp()) > IDLE_NANOS || memory > 16L * MAX_WITHOUT_REPLIES)) {
            lostReplies();
        }
        Waiting added = new Waiting(command, end, hole);
        hole = false;
        waiting.add(added);
        memory += command.memory();
        unknown += added.isUnknown() ? 1 : 0;
        first = waiting.element();
        if (ReplyMode.asksForSilence(first.command)
                && (command.stamp().since(first.command.stamp()) > IDLE_NANOS || memory > 16L * MAX_WITHOUT_REPLIES)) {
            unanswered(); // A refusal would have come by now.
        }
        dropSilenced();
    }

    /** Takes a reply or push; {@link #flush} pairs it. */
    void reply(Message reply, long received) {
        batch.add(new Reply(reply, received));
    }

    /** Pairs the replies of one segment. If there are more replies than commands, the surplus belongs to the commands that are missing. */
    void flush() {
        if (batch.isEmpty()) {
            return;
        }
        List<Reply> replies = batch;
        batch = new ArrayList<>(0);
        boolean countable = (!complete || unknown > 0)
                && !hole
                && replies.stream().noneMatch(reply -> Subscriptions.mayBePush(reply.message.value()));
        int surplus = countable ? replies.size() - waiting.size() : 0;
        for (Reply reply : replies) {
            Waiting first = waiting.peek();
            if (surplus > 0 && first != null && (first.isUnknown() || (!paired && unknown == 0))) {
                surplus--;
                uncertain = true;
                sequential = -1;
                print(null, reply.message);
            } else {
                pair(reply);
            }
        }
    }

    private void pair(Reply reply) {
        Message message = reply.message;
        boolean refused = false;
        while (!refused
                && !waiting.isEmpty()
                && ReplyMode.asksForSilence(waiting.element().command)
                && !subscriptions.isUnsolicited(message.value())) {
            ReplyMode.Verdict verdict =
                    mode.isReplyTo(message.value(), waiting.size() == 1 && complete, subscriptions.isSubscribed());
            refused = verdict != ReplyMode.Verdict.NO;
            uncertain |= verdict == ReplyMode.Verdict.PROBABLY;
            if (!refused) {
                unanswered();
                dropSilenced();
            }
        }
        Waiting first = waiting.peek();
        if (subscriptions.isPush(message.value(), first == null ? null : first.command)) {
            output.push(flow.reversed(), message);
            return;
        }
        if (first == null ? hole : first.afterHole) {
            doubt();
        }
        if (first == null || (!complete && first.end > reply.received)) {
            // After a pair, a further reply shows that the pairs before it were shifted. A server also says why it
            // closes a connection.
            if (first == null
                    && paired
                    && !(message.value().isError() && message.value().text().startsWith("ERR Protocol error"))) {
                uncertain = true;
                sequential = -1;
                report();
            }
            print(null, message);
            return;
        }
        sequential = sequential < 0 || waiting.size() > 1 ? -1 : Math.min(SEQUENTIAL_PAIRS, sequential + 1);
        uncertain = (uncertain && sequential < SEQUENTIAL_PAIRS) || (!complete && !settled && waiting.size() > 1);
        paired = true;
        Message command = remove();
        uncertain |= mode.isUnclearAfter(command);
        if (!refused || message.value().equals(RespText.simple("QUEUED"))) {
            mode.ran(command);
        }
        subscriptions.answered(command, message.value());
        print(command, message);
        dropSilenced();
    }

    private void print(@Nullable Message command, Message reply) {
        lastReply = reply.stamp();
        lastActivity = reply.stamp().nanos();
        boolean doubtful = uncertain && command != null && !command.words().isEmpty();
        if (doubtful) {
            report();
        }
        boolean isQueued = reply.value().equals(RespText.simple("QUEUED"));
        output.reply(flow, command, reply, doubtful, isQueued ? Map.of() : secretQueued);
        if (!isQueued
                && (command == null
                        || !reply.value().isError()
                        || command.word(0).equals("exec"))) {
            secretQueued = Map.of();
            queued = 0;
        } else if (isQueued) {
            if (command != null && secretQueued.size() < MAX_SECRET_QUEUED && output.hasSecret(command)) {
                secretQueued = secretQueued.isEmpty() ? new HashMap<>() : secretQueued;
                secretQueued.put(queued, command.standIn());
            }
            queued++;
        }
    }

    private void report() {
        if (!reported) {
            reported = true;
            losses.add(Loss.UNCERTAIN_PAIRS, flow.toString());
        }
    }

    private Message remove() {
        Waiting first = waiting.remove();
        memory -= first.command.memory();
        unknown -= first.isUnknown() ? 1 : 0;
        return first.command;
    }

    private void unanswered() {
        Message command = remove();
        uncertain |= mode.isUnclearAfter(command);
        if (mode.silences(command)) {
            subscriptions.unconfirmed(command);
        }
        mode.ran(command);
        output.unanswered(flow, command);
    }

    private void dropSilenced() {
        while (!waiting.isEmpty() && mode.silences(waiting.element().command)) {
            unanswered();
        }
    }

    /** Notes that bytes of the client are missing after the commands so far. */
    void lostCommands() {
        flush();
        hole = true;
    }

    /** Notes that bytes of the server are missing. They can contain the reply to any waiting command. */
    void lostReplies() {
        flush();
        sequential = waiting.size() > 1 ? -1 : sequential;
        doubt();
        giveUp();
    }

    private void doubt() {
        complete = false;
        paired = false;
        settled = false;
        uncertain |= sequential < SEQUENTIAL_PAIRS;
    }

    /** Prints the waiting commands without replies. */
    void giveUp() {
        flush();
        while (!waiting.isEmpty()) {
            unanswered();
        }
        subscriptions.lost();
    }

    long memory() {
        return memory;
    }
}
