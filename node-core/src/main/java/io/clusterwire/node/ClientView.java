package io.clusterwire.node;

import io.clusterwire.bus.ExtensionType;
import io.clusterwire.nodes.ClusterView;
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

    private final Node node;
    private final boolean tls;
    private final boolean ipv6;

    /** The MOVED of each slot, then the ASK of each slot. Filled on demand. */
    private @Nullable String[] redirections = {};

    private int cachedVersion;

    ClientView(Node node, boolean tls, boolean ipv6) {
        this.node = node;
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
        if (!node.serving.isOk() && node.slots.owner(slot) != null) {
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
        Member self = node.self;
        Member owner = node.slots.owner(slot);
        if (owner == null) {
            return "CLUSTERDOWN Hash slot not served";
        }
        if (owner == self || (readOnly && owner == self.primary)) {
            Member target = missing > 0 ? node.slots.migrating.get(slot) : null;
            if (target == null) {
                return null;
            }
            return missing == keys ? redirect(true, slot, target) : TRY_AGAIN;
        }
        if (asking && (readOnly || self.isPrimary()) && node.slots.importing.get(slot) != null) {
            return keys > 1 && missing > 0 ? TRY_AGAIN : null;
        }
        return redirect(false, slot, owner);
    }

    /** {@return a copy of the cluster for CLUSTER NODES, REPLICAS and SLOTS, with the ports that this client uses} */
    public ClusterView view() {
        return Snapshot.of(node, this::address, tls);
    }

    /** {@return a copy of the cluster for CLUSTER SHARDS, with the plain ports and the field {@code tls-port}} */
    public ClusterView shardsView() {
        return Snapshot.of(node, this::shardsAddress, false);
    }

    private String redirect(boolean ask, int slot, Member to) {
        if (redirections.length == 0) {
            redirections = new String[2 * SlotHash.SLOT_COUNT];
        } else if (cachedVersion != node.changes) {
            Arrays.fill(redirections, null);
        }
        cachedVersion = node.changes;
        int index = ask ? SlotHash.SLOT_COUNT + slot : slot;
        String text = redirections[index];
        if (text == null) {
            text = (ask ? "ASK " : "MOVED ") + slot + " " + endpoint(to) + ":" + port(to, tls);
            redirections[index] = text;
        }
        return text;
    }

    private String endpoint(Member member) {
        return switch (node.options.version().isAtLeast(7, 0, 0)
                ? node.options.preferredEndpoint
                : PreferredEndpoint.IP) {
            case IP -> ip(member);
            case HOSTNAME -> Objects.requireNonNullElse(member.texts.get(ExtensionType.HOSTNAME), "?");
            case UNKNOWN_ENDPOINT -> "";
        };
    }

    private Address address(Member member) {
        return new Address(
                ip(member),
                port(member, tls),
                port(member, !tls),
                member.address().busPort());
    }

    /** CLUSTER SHARDS leaves out a kind of port that the node does not have, even if it announces one. */
    private Address shardsAddress(Member member) {
        int plain = ownPort(member, false) == 0 ? 0 : port(member, false);
        int secure = ownPort(member, true) == 0 ? 0 : port(member, true);
        return new Address(ip(member), plain, secure, member.address().busPort());
    }

    private String ip(Member member) {
        String announced = member.texts.get(ipv6 ? ExtensionType.CLIENT_IPV6 : ExtensionType.CLIENT_IPV4);
        return announced == null ? member.address().ip() : announced;
    }

    private int port(Member member, boolean secure) {
        String text = member.texts.get(secure ? ExtensionType.CLIENT_TLS_PORT : ExtensionType.CLIENT_PORT);
        int announced = text == null ? 0 : Integer.parseInt(text);
        return announced == 0 ? ownPort(member, secure) : announced;
    }

    private int ownPort(Member member, boolean secure) {
        return secure == node.options.tls
                ? member.address().port()
                : member.address().otherPort();
    }
}
