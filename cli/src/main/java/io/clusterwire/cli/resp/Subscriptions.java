package io.clusterwire.cli.resp;

import io.clusterwire.resp.Push;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Tells the pushes of one connection from its replies. */
final class Subscriptions {
    private static final Pattern MONITOR_LINE = Pattern.compile("[0-9]{1,12}\\.[0-9]{6} \\[");
    private static final Set<String> SUBSCRIBER_COMMANDS = Set.of("ping", "quit", "reset");

    private boolean subscribed;
    /** Confirmations that the last command for several channels still gets. */
    private int confirmations;
    /** The last command if it unsubscribes from everything: its confirmations follow while their count falls. Otherwise empty. */
    private String leaving = "";

    private long count;

    /** Whether a value can be a push, whatever command waits. */
    static boolean mayBePush(RespValue value) {
        return Push.ofSubscriber(value) != null || isMonitorLine(value);
    }

    /** Whether the next value from the server is a push; {@code command} is the first that waits for a reply. */
    boolean isPush(RespValue value, @Nullable Message command) {
        Push push = pushOf(value, command);
        return push != null ? !confirms(push, command) : isMonitorLine(value);
    }

    /** Under RESP2 a push is an array, which is also what a list with the element "message" looks like. */
    private @Nullable Push pushOf(RespValue value, @Nullable Message command) {
        boolean subscriber = subscribed
                || confirmations > 0
                || command == null
                || command.word(0).endsWith("subscribe")
                || SUBSCRIBER_COMMANDS.contains(command.word(0));
        return subscriber ? Push.ofSubscriber(value) : Push.of(value);
    }

    /** The first confirmation of a command that subscribes or unsubscribes counts as its reply. */
    private boolean confirms(Push push, @Nullable Message command) {
        if (!push.isSubscription() || push.size() != 2) {
            return false;
        }
        subscribed = push.value().type() == RespType.ARRAY && !push.get(1).equals(RespScalar.of(0L));
        long before = count;
        count = push.get(1).type() == RespType.INTEGER ? ((RespScalar) push.get(1)).longValue() : 0;
        leaving = leaving.equals(push.kind()) && count < before ? leaving : "";
        if (confirmations > 0 || !leaving.isEmpty()) {
            confirmations = Math.max(0, confirmations - 1);
            return false;
        }
        if (command == null
                || !command.word(0).equals(push.kind())
                || (command.words().size() > 1 && !command.words().get(1).equals(push.get(0)))) {
            return false;
        }
        confirmations = Math.max(0, command.words().size() - 2);
        leaving = command.words().size() == 1 ? push.kind() : "";
        return true;
    }

    private static boolean isMonitorLine(RespValue value) {
        return value.type() == RespType.SIMPLE_STRING
                && MONITOR_LINE.matcher(value.text()).lookingAt();
    }

    /** Notes the reply to a command. A transaction can subscribe too: the confirmations that do not fit into its reply follow it. */
    void answered(Message command, RespValue reply) {
        subscribed &= !command.word(0).equals("reset");
        if (reply.type() == RespType.SIMPLE_STRING) {
            unconfirmed(command);
        }
    }

    /** Notes a command that has no confirmation as its reply. If it subscribes, its confirmations come as pushes, even with replies turned off. */
    void unconfirmed(Message command) {
        subscribed |= command.word(0).endsWith("subscribe");
    }

    /** Whether a value is a push that says nothing about the waiting commands. */
    boolean isUnsolicited(RespValue value) {
        Push push = subscribed ? Push.ofSubscriber(value) : Push.of(value);
        return push != null ? !push.isSubscription() || confirmations > 0 : isMonitorLine(value);
    }

    /** Whether the connection is in the subscriber mode of RESP2, in which servers refuse other commands. */
    boolean isSubscribed() {
        return subscribed;
    }

    /** Notes that replies are missing. */
    void lost() {
        confirmations = 0;
    }
}
