package io.clusterwire.client.internal.engine;

import io.clusterwire.slot.SlotHash;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** A server of the cluster, known by its address, with the connections to it. */
final class Node {
    final InetSocketAddress address;

    /** The ordinary connections. Each slot always uses the same one. */
    final @Nullable Link[] links;

    /** The host as it was given or reported. That of the address changes if somebody looks up its name. */
    final String host;

    /** What went wrong last; null after a reply to a command of the host. */
    @Nullable
    Trouble trouble;

    /** Connections of any use that are open. */
    int openLinks;

    /** Ordinary connections that ended after their greeting. The node may have restarted each time. */
    int losses;

    /** Greetings in a row that took too long. */
    int slowGreetings;

    /** The last topology, or a MOVED reply since, names the node as an owner of slots. */
    boolean primary;

    /** Connections for one command at a time that no one uses at present. */
    final Deque<Link> spare = new ArrayDeque<>(0);

    @Nullable
    Link subscriptions;

    /** Unfinished calls that count for this node. */
    int calls;

    /** Connections that failed in a row, without a reply to a command in between. */
    int failures;

    /** No connection is opened before this time. */
    long retryAt = Long.MIN_VALUE;

    /** Before this time, other nodes are preferred for reads: the node is loading or has lost its primary. */
    long excludedUntil = Long.MIN_VALUE;

    /** How often in a row it was excluded. */
    int exclusions;

    /** The node owned slots, and does not any more. */
    boolean replaced;

    /** The availability zone that the node reports; null if it is unknown. */
    @Nullable
    String zone;

    Node(InetSocketAddress address, int connections) {
        this.address = address;
        host = address.getHostString();
        links = new Link[Math.min(connections, SlotHash.SLOT_COUNT)];
    }

    /** {@return whether the node can be connected to, and serves reads} */
    boolean isUsable(long now) {
        return retryAt <= now && excludedUntil <= now;
    }

    @Override
    public String toString() {
        return host + ':' + address.getPort();
    }
}
