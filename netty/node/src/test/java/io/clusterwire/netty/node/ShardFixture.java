package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.testing.PlainClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * A source with all slots, its replica, and a target without slots. The keys b and {b}… are in slot 3300, and a is in
 * slot 15495.
 */
abstract class ShardFixture extends NodeFixture {
    static final String SOURCE = "a".repeat(40);
    static final String REPLICA = "b".repeat(40);
    static final String TARGET = "c".repeat(40);

    final ScriptedStore from = new ScriptedStore();
    final ScriptedStore copy = new ScriptedStore();
    final ScriptedStore to = new ScriptedStore();
    NettyNode source;
    NettyNode replica;
    NettyNode target;
    /** Connected to the source. */
    PlainClient operator;

    /** Where the source keeps its files; null for nowhere. */
    Path folder() {
        return null;
    }

    @BeforeEach
    void startShard() throws Exception {
        source = closing((folder() == null ? builder(from) : builder(from).folder(folder())).bind());
        replica = closing(builder(copy).bind());
        target = closing(builder(to).bind());
        source.start(view(SOURCE));
        replica.start(view(REPLICA));
        target.start(view(TARGET));
        operator = connect(source);
        for (NettyNode node : List.of(source, replica, target)) {
            PlainClient.await(() -> node.isServing()
                    && node.view().nodes().stream().allMatch(other -> other.isMyself() || other.pongReceived() > 0));
        }
    }

    /** A close would wait for a replica whose offset a test has left behind. */
    @AfterEach
    void killShard() {
        List.of(source, replica, target).forEach(NettyNode::kill);
    }

    private ClusterView view(String self) {
        String text = line(SOURCE, source, "master - 0 0 2 connected 0-16383")
                + line(REPLICA, replica, "slave " + SOURCE + " 0 0 2 connected")
                + line(TARGET, target, "master - 0 0 1 connected");
        return NodesTextReader.NODES_CONF.parse(text.replaceFirst("(?m)^(" + self + " \\S+ )", "$1myself,"));
    }

    private static String line(String id, NettyNode node, String rest) {
        String shard = id.equals(TARGET) ? TARGET : SOURCE;
        return id + " " + address(node) + "@" + node.busPort() + ",,shard-id=" + shard + " " + rest + "\n";
    }

    static String address(NettyNode node) {
        return "127.0.0.1:" + node.address().getPort();
    }

    static String ask(NettyNode node, String command) throws IOException {
        return PlainClient.ask(node.address(), command);
    }

    String migrate(String keys) {
        return "MIGRATE 127.0.0.1 " + target.address().getPort() + "  0 60000 KEYS " + keys;
    }

    void openSlot() throws IOException {
        assertThat(ask(target, "CLUSTER SETSLOT 3300 IMPORTING " + SOURCE)).isEqualTo("+OK");
        assertThat(operator.call("CLUSTER SETSLOT 3300 MIGRATING " + TARGET)).isEqualTo("+OK");
    }

    /** The target takes slot 3300 without asking the source. */
    void takeSlot() throws Exception {
        ask(target, "CLUSTER SETSLOT 3300 IMPORTING " + SOURCE);
        ask(target, "CLUSTER SETSLOT 3300 NODE " + TARGET);
        PlainClient.await(() -> !source.call(core -> core.state().slots().contains(3300)));
    }

    /** Starts a manual failover that goes on until {@link #finishFailover}. */
    void beginFailover() throws Exception {
        from.offset = 2;
        assertThat(ask(replica, "CLUSTER FAILOVER")).isEqualTo("+OK");
        PlainClient.await(source::isFailingOver);
    }

    void finishFailover() throws Exception {
        copy.offset = 2;
        awaitDemotion();
    }

    void awaitDemotion() throws Exception {
        PlainClient.await(() -> source.call(core -> core.state().primary() != null));
    }

    /** Sends commands after a PING. When this method returns, the node has executed them or makes them wait. */
    PlainClient send(NettyNode node, String... commands) throws IOException {
        PlainClient client = connect(node);
        StringBuilder bytes = new StringBuilder("ECHO sent\r\n");
        for (String command : commands) {
            bytes.append(PlainClient.request(command));
        }
        client.write(bytes.toString());
        assertThat(client.read()).isEqualTo("sent");
        return client;
    }

    /** Returns when the node has run the tasks that are due, and those that follow from them. */
    static void settle(NettyNode node) {
        for (int i = 0; i < 8; i++) {
            node.id();
        }
    }
}
