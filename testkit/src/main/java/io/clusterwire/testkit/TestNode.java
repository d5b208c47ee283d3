package io.clusterwire.testkit;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.internal.backend.KitConnection;
import io.clusterwire.testkit.internal.backend.Node;
import io.clusterwire.testkit.internal.control.Cluster;
import io.clusterwire.testkit.internal.control.Control;
import io.clusterwire.testkit.internal.control.EmptyReplacement;
import io.clusterwire.testkit.internal.control.Failover;
import io.clusterwire.testkit.internal.control.Goals;
import io.clusterwire.testkit.internal.control.Membership;
import io.clusterwire.testkit.internal.control.Status;
import io.clusterwire.testkit.internal.relay.ClientProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A node of a {@link TestCluster}. The object stays the same through restarts and changes of role, and so does the address, except at {@link #restartAtNewPort}. Errors and thread safety are those of the
 * cluster; methods that ask the node throw {@link IllegalStateException} while it is down or frozen.
 *
 * <p>A clean-up may end a fault that the kit has already ended, by a reset or before {@code @AfterAll}. It has no
 * effect on a node that a reset has removed. Ending a fault that is not in effect does not make the next reset restart
 * the nodes.
 */
public final class TestNode {
    final Node node;
    private final TestCluster owner;

    TestNode(TestCluster owner, Node node) {
        this.owner = owner;
        this.node = node;
    }

    /** {@return where clients connect} */
    public InetSocketAddress address() {
        return node.address();
    }

    /** {@return the address of all nodes, {@code 127.0.0.1}} */
    public String host() {
        return Node.HOST;
    }

    /** {@return the port for clients} */
    public int port() {
        return node.port();
    }

    /** {@return the id that the node last reported to the kit} It is known while the node is down or frozen. */
    public NodeId id() {
        return node.id();
    }

    /** {@return whether the node exists, also if it is frozen, isolated or loading} */
    public boolean isRunning() {
        return node.isRunning();
    }

    /** {@return whether the node reports the cluster state ok} Otherwise it replies CLUSTERDOWN. */
    public boolean isServing() {
        return status().isServing();
    }

    /** {@return whether the node reports that it is a primary} An isolated one does not know that it has been replaced. */
    public boolean isPrimary() {
        return status().self().hasFlag(ClusterNode.MASTER);
    }

    /** {@return the slots that the node reports as its own; none for a replica} */
    public SlotSet slots() {
        return status().self().slots();
    }

    /** {@return the reachable members that replicate this node} */
    public List<TestNode> replicas() {
        return owner.cluster.call(Control::survey).replicasOf(node).stream()
                .map(replica -> owner.handle(replica.node()))
                .toList();
    }

    /** {@return the node's CLUSTER NODES} */
    public ClusterView view() {
        return status().view();
    }

    /** {@return the release of the server; Valkey 9.1 for a Java node, which follows its rules} */
    public ServerVersion version() {
        return status().version();
    }

    /**
     * {@return a field of INFO ALL or CLUSTER INFO, empty if the node has none}
     *
     * <p>Java nodes have few fields. They count {@code cmdstat_…} for data commands, {@code keyspace_hits} and {@code keyspace_misses}.
     *
     * @param field such as {@code connected_clients} or {@code cluster_known_nodes}
     */
    public String info(String field) {
        Map<String, String> fields = fields("INFO", "ALL");
        // Redis 7.0 refuses CLUSTER while it loads data.
        boolean isOfCluster = !fields.containsKey(field) && field.contains("cluster_");
        return (isOfCluster ? fields("CLUSTER", "INFO") : fields).getOrDefault(field, "");
    }

    private Map<String, String> fields(Object... command) {
        return KitConnection.fields(List.of(owner.cluster.<RespValue>call(control -> control.ask(node, command))));
    }

    /** {@return the log through all restarts, oldest line first; of a Java node, at least the last 200 lines} */
    public List<String> log() {
        return node.log();
    }

    /**
     * Sends one command to this node on a new connection, with password and TLS. Follows no redirection.
     * {@link #failCommand} and {@link #delayReplies} do not affect it.
     *
     * @param command its words, at least one
     * @return the reply in RESP2, which can be an error
     */
    public RespValue call(String... command) {
        if (command.length == 0) {
            throw new IllegalArgumentException("empty command (expected: at least its name)");
        }
        node.requireResponsive();
        try (KitConnection connection = new KitConnection(node, owner.cluster.backend.setup.waitLimit())) {
            return connection.sendVerbatim(List.of(command));
        } catch (IOException e) {
            throw new UncheckedIOException("no reply from " + node + " to " + command[0] + ": " + e.getMessage(), e);
        }
    }

    /**
     * Sends a command as {@link #call} does, and expects it to succeed.
     *
     * @param command its words
     * @return a string, or an integer in digits; null for the null reply
     * @throws IllegalStateException if the reply is an error or an array
     */
    public @Nullable String text(String... command) {
        RespValue reply = KitConnection.checked(node, List.of(command), call(command));
        if (reply.isNull()) {
            return null;
        }
        return reply.type() == RespType.INTEGER ? Long.toString(reply.longValue()) : reply.text();
    }

    /** Ends the node as {@code kill -9} does, if it runs. Afterwards it executes nothing and its ports are closed. {@link TestCluster#awaitStable} waits for its successor. */
    public void kill() {
        fault(control -> node.kill());
    }

    /** Ends the node as SIGTERM does, if it runs: first its replicas get up to 10 seconds to catch up. */
    public void shutDown() {
        fault(control -> {
            if (node.isRunning()) {
                node.shutDown();
            }
        });
    }

    /** Starts a node that is down, as {@link #restart} does, but returns as soon as it replies: for a cluster that cannot agree. */
    public void start() {
        endFault(!node.isRunning(), control -> {
            if (!owner.cluster.endedFaults.takeStart(node) || !node.isRunning()) {
                node.start();
            }
        });
    }

    /** Kills the node if it runs, and starts it with its id and every write that it has confirmed. Returns when it has its role again, or follows its successor. */
    public void restart() {
        endFault(true, control -> {
            node.kill();
            node.start();
            control.settle("the return of " + node);
        });
    }

    /**
     * Restarts the node as {@link #restart} does, but without the {@linkplain TestCluster#keepSettings kept} settings
     * and ACL users, which only CONFIG SET and ACL SETUSER gave it. It has the settings of the builder, also after
     * further restarts. The next reset gives the kept ones back.
     *
     * <p>CONFIG REWRITE saves nothing, because the kit writes the configuration file for each start.
     */
    public void restartWithoutSettings() {
        owner.cluster.own(node).skipBaseline(true);
        restart();
    }

    /**
     * Kills the node if it runs, waits until the others have noticed and have elected a successor if they can, and starts it without data and with a new id.
     * It serves no key, and is in no list of primaries or replicas, until {@link #replicate}. Replicas that could
     * not be elected may copy its empty data.
     */
    public void restartWithoutDisk() {
        fault(control -> Membership.restartWithoutDisk(control, node));
    }

    /**
     * Kills the node if it runs, and starts it at another port with its id and its data, as a pod returns with another address. Returns when it has its role
     * again, or follows its successor, and the reachable members know the port. Nothing listens on the former port.
     */
    public void restartAtNewPort() {
        fault(control -> {
            node.restartAtNewPort();
            control.settle("the return of " + node);
        });
    }

    /**
     * Replaces a primary that has no replicas with an empty node, which has another id and takes its slots. The keys are lost, and the cluster forgets the
     * old id. The successor is a new node at another port, and this node is killed and removed. After {@link #restartWithoutDisk}, the successor is this node,
     * and all nodes must be reachable.
     *
     * @return the new primary, on which all reachable members agree
     */
    public TestNode replaceWithEmptyNode() {
        owner.baseline.disturbed();
        return owner.handle(owner.cluster.call(control -> EmptyReplacement.run(control, owner.cluster.own(node))));
    }

    /**
     * Makes the node reply LOADING to PING and to commands for data, until {@link #finishLoading} or a restart. It keeps its data and its connections. It still
     * replies on the bus, so no election replaces it. No effect on a node that is loading. Real servers must allow DEBUG, as they do with the kit's defaults.
     */
    public void startLoading() {
        fault(control -> node.load(true));
    }

    /** Ends {@link #startLoading}. Returns when the node has its role again, or follows its successor. */
    public void finishLoading() {
        endFault(node.isLoading(), control -> {
            node.load(false);
            control.settle("the return of " + node);
        });
    }

    /** Stops the node as SIGSTOP does: connections stay open and new ones are accepted, but nothing is executed. No effect on a frozen node. */
    public void freeze() {
        fault(control -> {
            if (!node.isFrozen()) {
                node.requireResponsive();
                node.freeze(true);
            }
        });
    }

    /** Ends {@link #freeze}. Returns when the node has its role again, or follows its successor. */
    public void resume() {
        endFault(node.isFrozen(), control -> {
            node.freeze(false);
            node.requireResponsive();
            control.settle("the return of " + node);
        });
    }

    /**
     * Cuts the bus and the replication between this node and all others, also through restarts. Clients stay connected. A primary confirms writes for about
     * one more node timeout, and loses them if it is replaced. Not for a frozen or loading node.
     */
    public void isolate() {
        fault(control -> node.isolate(true));
    }

    /**
     * Makes a command of clients fail without being executed, until {@link #heal} or a reset, also through restarts.
     * The error takes the command's place in a pipeline, and aborts a transaction. Calls in scripts, replication,
     * MIGRATE's transfers and {@link #call} are not affected. Needs {@link ClusterBuilder#proxied}.
     *
     * <p>A client may send another command than its method suggests, such as SETEX, or send it to a replica. Assert
     * {@link #failedCommands} to prove that the fault has happened.
     *
     * @param command a name in any case, such as {@code SET} or {@code CLUSTER SLOTS}. Several commands can fail
     * @param error code and message, such as {@code OOM command not allowed}. Line breaks become spaces, and
     *     the leading {@code -} of RESP is optional
     * @throws IllegalArgumentException if the name has not one or two words, or the error is blank
     */
    public void failCommand(String command, String error) {
        proxy().fail(command, error);
    }

    /**
     * {@return how many commands {@link #failCommand} has made fail at this node since the last reset} Each retry of a
     * client counts, and a command is counted before its error is sent. The node's own errors do not count.
     * {@link #heal} and restarts keep the count. Does not ask the node, so it may be down or frozen.
     *
     * @throws IllegalStateException without {@link ClusterBuilder#proxied}
     */
    public long failedCommands() {
        return requireProxy().failedCommands();
    }

    /**
     * Delays all replies and pushes to clients, until {@link #heal} or a reset, also through restarts. Commands are
     * executed at once, and no failover follows. A pipeline is delayed once for each 16 MiB of replies, which is what
     * the proxy holds for a connection. They are lost if the node ends. Needs {@link ClusterBuilder#proxied}.
     *
     * @param delay replaces the former delay, also for replies that are waiting; zero for none
     * @throws IllegalArgumentException if it is negative
     */
    public void delayReplies(Duration delay) {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("delay: " + delay + " (expected: zero or more)");
        }
        proxy().delay(TimeUnit.NANOSECONDS.convert(delay));
    }

    private ClientProxy proxy() {
        owner.cluster.backend.requireOpen();
        owner.cluster.own(node);
        return requireProxy();
    }

    private ClientProxy requireProxy() {
        return node.proxy.orElseThrow(
                () -> new IllegalStateException("the cluster has no proxies: call proxied() on its builder"));
    }

    /**
     * Ends {@link #failCommand} and {@link #delayReplies} at once, and delivers the delayed replies. Also ends
     * {@link #isolate}, but not at a frozen or loading node, and then returns when the node has its role again, or
     * follows its successor.
     */
    public void heal() {
        if (node.proxy.isPresent()
                && !owner.cluster.endedFaults.wasRemoved(node)
                && proxy().heal()
                && !node.isIsolated()) {
            return; // The other nodes have not noticed these faults.
        }
        endFault(node.isIsolated(), control -> {
            node.isolate(false);
            control.settle("the return of " + node);
        });
    }

    /**
     * Makes this reachable replica lag: it gets all earlier writes, and no later ones. It stays a healthy member and
     * serves stale reads. WAIT does not count it, and the kit's waits leave it out. If it is elected, the writes that
     * it lacks are lost. A promotion or a restart ends the pause.
     *
     * <p>The link to a reachable primary of this cluster stays up, and delivers the writes after the pause. If it
     * breaks, it returns only after the pause. A Java node that is more than 32 MiB behind reconnects to catch up.
     *
     * <p>At the first pause of its link, a real server reconnects through this JVM. For that, the kit takes over the
     * primary's port for a few milliseconds. Connected clients get no error, but a new connection can be refused just
     * then. From then on, a breakpoint also delays this replica.
     */
    public void pauseReplication() {
        fault(control -> {
            control.survey().requireReplica(node);
            control.await("the earlier writes", new Goals(control)::replicated);
            node.pauseReplication(true);
        });
    }

    /**
     * Ends {@link #pauseReplication}. Returns when the node has caught up with a reachable primary. Not for a frozen or
     * loading node.
     */
    public void resumeReplication() {
        endFault(node.isReplicationPaused(), control -> {
            node.pauseReplication(false);
            control.settle(node + " to catch up");
        });
    }

    /** Closes the connections of all clients of this node, blocked ones and subscribers included. Replication continues. */
    public void closeClients() {
        Runnable closeAtProxy = node.proxy.map(ClientProxy::clientCloser).orElse(() -> {});
        owner.cluster.run(control -> control.askAll(
                node,
                List.of(List.of("CLIENT", "KILL", "TYPE", "normal"), List.of("CLIENT", "KILL", "TYPE", "pubsub"))));
        closeAtProxy.run(); // Delayed replies would keep a connection open.
    }

    /**
     * Changes the primary of this node's shard: to this node if it is a replica, otherwise to its replica with the most data. A reachable primary pauses
     * writes, loses none, and becomes a replica. An unreachable one is replaced at once, also without a majority, unless an election has done that.
     *
     * @return the new primary, on which all reachable members agree
     */
    public TestNode failOver() {
        owner.baseline.disturbed();
        return owner.handle(owner.cluster.call(control -> Failover.run(control, owner.cluster.own(node))));
    }

    /**
     * Makes this node, which must have no slots, a replica. After {@link #restartWithoutDisk} it joins the cluster, which forgets its old id. Returns when it has the data.
     *
     * @param primary a reachable one
     */
    public void replicate(TestNode primary) {
        endFault(false, control -> {
            if (!owner.cluster.endedFaults.takeRejoin(node) || slots().isEmpty()) {
                if (control.survey().replicasOf(primary.node).stream().noneMatch(replica -> replica.node() == node)) {
                    owner.baseline.disturbed();
                }
                Membership.join(control, node, primary.node);
            }
        });
    }

    /** Unless the action changes the node, the next reset need not restart the cluster. */
    private void endFault(boolean changesNode, Cluster.Action action) {
        if (owner.cluster.endedFaults.wasRemoved(node)) {
            return;
        }
        if (changesNode) {
            fault(action);
        } else {
            owner.cluster.own(node);
            owner.cluster.run(action);
        }
    }

    private void fault(Cluster.Action action) {
        owner.cluster.own(node);
        owner.baseline.disturbed();
        owner.cluster.run(action);
    }

    private Status status() {
        return owner.cluster.call(control -> control.status(node));
    }

    /** {@return {@code host:port}} */
    @Override
    public String toString() {
        return node.toString();
    }
}
