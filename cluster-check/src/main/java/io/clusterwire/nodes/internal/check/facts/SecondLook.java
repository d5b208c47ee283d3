package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What the collect script recorded when it asked a node again at its end. A damaged field excuses nothing.
 *
 * @param answered whether the node gave its listing again
 * @param changed the slots whose owner or open state has changed at the node since its view
 * @param lastOwners the owners of the changed slots in the last listing; null if the dump does not have them
 * @param membersChanged whether the node has learned of a member or forgotten one
 * @param migrationRunning whether a tool was working on the node's open slots
 * @param unanswered if the node was gone, its slots in the newest listing of any node; otherwise null
 * @param refusal if the node counts as gone although it runs, its reply, such as {@code LOADING}; otherwise empty
 */
public record SecondLook(
        boolean answered,
        SlotSet changed,
        @Nullable Map<NodeId, SlotSet> lastOwners,
        boolean membersChanged,
        boolean migrationRunning,
        @Nullable SlotSet unanswered,
        String refusal) {
    /** Errors of a node that runs. Clients may have another login than the script. */
    public static final Pattern LOGIN = Pattern.compile("NOPERM|NOAUTH|WRONGPASS");

    /** Errors of a node that runs, and refuses clients. */
    public static final Pattern REFUSAL = Pattern.compile("\\b(?:BUSY|LOADING)\\b|max number of clients");

    private static final String LOADING = "LOADING";
    private static final Pattern OWNER = Pattern.compile("[0-9a-zA-Z]{40}=[0-9,-]++");

    /** Reads the fields that the script has added to the view of {@code self}. */
    static SecondLook of(Map<String, String> fields, @Nullable ClusterNode self) {
        String changed = fields.get("slots_changed");
        String owners = fields.get("last_owners");
        String left = fields.get("slots_unanswered");
        String reason = fields.getOrDefault("not_checked_changes", "").replace('_', ' ');
        // Only this probe shows a load in the dumps of older scripts, or a load that follows no restart.
        if (left == null && fields.getOrDefault("not_checked_stranded_keys", "").startsWith(LOADING)) {
            left = "";
            reason = LOADING;
        }
        boolean refused = LOGIN.matcher(reason).find();
        Matcher refusal = REFUSAL.matcher(reason);
        return new SecondLook(
                changed != null,
                changed == null ? SlotSet.EMPTY : parseOr(changed, SlotSet.EMPTY),
                owners == null ? null : parseOwners(owners),
                fields.containsKey("members_changed"),
                fields.containsKey("migration_running"),
                left == null || self == null || refused ? null : parseOr(left, self.slots()),
                refusal.find() ? refusal.group() : "");
    }

    private static SlotSet parseOr(String slots, SlotSet ifDamaged) {
        try {
            return SlotSet.parse(slots);
        } catch (IllegalArgumentException e) {
            return ifDamaged;
        }
    }

    /** Reads {@code ID=0-99,200;ID=100}; null if that is damaged. */
    private static @Nullable Map<NodeId, SlotSet> parseOwners(String text) {
        Map<NodeId, SlotSet> owners = new HashMap<>();
        for (String owner : text.isEmpty() ? new String[0] : text.split(";", -1)) {
            int sign = owner.indexOf('=');
            SlotSet slots =
                    OWNER.matcher(owner).matches() ? parseOr(owner.substring(sign + 1), SlotSet.EMPTY) : SlotSet.EMPTY;
            if (slots.isEmpty()) {
                return null;
            }
            owners.put(NodeId.of(owner.substring(0, sign).getBytes(StandardCharsets.US_ASCII)), slots);
        }
        return owners;
    }

    /** Whether the node had stopped, was hanging, refused clients, or had been reset or replaced. */
    boolean isGone() {
        return unanswered != null;
    }

    /** Whether the node was reading its data files. Its other replies then say nothing about the cluster. */
    public boolean isLoading() {
        return refusal.equals(LOADING);
    }

    /** The slots that the last listing certainly ascribes to a node, given those that the view ascribes to it. */
    public SlotSet certainSlots(NodeId node, SlotSet inView) {
        return inView.minus(changed)
                .union(lastOwners == null ? SlotSet.EMPTY : lastOwners.getOrDefault(node, SlotSet.EMPTY));
    }

    /** The same with the changed slots for which the dump names no last owner: nobody is known to have taken them. */
    public SlotSet possibleSlots(NodeId node, SlotSet inView) {
        if (lastOwners == null) {
            return inView;
        }
        return lastOwners.values().stream().reduce(inView, SlotSet::minus).union(certainSlots(node, inView));
    }
}
