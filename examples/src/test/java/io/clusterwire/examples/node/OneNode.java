package io.clusterwire.examples.node;

import io.clusterwire.node.NodeOptions;
import io.clusterwire.testkit.internal.node.JavaCluster;
import io.clusterwire.testkit.internal.node.JavaNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** A Java node that serves all slots, whichever servers the test kit is set to use. */
public final class OneNode implements AutoCloseable {
    private final JavaNode node;

    public OneNode() throws IOException {
        int port = Ports.freeAddress().getPort();
        node = JavaNode.bind(null, builder -> builder.port(port).options(NodeOptions.of(ClusterCommand.VERSION)));
        JavaCluster.form(List.of(node), 1);
    }

    public InetSocketAddress address() {
        return node.host().address();
    }

    @Override
    public void close() {
        node.kill();
    }
}
