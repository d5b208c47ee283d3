package io.clusterwire.node;

import io.clusterwire.bus.ExtensionType;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterNode.OpenSlot;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The state of a core as a value: written to nodes.conf, and read from it at the next start. */
final class Snapshot {
    private static final String SHARD_ID = "shard-id";
    private static final String TLS_PORT = "tls-port";
    private static final String TCP_PORT = "tcp-port";
    /** By extension type: the name of the field in nodes.conf, null for none. */
    private static final @Nullable String[] FIELDS = {
        null,
        "nodename",
        null,
        null,
        "client-ipv4",
        "client-ipv6",
        "client-tcp-port",
        "client-tls-port",
        "availability-zone"
    };

    private Snapshot() {}

    /**
     * Copies the state.
     *
     * @param addresses returns the address to show for a node
     * @param tlsFirst whether the first port of these addresses is the TLS port
     */
    static ClusterView of(Node node, Function<Member, Address> addresses, boolean tlsFirst) {
        List<ClusterNode> nodes = new ArrayList<>(node.members.size());
        for (int i = 0; i < node.members.end(); i++) {
            Member member = node.members.at(i);
            if (member != null) {
                nodes.add(line(node, member, addresses.apply(member), tlsFirst));
            }
        }
        Map<String, String> vars = new LinkedHashMap<>();
        vars.put("currentEpoch", Long.toUnsignedString(node.epochs.current));
        vars.put("lastVoteEpoch", Long.toUnsignedString(node.epochs.lastVote));
        return ClusterView.of(TopologyFormat.NODES_CONF, nodes, vars);
    }

    private static ClusterNode line(Node node, Member member, Address address, boolean tlsFirst) {
        boolean isSelf = member == node.self;
        Member owner = member.slotOwner();
        long offset = isSelf ? node.replicationOffset : member.replicationOffset;
        return ClusterNode.builder(member.id)
                .host(address.ip())
                .port(address.port())
                .busPort(address.busPort())
                .hostname(member.texts.get(ExtensionType.HOSTNAME))
                .aux(fields(member, address, tlsFirst))
                .flags(flags(member, isSelf))
                .primaryId(member.primary == null ? null : member.primary.id)
                .pingSent(member.pingSent)
                .pongReceived(member.pongReceived())
                .configEpoch(owner.configEpoch)
                .linkState(isSelf || member.outbound != null ? ClusterNode.CONNECTED : ClusterNode.DISCONNECTED)
                .replicationOffset(offset < 0 ? Long.MAX_VALUE : offset)
                .slots(member.slots)
                .migrating(isSelf ? open(node.slots.migrating) : List.of())
                .importing(isSelf ? open(node.slots.importing) : List.of())
                .build();
    }

