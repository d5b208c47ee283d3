package io.clusterwire.examples.node;

import static io.clusterwire.testing.PlainClient.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.examples.EmbeddedCluster;
import io.clusterwire.examples.ServerNode;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.testing.Certificates;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.internal.node.JavaNode;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With TLS between the nodes and a password, a Java node replicates a server, and then the server replicates it. */
class TlsReplicationIT {
    @Test
    void shouldReplicateInBothDirections(@TempDir Path folder) throws Exception {
        Certificates files = Certificates.create(folder);
        Map<String, String> settings = new HashMap<>(files.serverSettings());
        settings.putAll(Map.of("requirepass", "secret", "cluster-node-timeout", "15000"));
        SslContext incoming = SslContextBuilder.forServer(
                        files.certificate().toFile(), files.key().toFile())
                .trustManager(files.certificate().toFile())
                .build();
        SslContext outgoing = SslContextBuilder.forClient()
                .keyManager(files.certificate().toFile(), files.key().toFile())
                .trustManager(files.certificate().toFile())
                .build();
        try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, settings)) {
            ServerNode server = cluster.node(0);
            NodeOptions options = NodeOptions.of(server.version());
            InetSocketAddress plain = NodeHost.freeAddress();
            try (JavaNode node = JavaNode.bind(
                            null,
                            builder -> builder.options(options)
                                    .password("secret")
                                    .clusterTls(incoming, outgoing)
                                    .plainPort(plain.getPort()));
                    PlainClient client = new PlainClient(plain)) {
                node.start(null);
                server.text("SET", "a", "1");
                client.call("AUTH secret");
                client.call("CLUSTER MEET 127.0.0.1 " + server.tlsPort() + " " + server.busPort());
                await(() -> client.call("GET a").equals("-MOVED 15495 127.0.0.1:" + server.port()));
                assertThat(client.call("CLUSTER REPLICATE " + server.id())).isEqualTo("+OK");
                await(() -> client.call("DBSIZE").equals(":1")
                        && !server.view().replicasOf(server.id()).isEmpty());

                assertThat(client.call("CLUSTER FAILOVER TAKEOVER")).isEqualTo("+OK");

                await(() -> client.call("SET b 2").equals("+OK"));
                await(() -> server.info("db0").startsWith("keys=2,"));
                assertThatThrownBy(() -> server.text("GET", "a"))
                        .hasMessageEndingWith("MOVED 15495 127.0.0.1:" + plain.getPort());
            }
        }
    }
}
