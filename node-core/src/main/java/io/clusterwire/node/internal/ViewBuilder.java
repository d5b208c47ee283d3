package io.clusterwire.node.internal;

import io.clusterwire.bus.ExtensionType;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.internal.host.Clock;
import io.clusterwire.node.internal.state.Address;
import io.clusterwire.node.internal.state.Epochs;
import io.clusterwire.node.internal.state.KnownNode;
import io.clusterwire.node.internal.state.Link;
import io.clusterwire.node.internal.state.NodeTable;
import io.clusterwire.node.internal.state.OpenSlots;
import io.clusterwire.node.internal.state.ReplicationProgress;
import io.clusterwire.node.internal.state.ServingState;
import io.clusterwire.node.internal.state.Settings;
import io.clusterwire.node.internal.state.SlotOwners;
import io.clusterwire.node.internal.wire.FrameCounts;
import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.ClusterLink;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.TopologyFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Copies the state of a core into values, for nodes.conf and for replies. */
public final class ViewBuilder {
    static final String SHARD_ID = "shard-id";
    static final String TLS_PORT = "tls-port";
    static final String TCP_PORT = "tcp-port";
    /** By extension type: the name of the field in nodes.conf, null for none. */
    static final @Nullable String[] FIELDS = {
        null,
        "nodename",
        null,
        null,
        "client-ipv4",
        "client-ipv6",
        "client-tcp-port",
        "client-tls-port",
        "availability-zone",
        "replica-priority"
    };

    private final Settings settings;
    private final Clock clock;
    private final FrameCounts counts;
    private final NodeTable table;
    private final Epochs epochs;
    private final OpenSlots openSlots;
    private final SlotOwners owners;
    private final ReplicationProgress progress;
    private final ServingState serving;

    public ViewBuilder(
            Settings settings,
            Clock clock,
            FrameCounts counts,
            NodeTable table,
            Epochs epochs,
            OpenSlots openSlots,
            SlotOwners owners,
            ReplicationProgress progress,
            ServingState serving) {
        this.settings = settings;
        this.clock = clock;
        this.counts = counts;
        this.table = table;
        this.epochs = epochs;
        this.openSlots = openSlots;
        this.owners = owners;
        this.progress = progress;
        this.serving = serving;
    }

    /**
     * Copies the state.
     *
     * @param addresses returns the address to show for a node
     * @param tlsFirst whether the first port of these addresses is the TLS port
     */
    public ClusterView view(Function<KnownNode, Address> addresses, boolean tlsFirst) {
        List<ClusterNode> nodes = new ArrayList<>(table.size());
        for (int i = 0; i < table.end(); i++) {
            KnownNode member = table.at(i);
            if (member != null) {
                nodes.add(line(member, addresses.apply(member), tlsFirst));
            }
        }
        Map<String, String> vars = new LinkedHashMap<>();
        vars.put("currentEpoch", Long.toUnsignedString(epochs.current()));
        vars.put("lastVoteEpoch", Long.toUnsignedString(epochs.lastVote()));
        return ClusterView.of(TopologyFormat.NODES_CONF, nodes, vars);
    }

    private ClusterNode line(KnownNode member, Address address, boolean tlsFirst) {
        boolean isSelf = member == table.self();
        KnownNode owner = member.slotOwner();
        long offset = isSelf ? progress.offset() : member.replicationOffset();
        return ClusterNode.builder(member.id())
                .host(address.ip())
                .port(address.port())
                .busPort(address.busPort())
                .hostname(member.texts().get(ExtensionType.HOSTNAME))
                .aux(fields(member, address, tlsFirst))
                .flags(flags(member, isSelf))
                .primaryId(member.primary() == null ? null : member.primary().id())
                .pingSent(clock.toTimeOfDay(member.pingSent()))
                .pongReceived(clock.toTimeOfDay(member.pongReceived()))
                .configEpoch(owner.configEpoch())
                .linkState(isSelf || member.outbound() != null ? ClusterNode.CONNECTED : ClusterNode.DISCONNECTED)
                .replicationOffset(offset < 0 ? Long.MAX_VALUE : offset)
                .slots(member.slots())
                .migrating(isSelf ? openSlots.migrating() : List.of())
                .importing(isSelf ? openSlots.importing() : List.of())
                .build();
    }