    private static Map<String, String> fields(Member member, Address address, boolean tlsFirst) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (int type = FIELDS.length - 1; type >= 0; type--) {
            String text = member.texts.get(type);
            if (FIELDS[type] != null && text != null) {
                fields.put(FIELDS[type], text);
            }
        }
        if (tlsFirst || address.otherPort() != 0) {
            fields.put(tlsFirst ? TCP_PORT : TLS_PORT, Integer.toString(address.otherPort()));
        }
        if (member.shard != null) {
            fields.put(SHARD_ID, member.shard.toString());
        }
        return fields;
    }

    private static List<String> flags(Member member, boolean isSelf) {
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

    private static List<OpenSlot> open(Map<Integer, Member> slots) {
        List<OpenSlot> open = new ArrayList<>(slots.size());
        slots.forEach((slot, other) -> open.add(new OpenSlot(new SlotRange(slot, slot), other.id)));
        return open;
    }

    /**
     * Fills the table of a new core.
     *
     * @return the core's own entry
     * @throws IllegalArgumentException if no line or several have the flag {@code myself}
     */
    static Member load(Node node, ClusterView saved) {
        Member self = null;
        for (ClusterNode line : saved.nodes()) {
            if (!line.hasFlag(ClusterNode.HANDSHAKE)) {
                Member member = add(node, line);
                if (line.isMyself()) {
                    require(self == null, "several nodes with the flag myself");
                    self = member;
                }
            }
        }
        if (self == null) {
            throw new IllegalArgumentException("saved state: no node with the flag myself (expected: one)");
        }
        for (ClusterNode line : saved.nodes()) {
            Member member = node.members.find(line.id());
            Member primary = line.primaryId() == null ? null : node.members.find(line.primaryId());
            if (member != null && primary != null && primary != member) {
                node.roles.setPrimary(member, primary);
                member.shard = primary.shard;
            }
            if (member != null) {
                node.slots.assign(line.slots(), member);
            }
            if (member == self) {
                addOpen(node, line);
            }
        }
        node.epochs.current = greatestEpoch(node, saved.currentEpoch().orElse(0));
        node.epochs.lastVote = saved.lastVoteEpoch().orElse(0);
        return self;
    }

    private static Member add(Node node, ClusterNode line) {
        require(node.members.find(line.id()) == null, "two nodes with the id " + line.id());
        boolean isReplica = line.hasFlag(ClusterNode.SLAVE);
        boolean isLost = line.hasFlag(ClusterNode.NOADDR);
        boolean hasFailed = isLost || line.hasFlag(ClusterNode.FAIL);
        int flags = (isReplica ? NodeFlags.SLAVE : NodeFlags.MASTER)
                | (isLost ? NodeFlags.NOADDR : 0)
                | (hasFailed ? NodeFlags.FAIL : 0)
                | (line.hasFlag(ClusterNode.NOFAILOVER) ? NodeFlags.NOFAILOVER : 0);
        Member member = node.members.add(line.id(), flags, node.now);
        String otherPort = line.aux().getOrDefault(TCP_PORT, line.aux().getOrDefault(TLS_PORT, "0"));
        String host = line.host();
        member.address(new Address(
                host == null ? "" : host, line.port(), Integer.parseInt(otherPort), Math.max(0, line.busPort())));
        member.configEpoch = isReplica ? 0 : line.configEpoch();
        member.failTime = hasFailed ? node.now : 0;
        member.pongReceived(line.pongReceived() == 0 ? 0 : node.now);
        member.shard = shard(line.aux().get(SHARD_ID), member.id);
        member.texts = texts(line);
        node.schedule.check(member.index, node.now);
        return member;
    }

    private static @Nullable NodeId shard(@Nullable String text, NodeId id) {
        if (text == null) {
            return null;
        }
        return id.toString().equals(text) ? id : NodeId.parse(text);
    }

    private static Texts texts(ClusterNode line) {
        String hostname = line.hostname();
        Texts texts = hostname == null ? Texts.NONE : Texts.NONE.with(ExtensionType.HOSTNAME, hostname);
        for (int type = 0; type < FIELDS.length; type++) {
            String text = FIELDS[type] == null ? null : line.aux().get(FIELDS[type]);
            texts = text == null ? texts : texts.with(type, text);
        }
        return texts;
    }

    private static void addOpen(Node node, ClusterNode line) {
        line.migrating().forEach(open -> addOpen(node, node.slots.migrating, open));
        line.importing().forEach(open -> addOpen(node, node.slots.importing, open));
    }

    private static void addOpen(Node node, Map<Integer, Member> slots, OpenSlot open) {
        Member other = node.members.find(open.node());
        if (other != null) {
            slots.put(open.slots().first(), other);
        }
    }

    private static long greatestEpoch(Node node, long epoch) {
        long greatest = epoch;
        for (int i = 0; i < node.members.end(); i++) {
            Member member = node.members.at(i);
            if (member != null && Epochs.isLess(greatest, member.configEpoch)) {
                greatest = member.configEpoch;
            }
        }
        return greatest;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException("saved state: " + problem);
        }
    }
}
