package io.clusterwire.examples.load;

import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An error in the reply to a call. The loader keeps nothing else of a reply, because replies can be large.
 *
 * @param command the index of its command in the call; 0 for MULTI, or for a single command
 */
record ReplyError(int command, String text) {
    static final ReplyDecoder<List<ReplyError>> OF_COMMAND = ReplyDecoder.VALUE.map(ReplyError::ofCommand);
    static final ReplyDecoder<List<ReplyError>> OF_EXEC = ReplyDecoder.VALUE.map(ReplyError::ofExec);

    private static List<ReplyError> ofCommand(RespValue reply) {
        return reply.isError() ? List.of(new ReplyError(0, reply.text())) : List.of();
    }

    private static List<ReplyError> ofExec(RespValue reply) {
        if (!(reply instanceof RespAggregate results)) {
            return ofCommand(reply);
        }
        return IntStream.range(0, results.size())
                .filter(i -> results.child(i).isError())
                .mapToObj(i -> new ReplyError(i + 1, results.child(i).text()))
                .toList();
    }
}
