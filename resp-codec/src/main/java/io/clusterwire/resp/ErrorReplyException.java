package io.clusterwire.resp;

/**
 * Thrown by a {@link ReplyDecoder} if the server has replied with an error. The message starts with the text of the error, such as
 * {@code WRONGTYPE Operation against a key holding the wrong kind of value}. The whole reply has been consumed, so the connection is still usable.
 */
public final class ErrorReplyException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The number of characters that follow the error in the message. */
    private final int noteLength;

    /**
     * Creates an exception.
     *
     * @param error the error that the server sent
     */
    public ErrorReplyException(ErrorReply error) {
        super(error.toString());
        noteLength = 0;
    }

    /**
     * Creates an exception whose message ends with a note in parentheses. {@link #error} does not contain the note.
     *
     * @param error the error that the server sent
     * @param note where the error occurred, such as the position of a command in a transaction
     */
    public ErrorReplyException(ErrorReply error, String note) {
        super(error + " (" + note + ")");
        noteLength = note.length() + " ()".length();
    }

    /** {@return the error that the server sent} */
    public ErrorReply error() {
        String message = String.valueOf(getMessage());
        return ErrorReply.of(message.substring(0, message.length() - noteLength));
    }

    /** {@return the first word of the error, such as {@link ErrorReply#WRONGTYPE}} */
    public String code() {
        return error().code();
    }
}
