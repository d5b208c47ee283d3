package io.clusterwire.it.node;

import io.clusterwire.it.node.ModelStore.Kind;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.TestCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The nodes of {@link OperatorSearchIT}: four stores, and three servers or stores that stand in for them. The node
 * timeout is long, so that only the operator changes roles.
 */
final class SearchCluster implements AutoCloseable {
    static final int NODE_TIMEOUT = 60_000;
    /** The slots that move. The last server keeps all others. */
    static final int SLOTS = 4;

    private static final int LIMIT = 45_000;
    private static final Logger QUIET = Logger.getLogger("operator-search");

    final List<Node> nodes = new ArrayList<>();
    private final Map<NodeId, ModelStore> running = new ConcurrentHashMap<>();
    private final Path folder;
    private ServerVersion version;
    private TestCluster servers;

    final class Node {
        final String name;
        final Kind kind;
        InetSocketAddress address;
        NodeId id;
        /** Null for a real server. */
        ModelStore store;

        NettyNode node;
        boolean isDown;
        private PlainClient operator;

        Node(String name, Kind kind) {
            this.name = name;
            this.kind = kind;
        }

        private void bind() throws IOException {
            store = new ModelStore(kind, running, store);
            node = NettyNode.builder(store)
                    .options(NodeOptions.of(version).nodeTimeout(NODE_TIMEOUT).pingInterval(400))
                    .logger(System.getLogger(QUIET.getName()))
                    .folder(folder.resolve(name))
                    .port(address == null ? 0 : address.getPort())
                    .bind();
            address = node.address();
        }

        /** The ports are taken again at once, so that no other test gets them. */
        void end(boolean isOrderly) throws IOException {
            if (isOrderly) {
                node.close();
            } else {
                node.kill();
            }
            disconnect();
            isDown = true;
            bind();
        }

        /** Ends a server, or its stand-in, for the rest of the run. */
        void lose() throws IOException {
            if (store == null) {
                servers.node(nodes.indexOf(this) - 4).kill();
                isDown = true;
            } else {
                end(false);
            }
        }

        void start() throws IOException {
            node.start(null);
            isDown = false;
        }

        private void disconnect() throws IOException {
            if (operator != null) {
                operator.close();
                operator = null;
            }
        }

        String ask(String command) throws IOException {
            operator = operator == null ? new PlainClient(address) : operator;
            return operator.call(command);
        }

        ClusterView view() throws IOException {
            return node != null
                    ? node.view()
                    : NodesTextReader.NODES_CONF.parse(ask("CLUSTER NODES").getBytes(StandardCharsets.UTF_8));
        }

        ClusterNode self() throws IOException {
            return view().myself().orElseThrow();
        }

