package io.clusterwire.client.internal.command;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A cursor of HSCAN, SSCAN or ZSCAN with the server that has returned it, so that any client can continue it.
 *
 * <p>The caller gets a number of 53 bits, which fits a double: a 1, 12 bits for the node, 12 for its run id or 0, and
 * 28 for the position. Redis and Valkey ignore the upper bits, so a script or another library can use that number too.
 * Other positions have no stamp, and pass unchanged: Kvrocks returns 64 bits or the name of an element, and has the
 * same order at each node. If such a name looks like our number, it gets a leading zero.
 *
 * @param stamp the server, or {@link #NO_STAMP}
 * @param position the server's own cursor
 */
public record KeyCursor(int stamp, String position) {
    public static final int NO_STAMP = 0;

    private static final int POSITION_BITS = 28;
    private static final int PART = 1 << 12;
    private static final Pattern POSITION = Pattern.compile("[1-9]\\d{0,8}");
    private static final Pattern STAMPED = Pattern.compile("0*+\\d{16}");

    /** {@return the stamp of a server} Its run id is null if it is unknown. */
    public static int stampOf(String node, @Nullable String runId) {
        int run = runId == null ? 0 : 1 + Math.floorMod(runId.hashCode(), PART - 1);
        return (PART + Math.floorMod(node.hashCode(), PART)) * PART + run;
    }

    /** {@return whether a cursor with a stamp can be that of a server} Some clients may not know its run id. */
    public static boolean fits(int stamp, int server) {
        boolean hasRuns = stamp % PART != 0 && server % PART != 0;
        return stamp == NO_STAMP || (hasRuns ? stamp == server : stamp / PART == server / PART);
    }

    /** {@return the cursor that a caller has given} */
    public static KeyCursor parse(String text) {
        if (!looksStamped(text)) {
            return new KeyCursor(NO_STAMP, text);
        }
        if (text.startsWith("0")) {
            return new KeyCursor(NO_STAMP, text.substring(1));
        }
        long number = Long.parseLong(text);
        return new KeyCursor((int) (number >> POSITION_BITS), String.valueOf(number % (1 << POSITION_BITS)));
    }

    /** {@return the cursor for the caller} */
    public String text() {
        if (stamp != NO_STAMP && POSITION.matcher(position).matches()) {
            long number = Long.parseLong(position);
            return number >> POSITION_BITS == 0 ? String.valueOf(((long) stamp << POSITION_BITS) | number) : position;
        }
        return looksStamped(position) ? "0" + position : position;
    }

    private static boolean looksStamped(String text) {
        return STAMPED.matcher(text).matches() && (Long.parseLong(text) >> POSITION_BITS) / (PART * PART) == 1;
    }
}
