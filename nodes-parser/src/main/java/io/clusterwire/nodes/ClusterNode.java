package io.clusterwire.nodes;

import static io.clusterwire.nodes.internal.Ports.MAX_PORT;

import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotRange;
import io.clusterwire.slot.SlotSet;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One member of a cluster, as some node reports it. It has every field of a line of CLUSTER NODES or nodes.conf. CLUSTER SLOTS and SHARDS have fewer
 * fields; the others are unspecified and have the value named at each accessor.
 *
 * <p>Immutable, equal by content, safe to share. Made by the readers or by a {@link ClusterNodeBuilder}.
 */
public final class ClusterNode {
    /** Flag of the node that reported the view. */
    public static final String MYSELF = "myself";
    /** Flag of a primary. */
    public static final String MASTER = "master";
    /** Flag of a replica. */
    public static final String SLAVE = "slave";
    /** Flag of a node that the reporting node suspects to be down. */
    public static final String SUSPECTED = "fail?";
    /** Flag of a node that a majority agreed to be down. */
    public static final String FAIL = "fail";
    /** Flag of a node just met, with a made-up id. */
    public static final String HANDSHAKE = "handshake";
    /** Flag of a node without a known address. */
    public static final String NOADDR = "noaddr";
    /** Flag of a replica that is never elected; from 4.0.9 on. */
    public static final String NOFAILOVER = "nofailover";
    /** Printed instead of flags if there are none. */
    public static final String NOFLAGS = "noflags";
    /** Link state of a node with a link. */
    public static final String CONNECTED = "connected";
    /** Link state of a node without one. */
    public static final String DISCONNECTED = "disconnected";

    private final NodeId id;
    private final @Nullable String host;
    private final int port;
    private final int busPort;
    private final @Nullable String hostname;
    private final Map<String, String> aux;
    private final List<String> flags;
    private final NodeRole role;
    private final @Nullable NodeId primaryId;
    private final long pingSent;
    private final long pongReceived;
    private final long configEpoch;
    private final long replicationOffset;
    private final String linkState;
    private final char[] runs;
    private final List<OpenSlot> migrating;
    private final List<OpenSlot> importing;
    /** Made on first use from {@link #runs}; two threads may both make it, to the same effect. */
    private @Nullable SlotSet slots;

    ClusterNode(ClusterNodeBuilder from) {
        id = from.id;
        host = from.host;
        port = from.port;
        busPort = from.busPort;
        hostname = from.hostname;
        aux = from.aux;
        flags = from.flags;
        role = from.role;
        primaryId = from.primaryId;
        pingSent = from.pingSent;
        pongReceived = from.pongReceived;
        configEpoch = from.configEpoch;
        replicationOffset = from.replicationOffset;
        linkState = from.linkState;
        runs = from.runs.toArray();
        migrating = from.migrating;
        importing = from.importing;
    }

    /**
     * {@return a builder for a node with this id and the defaults named at its methods}
     *
     * @param id the node's id
     */
    public static ClusterNodeBuilder builder(NodeId id) {
        return new ClusterNodeBuilder(id);
    }

    /** {@return a builder that holds everything this node holds} */
    public ClusterNodeBuilder toBuilder() {
        return new ClusterNodeBuilder(this);
    }

    /** {@return the id; 40 lower-case hexadecimal digits from Redis and Valkey, other bytes from other systems} */
    public NodeId id() {
        return id;
    }

    /**
     * {@return the IP, or a name in its place; IPv6 without brackets. Null if unspecified, which in the line of the reporting node means the host that
     * was queried}
     */
    public @Nullable String host() {
        return host;
    }

    /** {@return the client port, 0..65535; 0 if the node has no port of the connection's kind, or no known address} */
    public int port() {
        return port;
    }

    /** {@return the TLS port that nodes.conf and CLUSTER SHARDS have beside {@link #port()}, 0..65535; 0 if there is no valid one} */
    public int tlsPort() {
        String text = aux.getOrDefault("tls-port", "");
        int tlsPort = !text.isEmpty() && text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
        return tlsPort <= MAX_PORT ? tlsPort : 0;
    }

    /** {@return {@link #port()}, or {@link #tlsPort()} for a node that accepts only TLS; 0 if it has neither} */
    public int portOrTlsPort() {
        return port == 0 ? tlsPort() : port;
    }

    /** {@return the bus port, 0..65535; -1 if unspecified, as before 4.0 and in SLOTS and SHARDS} */
    public int busPort() {
        return busPort;
    }

    /** {@return the hostname, from 7.0 on; null if the node announces none} */
    public @Nullable String hostname() {
        return hostname;
    }

    /** {@return the fields after the hostname, such as {@code shard-id}, in order; unmodifiable, empty if there are none} */
    public Map<String, String> aux() {
        return aux;
    }

    /** {@return the flags as printed, in order; unmodifiable} */
    public List<String> flags() {
        return flags;
    }

