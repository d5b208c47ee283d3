package io.clusterwire.nodes.internal;

import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.SlotEntry;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotRange;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The reply of CLUSTER SLOTS.
 *
 * <pre>
 * reply    = *[ entry … ]
 * entry    = *[ first, last, primary, replica … ]
 * node     = *[ endpoint, port ]                         ; 3.0
 *          / *[ endpoint, port, id ]                     ; 3.2 to 6.2
 *          / *[ endpoint, port, id, metadata … ]         ; 7.0 and later
 * endpoint = string / null                               ; null or empty: the queried host; "?": unknown
 * metadata = map, or flat array of names and values       ; a later release may add values of any type
 *          / null / *[ string ]                          ; Infinispan
 * </pre>
 */
public final class SlotsReply {
    private static final Problems ANY_IDS = Problems.thrownExcept(Problem.BAD_NODE_ID);

    private final ReplyFields fields;

    private SlotsReply(Problems problems) {
        fields = new ReplyFields(problems);
    }

    public static List<SlotEntry> read(RespValue reply, Problems problems) {
        SlotsReply slots = new SlotsReply(problems);
        return slots.fields.elements(reply, "entry", slots::entry);
    }

    /** Creates a reader of single entries, with the checks of a strict reader except that node ids of any form are accepted. */
    public static SlotsReply ofEntries() {
        return new SlotsReply(ANY_IDS);
    }

    public SlotEntry readEntry(int number, RespValue value) {
        fields.at("entry", number, 0);
        return Objects.requireNonNull(entry(value));
    }

    private @Nullable SlotEntry entry(RespValue value) {
        List<RespValue> parts = fields.list(value, "entry");
        if (parts == null) {
            return null;
        }
        if (parts.size() < 3) {
            fields.reportMissing("first slot, last slot and primary, found " + parts.size() + " elements");
            return null;
        }
        SlotRange slots = fields.slots(parts.get(0), parts.get(1));
        if (slots == null) {
            return null;
        }
        SlotEntry.Node[] nodes = new SlotEntry.Node[parts.size() - 2];
        int count = 0;
        for (int i = 2; i < parts.size(); i++) {
            fields.atNode(i - 1);
            SlotEntry.Node node = node(parts.get(i));
            if (node != null) {
                nodes[count++] = node;
            } else if (i == 2) {
                return null; // An entry without its primary is of no use.
            }
        }
        return new SlotEntry(slots, List.of(count == nodes.length ? nodes : Arrays.copyOf(nodes, count)));
    }

    private SlotEntry.@Nullable Node node(RespValue value) {
        List<RespValue> parts = fields.list(value, "node");
        if (parts == null) {
            return null;
        }
        if (parts.size() < 2) {
            fields.reportMissing("endpoint and port, found " + parts.size() + " elements");
            return null;
        }
        String host = fields.textOrNull(parts.get(0), "endpoint");
        int port = fields.port(parts.get(1), "port");
        NodeId id = parts.size() > 2 ? fields.id(parts.get(2)) : null;
        if (host == null || port < 0 || (parts.size() > 2 && id == null)) {
            return null;
        }
        Map<String, String> metadata = parts.size() > 3 ? metadata(parts.get(3)) : Map.of();
        Endpoint endpoint = Endpoint.of(host, port);
        if (!metadata.isEmpty()) {
            endpoint = endpoint.withNames(metadata.get("ip"), metadata.get("hostname"));
        }
        return new SlotEntry.Node(endpoint, id, metadata);
    }

    private Map<String, String> metadata(RespValue value) {
        if (value.isNull() || isOnlyHost(value)) {
            return Map.of();
        }
        List<RespValue> pairs = fields.pairs(value, "metadata");
        if (pairs == null || pairs.isEmpty()) {
            return Map.of();
        }
        Map<String, String> metadata = new LinkedHashMap<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            String name = fields.text(pairs.get(i), "metadata");
            boolean isAddress = "ip".equals(name) || "hostname".equals(name);
            String text = isAddress ? fields.textOrNull(pairs.get(i + 1), "metadata") : anyText(pairs.get(i + 1));
            if (name != null && text != null) {
                metadata.put(name, text);
            }
        }
        return metadata;
    }

    /** Whether metadata is one string, which is not a known name that lacks its value. */
    private static boolean isOnlyHost(RespValue value) {
        return value.bare() instanceof RespAggregate all
                && all.type() == RespType.ARRAY
                && all.children().size() == 1
                && all.child(0).bare() instanceof RespText text
                && !text.isError()
                && !text.isText("ip")
                && !text.isText("hostname");
    }

    /** A scalar as text, with a boolean as in RESP2; null for any other value, which only a lenient reader reports. */
    private @Nullable String anyText(RespValue value) {
        RespValue bare = value.bare();
        if (bare.isNull()) {
            return "";
        }
        return switch (bare.type()) {
            case SIMPLE_STRING, BULK_STRING, VERBATIM_STRING -> bare.text();
            case INTEGER, DOUBLE, BIG_NUMBER -> ReplyDecoder.STRING.decode(bare);
            case BOOLEAN -> String.valueOf(ReplyDecoder.LONG.decode(bare));
            default -> {
                fields.reportUnusual(Problem.UNKNOWN_AUX, "metadata", value, "a string");
                yield null;
            }
        };
    }
}
