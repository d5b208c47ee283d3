package io.clusterwire.client.internal.recovery;

import io.clusterwire.client.internal.send.Endings;
import io.clusterwire.client.internal.send.Job;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Timers;
import io.clusterwire.client.internal.state.Trouble;
import io.clusterwire.client.internal.wire.ReplyFrame;
import io.clusterwire.resp.RespValue;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A plain SUBSCRIBE or PSUBSCRIBE that names keyspace events. The whole command goes to one primary, so it keeps its
 * order with UNSUBSCRIBE, and an ACL refuses all its names or none. {@link Subscriptions} then subscribes to the events
 * at the other primaries, and the caller gets the reply once they have confirmed. A failure leaves no new subscription.
 */
public final class EventRequest extends Job {
    private final Timers timers;
    private final Subscriptions subscriptions;
    /** Those that the first node has confirmed. */
    private final Set<Channel> channels = new LinkedHashSet<>();
    /** Those of them that another primary has not confirmed. */
    private final Set<Channel> missing = new LinkedHashSet<>();

    private @Nullable RespValue reply;
    private @Nullable Trouble last;

    /** Takes the place of a new call for its caller. */
    public EventRequest(CoreCall call, Timers timers, Calls calls, Endings endings, Subscriptions subscriptions) {
        super(calls, endings);
        this.timers = timers;
        this.subscriptions = subscriptions;
        calls.own(this, Objects.requireNonNull(calls.disown(call)));
        adopt(call, 0);
        call.traits().asEventRequest();
    }

    void await(Channel channel) {
        channels.add(channel);
        missing.add(channel);
    }

    void confirmed(Channel channel) {
        missing.remove(channel);
        answerIfComplete();
    }

    @Override
    public void reply(CoreCall call, ReplyFrame first) {
        if (first.isError()) {
            refuse(first.value());
        } else {
            reply = first.value();
            timers.schedule(this, call.deadline());
            answerIfComplete();
        }
    }

    private void answerIfComplete() {
        if (reply != null && missing.isEmpty()) {
            calls.answer(this, reply, 0);
            release(true);
        }
    }

    /** A primary has replied with an error. */
    void refuse(RespValue error) {
        calls.answer(this, error, 0);
        abort(Trouble.CANCELLED); // The first node may still owe confirmations.
    }

    /** An attempt at another primary has failed. */
    void note(Trouble trouble) {
        last = trouble;
        if (trouble.isRefusal()) {
            abort(trouble);
        }
    }

    @Override
    public void failed(CoreCall call, Trouble trouble) {
        abort(trouble);
    }

    @Override
    public void due() {
        List<String> nodes = missing.stream()
                .flatMap(channel -> subscriptions.unconfirmed(channel).stream())
                .map(one -> Objects.requireNonNull(one.named))
                .map(address -> address.getHostString() + ":" + address.getPort())
                .distinct()
                .toList();
        abort(Trouble.TIMEOUT.after(Trouble.temporary("not confirmed by " + String.join(", ", nodes))
                .after(last)));
    }

    @Override
    public void abort(Trouble trouble) {
        super.abort(trouble);
        release(false);
    }

    private void release(boolean hasSucceeded) {
        channels.forEach(channel -> subscriptions.requests.release(channel, this, hasSucceeded));
    }
}
