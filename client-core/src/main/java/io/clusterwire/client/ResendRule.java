package io.clusterwire.client;

/**
 * Which commands are sent again after their connection was lost, although a server may have executed them.
 *
 * <p>Except under {@link #ALWAYS}, a write is not sent again while a command of the same client, such as BLPOP, blocks
 * on its slot. That command may have taken what the write added.
 */
public enum ResendRule {
    /** None. */
    NEVER,
    /**
     * Those whose second execution leaves the same data and returns the same reply, such as GET and SET without
     * conditions.
     */
    SAME_REPLY,
    /** Also those whose second execution leaves the same data, but may return another reply, such as DEL and SADD. */
    SAME_DATA,
    /** All, also INCR and LPUSH, which may then be executed twice. */
    ALWAYS
}
