package io.clusterwire.testkit.internal.backend;

import io.clusterwire.slot.NodeId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node through all its runs, at the same address. No method waits for other nodes. Thread-safe. */
public abstract sealed class Node permits InProcessNode, ServerProcess {
    /** The address of all nodes. */
    public static final String HOST = "127.0.0.1";

    final Backend backend;
    private final ReservedPort port = ReservedPort.take();
    /** Oldest first. A node gets another id when it loses its disk, and at CLUSTER RESET HARD. */
    private final CopyOnWriteArrayList<NodeId> ids = new CopyOnWriteArrayList<>();

    private volatile boolean isIsolated;

    Node(Backend backend) throws IOException {
        this.backend = backend;
    }

    /** Starts with what the last run has left, and returns when the node replies. */
    public abstract void start() throws IOException;

    /** Ends the node at once, if it runs. */
    public abstract void kill();

    /** Ends the node after its replicas have caught up. */
    public abstract void shutDown() throws IOException;

    /** Kills the node, and deletes its data and its identity. */
    public abstract void wipe() throws IOException;

    /** Stops or continues a running node. */
    public abstract void freeze(boolean frozen) throws IOException;

    /** {@return whether the node exists, frozen or not} */
    public abstract boolean isRunning();

    /** {@return whether the node is frozen} */
    public abstract boolean isFrozen();

    /** {@return the log of all runs, oldest line first} */
    public abstract List<String> log();

    /** Makes a running node follow {@link #isIsolated}. */
    abstract void applyIsolation() throws IOException;

    /** Cuts the bus and the replication of this node, or ends that. It lasts through restarts. */
    public final synchronized void isolate(boolean isolated) throws IOException {
        if (isolated == isIsolated) {
            return;
        }
        if (!backend.setup.canIsolate()) {
            throw new IllegalStateException("cannot isolate " + this
                    + ": remove the settings cluster-announce-bus-port, aclfile, masteruser and masterauth");
        }
        if (isFrozen()) {
            requireResponsive();
        }
        isIsolated = isolated;
        if (isRunning()) {
            applyIsolation();
        }
    }

    /** Ends the node, and makes its next run that of a new node with its first id. */
    public synchronized void renew() throws IOException {
        wipe();
        isIsolated = false;
        ids.retainAll(List.of(ids.get(0)));
    }

    /** The nodes.conf of a node with this id that knows no other. */
    final String emptyNodesConf() {
        return id() + " :0@0 myself,master - 0 0 0 connected\nvars currentEpoch 0 lastVoteEpoch 0\n";
    }

    final void release() {
        kill();
        port.close();
    }

    public final boolean isIsolated() {
        return isIsolated;
    }

    /** {@return whether clients get replies} */
    public final boolean isResponsive() {
        return isRunning() && !isFrozen();
    }

    /** {@return whether other nodes get replies} */
    public final boolean isReachable() {
        return isResponsive() && !isIsolated;
    }

    /** Throws unless clients get replies. */
    public final void requireResponsive() {
        backend.requireOpen();
        if (!isResponsive()) {
            throw new IllegalStateException(
                    this + (isRunning() ? " is frozen: resume it first" : " is down: restart it first"));
        }
    }

    final void requireDown() {
        backend.requireOpen();
        if (isRunning()) {
            throw new IllegalStateException(this + " is running");
        }
    }

    /** Notes the id that the node has reported. */
    public final void identify(NodeId id) {
        ids.addIfAbsent(id);
    }

    /** {@return the last id that the node has reported} */
    public final NodeId id() {
        List<NodeId> all = ids();
        return all.get(all.size() - 1);
    }

    /** {@return all ids that the node has had} */
    public final List<NodeId> ids() {
        return List.copyOf(ids);
    }

    public final int port() {
        return port.number;
    }

    /** {@return the port at which other nodes reach this one} */
    public int busPort() {
        return port.number + ReservedPort.BUS_OFFSET;
    }

    @SuppressWarnings("AddressSelection") // A literal address.
    public final InetSocketAddress address() {
        return new InetSocketAddress(HOST, port());
    }

    @Override
    public final String toString() {
        return HOST + ":" + port();
    }
}
