package io.clusterwire.client.internal.request;

import io.clusterwire.slot.SlotSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The whole state of a SCAN over all primaries, as the host gets it: its components, separated by underscores.
 *
 * @param position the cursor of the node; 0 before its pass
 * @param setbacks passes in a row that have completed no slot
 * @param pending the slots that no pass has completed
 * @param claimed those of them that the node had for itself when its pass began
 * @param stamp see {@link NodeFacts#stamp}
 * @param node its host and port
 */
record ScanCursor(String position, int setbacks, SlotSet pending, SlotSet claimed, int stamp, String node) {
    static final String START = "0";

    private static final Pattern TEXT = Pattern.compile("(\\d+)_(\\d)_([-,\\d]+)_([-,\\d]*)_(-?\\d+)_(.*)");

    /** {@return the cursor between two passes} */
    static ScanCursor before(SlotSet pending, int setbacks) {
        return new ScanCursor(START, setbacks, pending, SlotSet.EMPTY, 0, "");
    }

    /** {@return the cursor of a text; null if no step has returned it} */
    static @Nullable ScanCursor parse(String text) {
        Matcher parts = TEXT.matcher(text);
        try {
            return parts.matches()
                    ? new ScanCursor(
                            parts.group(1),
                            Integer.parseInt(parts.group(2)),
                            SlotSet.parse(parts.group(3)),
                            SlotSet.parse(parts.group(4)),
                            Integer.parseInt(parts.group(5)),
                            parts.group(6))
                    : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    ScanCursor at(String next) {
        return new ScanCursor(next, setbacks, pending, claimed, stamp, node);
    }

    String text() {
        return pending.isEmpty()
                ? START
                : position
                        + '_'
                        + setbacks
                        + '_'
                        + pending.toString(",")
                        + '_'
                        + claimed.toString(",")
                        + '_'
                        + stamp
                        + '_'
                        + node;
    }
}
