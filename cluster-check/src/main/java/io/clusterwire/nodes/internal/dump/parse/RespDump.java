package io.clusterwire.nodes.internal.dump.parse;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.TopologyException;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.internal.Problems;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespException;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.clusterwire.slot.internal.Escaped;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Reads inputs that are the bytes of a RESP reply. */
public final class RespDump {
    private static final String HEADS = "*%~$=!|>";

    private RespDump() {}

    /** Whether the input begins as a reply does: a type byte and a count or length, an error, or a null. */
    public static boolean looksLike(byte[] input) {
        if (input.length < 2) {
            return input.length == 1 && HEADS.indexOf(input[0]) >= 0;
        }
        if (input[0] == '-' || input[0] == '_') {
            return input[0] == '_' ? input[1] == '\r' : Character.isUpperCase(input[1]);
        }
        if (HEADS.indexOf(input[0]) < 0) {
            return false;
        }
        int i = input[1] == '-' || input[1] == '?' ? 2 : 1;
        while (i < input.length && input[i] >= '0' && input[i] <= '9') {
            i++;
        }
        return i > 1 && (i == input.length || input[i] == '\r');
    }

    /** Reads the only reply of an input. */
    public static Dump read(byte[] input, @Nullable String command) throws RespException {
        Problems problems = Problems.collected();
        ByteBuf in = Unpooled.wrappedBuffer(input);
        RespValue reply = new RespValueReader(RespLimits.DEFAULT, push -> {}).next(in);
        if (reply == null) {
            throw new TopologyException(new Problem(
                    Dump.ENDS_EARLY, 0, "byte " + input.length, "", "the rest of a reply, found the end of the input"));
        }
        if (in.isReadable()) {
            int at = in.readerIndex();
            problems.add(
                    Dump.TRAILING_BYTES,
                    0,
                    "byte " + at,
                    Escaped.of(input, at, input.length),
                    "the end of the input after the reply");
        }
        return ReplyContent.dump(reply, command, isResp3(reply) ? "resp3" : "resp2", problems);
    }

    /** Whether anything in the reply has a type that RESP2 lacks. */
    static boolean isResp3(RespValue reply) {
        Deque<RespValue> open = new ArrayDeque<>();
        open.push(reply);
        while (!open.isEmpty()) {
            RespValue value = open.pop();
            if (!value.attributes().isEmpty() || isOfResp3(value.type())) {
                return true;
            }
            if (value.bare() instanceof RespAggregate all) {
                if (all.isStreamed()) {
                    return true;
                }
                all.children().forEach(open::push);
            }
        }
        return false;
    }

    private static boolean isOfResp3(RespType type) {
        return switch (type) {
            case ARRAY, BULK_STRING, SIMPLE_STRING, SIMPLE_ERROR, INTEGER, NULL_ARRAY, NULL_BULK_STRING -> false;
            default -> true;
        };
    }
}
