package io.clusterwire.node;

import io.clusterwire.bus.ExtensionType;
import io.clusterwire.node.internal.Assembly;
import io.clusterwire.node.internal.ViewBuilder;
import io.clusterwire.node.internal.state.Address;
import io.clusterwire.node.internal.state.KnownNode;
import io.clusterwire.node.internal.state.NodeTable;
import io.clusterwire.node.internal.state.OpenSlots;
import io.clusterwire.node.internal.state.ServingState;
import io.clusterwire.node.internal.state.Settings;
import io.clusterwire.node.internal.state.SlotOwners;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.reply.ReplyWriter;
import io.clusterwire.nodes.reply.ReplyWriter.PreferredEndpoint;
import io.clusterwire.slot.SlotHash;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as a node describes it to one kind of client: with the addresses and ports that nodes announce for it.
 * See {@link NodeState#forClient}. Not thread-safe; the views that it returns are immutable.
 */
public final class ClientView {
    private static final String TRY_AGAIN = "TRYAGAIN Multiple keys request during rehashing of slot";

    private final Settings settings;
    private final NodeTable table;
    private final OpenSlots openSlots;
    private final SlotOwners owners;
    private final ServingState serving;
    private final ViewBuilder views;
    private final boolean tls;
    private final boolean ipv6;

    /** The MOVED of each slot, then the ASK of each slot. Filled on demand. */
    private @Nullable String[] redirections = {};

    private int cachedVersion;

    ClientView(Assembly parts, boolean tls, boolean ipv6) {
        settings = parts.settings;
        table = parts.table;
        openSlots = parts.openSlots;
        owners = parts.owners;
        serving = parts.serving;
        views = parts.views;
        this.tls = tls;
        this.ipv6 = ipv6;
    }

    /**
     * Decides whether this node executes a command with keys. Allocates only for the first redirection of a slot after
     * a change of the cluster.
     *
     * @param slot the slot of all its keys, 0..16383
     * @param asking whether the client has sent ASKING before
     * @param readOnly whether the client has sent READONLY, and the command only reads
     * @param keys how many keys the command has
     * @param missing how many of them do not exist here; used only while the slot moves
     * @return null to execute it, else the error to reply, such as {@code MOVED 3999 127.0.0.1:6381}
     */
    public @Nullable String redirection(int slot, boolean asking, boolean readOnly, int keys, int missing) {
        if (!serving.isOk() && owners.owner(slot) != null) {
            return "CLUSTERDOWN The cluster is down";
        }
        return redirectionWhileDown(slot, asking, readOnly, keys, missing);
    }

    /**
     * Decides as {@link #redirection} for a command that is also allowed while the cluster is down, such as SPUBLISH.
     *
     * @param slot the slot of all its keys, 0..16383
     * @param asking whether the client has sent ASKING before
     * @param readOnly whether the client has sent READONLY, and the command only reads
     * @param keys how many keys the command has
     * @param missing how many of them do not exist here; used only while the slot moves
     * @return null to execute it, else the error to reply, such as {@code MOVED 3999 127.0.0.1:6381}
     */
    public @Nullable String redirectionWhileDown(int slot, boolean asking, boolean readOnly, int keys, int missing) {
        KnownNode self = table.self();
        KnownNode owner = owners.owner(slot);
        if (owner == null) {
            return "CLUSTERDOWN Hash slot not served";
        }
        if (owner == self || (readOnly && owner == self.primary())) {
            KnownNode target = missing > 0 ? openSlots.target(slot) : null;
            if (target == null) {
                return null;
            }
            return missing == keys ? redirect(true, slot, target) : TRY_AGAIN;
        }
        // A replica knows which slots its primary imports, but must not take their writes.
        if (asking && (readOnly || self.isPrimary()) && openSlots.source(slot) != null) {
            return keys > 1 && missing > 0 ? TRY_AGAIN : null;
        }
        return redirect(false, slot, owner);
    }

    /** {@return a copy of the cluster for CLUSTER NODES, REPLICAS and SLOTS, with the ports that this client uses} */
    public ClusterView view() {
        return withoutIpv4(views.view(this::address, tls), tls);
    }

    /** {@return a copy of the cluster for CLUSTER SHARDS, with the plain ports and the field {@code tls-port}} */
    public ClusterView shardsView() {
        return withoutIpv4(views.view(this::shardsAddress, false), false);
    }

    /** By default the writers of replies prefer an announced IPv4 address. */
    private ClusterView withoutIpv4(ClusterView view, boolean tlsFirst) {
        return ipv6 ? ReplyWriter.forClient(view, settings.version, tlsFirst, true) : view;
    }

    private String redirect(boolean ask, int slot, KnownNode to) {
        if (redirections.length == 0) {
            redirections = new String[2 * SlotHash.SLOT_COUNT];
        } else if (cachedVersion != table.version()) {
            Arrays.fill(redirections, null);
        }
        cachedVersion = table.version();
        int index = ask ? SlotHash.SLOT_COUNT + slot : slot;
        String text = redirections[index];
        if (text == null) {
            text = (ask ? "ASK " : "MOVED ") + slot + " " + endpoint(to) + ":" + port(to, tls);
            redirections[index] = text;
        }
        return text;
    }

    private String endpoint(KnownNode member) {
        return switch (settings.version.isAtLeast(7, 0, 0) ? settings.preferredEndpoint : PreferredEndpoint.IP) {
            case IP -> ip(member);
            case HOSTNAME -> Objects.requireNonNullElse(member.texts().get(ExtensionType.HOSTNAME), "?");
            case UNKNOWN_ENDPOINT -> "";
        };
    }

    private Address address(KnownNode member) {
        return new Address(
                ip(member),
                port(member, tls),
                port(member, !tls),
                member.address().busPort());
    }

    /** CLUSTER SHARDS leaves out a kind of port that the node does not have, even if it announces one. */
    private Address shardsAddress(KnownNode member) {
        int plain = ownPort(member, false) == 0 ? 0 : port(member, false);
        int secure = ownPort(member, true) == 0 ? 0 : port(member, true);
        return new Address(ip(member), plain, secure, member.address().busPort());
    }

    private String ip(KnownNode member) {
        String announced = member.texts().get(ipv6 ? ExtensionType.CLIENT_IPV6 : ExtensionType.CLIENT_IPV4);
        return announced == null ? member.address().ip() : announced;
    }

    private int port(KnownNode member, boolean secure) {
        String text = member.texts().get(secure ? ExtensionType.CLIENT_TLS_PORT : ExtensionType.CLIENT_PORT);
        int announced = text == null ? 0 : Integer.parseInt(text);
        return announced == 0 ? ownPort(member, secure) : announced;
    }

    private int ownPort(KnownNode member, boolean secure) {
        return secure == settings.tls
                ? member.address().port()
                : member.address().otherPort();
    }
}
