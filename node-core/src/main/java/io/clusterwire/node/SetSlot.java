package io.clusterwire.node;

import static io.clusterwire.node.ClusterArguments.require;

import io.clusterwire.slot.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * CLUSTER SETSLOT.
 *
 * @param slot 0..16383
 * @param action MIGRATING, IMPORTING, NODE or STABLE in lower case
 * @param node the other node, null for STABLE
 * @param timeout how long the replicas may take in milliseconds, 0 for no limit
 */
record SetSlot(int slot, String action, @Nullable NodeId node, long timeout) {
    private static final int DEFAULT_TIMEOUT = 2000;

    /** Reads the command. Valkey, from 8.0 on, has options, and ignores those that it does not know. */
    static SetSlot parse(ClusterArguments arguments, boolean hasOptions) {
        arguments.requireArity(arguments.count() >= 4);
        int slot = arguments.slot(2);
        String action = arguments.word(3);
        boolean isStable = action.equals("stable");
        int end = isStable ? 4 : 5;
        require(
                (isStable || List.of("migrating", "importing", "node").contains(action))
                        && (hasOptions ? arguments.count() >= end : arguments.count() == end),
                "Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP");
        long timeout = DEFAULT_TIMEOUT;
        for (int i = end; i < arguments.count(); i++) {
            if (arguments.word(i).equals("timeout")) {
                require(i + 1 < arguments.count(), "Missing timeout value");
                timeout = arguments.integer(i + 1, "timeout is not an integer or out of range");
                require(timeout >= 0, "timeout is negative");
            }
        }
        return new SetSlot(slot, action, isStable ? null : arguments.node(4), timeout);
    }

    /** {@return null, or the refusal} */
    @Nullable
    String run(SlotCommands commands, long now) {
        if (node == null) {
            return commands.setStable(slot, now);
        }
        return switch (action) {
            case "migrating" -> commands.setMigrating(slot, node, now);
            case "importing" -> commands.setImporting(slot, node, now);
            default -> commands.setOwner(slot, node, now);
        };
    }
}