        /** Null for a primary. */
        Node primary() throws IOException {
            return withId(self().primaryId());
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** @param version null for the servers of this build */
    SearchCluster(ServerVersion version, Path folder) {
        QUIET.setLevel(Boolean.getBoolean("search.log") ? Level.INFO : Level.OFF);
        this.version = version;
        this.folder = folder;
    }

    void start() throws Exception {
        if (version == null) {
            servers = LiveServers.direct(LiveServers.builder())
                    .unformed(3)
                    .nodeTimeout(Duration.ofMillis(NODE_TIMEOUT))
                    .setting("cluster-allow-replica-migration", "yes")
                    .start();
            version = servers.node(0).version();
        }
        for (int i = 0; i < 7; i++) {
            Kind server = version.isValkey(8, 0) ? Kind.VALKEY : Kind.REDIS;
            Node node = new Node((i < 4 ? "store" : "server") + i, i < 4 ? Kind.STORE : server);
            nodes.add(node);
            if (i >= 4 && servers != null) {
                node.address = servers.node(i - 4).address();
            } else {
                node.bind();
                node.start();
            }
            node.id = NodeId.parse(node.ask("CLUSTER MYID"));
            node.ask("CLUSTER SET-CONFIG-EPOCH " + (i + 1));
        }
        // store1 and server5 become replicas, and store3 has no slots.
        for (Map.Entry<Integer, String> share :
                Map.of(0, "0 1", 2, "2 2", 4, "3 3", 6, SLOTS + " 16383").entrySet()) {
            nodes.get(share.getKey()).ask("CLUSTER ADDSLOTSRANGE " + share.getValue());
        }
        for (Node node : nodes) {
            for (Node other : nodes.subList(0, nodes.indexOf(node))) {
                node.ask("CLUSTER MEET 127.0.0.1 " + other.address.getPort());
            }
        }
        settle();
        nodes.get(1).ask("CLUSTER REPLICATE " + nodes.get(0).id);
        nodes.get(5).ask("CLUSTER REPLICATE " + nodes.get(4).id);
        settle();
    }

    Node withId(NodeId id) {
        return nodes.stream().filter(node -> node.id.equals(id)).findAny().orElse(null);
    }

    Node withPort(int port) {
        return nodes.stream()
                .filter(node -> node.address.getPort() == port)
                .findAny()
                .orElseThrow();
    }

    List<Node> up() {
        return nodes.stream().filter(node -> !node.isDown).toList();
    }

    /** The server that keeps its slots, and never ends. */
    Node anchor() {
        return nodes.get(6);
    }

    /** As a store sees it: Redis ignores a new owner of a slot that it imports. */
    Node owner(int slot) throws IOException {
        return withId(up().get(0).view().owner(slot).map(ClusterNode::id).orElse(null));
    }

    /** Waits until the running nodes serve and agree, and each replica that can copy its primary has done so. */
    void settle() throws Exception {
        await("agreement", () -> {
            Map<Node, ClusterView> views = new HashMap<>();
            for (Node node : up()) {
                views.put(node, node.view());
            }
            for (Node node : up()) {
                ClusterNode own = views.get(node).myself().orElseThrow();
                if (!views.values().stream()
                                .allMatch(view -> view.node(node.id)
                                        .filter(seen -> agrees(seen, own))
                                        .isPresent())
                        || !node.ask("CLUSTER INFO").contains("cluster_state:ok")
                        || !hasCopy(node, withId(own.primaryId()))) {
                    return false;
                }
            }
            List<Long> epochs = views.values().stream()
                    .map(view -> view.myself().orElseThrow())
                    .filter(own -> own.primaryId() == null)
                    .map(ClusterNode::configEpoch)
                    .toList();
            return epochs.stream().distinct().count() == epochs.size();
        });
    }

    /** Redis goes on listing a former replica with the epoch of its primary, which matters only with slots. */
    private static boolean agrees(ClusterNode seen, ClusterNode own) {
        return Objects.equals(seen.primaryId(), own.primaryId())
                && !seen.hasFlag(ClusterNode.FAIL)
                && !seen.hasFlag(ClusterNode.SUSPECTED)
                && seen.slots().equals(own.slots())
                && (own.slotCount() == 0 || seen.configEpoch() == own.configEpoch());
    }

    /** A store must not stay the replica of a server. Nothing can keep a server from following a store. */
    private boolean hasCopy(Node replica, Node primary) throws IOException {
        if (primary == null || primary.isDown) {
            return true;
        }
        if (primary.kind != replica.kind) {
            return replica.kind != Kind.STORE;
        }
        return primary.primary() == null
                && replica.ask("INFO replication")
                        .matches("(?s).*master_port:" + primary.address.getPort() + "\\s.*link_status:up.*")
                && (replica.store == null
                        ? keys(replica).equals(keys(primary))
                        : replica.store.memory.equals(primary.store.memory));
    }

    /** DBSIZE of a Redis replica leaves out the keys that its primary imports. */
    private static String keys(Node server) throws IOException {
        return server.ask("INFO keyspace").replaceAll("(?s),.*", "");
    }

    void await(String what, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + Duration.ofMillis(LIMIT).toNanos();
        while (!condition.call()) {
            if (System.nanoTime() - end > 0) {
                StringBuilder views = new StringBuilder("no " + what);
                for (Node node : up()) {
                    views.append("\n" + node + ":\n" + node.ask("CLUSTER NODES"));
                }
                String text = views.toString().replaceAll(",[,a-z-]*(port|id)=\\S*", "");
                for (Node node : nodes) {
                    text = text.replace(node.id.toString(), node.name);
                }
                throw new AssertionError(text);
            }
            Thread.sleep(50);
        }
    }

    @Override
    public void close() throws IOException {
        for (Node node : nodes) {
            node.disconnect();
            if (node.node != null) {
                node.node.kill();
            }
        }
        if (servers != null) {
            servers.close();
        }
    }
}
