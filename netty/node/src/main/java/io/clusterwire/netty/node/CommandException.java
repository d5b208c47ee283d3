package io.clusterwire.netty.node;

/** Thrown by {@link Store#execute} to reply with an error. It replaces what has been written of the reply, is not logged, and has no stack trace. */
public final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception.
     *
     * @param error code and message, such as {@code ERR syntax error}; line ends are sent as blanks
     */
    public CommandException(String error) {
        super(error, null, false, false);
    }
}
