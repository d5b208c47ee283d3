package io.clusterwire.client.internal.send;

import io.clusterwire.client.ResendRule;
import io.clusterwire.client.internal.command.CommandParser;
import io.clusterwire.client.internal.command.KeyHashes;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Trouble;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets XADD IDMP be retried only while its server must still know its id. By default, a server remembers 100 ids of a
 * producer for 100 seconds, and a stream can be set to remember only one. So only the last such command that was sent
 * for a key is retried, whether or not the commands have an order.
 */
final class StreamAdditions {
    /** A command for a key that has been forgotten is not retried. */
    private static final int MOST_KEYS = 10_000;

    private static final long LATEST_RETRY = 60_000;
    private static final Trouble TOO_LATE =
            Trouble.temporary("not sent again, because the server may have forgotten its id");

    private final CommandParser parser;
    /** The sequence number of the last command, by the hash of its key. */
    private final SequencedMap<Long, Long> last = new LinkedHashMap<>();

    StreamAdditions(CommandParser parser) {
        this.parser = parser;
    }

    /** Notes a call that is about to be sent, or returns why it must not be. */
    @Nullable
    Trouble admit(CoreCall call, long now) {
        KeyHashes keys = call.keys(parser);
        if (call.wasLost() && call.traits().resendRule() != ResendRule.ALWAYS) {
            if (now - call.startedAt() >= LATEST_RETRY) {
                return TOO_LATE;
            }
            for (int i = 0; i < keys.count(); i++) {
                if (last.getOrDefault(keys.get(i), 0L) != call.sequence()) {
                    return Trouble.OVERTAKEN;
                }
            }
        }
        for (int i = 0; i < keys.count(); i++) {
            last.putLast(keys.get(i), call.sequence());
            if (last.size() > MOST_KEYS) {
                last.pollFirstEntry();
            }
        }
        return null;
    }
}
