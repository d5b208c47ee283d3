package io.clusterwire.routing;

/**
 * What a second execution of a command does, if no other command has changed its keys since the first. It matters
 * after a lost connection, when the first attempt may have been executed. This is a closed set.
 */
public enum Idempotence {
    /** It leaves the same data, and its reply is as valid as the first: GET, or SET without a condition. */
    SAME_REPLY,
    /** It leaves the same data, but may return another reply: a second DEL returns 0, and a second GETDEL null. */
    SAME_DATA,
    /** It may change or skip data, as INCR and LPOP do, or its effect is unknown. Do not retry the command. */
    NONE
}
