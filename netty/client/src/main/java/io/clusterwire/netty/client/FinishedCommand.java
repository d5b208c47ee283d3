package io.clusterwire.netty.client;

import io.clusterwire.client.ClientException;
import io.clusterwire.resp.ErrorReplyException;
import io.clusterwire.resp.ReplyDecoder;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What a {@link ClientListener} learns of a call that has ended. Immutable. Later releases may add methods. */
public final class FinishedCommand {
    private final String name;
    private final @Nullable InetSocketAddress node;
    private final Duration duration;
    private final String outcome;
    private final @Nullable Throwable failure;

    FinishedCommand(
            String name,
            @Nullable InetSocketAddress node,
            Duration duration,
            String outcome,
            @Nullable Throwable failure) {
        this.name = name;
        this.node = node;
        this.duration = duration;
        this.outcome = outcome;
        this.failure = failure;
    }

    /** {@return the first word in upper case, such as {@code GET}; {@code MULTI} for a transaction} */
    public String name() {
        return name;
    }

    /**
     * {@return the node that replied, or that a failed command waited for} Null if there is none, or if the command
     * went to several nodes.
     */
    public @Nullable InetSocketAddress node() {
        return node;
    }

    /** {@return the time from the call to its end, with all waiting, redirections and retries} */
    public Duration duration() {
        return duration;
    }

    /**
     * {@return how the call has ended, as a label for metrics} The outcomes are an open set:
     *
     * <ul>
     *   <li>{@code OK};
     *   <li>{@code ERROR} for an error reply, or an error inside a reply that fails the call;
     *   <li>{@code DECODER_FAILED} if the reply does not fit the decoder, or a function of the decoder has thrown;
     *   <li>the name of a {@link ClientException.Reason}.
     * </ul>
     */
    public String outcome() {
        return outcome;
    }

    /**
     * {@return why the outcome is not {@code OK}; null if it is} For {@code ERROR}, that is an
     * {@link ErrorReplyException}, whose code distinguishes OOM from WRONGTYPE. That also holds if
     * {@link ReplyDecoder#VALUE} has returned the error.
     */
    public @Nullable Throwable failure() {
        return failure;
    }

    /** {@return the name, the node, the duration and the outcome, for logs} The format may change. */
    @Override
    public String toString() {
        return "FinishedCommand[name=" + name + ", node=" + node + ", duration=" + duration + ", outcome=" + outcome
                + "]";
    }
}
