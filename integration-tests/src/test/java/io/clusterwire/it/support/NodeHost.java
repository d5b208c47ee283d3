package io.clusterwire.it.support;

import io.clusterwire.node.NodeCore;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testkit.internal.node.JavaNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A node that stores string keys, in a cluster of Java nodes, of real servers, or of both. It has a thread of its own. Thread-safe.
 */
public final class NodeHost implements AutoCloseable {
    private final JavaNode node;

    NodeHost(JavaNode node) {
        this.node = node;
    }

    /**
     * Opens both ports and starts the node.
     *
     * @param address a loopback address, where clients connect; the bus port is 10000 above
     * @param options settings of the core; the ports are replaced
     * @param cluster the cluster of a new node, null for none. Unused if there is a saved state
     * @param folder where the node keeps nodes.conf and dump.rdb; null to keep nothing
     * @return the node
     * @throws IOException if a port cannot be opened or a file cannot be read
     */
    public static NodeHost start(
            InetSocketAddress address, NodeOptions options, @Nullable ClusterView cluster, @Nullable Path folder)
            throws IOException {
        return new NodeHost(JavaNode.bind(
                        folder,
                        builder -> builder.host(address.getAddress())
                                .port(address.getPort())
                                .options(options))
                .start(cluster));
    }

    /** {@return the node, with its log and its replication offset} */
    public JavaNode javaNode() {
        return node;
    }

    /** {@return the id of the node; it changes with CLUSTER RESET HARD} */
    public NodeId id() {
        return call(used -> used.state().id());
    }

    /** {@return where clients connect} */
    public InetSocketAddress address() {
        return node.host().address();
    }

    /**
     * Uses the core in its thread.
     *
     * @param use called with the core
     * @return what it returns
     */
    public <T extends @Nullable Object> T call(Function<NodeCore, T> use) {
        return node.host().call(use);
    }

    /**
     * Introduces the node to another one, and so to its cluster.
     *
     * @param ip address of the other node
     * @param port its port for clients
     * @param busPort its port for other nodes
     * @throws IllegalArgumentException if that is not an address
     */
    public void meet(String ip, int port, int busPort) {
        String refusal = this.<@Nullable String>call(
                used -> used.commands().meet(ip, port, busPort, System.currentTimeMillis()));
        if (refusal != null) {
            throw new IllegalArgumentException(refusal);
        }
    }

    /**
     * Sets the password that the node requires of clients and sends to its primary. It must be the same at all nodes.
     *
     * @param password the password; empty for none
     */
    public void password(String password) {
        node.host().password(password);
    }

    /** {@return the cluster as this node sees it} */
    public ClusterView view() {
        return call(used -> used.state().view());
    }

    /** {@return whether the node reports the cluster state ok} */
    public boolean isServing() {
        return call(used -> used.state().isServing());
    }

    /** {@return false after {@link #kill}, {@link #close} or the command SHUTDOWN} */
    public boolean isRunning() {
        return node.host().isRunning();
    }

    /** Ends the node at once, as a crash does: the data are not saved. */
    public void kill() {
        node.kill();
    }

    /** Waits for the replicas, closes all connections and saves the data. Throws {@link UncheckedIOException} if it cannot be saved. */
    @Override
    public void close() {
        node.close();
    }
}
