package io.clusterwire.nodes.internal.dump.parse;

import static io.clusterwire.nodes.internal.Ports.MAX_PORT;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterNode.OpenSlot;
import io.clusterwire.nodes.ClusterNodeBuilder;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.internal.Problems;
import io.clusterwire.nodes.internal.ReplyFields;
import io.clusterwire.nodes.internal.dump.syntax.Addresses;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads nodes that are objects with named members: the {@code nodes.json} of {@code redis-cli --cluster backup}, and CLUSTER NODES as redis-py returns
 * it.
 *
 * <pre>
 * [ { "name": id, "host": text, "port": number, "replicate": id or null, "slots": [ [first,last], [slot], … ], "flags": "master,fail",
 *     "current_epoch": number, "migrating": { "slot": id, … }, "importing": { "slot": id, … }, … }, … ]
 *
 * { "host:port@bus-port": { "node_id": id, "flags": "master", "master_id": id or "-", "epoch": number, "slots": [ [first,last], … ], … }, … }
 * </pre>
 */
final class NodeObjects {
    private static final String FORM = "objects";

    private final ReplyFields fields;

    private NodeObjects(Problems problems) {
        fields = new ReplyFields(problems);
    }

    /** Whether a value is a list or map of nodes. */
    static boolean isList(RespValue value) {
        if (!(value instanceof RespAggregate all) || all.children().isEmpty()) {
            return false;
        }
        RespValue first = all.children().get(all.isPairs() ? 1 : 0);
        return member(first, "flags") != null && (member(first, "name") != null || member(first, "node_id") != null);
    }

    static Dump read(RespValue list, Problems problems) {
        NodeObjects objects = new NodeObjects(problems);
        List<ClusterNode> nodes = new ArrayList<>();
        RespAggregate all = (RespAggregate) list;
        int step = all.isPairs() ? 2 : 1;
        for (int i = 0; i + step <= all.children().size(); i += step) {
            objects.fields.at("node", i / step + 1, 0);
            RespValue address = all.isPairs() ? all.children().get(i) : null;
            ClusterNode node = objects.node(address, all.children().get(i + step - 1));
            if (node != null) {
                nodes.add(node);
            }
        }
        return ReadableDump.of(new Dump.Nodes(ClusterView.of(TopologyFormat.NODES, nodes)), FORM, problems);
    }

    /** The member with the first of these names that the object has; null if it has none. */
    private static @Nullable RespValue member(RespValue object, String... names) {
        if (object instanceof RespAggregate all && all.isPairs()) {
            return Stream.of(names)
                    .map(all::find)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(null);
        }
        return null;
    }

    private @Nullable ClusterNode node(@Nullable RespValue address, RespValue object) {
        NodeId id = fields.id(member(object, "name", "node_id"));
        if (id == null) {
            fields.reportMissing("name or node_id");
            return null;
        }
        ClusterNodeBuilder node = ClusterNode.builder(id);
        if (address == null) {
            node.host(text(member(object, "host"), "host")).port((int) number(object, MAX_PORT, "port"));
        } else {
            address(text(address, "address"), node);
        }
        node.configEpoch(number(object, Long.MAX_VALUE, "current_epoch", "epoch"));
        node.flags(List.of(text(member(object, "flags"), "flags").split(",")).stream()
                .filter(flag -> !flag.isEmpty())
                .toList());
        RespValue primary = member(object, "replicate", "master_id");
        if (primary != null && !primary.isNull() && !(primary instanceof RespText text && text.isText("-"))) {
            node.primaryId(fields.id(primary));
        }
        slots(member(object, "slots"), node);
        return node.migrating(open(member(object, "migrating")))
                .importing(open(member(object, "importing")))
                .build();
    }

    private static void address(String text, ClusterNodeBuilder node) {
        int bus = text.indexOf('@');
        Endpoint endpoint = Addresses.parse(bus < 0 ? text : text.substring(0, bus));
        if (endpoint != null) {
            node.host(endpoint.host()).port(endpoint.port());
        }
    }

    /** A text that can be a word of CLUSTER NODES; empty if it is missing. */
    private String text(@Nullable RespValue value, String name) {
        String text = fields.textOrNull(value, name);
        String word = text == null ? "" : text.replaceAll("[\\x00-\\x20\\x7f]", "_");
        return name.equals("flags") ? word : word.replace(',', '_');
    }

    private long number(RespValue object, long max, String... names) {
        return Math.max(0, fields.number(member(object, names), names[0], max));
    }

    private void slots(@Nullable RespValue value, ClusterNodeBuilder node) {
        List<RespValue> ranges = value == null ? null : fields.list(value, "slots");
        if (ranges == null) {
            return;
        }
        for (RespValue each : ranges) {
            List<RespValue> bounds = fields.list(each, "slots");
            SlotRange range = bounds == null || bounds.isEmpty() ? null : fields.slots(bounds.get(0), bounds.getLast());
            if (range != null) {
                node.addSlots(range.first(), range.last());
            }
        }
    }

    private List<OpenSlot> open(@Nullable RespValue value) {
        List<OpenSlot> open = new ArrayList<>();
        List<RespValue> pairs = value == null ? null : fields.pairs(value, "open slots");
        if (pairs != null) {
            for (int i = 0; i < pairs.size(); i += 2) {
                String key = fields.text(pairs.get(i), "open slot");
                RespValue slot = RespText.bulk(key == null ? "" : key);
                SlotRange range = fields.slots(slot, slot);
                NodeId peer = fields.id(pairs.get(i + 1));
                if (range != null && peer != null) {
                    open.add(new OpenSlot(range, peer));
                }
            }
        }
        return open;
    }
}
