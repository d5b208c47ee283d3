package io.clusterwire.examples.store;

import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.NodeBuilder;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ServerVersion;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.nio.file.Path;

/** Joins a cluster on this machine with a {@link MapStore}. */
public final class MapNode {
    private MapNode() {}

    /** Runs until the process is ended. Arguments: own port, port of a member, release of the cluster, folder, and for TLS three PEM files. */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 4 && arguments.length != 7) {
            System.err.println("usage: MapNode PORT PORT-TO-MEET RELEASE FOLDER [CERTIFICATE KEY AUTHORITY]");
            System.exit(64);
        }
        int port = Integer.parseInt(arguments[0]);
        int portToMeet = Integer.parseInt(arguments[1]);
        ServerVersion release = ServerVersion.parse(arguments[2]);
        Path folder = Path.of(arguments[3]);
        NodeBuilder builder = NettyNode.builder(new MapStore())
                .options(NodeOptions.of(release))
                .port(port)
                .folder(folder);
        if (arguments.length == 7) {
            useTls(builder, Path.of(arguments[4]), Path.of(arguments[5]), Path.of(arguments[6]));
        }
        try (NettyNode node = builder.start()) {
            Runtime.getRuntime().addShutdownHook(new Thread(node::close)); // SIGTERM and Ctrl+C
            node.joinCluster("127.0.0.1", portToMeet);
            System.out.println("node " + node.id() + " at port " + port);
            node.ended().join();
        }
    }

    /** Uses the files that servers have as {@code tls-cert-file}, {@code tls-key-file} and {@code tls-ca-cert-file}. */
    public static void useTls(NodeBuilder builder, Path certificate, Path key, Path authority) throws IOException {
        SslContext server = SslContextBuilder.forServer(certificate.toFile(), key.toFile())
                .trustManager(authority.toFile())
                .build();
        SslContext client = SslContextBuilder.forClient()
                .keyManager(certificate.toFile(), key.toFile())
                .trustManager(authority.toFile())
                .build();
        builder.clusterTls(server, client);
    }
}
