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

    private @Nullable Details details;
    /** Whether the peer reads ping extensions. */
    private boolean extensions;
    /** Whether a PONG has arrived on this connection. */
    private boolean answered;

    /** Waiting frames: bit n is set for message type n. */
    private char queued;

    /** What few connections need. A simulation of 1000 nodes has two million connections. */
    private static final class Details {
        /** Null while the connection is in use. */
        @Nullable
        String closeReason;

        /** The epoch in which the waiting vote was given. */
        long voteEpoch;

        /** The epoch and the reason of the waiting refusal of a vote. */
        long refusedEpoch;

        int refusalReason;

        /** The owner that a waiting UPDATE describes. */
        @Nullable
        KnownNode updateAbout;
    }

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
        return details == null ? null : details.closeReason;
    }

    public @Nullable KnownNode updateAbout() {
        return details().updateAbout;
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
        return closeReason() != null;
    }

    void close(String reason) {
        details().closeReason = reason;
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
        details().updateAbout = owner;
    }

    public long voteEpoch() {
        return details().voteEpoch;
    }

    public void voteEpoch(long epoch) {
        details().voteEpoch = epoch;
    }

    public void refusal(long epoch, int reason) {
        details().refusedEpoch = epoch;
        details().refusalReason = reason;
    }

    public long refusedEpoch() {
        return details().refusedEpoch;
    }

    public int refusalReason() {
        return details().refusalReason;
    }

    public void cancel(int type) {
        queued = (char) (queued & ~(1 << type));
    }

    public boolean hasQueued() {
        return queued != 0;
    }

    public void enqueue(int type) {
        queued = (char) (queued | (1 << type));
    }

    /** Removes the waiting frame with the lowest type, and returns the type; -1 if none waits. */
    public int dequeue() {
        int type = queued == 0 ? -1 : Integer.numberOfTrailingZeros(queued);
        queued = (char) (queued & (queued - 1));
        return type;
    }

    private Details details() {
        if (details == null) {
            details = new Details();
        }
        return details;
    }
}
