package io.clusterwire.routing;

import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.command.CommandCursor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Merges the replies to PUBSUB. Each node reports only its own subscribers, and COMMAND gives no policy for that. */
enum PubSubMerge {
    /** CHANNELS and SHARDCHANNELS: each name once. */
    NAMES,
    /** NUMSUB and SHARDNUMSUB: names with the sums of their counts. */
    COUNTS;

    /** {@return the merge for a command; null for any other than the four} */
    static @Nullable PubSubMerge of(CommandCursor command) {
        if (command.argumentCount() < 2 || !command.isWord(0, "pubsub")) {
            return null;
        }
        if (command.isWord(1, "channels") || command.isWord(1, "shardchannels")) {
            return NAMES;
        }
        return command.isWord(1, "numsub") || command.isWord(1, "shardnumsub") ? COUNTS : null;
    }

    /** {@return one reply, of the joined arrays of a number of nodes} */
    RespValue apply(RespValue joined, int nodes) {
        if (!(joined instanceof RespAggregate array)) {
            return joined;
        }
        List<RespValue> all = array.children();
        if (this == NAMES) {
            return RespAggregate.array(all.stream().distinct().toArray(RespValue[]::new));
        }
        RespValue[] sums = all.subList(0, all.size() / nodes).toArray(RespValue[]::new);
        for (int i = sums.length; i < sums.length * nodes; i++) {
            int at = i % sums.length;
            if (sums[at].type() == RespType.INTEGER && all.get(i).type() == RespType.INTEGER) {
                sums[at] = RespScalar.of(sums[at].longValue() + all.get(i).longValue());
            }
        }
        return RespAggregate.array(sums);
    }
}
