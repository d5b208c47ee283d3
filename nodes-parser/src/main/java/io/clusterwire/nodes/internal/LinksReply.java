package io.clusterwire.nodes.internal;

import io.clusterwire.nodes.ClusterLink;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The reply of CLUSTER LINKS (7.0): an array of maps, in RESP2 flat arrays, with the keys {@code direction}, {@code node}, {@code
 * create-time}, {@code events}, {@code send-buffer-allocated}, {@code send-buffer-used}.
 */
public final class LinksReply {
    private LinksReply() {}

    public static List<ClusterLink> read(RespValue reply, Problems problems) {
        ReplyFields fields = new ReplyFields(problems);
        return fields.elements(reply, "link", value -> link(value, fields));
    }

    private static @Nullable ClusterLink link(RespValue value, ReplyFields fields) {
        Map<String, RespValue> members = fields.members(value, "link");
        if (members == null) {
            return null;
        }
        String direction = fields.text(members.get("direction"), "direction");
        NodeId node = fields.id(members.get("node"));
        long created = number(members, "create-time", fields);
        String events = Objects.requireNonNullElse(fields.text(members.get("events"), "events"), "");
        long allocated = number(members, "send-buffer-allocated", fields);
        long used = number(members, "send-buffer-used", fields);
        if (direction == null || node == null || created < 0 || allocated < 0 || used < 0) {
            fields.reportMissing("at least direction and node, and numbers that can be used");
            return null;
        }
        return new ClusterLink(direction, node, created, events, allocated, used);
    }

    private static long number(Map<String, RespValue> members, String key, ReplyFields fields) {
        return fields.number(members.get(key), key, Long.MAX_VALUE);
    }
}
