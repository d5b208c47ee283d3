package io.clusterwire.nodes.internal.dump.notation;

import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Converts what redis-py returns for two commands to the reply.
 *
 * <pre>
 * CLUSTER SLOTS     {(0, 5460): {'primary': ('127.0.0.1', 7000), 'replicas': [('127.0.0.1', 7003)]}}
 * CLUSTER SHARDS    [{'slots': [(0, 5460)], 'nodes': [{b'id': b'07c37df…', b'port': 7000}]}]
 * </pre>
 */
final class SlotObjects {
    private SlotObjects() {}

    /** The reply; the value itself if it is something else. */
    static RespValue toReply(RespValue value) {
        if (!(value instanceof RespAggregate all)
                || all.children().isEmpty()
                || !(all.children().get(0) instanceof RespAggregate first)) {
            return value;
        }
        if (all.isPairs()) {
            return slots(all);
        }
        return first.isPairs() ? array(all.children().stream().map(SlotObjects::shard)) : value;
    }

    private static RespValue slots(RespAggregate all) {
        List<RespValue> entries = new ArrayList<>();
        for (int i = 0; i < all.children().size(); i += 2) {
            if (all.children().get(i) instanceof RespAggregate slots
                    && all.children().get(i + 1) instanceof RespAggregate nodes) {
                List<RespValue> entry = new ArrayList<>(slots.children());
                for (int j = 0; j + 1 < nodes.children().size(); j += 2) {
                    boolean primary = nodes.children().get(j) instanceof RespText name
                            && (name.isText("primary") || name.isText("master"));
                    RespValue node = nodes.children().get(j + 1);
                    if (primary) {
                        entry.add(Math.min(2, entry.size()), node);
                    } else if (node instanceof RespAggregate replicas) {
                        entry.addAll(replicas.children());
                    }
                }
                entries.add(array(entry.stream()));
            }
        }
        return array(entries.stream());
    }

    /** A shard with all bounds in one list; other objects, such as nodes, as they are. */
    private static RespValue shard(RespValue value) {
        if (!(value instanceof RespAggregate shard)
                || !shard.isPairs()
                || shard.find("nodes") == null
                || !(shard.find("slots") instanceof RespAggregate slots)) {
            return value;
        }
        RespValue bounds = array(slots.children().stream()
                .flatMap(each -> each instanceof RespAggregate pair ? pair.children().stream() : Stream.of(each)));
        return RespAggregate.of(
                shard.type(),
                false,
                shard.children().stream()
                        .map(child -> child.equals(slots) ? bounds : child)
                        .toList());
    }

    private static RespValue array(Stream<RespValue> elements) {
        return RespAggregate.of(RespType.ARRAY, false, elements.toList());
    }
}
