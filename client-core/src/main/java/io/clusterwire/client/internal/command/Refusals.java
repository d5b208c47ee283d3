package io.clusterwire.client.internal.command;

import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.CommandRouting;
import io.clusterwire.client.CommandRouting.Target;
import io.clusterwire.resp.command.CommandInfo;
import org.jspecify.annotations.Nullable;

/** Finds commands that must not be sent: servers would refuse them, or replies would no longer match. */
public final class Refusals {
    private Refusals() {}

    /**
     * {@return why a command is not sent; null if it may be}
     *
     * @param slot the slot that the host has named, or that of the session; {@link CommandRouting#NO_SLOT} for none
     * @param isPlaceGiven whether the host has named the slot or the node
     * @param inSession whether the command has a connection of its own
     */
    public static @Nullable ClientException of(
            CommandRouting routing, Target target, int slot, boolean isPlaceGiven, boolean inSession) {
        String advice = adviceOnUse(routing, inSession);
        if (advice == null && !isPlaceGiven) {
            advice = adviceOnPlace(target);
        }
        if (advice != null) {
            CommandInfo info = routing.command().info();
            String name = info == null ? "unknown command" : info.name();
            return new ClientException(Reason.UNSUPPORTED, false, name + ": " + advice);
        }
        boolean needsSeveral = target == Target.SLOTS && isPlaceGiven;
        boolean isOther = slot != CommandRouting.NO_SLOT && target == Target.SLOT && routing.slot() != slot;
        return target == Target.CROSS_SLOT || needsSeveral || isOther ? crossSlot() : null;
    }

    /** {@return why a transaction is not sent; null if it may be} */
    public static @Nullable ClientException of(Transaction transaction, int slot, boolean isPlaceGiven) {
        if (transaction.needsAllNodes() && !isPlaceGiven) {
            return new ClientException(
                    Reason.UNSUPPORTED,
                    false,
                    "transaction: a command in it is for all nodes; name one with CallOptions");
        }
        if (transaction.isUnsupported()) {
            return new ClientException(
                    Reason.UNSUPPORTED, false, "transaction: a command in it would change how the server replies");
        }
        boolean isOther = slot != CommandRouting.NO_SLOT
                && transaction.slot() != CommandRouting.NO_SLOT
                && transaction.slot() != slot;
        return transaction.isCrossSlot() || isOther ? crossSlot() : null;
    }

    private static ClientException crossSlot() {
        return new ClientException(Reason.CROSS_SLOT, false, "the keys are in different slots");
    }

    private static @Nullable String adviceOnUse(CommandRouting routing, boolean inSession) {
        return switch (routing.use()) {
            case SHARED -> null;
            case BLOCKING ->
                !inSession && isWait(routing) ? "refers to the writes of its connection; use a session" : null;
            case SESSION -> "changes the connection, which other commands share; see ClientOptions";
            case SUBSCRIPTION ->
                inSession || routing.command().argumentCount() == 1 ? "name the channels, without a session" : null;
            case TRANSACTION -> {
                boolean watches = routing.command().isWord(0, "watch")
                        || routing.command().isWord(0, "unwatch");
                yield !watches ? "submit all commands from MULTI to EXEC at once" : !inSession ? "use a session" : null;
            }
        };
    }

    private static boolean isWait(CommandRouting routing) {
        return routing.command().isWord(0, "wait") || routing.command().isWord(0, "waitaof");
    }

    private static @Nullable String adviceOnPlace(Target target) {
        return switch (target) {
            case UNKNOWN -> "the client does not know its keys; name the slot with CallOptions";
            case NAMED_NODE -> "the reply depends on the node; name it with CallOptions";
            default -> null;
        };
    }
}
