package io.clusterwire.nodes.check.guards;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.reply.ReplyWriter;
import io.clusterwire.nodes.reply.ReplyWriter.PreferredEndpoint;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.resp.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What a node knows of its cluster, printed in any format. Node 1 is at 10.0.0.1:7001. Each change returns a copy.
 */
final class Listing {
    static final Listing EMPTY = new Listing(Map.of());
    static final Listing HEALTHY = EMPTY.primary(1, "0-99")
            .primary(2, "100-199")
            .primary(3, "200-16383")
            .replica(4, 1)
            .replica(5, 2)
            .replica(6, 3);

    private static final ServerVersion VERSION = ServerVersion.valkey(8, 0, 0);

    // Columns of CLUSTER NODES.
    private static final int ADDRESS = 1;
    private static final int FLAGS = 2;
    private static final int PONG = 5;
    private static final int EPOCH = 6;
    private static final int LINK = 7;
    private static final int SLOTS = 8;

    private final Map<Integer, List<String>> lines;

    private Listing(Map<Integer, List<String>> lines) {
        this.lines = lines;
    }

    static String id(int node) {
        return "d%03d".formatted(node).repeat(10);
    }

    static String address(int node) {
        return "10.0.0." + node + ":" + (7000 + node);
    }

    /** CLUSTER NODES of a node that is new or has lost its nodes.conf. It claims the slots of its keys. */
    static String alone(int node, String slots) {
        return EMPTY.primary(node, slots).epoch(node, 0).at(node);
    }

    Listing primary(int node, String slots) {
        return add(node, "master", "-", slots);
    }

    Listing replica(int node, int primary) {
        return add(node, "slave", id(primary), "");
    }

    /** Adds a replica whose primary has been forgotten. */
    Listing orphan(int node) {
        return add(node, "slave", "-", "");
    }

    Listing without(Integer... nodes) {
        Map<Integer, List<String>> copy = new TreeMap<>(lines);
        copy.keySet().removeAll(List.of(nodes));
        return new Listing(copy);
    }

    Listing flag(int node, String flag) {
        return edit(node, FLAGS, flags -> flags + "," + flag);
    }

    Listing failed(int node) {
        return flag(node, "fail");
    }

    Listing suspected(int node) {
        return flag(node, "fail?");
    }

    Listing noAddress(int node) {
        return flag(node, "noaddr").edit(node, ADDRESS, old -> ":0@0");
    }

    Listing disconnected(int node) {
        return edit(node, LINK, old -> "disconnected");
    }

    Listing host(int node, String host) {
        return edit(node, ADDRESS, old -> host + old.substring(old.indexOf(':')));
    }

    Listing atAddressOf(int node, int other) {
        return edit(node, ADDRESS, old -> address(other) + "@" + (17000 + other));
    }

    Listing epoch(int node, long epoch) {
        return edit(node, EPOCH, old -> String.valueOf(epoch));
    }

    Listing lastPong(int node, long millis) {
        return edit(node, PONG, old -> String.valueOf(millis));
    }

    Listing migrating(int node, int slot, int target) {
        return edit(node, SLOTS, old -> (old + " [" + slot + "->-" + id(target) + "]").strip());
    }

    Listing importing(int node, int slot, int source) {
        return edit(node, SLOTS, old -> (old + " [" + slot + "-<-" + id(source) + "]").strip());
    }

    /** CLUSTER NODES of a node, after its prompt. */
    String at(int node) {
        return address(node) + "> CLUSTER NODES\n" + ownLines(node);
    }

    /** The nodes.conf of a node. */
    String savedBy(int node) {
        return ownLines(node) + "vars currentEpoch 99 lastVoteEpoch 0\n";
    }

    /** The lines without the flag {@code myself}, which shows that some line is missing. */
    String excerpt() {
        return lines.values().stream()
                .map(line -> String.join(" ", line).strip() + "\n")
                .collect(Collectors.joining());
    }

    /** The nodes, as a program passes them to the check. */
    ClusterView view(TopologyFormat format) {
        return ClusterView.of(format, NodesTextReader.NODES.parse(excerpt()).nodes());
    }

    /** The entries of {@code --cluster check}, without the lines of its verdict. */
    String checked() {
        StringBuilder text = new StringBuilder(">>> Performing Cluster Check (using node " + address(1) + ")\n");
        for (ClusterNode node : view(TopologyFormat.NODES).nodes()) {
            String name = node.id() + " " + node.host() + ":" + node.port();
            text.append(
                    node.role() == NodeRole.PRIMARY
                            ? "M: %s\n   slots:[%s] (%d slots) master\n".formatted(name, node.slots(), node.slotCount())
                            : "S: %s\n   slots: (0 slots) slave\n   replicates %s\n".formatted(name, node.primaryId()));
        }
        return text.toString();
    }

    /** CLUSTER SLOTS in RESP. */
    String slots() {
        ByteBuf out = Unpooled.buffer();
        ReplyWriter.writeSlots(synced(), VERSION, PreferredEndpoint.IP, new RespWriter().wrap(out));
        return out.toString(UTF_8);
    }

    /** CLUSTER SHARDS in RESP. */
    String shards() {
        ByteBuf out = Unpooled.buffer();
        ReplyWriter.writeShards(synced(), VERSION, PreferredEndpoint.IP, new RespWriter().wrap(out));
        return out.toString(UTF_8);
    }

    /** CLUSTER SHARDS as redis-cli prints it into a pipe: one value in each line, and no mark at its end. */
    String rawShards() {
        return raw(shards());
    }

    private static String raw(String resp) {
        return resp.replace("\r", "").replace("*0\n", "\n").replaceAll("(?m)^([*$]\\d+\n|:)", "");
    }

    /** Servers hide a replica whose offset is 0, or call it loading. */
    private ClusterView synced() {
        ClusterView view = view(TopologyFormat.NODES);
        return view.withNodes(view.nodes().stream()
                .map(node -> node.toBuilder().replicationOffset(70).build())
                .toList());
    }

    private String ownLines(int node) {
        return edit(node, FLAGS, flags -> "myself," + flags).excerpt();
    }

    private Listing add(int node, String role, String primary, String slots) {
        String address = address(node) + "@" + (17000 + node);
        return with(
                node, List.of(id(node), address, role, primary, "0", "0", String.valueOf(node), "connected", slots));
    }

    private Listing edit(int node, int column, UnaryOperator<String> change) {
        List<String> line = new ArrayList<>(lines.get(node));
        line.set(column, change.apply(line.get(column)));
        return with(node, line);
    }

    private Listing with(int node, List<String> line) {
        Map<Integer, List<String>> copy = new TreeMap<>(lines);
        copy.put(node, line);
        return new Listing(copy);
    }
}
