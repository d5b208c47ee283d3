package io.clusterwire.testkit.internal.backend;

/** An error that waiting cannot end, such as a missing permission. It ends a {@link Poll} at once. */
public final class PermanentException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public PermanentException(String message) {
        super(message);
    }
}
