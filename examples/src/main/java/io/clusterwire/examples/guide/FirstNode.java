package io.clusterwire.examples.guide;

import io.clusterwire.examples.store.MapStore;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.NodeBuilder;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ServerVersion;
import java.io.IOException;
import java.nio.file.Path;

/** Runs a node until the process ends. Arguments: its port, and optionally the port of a member to join. */
final class FirstNode {
    public static void main(String[] arguments) throws IOException {
        int port = Integer.parseInt(arguments[0]);
        NodeBuilder builder = NettyNode.builder(new MapStore())
                .options(NodeOptions.of(ServerVersion.parse("valkey-9.1.0"))) // the release of the other nodes
                .port(port)
                .folder(Path.of("node" + port)); // keeps the node's id and slots
        try (NettyNode node = builder.start()) {
            Runtime.getRuntime().addShutdownHook(new Thread(node::close)); // SIGTERM and Ctrl+C
            if (arguments.length > 1) {
                node.joinCluster("127.0.0.1", Integer.parseInt(arguments[1]));
            }
            System.out.println("node " + node.id());
            node.ended().join();
        }
    }
}
