package io.clusterwire.client.internal.state;

import io.clusterwire.client.internal.wire.ReplyFrame;
import org.jspecify.annotations.Nullable;

/**
 * Takes the end of a command that the core sends for itself. It is a callback, because a reply is valid only while it
 * is being read: an event would need a copy of each.
 *
 * <p>Re-entry is safe because the handler is taken from its call first, so it runs once. It may send and abort calls.
 * Whoever walks over calls therefore checks each again before it acts. The queue of a slot moves on, and a lost
 * connection is handled, only when the engine is back.
 */
public interface ReplyHandler {
    /** A reply has arrived, which may be an error. */
    void reply(CoreCall call, ReplyFrame reply);

    /** There will be no reply. */
    default void failed(CoreCall call, Trouble trouble) {}

    /** {@return where a call goes whose node is no primary any more; null to let it fail} */
    default @Nullable Node successor(CoreCall call) {
        return call.node();
    }
}
