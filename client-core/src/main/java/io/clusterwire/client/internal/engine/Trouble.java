package io.clusterwire.client.internal.engine;

import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import org.jspecify.annotations.Nullable;

/** Something that went wrong. It becomes the failure of a call, or a part of its message. */
record Trouble(Reason reason, String text, @Nullable Throwable cause, boolean isOvertaken) {
    static final Trouble CANCELLED = new Trouble(Reason.CLOSED, "cancelled");
    static final Trouble CLOSED = new Trouble(Reason.CLOSED, "the client was closed");
    static final Trouble TIMEOUT = new Trouble(Reason.TIMEOUT, "no reply before the deadline");
    static final Trouble OVERTAKEN =
            new Trouble(Reason.CONNECTION_LOST, "overtaken by a later command for the same data", null, true);

    Trouble(Reason reason, String text) {
        this(reason, text, null, false);
    }

    /** {@return a trouble that another attempt may not have} */
    static Trouble temporary(String text) {
        return new Trouble(Reason.CONNECTION_LOST, text);
    }

    /** {@return this trouble with the exception that caused it} */
    Trouble because(@Nullable Throwable thrown) {
        return thrown == null ? this : new Trouble(reason, text + ": " + thrown, thrown, isOvertaken);
    }

    /** {@return this trouble with the one that led to it} */
    Trouble after(@Nullable Trouble earlier) {
        return earlier == null ? this : new Trouble(reason, text + "; " + earlier.text, earlier.cause, isOvertaken);
    }

    boolean isRefusal() {
        return reason == Reason.REFUSED_CONNECTION;
    }

    ClientException toFailure(boolean mayBeExecuted) {
        if (equals(CANCELLED)) {
            return ClientException.cancelled(mayBeExecuted);
        }
        return isOvertaken
                ? ClientException.overtaken(mayBeExecuted, text, cause)
                : new ClientException(reason, mayBeExecuted, text, cause);
    }
}
