package io.clusterwire.testkit.internal.backend;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Creates the nodes of one cluster, and owns what they share. Java nodes without TLS need no file and no process. Thread-safe. */
public final class Backend implements AutoCloseable {
    public final Setup setup;
    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    final Ports ports;
    private @Nullable Workspace workspace;
    private @Nullable Tls tls;
    private @Nullable RelayProcess relay;
    private volatile boolean isClosed;

    public Backend(Setup setup, Ports ports) {
        this.ports = ports;
        this.setup = setup;
    }

    /** {@return a node with free ports, which has not been started} */
    public synchronized Node create() throws IOException {
        requireOpen();
        List<Path> programs = setup.programs();
        if (!programs.isEmpty() && !Workspace.HAS_SHELL) {
            throw new IOException("servers run on Linux and macOS only: use Java nodes");
        }
        ReservedPort port = ports.take();
        try {
            Node node = programs.isEmpty()
                    ? new InProcessNode(this, port)
                    : new ServerProcess(this, port, programs.get(nodes.size() % programs.size()));
            nodes.add(node);
            return node;
        } catch (IOException | RuntimeException e) {
            port.close();
            throw e;
        }
    }

    /** Returns the reachable server at a port. */
    Optional<ServerProcess> serverAt(String port) {
        return nodes.stream()
                .filter(node -> node.isReachable() && port.equals("" + node.port()))
                .map(ServerProcess.class::cast)
                .findFirst();
    }

    /** Frees the data and the ports of all other nodes. */
    public void releaseExcept(List<Node> kept) throws IOException {
        for (Node node : List.copyOf(nodes)) {
            if (!kept.contains(node)) {
                release(node);
            }
        }
    }

    /** Frees the data and the ports of a node. */
    public void release(Node node) throws IOException {
        node.wipe();
        node.release();
        nodes.remove(node);
    }

    /** {@return the certificate} */
    public synchronized Tls tls() throws IOException {
        if (!setup.tls()) {
            throw new IllegalStateException("the cluster has no TLS: call tls() on its builder");
        }
        if (tls == null) {
            tls = new Tls(workspace());
        }
        return tls;
    }

    synchronized Workspace workspace() throws IOException {
        requireOpen();
        if (workspace == null) {
            workspace = new Workspace();
        }
        return workspace;
    }

    synchronized RelayProcess relay() throws IOException {
        requireOpen();
        if (relay == null) {
            relay = new RelayProcess(workspace(), setup.tls() ? tls() : null, setup.nodeTimeout());
        }
        return relay;
    }

    public boolean isClosed() {
        return isClosed;
    }

    /** Throws after {@link #close}. */
    public void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("the cluster is closed");
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        nodes.forEach(Node::release); // A node that is starting holds its own lock and needs this one.
        synchronized (this) {
            if (workspace != null) {
                workspace.close();
            }
        }
    }
}
