package io.clusterwire.client.internal.engine;

import org.jspecify.annotations.Nullable;

/** What the host may be waiting for: a {@link Call} or a {@link Job}. */
abstract class Pending extends Timer {
    /** The object of the host; null if the host expects no reply, or none any more. Set by {@link Calls}. */
    @Nullable
    Object owner;
}
