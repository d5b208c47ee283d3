package io.clusterwire.testkit.internal.relay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.resp.RespException;
import io.clusterwire.resp.RespReader;
import io.clusterwire.resp.RespRequestReader;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Applies {@link Refusal}s to the bytes of one connection, without I/O. Not thread-safe. */
final class CommandFilter {
    /** The start of a request that only replication and MIGRATE send. Its value can still be incomplete. */
    private static final Pattern OF_NODE =
            Pattern.compile("(?i)(\\*\\d+\r\n\\$\\d+\r\n)?(REPLCONF|P?SYNC|RESTORE-ASKING)\\s");

    private static final int NAME_BYTES = 64;

    private final Map<String, Refusal> refusals;
    private final Map<String, String> errorsByMarker = new HashMap<>();
    private final RespRequestReader requests = new RespRequestReader();
    private final RespReader replies = new RespReader();
    private boolean isInReply;
    /** Whether another node has connected. Its bytes pass unchanged and at once. */
    boolean isOfNode;

    CommandFilter(Map<String, Refusal> refusals, boolean isOfNode) {
        this.refusals = refusals;
        this.isOfNode = isOfNode;
    }

    /** Moves the complete requests to an empty buffer. */
    void requests(ByteBuf in, ByteBuf out) {
        int first = in.readerIndex();
        try {
            for (int start = first; !isOfNode; start = in.readerIndex()) {
                String head = in.toString(start, Math.min(in.readableBytes(), NAME_BYTES), UTF_8);
                isOfNode = OF_NODE.matcher(head).lookingAt();
                int words = requests.next(in);
                if (words == RespRequestReader.NEED_MORE) {
                    break;
                }
                Refusal refusal = words > 1 ? refusals.get(word(in, 0) + "|" + word(in, 1)) : null;
                refusal = refusal == null && words > 0 ? refusals.get(word(in, 0)) : refusal;
                if (refusal == null) {
                    out.writeBytes(in, start, in.readerIndex() - start);
                } else {
                    errorsByMarker.put(refusal.marker(), refusal.error());
                    out.writeCharSequence(refusal.substitute() + "\r\n", UTF_8);
                }
            }
        } catch (RespException e) {
            out.writeBytes(in); // The node replies with its own protocol error.
        }
        if (isOfNode) {
            out.clear().writeBytes(in.readerIndex(first)); // Nodes send AUTH, PING and SELECT in the same write.
        }
    }

    private String word(ByteBuf in, int i) {
        int length = Math.min(requests.argumentLength(i), NAME_BYTES);
        return requests.arguments(in)
                .toString(requests.argumentIndex(i), length, UTF_8)
                .toLowerCase(Locale.ROOT);
    }

    /** Moves replies and pushes, also parts of large ones. */
    void replies(ByteBuf in, ByteBuf out) {
        int start = in.readerIndex();
        try {
            for (; !isOfNode && in.isReadable(); start = in.readerIndex()) {
                boolean isError = !isInReply && in.getByte(start) == '-';
                if (isError && in.bytesBefore((byte) '\n') < 0) {
                    return;
                }
                isInReply = !replies.skip(in);
                int length = in.readerIndex() - start;
                String line = isError ? in.toString(start, length, UTF_8) : "";
                String marker = errorsByMarker.keySet().stream()
                        .filter(line::contains)
                        .findAny()
                        .orElse(null);
                if (marker == null) {
                    out.writeBytes(in, start, length);
                } else {
                    out.writeCharSequence("-" + errorsByMarker.get(marker) + "\r\n", UTF_8);
                }
                if (isInReply) {
                    return;
                }
            }
        } catch (RespException e) {
            in.readerIndex(start); // The client judges a reply that exceeds the reader's limits.
        }
        out.writeBytes(in);
    }
}
