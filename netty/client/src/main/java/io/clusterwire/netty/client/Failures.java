package io.clusterwire.netty.client;

import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.resp.ErrorReplyException;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/** Prepares the failure of a call, which was made on the event loop, for the thread that throws it. */
final class Failures {
    /** The frames above these classes are those of a decoder. The frames below are replaced. */
    private static final Set<String> BOUNDARIES = Set.of(CallTracker.class.getName(), Failures.class.getName());

    private Failures() {}

    static ClientException cancelled(boolean mayBeExecuted) {
        return new ClientException(Reason.CANCELLED, mayBeExecuted, "the command was cancelled");
    }

    static ClientException copy(ClientException failure, String message, boolean mayBeExecuted) {
        return new ClientException(failure.reason(), mayBeExecuted, message, failure.getCause());
    }

    static RuntimeException ofCall(Throwable failure, String name) {
        // The error of a command in a transaction already has a note.
        return failure instanceof ErrorReplyException e && e.error().toString().equals(e.getMessage())
                ? new ErrorReplyException(e.error(), name)
                : withCaller(failure);
    }

    /** @param mayBeExecuted whether that holds for any command of the pipeline */
    static RuntimeException ofPipeline(Throwable failure, String name, String position, boolean mayBeExecuted) {
        return switch (failure) {
            case ErrorReplyException e -> new ErrorReplyException(e.error(), name + ", " + position);
            case ClientException e -> {
                String others = mayBeExecuted && !e.mayBeExecuted() ? " (other commands may have been executed)" : "";
                yield withCaller(copy(e, position + ": " + e.getMessage() + others, mayBeExecuted));
            }
            case IllegalStateException e -> new IllegalStateException(position + ": " + e.getMessage(), e);
            default -> {
                failure.addSuppressed(new IllegalStateException("thrown by the decoder for " + name + ", " + position));
                yield withCaller(failure);
            }
        };
    }

    /** Gives a failure the stack of the current thread. Throws an {@link Error} itself. */
    static RuntimeException withCaller(Throwable failure) {
        Stream<StackTraceElement> own =
                Stream.of(failure.getStackTrace()).takeWhile(frame -> !BOUNDARIES.contains(frame.getClassName()));
        Stream<StackTraceElement> caller = Stream.of(new Throwable().getStackTrace());
        failure.setStackTrace(Stream.concat(own, caller).toArray(StackTraceElement[]::new));
        return switch (failure) {
            case RuntimeException unchecked -> unchecked;
            case Error error -> throw error;
            default -> new CompletionException(failure);
        };
    }
}