    /**
     * {@return whether a flag is among the flags, compared as a whole and, as the loader of nodes.conf does, without case}
     * The link states {@link #CONNECTED} and {@link #DISCONNECTED} count as flags. So do {@code primary}, {@code replica} and {@code pfail}, the other
     * names of {@link #MASTER}, {@link #SLAVE} and {@link #SUSPECTED}.
     *
     * @param flag such as {@link #FAIL}
     */
    public boolean hasFlag(String flag) {
        return isListed(flag)
                || (role != NodeRole.UNKNOWN && NodeRole.ofFlag(flag) == role)
                || (flag.equalsIgnoreCase("pfail") && isListed(SUSPECTED))
                || ((flag.equalsIgnoreCase(CONNECTED) || flag.equalsIgnoreCase(DISCONNECTED))
                        && flag.equalsIgnoreCase(linkState));
    }

    private boolean isListed(String flag) {
        for (int i = 0; i < flags.size(); i++) {
            if (flags.get(i).equalsIgnoreCase(flag)) {
                return true;
            }
        }
        return false;
    }

    /** {@return whether this node reported the view} */
    public boolean isMyself() {
        return isListed(MYSELF);
    }

    /** {@return the role, according to the flags} */
    public NodeRole role() {
        return role;
    }

    /** {@return the id of the primary that this replica copies; null for a primary, and for a replica that has none yet} */
    public @Nullable NodeId primaryId() {
        return primaryId;
    }

    /** {@return when the ping without a pong was sent, ms since 1970, unsigned; 0 if none is pending or it is unspecified} */
    public long pingSent() {
        return pingSent;
    }

    /** {@return when the last pong came, ms since 1970, unsigned; without meaning for the reporting node itself; 0 if unspecified} */
    public long pongReceived() {
        return pongReceived;
    }

    /** {@return the config epoch, unsigned; 0 if unspecified. Up to 6.0.5 a replica reports its own epoch, and other nodes report that of its primary} */
    public long configEpoch() {
        return configEpoch;
    }

    /** {@return the replication offset; -1 if unspecified: only SHARDS reports it} */
    public long replicationOffset() {
        return replicationOffset;
    }

    /** {@return the link state as printed, {@link #CONNECTED} or {@link #DISCONNECTED}; empty if unspecified} */
    public String linkState() {
        return linkState;
    }

    /** {@return the slots that the node owns; empty for a replica of a sound cluster} */
    public SlotSet slots() {
        SlotSet set = slots;
        if (set == null) {
            set = SlotRuns.toSet(runs);
            slots = set;
        }
        return set;
    }

    /** {@return how many slots the node owns, 0..16384} */
    public int slotCount() {
        return SlotRuns.count(runs);
    }

    /** {@return the migrating slots: those that this node hands over, in order; unmodifiable} */
    public List<OpenSlot> migrating() {
        return migrating;
    }

    /** {@return the importing slots: those that this node takes over, in order; unmodifiable} */
    public List<OpenSlot> importing() {
        return importing;
    }

    /** {@return how many ranges the owned slots are, adjacent ones joined} */
    public int slotRangeCount() {
        return runs.length / 2;
    }

    /**
     * {@return the first slot of a range}
     *
     * @param range 0 to {@link #slotRangeCount()} - 1, ascending
     * @throws IndexOutOfBoundsException if there is no such range
     */
    public int firstSlot(int range) {
        return runs[2 * range];
    }

    /**
     * {@return the last slot of a range}
     *
     * @param range 0 to {@link #slotRangeCount()} - 1, ascending
     * @throws IndexOutOfBoundsException if there is no such range
     */
    public int lastSlot(int range) {
        return runs[2 * range + 1];
    }

    /** The owned slots as ascending runs {@code first, last, …}; not to be changed. */
    char[] runs() {
        return runs;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ClusterNode that
                && id.equals(that.id)
                && Objects.equals(host, that.host)
                && port == that.port
                && busPort == that.busPort
                && Objects.equals(hostname, that.hostname)
                && aux.equals(that.aux)
                && flags.equals(that.flags)
                && Objects.equals(primaryId, that.primaryId)
                && pingSent == that.pingSent
                && pongReceived == that.pongReceived
                && configEpoch == that.configEpoch
                && replicationOffset == that.replicationOffset
                && linkState.equals(that.linkState)
                && Arrays.equals(runs, that.runs)
                && migrating.equals(that.migrating)
                && importing.equals(that.importing);
    }

    @Override
    public int hashCode() {
        return 31 * Objects.hash(id, host, port, flags, configEpoch) + Arrays.hashCode(runs);
    }

    /** {@return a short line for people: id, address, flags, epoch and slots} */
    @Override
    public String toString() {
        return id + " " + (host == null ? "" : host) + ":" + port + " " + String.join(",", flags) + " epoch "
                + Long.toUnsignedString(configEpoch) + (runs.length == 0 ? "" : " slots " + slots());
    }

    /**
     * A slot that is being migrated, as one of the two nodes reports it. Redis and Valkey report single slots, Kvrocks a range.
     *
     * @param slots the slots
     * @param node the other node: the target of a migrating slot, or the source of an importing one
     */
    public record OpenSlot(SlotRange slots, NodeId node) {
        /**
         * Checks that nothing is null.
         *
         * @param slots the component
         * @param node the component
         */
        public OpenSlot {
            Objects.requireNonNull(slots, "slots");
            Objects.requireNonNull(node, "node");
        }
    }
}
