package io.clusterwire.netty.node.internal.client;

/** What a client has set for its connection. */
public final class Session {
    public String name = "";
    public String library = "";
    public String libraryVersion = "";
    public String lastCommand = "NULL";
    public long activeAtMillis = System.currentTimeMillis();
    /** Whether the client has sent the password, or none was required when it connected. */
    public boolean isAuthenticated;
    /** Whether the client has sent READONLY: it reads from replicas. */
    public boolean isReadOnly;
    /** Whether the last command was ASKING, or the one before MULTI. */
    public boolean isAsking;

    /** Whether the last SELECT was refused. */
    public boolean wantsOtherDatabase;

    /** Whether the store has marked the client as a replica of this node. */
    boolean isReplica;
}
