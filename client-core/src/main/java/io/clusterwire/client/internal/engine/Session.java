package io.clusterwire.client.internal.engine;

import io.clusterwire.client.ClientException.Reason;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Commands of one slot that share a connection of their own, for example WATCH, some reads, and the transaction after them. Once a command has been
 * answered, the session depends on its connection: it cannot continue on another one.
 */
final class Session {
    final int slot;

    /** Null until the first command is sent. */
    @Nullable
    Link link;

    /** The node that imports the slot, if ASK has led the session there. */
    @Nullable
    Node importer;
    /** The keys that the owner of the slot did not have, each with the time when it was last asked. */
    final Map<String, Long> movedKeys = new HashMap<>();

    /** Commands that have been submitted and have not ended. */
    int unfinished;
    /** Something depends on the connection. Until then, one command at a time is sent, and may go to another node. */
    boolean bound;
    /** A command waits for data in the server. Those behind it must not hold the slot, or the data might never come. */
    boolean blocked;
    /** Why the session cannot continue; null if it can. */
    @Nullable
    Trouble aborted;
    /** The host needs the session no longer. */
    boolean closed;

    Session(int slot) {
        this.slot = slot;
    }

    /** Later commands must not run without one that has failed. Returns why they fail. */
    Trouble abort(@Nullable Trouble cause) {
        if (aborted == null) {
            aborted = new Trouble(Reason.TRANSACTION_ABORTED, "the session cannot continue").after(cause);
        }
        return aborted;
    }

    void lostLink(Trouble trouble) {
        leaveLink();
        if (bound) {
            abort(trouble);
        }
    }

    void leaveLink() {
        if (link != null) {
            link.session = null;
            link = null;
        }
        blocked = false;
        importer = null;
        movedKeys.clear();
    }

    /** {@return whether the connection can be given back} */
    boolean isOver() {
        return closed && unfinished == 0;
    }
}
