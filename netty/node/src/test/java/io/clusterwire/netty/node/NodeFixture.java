package io.clusterwire.netty.node;

import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.testing.PlainClient;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.ResourceBundle;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;

/** Starts nodes and clients, and closes them after each test. */
abstract class NodeFixture {
    final TestStore store = new TestStore();
    final List<String> log = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> opened = new ArrayList<>();

    NodeBuilder builder() {
        return builder(store);
    }

    NodeBuilder builder(Store data) {
        return NettyNode.builder(data).logger(new Logger() {
            @Override
            public String getName() {
                return "test";
            }

            @Override
            public boolean isLoggable(Level level) {
                return true;
            }

            @Override
            public void log(Level level, ResourceBundle bundle, String message, Throwable cause) {
                log.add(message + " " + cause);
            }

            @Override
            public void log(Level level, ResourceBundle bundle, String message, Object... parameters) {
                log.add(message);
            }
        });
    }

    <T extends AutoCloseable> T closing(T resource) {
        opened.add(resource);
        return resource;
    }

    /** Starts a node that owns all slots. */
    NettyNode serving(NodeBuilder builder) throws Exception {
        NettyNode node = closing(builder.bind());
        node.start(NodesTextReader.NODES_CONF.parse(
                "a".repeat(40) + " 127.0.0.1:1@2 myself,master - 0 0 1 connected 0-16383\n"));
        PlainClient.await(node::isServing);
        return node;
    }

    /** Starts a node without slots in the cluster of another one. */
    NettyNode joining(NodeBuilder builder, NettyNode member) throws Exception {
        NettyNode node = closing(builder.start());
        node.meet("127.0.0.1", member.address().getPort());
        PlainClient.await(() -> member.view().node(node.id()).isPresent()
                && node.call(core -> core.state().owner(0) != null));
        return node;
    }

    PlainClient connect(NettyNode node) throws IOException {
        return closing(new PlainClient(node.address()));
    }

    void awaitLog(String part) throws Exception {
        PlainClient.await(() -> log.stream().anyMatch(line -> line.contains(part)));
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }
}
