package io.clusterwire.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import java.util.Locale;

/** The arguments of a CLUSTER command, read as strictly as servers read them. Index 0 is CLUSTER, index 1 the subcommand. */
final class ClusterArguments {
    /** A request that cannot be executed; the message is the error without {@code ERR}. */
    static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Refused(String message) {
            super(message, null, false, false);
        }
    }

    private static final int MAX_QUOTED = 128;
    private static final String BAD_SLOT = "Invalid or out of range slot";

    private final byte[][] request;

    ClusterArguments(byte[][] request) {
        this.request = request;
    }

    int count() {
        return request.length;
    }

    byte[] bytes(int index) {
        return request[index];
    }

    /** Returns an argument, cut to a length that no valid one has. */
    String text(int index) {
        return new String(request[index], 0, Math.min(request[index].length, MAX_QUOTED), UTF_8);
    }

    /** Returns an argument in lower case, empty if it is missing. */
    String word(int index) {
        return index < count() ? text(index).toLowerCase(Locale.ROOT) : "";
    }

    NodeId node(int index) {
        return NodeId.of(request[index], 0, Math.min(request[index].length, MAX_QUOTED));
    }

    long integer(int index) {
        return integer(index, "value is not an integer or out of range");
    }

    long integer(int index, String refusal) {
        String text = text(index);
        try {
            long value = Long.parseLong(text);
            require(Long.toString(value).equals(text), refusal);
            return value;
        } catch (NumberFormatException e) {
            throw new Refused(refusal);
        }
    }

    int slot(int index) {
        return slot(integer(index, BAD_SLOT), BAD_SLOT);
    }

    static int slot(long number, String refusal) {
        require(number >= 0 && number < SlotHash.SLOT_COUNT, refusal);
        return (int) number;
    }

    /** Checks the most arguments of a subcommand whose arity states only the least. */
    void atMost(int count) {
        require(
                count() <= count,
                "unknown subcommand or wrong number of arguments for '" + text(1) + "'. Try CLUSTER HELP.");
    }

    void requireArity(boolean isRight) {
        require(isRight, "wrong number of arguments for 'cluster" + (count() > 1 ? "|" : "") + word(1) + "' command");
    }

    static void require(boolean condition, String refusal) {
        if (!condition) {
            throw new Refused(refusal);
        }
    }
}