    private static Map<String, String> fields(KnownNode member, Address address, boolean tlsFirst) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (int type = FIELDS.length - 1; type >= 0; type--) {
            String text = member.texts().get(type);
            if (FIELDS[type] != null && text != null) {
                fields.put(FIELDS[type], text);
            }
        }
        if (tlsFirst || address.otherPort() != 0) {
            fields.put(tlsFirst ? TCP_PORT : TLS_PORT, Integer.toString(address.otherPort()));
        }
        if (member.shard() != null) {
            fields.put(SHARD_ID, member.shard().toString());
        }
        return fields;
    }

    private static List<String> flags(KnownNode member, boolean isSelf) {
        List<String> flags = new ArrayList<>(3);
        add(flags, isSelf, ClusterNode.MYSELF);
        add(flags, member.is(NodeFlags.MASTER), ClusterNode.MASTER);
        add(flags, member.is(NodeFlags.SLAVE), ClusterNode.SLAVE);
        add(flags, member.is(NodeFlags.PFAIL), ClusterNode.SUSPECTED);
        add(flags, member.is(NodeFlags.FAIL), ClusterNode.FAIL);
        add(flags, member.is(NodeFlags.HANDSHAKE), ClusterNode.HANDSHAKE);
        add(flags, member.is(NodeFlags.NOADDR), ClusterNode.NOADDR);
        add(flags, member.is(NodeFlags.NOFAILOVER), ClusterNode.NOFAILOVER);
        return flags;
    }

    private static void add(List<String> flags, boolean isSet, String flag) {
        if (isSet) {
            flags.add(flag);
        }
    }

    public ClusterInfo info() {
        int failed = 0;
        int suspected = 0;
        for (int i = 0; i < table.end(); i++) {
            KnownNode member = table.at(i);
            if (member != null) {
                failed += member.is(NodeFlags.FAIL) ? member.slots().size() : 0;
                suspected += member.is(NodeFlags.PFAIL) ? member.slots().size() : 0;
            }
        }
        int assigned = 16_384 - owners.unowned();
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("cluster_state", serving.isOk() ? "ok" : "fail");
        lines.put("cluster_slots_assigned", Integer.toString(assigned));
        lines.put("cluster_slots_ok", Integer.toString(assigned - failed - suspected));
        lines.put("cluster_slots_pfail", Integer.toString(suspected));
        lines.put("cluster_slots_fail", Integer.toString(failed));
        lines.put("cluster_known_nodes", Integer.toString(table.size()));
        lines.put("cluster_size", Integer.toString(serving.voters()));
        lines.put("cluster_current_epoch", Long.toUnsignedString(epochs.current()));
        lines.put(
                "cluster_my_epoch",
                Long.toUnsignedString(table.self().slotOwner().configEpoch()));
        counts.addTo(lines);
        if (settings.version.isAtLeast(7, 0, 0)) {
            lines.put("total_cluster_links_buffer_limit_exceeded", "0");
        }
        return new ClusterInfo(lines);
    }

    public List<ClusterLink> links() {
        List<ClusterLink> links = new ArrayList<>();
        for (int i = 0; i < table.end(); i++) {
            KnownNode member = table.at(i);
            if (member != null) {
                describe("to", member, member.outbound(), links);
                describe("from", member, member.inbound(), links);
            }
        }
        return links;
    }

    private void describe(String direction, KnownNode peer, @Nullable Link link, List<ClusterLink> links) {
        if (link != null) {
            links.add(new ClusterLink(
                    direction, peer.id(), clock.toTimeOfDay(link.created), link.isConnected() ? "r" : "w", 0, 0));
        }
    }
}
