package io.clusterwire.node.internal.state;

import org.jspecify.annotations.Nullable;

/** One connection. The host knows it by its number. */
public final class Link {
    public final int number;
    public final boolean inbound;
    /** Address of the peer, empty if outbound. */
    public final String remoteHost;
    /** Own address of the connection, empty if outbound. */
    public final String localHost;

    public final long created;

    /** The node at the other end; for an inbound connection, null until a frame has identified it. */
    private @Nullable KnownNode member;

    private boolean connected;
    /** Whether the host has been asked to open the connection. */
    private boolean opened;

    /** Null while the connection is in use. */
    private @Nullable String closeReason;
    /** Whether the peer reads ping extensions. */
    private boolean extensions;
    /** Whether a PONG has arrived on this connection. */
    private boolean answered;

    /** Waiting frames: bit n is set for message type n. */
    private int queued;

    /** The epoch in which the waiting vote was given. */
    private long voteEpoch;
    /** The owner that a waiting UPDATE describes. */
    private @Nullable KnownNode updateAbout;

    Link(int number, boolean inbound, String remoteHost, String localHost, long now) {
        this.number = number;
        this.inbound = inbound;
        this.remoteHost = remoteHost;
        this.localHost = localHost;
        this.created = now;
        this.connected = inbound;
        this.opened = inbound;
    }

    public @Nullable KnownNode member() {
        return member;
    }

    public @Nullable String closeReason() {
        return closeReason;
    }

    public @Nullable KnownNode updateAbout() {
        return updateAbout;
    }

    void member(@Nullable KnownNode peer) {
        member = peer;
    }

    public boolean isConnected() {
        return connected;
    }

    public void markConnected() {
        connected = true;
    }

    boolean isOpened() {
        return opened;
    }

    void markOpened() {
        opened = true;
    }

    public boolean isClosing() {
        return closeReason != null;
    }

    void close(String reason) {
        closeReason = reason;
        queued = 0;
    }

    public boolean readsExtensions() {
        return extensions;
    }

    public void markExtensions() {
        extensions = true;
    }

    public boolean isAnswered() {
        return answered;
    }

    public void markAnswered() {
        answered = true;
    }

    public void updateAbout(KnownNode owner) {
        updateAbout = owner;
    }

    public long voteEpoch() {
        return voteEpoch;
    }

    public void voteEpoch(long epoch) {
        voteEpoch = epoch;
    }

    public void cancel(int type) {
        queued &= ~(1 << type);
    }

    public boolean hasQueued() {
        return queued != 0;
    }

    public void enqueue(int type) {
        queued |= 1 << type;
    }

    /** Removes the waiting frame with the lowest type, and returns the type; -1 if none waits. */
    public int dequeue() {
        int type = queued == 0 ? -1 : Integer.numberOfTrailingZeros(queued);
        queued &= queued - 1;
        return type;
    }
}
