package io.clusterwire.client.internal.state;

import org.jspecify.annotations.Nullable;

/** What a caller may be waiting for: one call, or a job with several. */
public abstract class Pending extends Timer {
    private @Nullable Object owner;

    /** Belongs to {@link Calls}: the name of the command, for its failure. */
    @Nullable
    String name;

    /** {@return the object of the caller; null if no caller expects a reply, or none any more} */
    public final @Nullable Object owner() {
        return owner;
    }

    final void setOwner(@Nullable Object newOwner) {
        owner = newOwner;
    }

    /** {@return whether a server may have executed the command, or a part of it} */
    public abstract boolean mayBeExecuted();
}
