package io.clusterwire.client.internal.state;

import io.clusterwire.client.internal.wire.ReplyFrame;
import org.jspecify.annotations.Nullable;

/** Takes the end of a command that the core sends for itself. */
public interface ReplyHandler {
    /** A reply has arrived, which may be an error. */
    void reply(Call call, ReplyFrame reply);

    /** There will be no reply. */
    default void failed(Call call, Trouble trouble) {}

    /** {@return where a call goes whose node is no primary any more; null to let it fail} */
    default @Nullable Node successor(Call call) {
        return call.node();
    }
}
