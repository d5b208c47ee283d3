package io.clusterwire.nodes.reply;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.SlotMigration;
import io.clusterwire.nodes.internal.Problems;
import io.clusterwire.nodes.internal.ReplyFields;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The status of atomic slot migrations: an array of maps, in RESP2 of flat arrays. The servers use different keys.
 *
 * <pre>
 * Valkey  name  operation: IMPORT / EXPORT   slot_ranges: "0-5 9-9"  source_node  target_node  state  message
 * Redis   id    operation: import / migrate  slots: "0-5 9-9"        source       dest         state  last_error
 * </pre>
 */
final class MigrationsReply {
    private MigrationsReply() {}

    static List<SlotMigration> read(RespValue reply, Problems problems) {
        ReplyFields fields = new ReplyFields(problems);
        return fields.elements(reply, "migration", value -> migration(value, fields));
    }

    private static @Nullable SlotMigration migration(RespValue value, ReplyFields fields) {
        Map<String, RespValue> members = fields.members(value, "migration");
        if (members == null) {
            return null;
        }
        String id = fields.text(either(members, "name", "id"), "id");
        String operation = fields.text(members.get("operation"), "operation");
        String state = fields.text(members.get("state"), "state");
        SlotSet slots = slots(either(members, "slot_ranges", "slots"), fields);
        if (id == null || operation == null || state == null || slots == null) {
            fields.reportMissing("at least name or id, operation, slots and state");
            return null;
        }
        if (!List.of("import", "export", "migrate").contains(operation.toLowerCase(Locale.ROOT))) {
            fields.report(
                    Problem.BAD_REPLY,
                    "operation",
                    members.getOrDefault("operation", value),
                    "import, export or migrate");
            return null;
        }
        return new SlotMigration(
                id,
                operation.equalsIgnoreCase("import"),
                slots,
                node(either(members, "source_node", "source"), fields),
                node(either(members, "target_node", "dest"), fields),
                state,
                Objects.requireNonNullElse(fields.textOrNull(either(members, "message", "last_error"), "message"), ""),
                scalars(members));
    }

    private static @Nullable RespValue either(Map<String, RespValue> members, String valkey, String redis) {
        return members.get(members.containsKey(valkey) ? valkey : redis);
    }

    private static @Nullable SlotSet slots(@Nullable RespValue value, ReplyFields fields) {
        String text = fields.text(value, "slots");
        if (value == null || text == null) {
            return null;
        }
        try {
            return SlotSet.parse(text);
        } catch (IllegalArgumentException e) {
            fields.report(Problem.BAD_SLOT, "slots", value, "ranges such as 0-5 9-9");
            return null;
        }
    }

    /** An id that the server does not know yet is empty, or consists of NULs. */
    private static @Nullable NodeId node(@Nullable RespValue value, ReplyFields fields) {
        String text = fields.textOrNull(value, "node");
        return text == null || text.trim().isEmpty() ? null : fields.id(value);
    }

    private static Map<String, String> scalars(Map<String, RespValue> members) {
        Map<String, String> scalars = new LinkedHashMap<>();
        members.forEach((name, value) -> {
            if (value.type() == RespType.INTEGER) {
                scalars.put(name, Long.toString(value.longValue()));
            } else if (value.bare() instanceof RespText text) {
                scalars.put(name, text.text());
            }
        });
        return scalars;
    }
}
