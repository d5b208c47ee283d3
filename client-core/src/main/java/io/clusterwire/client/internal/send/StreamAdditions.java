package io.clusterwire.client.internal.send;

import io.clusterwire.client.ResendRule;
import io.clusterwire.client.internal.command.CommandParser;
import io.clusterwire.client.internal.command.KeyHashes;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Trouble;
import io.clusterwire.resp.command.CommandCursor;
import io.netty.buffer.ByteBuf;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets XADD IDMP be retried only while its server must still know its id. By default, a server remembers 100 ids of a
 * producer for 100 seconds, and a stream can be set to remember only one. So only the last such command that was sent
 * for a stream and a producer is retried, whether or not the commands have an order.
 */
final class StreamAdditions {
    /** A command of a producer that has been forgotten is not retried. */
    private static final int MOST_PRODUCERS = 10_000;

    private static final long LATEST_RETRY = 60_000;
    private static final Trouble TOO_LATE =
            Trouble.temporary("not sent again, because the server may have forgotten its id");

    private final CommandParser parser;
    /** The sequence number of the last command, by {@link #producerOf}. */
    private final SequencedMap<Long, Long> last = new LinkedHashMap<>();

    StreamAdditions(CommandParser parser) {
        this.parser = parser;
    }

    /** Notes a call that is about to be sent, or returns why it must not be. */
    @Nullable
    Trouble admit(CoreCall call, long now) {
        boolean isRetry = call.wasLost() && call.traits().resendRule() != ResendRule.ALWAYS;
        if (isRetry && now - call.startedAt() >= LATEST_RETRY) {
            return TOO_LATE;
        }
        for (ByteBuf commands = call.command(); commands.isReadable(); ) {
            parser.next(commands);
            if (parser.addsOnce()) {
                long producer = producerOf(parser.command());
                if (isRetry && last.getOrDefault(producer, 0L) != call.sequence()) {
                    return Trouble.OVERTAKEN;
                }
                last.putLast(producer, call.sequence());
                if (last.size() > MOST_PRODUCERS) {
                    last.pollFirstEntry();
                }
            }
        }
        return null;
    }

    /** Returns a hash of the stream and the producer. */
    private static long producerOf(CommandCursor command) {
        int option = 2;
        while (!command.isWord(option, "idmp") && !command.isWord(option, "idmpauto")) {
            option++;
        }
        return 31 * hash(command, 1) + hash(command, Math.min(option + 1, command.argumentCount() - 1));
    }

    private static long hash(CommandCursor command, int argument) {
        return KeyHashes.hash(command.buffer(), command.index(argument), command.length(argument));
    }
}
