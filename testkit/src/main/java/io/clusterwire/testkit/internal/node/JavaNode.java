package io.clusterwire.testkit.internal.node;

import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.NodeBuilder;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One run of a node that stores strings, in a thread of its own. To restart it, create another one with the same port, and the same folder or {@link #succeed}. Thread-safe. */
public final class JavaNode implements AutoCloseable {
    /** As {@code repl-timeout} of servers, in milliseconds. */
    private static final long REPLICATION_TIMEOUT = 60_000;

    private final RecentLog log = new RecentLog();
    private final StringStore store;
    private final NettyNode host;
    /** Incomplete while the node is frozen; its thread then runs the result before anything else. */
    private volatile CompletableFuture<Runnable> thaw = CompletableFuture.completedFuture(() -> {});
    /** The value of {@code cluster-replica-no-failover} from before {@link #load}. Only the node's thread uses it. */
    private boolean noFailover;

    JavaNode(@Nullable Path folder, UnaryOperator<NodeBuilder> settings, long replicationTimeout) throws IOException {
        store = new StringStore(new DumpFile(folder), log, replicationTimeout);
        host = settings.apply(NettyNode.builder(store))
                .folder(folder)
                .logger(log)
                .bind();
        log.name(host.address());
    }

    /**
     * Takes the ports. The node accepts no connection before {@link #start} or {@link JavaCluster#form}.
     *
     * @param folder where the node keeps nodes.conf and dump.rdb; null to keep nothing
     * @param settings sets ports, options, password and TLS
     */
    public static JavaNode bind(@Nullable Path folder, UnaryOperator<NodeBuilder> settings) throws IOException {
        return new JavaNode(folder, settings, REPLICATION_TIMEOUT);
    }

    /** Loads the data and starts, as {@link NettyNode#start} does. */
    public JavaNode start(@Nullable ClusterView cluster) throws IOException {
        host.start(cluster);
        return this;
    }

    /** Starts with the identity and the data of a node that has ended, as if it had saved every change. */
    public void succeed(JavaNode ended) throws IOException {
        ClusterView last = store.succeed(ended.store);
        host.restore(last.withNodes(last.nodes().stream()
                .filter(node -> !node.hasFlag(ClusterNode.HANDSHAKE))
                .toList()));
    }

    /** Starts in a cluster whose nodes are all new. */
    void found(ClusterView cluster) throws IOException {
        store.foundCluster();
        start(cluster);
    }

    /** {@return the host: address, view, isolation} Its methods that use the node's thread wait while the node is frozen. */
    public NettyNode host() {
        return host;
    }

    /** {@return the log} */
    public RecentLog log() {
        return log;
    }

    /** {@return the replication offset; -1 for a replica without a connection to its primary} */
    public long replicationOffset() {
        return host.call(core -> store.replicationOffset());
    }

    /** Stops the node's thread, as SIGSTOP stops a server, and returns when it has stopped. Connections stay open. */
    public synchronized void freeze() {
        if (!isFrozen()) {
            CompletableFuture<Runnable> end = new CompletableFuture<>();
            CompletableFuture<Boolean> frozen = new CompletableFuture<>();
            host.eventLoop().execute(() -> {
                frozen.complete(true);
                end.join().run();
            });
            thaw = end;
            // The loop of a node that ends can accept the task and never run it.
            CompletableFuture.anyOf(frozen, host.ended())
                    .handle((result, failure) -> true)
                    .join();
            if (!host.isRunning()) {
                resume();
                throw new IllegalStateException("the node has ended");
            }
        }
    }

    /** Makes the node reply LOADING, or ends that. Like a server that loads, it takes no part in elections as a candidate. */
    public void load(boolean loading) {
        host.call(core -> {
            if (!store.isLoading()) {
                noFailover = core.options().isNoFailover();
            }
            store.load(loading);
            core.reconfigure(core.options().noFailover(loading || noFailover), System.currentTimeMillis());
            return true;
        });
    }

    /** {@return whether the node replies LOADING} */
    public boolean isLoading() {
        return store.isLoading();
    }

    /** Makes a replica apply nothing from its primary, or ends that. A promotion ends it too. */
    public void pauseReplication(boolean paused) {
        host.call(core -> {
            store.follower().pause(paused);
            return true;
        });
    }

    /** {@return whether {@link #pauseReplication} is in effect} For a node that has started. */
    public boolean isReplicationPaused() {
        return store.follower().isPaused();
    }

    /** {@return whether the node is frozen} */
    public boolean isFrozen() {
        return !thaw.isDone();
    }

    /** Lets a frozen node continue. */
    public void resume() {
        thaw.complete(() -> {});
    }

    /** Ends the node without saving, as a crash does, and returns when its ports are free. A frozen node executes nothing more. */
    public void kill() {
        thaw.complete(host::kill);
        if (!host.ended().isDone()) { // Netty warns of a task that arrives while the loop terminates.
            host.kill();
        }
    }

    /**
     * Stops writes, waits up to ten seconds for the replicas, closes all connections and saves the data.
     *
     * @throws UncheckedIOException if the data cannot be saved; the node has ended nevertheless
     */
    @Override
    public void close() {
        resume();
        host.close();
    }
}
