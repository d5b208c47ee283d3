package io.clusterwire.resp;

/**
 * Thrown by a {@link ReplyDecoder} if the server has replied with an error. The message is the text of the error, such as
 * {@code WRONGTYPE Operation against a key holding the wrong kind of value}. The whole reply has been consumed, so the connection is still usable.
 */
public final class ErrorReplyException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /**
     * Creates an exception.
     *
     * @param error the error that the server sent
     */
    public ErrorReplyException(ErrorReply error) {
        super(error.toString());
    }

    /** {@return the error that the server sent} */
    public ErrorReply error() {
        return ErrorReply.of(String.valueOf(getMessage()));
    }

    /** {@return the first word of the error, such as {@link ErrorReply#WRONGTYPE}} */
    public String code() {
        return error().code();
    }
}
