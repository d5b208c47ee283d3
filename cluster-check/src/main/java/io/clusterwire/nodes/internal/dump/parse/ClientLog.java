package io.clusterwire.nodes.internal.dump.parse;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterNodeBuilder;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.SlotEntry;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.internal.dump.lines.LineKind;
import io.clusterwire.nodes.internal.dump.notation.TextBlock;
import io.clusterwire.nodes.internal.dump.syntax.Addresses;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the topology that client libraries print into logs and exceptions.
 *
 * <pre>
 * RedisClusterNode[Snapshot] [uri=…host='H', port=P…, nodeId='ID', connected=true, slaveOf='ID', …, configEpoch=N, flags=[MASTER], slot count=N]
 * cluster slots result [0]: slots 0~5460 served by H:P,H:P
 * [{Start:0 End:5460 Nodes:[{ID:ID Addr:H:P NetworkingMetadata:map[]} …]} …]      ; Go, with or without names
 * </pre>
 */
final class ClientLog {
    private static final Pattern NODE =
            Pattern.compile("RedisClusterNode\\w* ?\\[uri=(.{0,300}?), ?nodeId='([^']{1,64})'(.{0,600}?)"
                    + "(?:slot count=([0-9]{1,5})|(?=RedisClusterNode|$))");
    private static final Pattern URI =
            Pattern.compile("host='([^']*)', port=([0-9]{1,5})|//(?:[^@\\]]*+@)?+([^\\s/?]*):([0-9]{1,5})");
    private static final Pattern PRIMARY = Pattern.compile("slaveOf='([0-9a-zA-Z]{2,64})'");
    private static final Pattern EPOCH = Pattern.compile("configEpoch=([0-9]{1,18})");
    private static final Pattern FLAGS = Pattern.compile("flags=\\[([A-Z_, ]*)\\]");
    private static final Pattern RANGE =
            Pattern.compile("slots ([0-9]{1,5})~([0-9]{1,5}) served by |" + LineKind.GO_RANGE);
    private static final Pattern GO_END = Pattern.compile("^[\\]}]|\\}\\]?\\}");
    private static final Pattern SERVED_BY = Pattern.compile(
            "(?:([0-9a-z]{40})\"?,? )?(?:Addr:\"?|(?<![^\\s,'\"\\[\\]{}]))([^\\s,'\"\\[\\]{}]{1,255}:[0-9]{1,5})(?![\\w.])");
    private static final int LAST_SLOT = 16383;

    private ClientLog() {}

    /** The nodes of a log; null if it has none. */
    static @Nullable ClusterView nodes(TextBlock block, Map<NodeId, Dump.Counts> counts) {
        Map<NodeId, ClusterNode> nodes = new LinkedHashMap<>();
        Matcher node = NODE.matcher(new String(block.bytes(), ISO_8859_1).replace("\n", ""));
        while (node.find()) {
            NodeId id = NodeId.of(TextBlock.bytes(node.group(2)));
            nodes.put(id, node(id, node.group(1), node.group(3)));
            if (node.group(4) != null) {
                counts.put(id, new Dump.Counts(-1, Integer.parseInt(node.group(4)), -1));
            }
        }
        return nodes.isEmpty() ? null : ClusterView.of(TopologyFormat.CLIENT, List.copyOf(nodes.values()));
    }

    private static ClusterNode node(NodeId id, String uri, String members) {
        ClusterNodeBuilder node = ClusterNode.builder(id);
        Matcher address = URI.matcher(uri);
        if (address.find()) {
            Endpoint endpoint = Addresses.parse(
                    address.group(1) != null
                            ? address.group(1) + ":" + address.group(2)
                            : address.group(3) + ":" + address.group(4));
            node.host(endpoint == null ? null : endpoint.host()).port(endpoint == null ? 0 : endpoint.port());
        }
        Matcher primary = PRIMARY.matcher(members);
        if (primary.find() && !primary.group(1).equals("null")) {
            node.primaryId(NodeId.of(TextBlock.bytes(primary.group(1))));
        }
        Matcher epoch = EPOCH.matcher(members);
        if (epoch.find()) {
            node.configEpoch(Long.parseLong(epoch.group(1)));
        }
        Matcher flags = FLAGS.matcher(members);
        if (flags.find()) {
            node.flags(flags(flags.group(1)));
        }
        return node.build();
    }

    /** The servers' words for the constants of the library. */
    private static List<String> flags(String constants) {
        List<String> flags = new ArrayList<>();
        for (String constant : constants.split("[, ]+", -1)) {
            switch (constant) {
                case "", "NOFLAGS" -> {
                    // No flag.
                }
                case "UPSTREAM" -> flags.add(ClusterNode.MASTER);
                case "REPLICA" -> flags.add(ClusterNode.SLAVE);
                case "EVENTUAL_FAIL" -> flags.add(ClusterNode.SUSPECTED);
                default -> flags.add(constant.toLowerCase(Locale.ROOT));
            }
        }
        return flags;
    }

    /** The slot ranges of a log, as entries of CLUSTER SLOTS. */
    static List<SlotEntry> slots(TextBlock block) {
        List<SlotEntry> entries = new ArrayList<>();
        String text = new String(block.bytes(), ISO_8859_1);
        Matcher range = RANGE.matcher(text);
        boolean found = range.find();
        while (found) {
            boolean go = range.group(1) == null;
            int group = go ? 3 : 1;
            int first = Integer.parseInt(range.group(group));
            int last = Integer.parseInt(range.group(group + 1));
            int from = range.end();
            found = range.find();
            String rest = text.substring(from, found ? range.start() : text.length());
            List<SlotEntry.Node> nodes = servedBy(go ? GO_END.split(rest, 2)[0] : rest);
            if (first <= last && last <= LAST_SLOT && !nodes.isEmpty()) {
                entries.add(new SlotEntry(new SlotRange(first, last), nodes));
            }
        }
        return entries;
    }

    private static List<SlotEntry.Node> servedBy(String text) {
        List<SlotEntry.Node> nodes = new ArrayList<>();
        Matcher node = SERVED_BY.matcher(text);
        while (node.find()) {
            Endpoint endpoint = Addresses.parse(node.group(2));
            NodeId id = node.group(1) == null ? null : NodeId.of(TextBlock.bytes(node.group(1)));
            if (endpoint != null) {
                nodes.add(new SlotEntry.Node(endpoint, id, Map.of()));
            }
        }
        return nodes;
    }
}
