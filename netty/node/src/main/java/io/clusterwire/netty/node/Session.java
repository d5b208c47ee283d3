package io.clusterwire.netty.node;

/** What a client has set for its connection. */
final class Session {
    String name = "";
    String library = "";
    String libraryVersion = "";
    String lastCommand = "NULL";
    /** Whether the client has sent the password, or none was required when it connected. */
    boolean isAuthenticated;
    /** Whether the client has sent READONLY: it reads from replicas. */
    boolean isReadOnly;
    /** Whether the last command was ASKING, or the one before MULTI. */
    boolean isAsking;
}
