package io.clusterwire.it.node;

import static io.clusterwire.testing.PlainClient.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.it.support.NodeAddresses;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import io.clusterwire.testkit.internal.node.JavaNode;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.File;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** With TLS between the nodes and a password, a Java node replicates a server, and then the server replicates it. */
class TlsReplicationIT {
    @Test
    void shouldReplicateInBothDirections() throws Exception {
        try (TestCluster cluster = LiveServers.mutualTls(Members.servers(1, 0))
                .nodeTimeout(Duration.ofSeconds(15))
                .password("secret")
                .start()) {
            File certificate = cluster.certificate().toFile();
            File key = cluster.privateKey().toFile();
            SslContext incoming = SslContextBuilder.forServer(certificate, key)
                    .trustManager(certificate)
                    .build();
            SslContext outgoing = SslContextBuilder.forClient()
                    .keyManager(certificate, key)
                    .trustManager(certificate)
                    .build();
            TestNode server = cluster.node(0);
            InetSocketAddress serverPlain = NodeAddresses.reserve();
            server.text("CONFIG", "SET", "port", "" + serverPlain.getPort());
            NodeOptions options = NodeOptions.of(server.version());
            InetSocketAddress plain = NodeAddresses.reserve();
            try (JavaNode node = JavaNode.bind(
                            null,
                            builder -> builder.options(options)
                                    .password("secret")
                                    .clusterTls(incoming, outgoing)
                                    .plainPort(plain.getPort()));
                    PlainClient client = new PlainClient(plain);
                    PlainClient serverClient = new PlainClient(serverPlain)) {
                node.start(null);
                server.text("SET", "a", "1");
                client.call("AUTH secret");
                client.call("CLUSTER MEET 127.0.0.1 " + server.port() + " " + LiveServers.busPort(server.port()));
                await(() -> client.call("GET a").equals("-MOVED 15495 127.0.0.1:" + serverPlain.getPort()));
                assertThat(client.call("CLUSTER REPLICATE " + server.id())).isEqualTo("+OK");
                await(() -> client.call("DBSIZE").equals(":1")
                        && !server.view().replicasOf(server.id()).isEmpty());

                assertThat(client.call("CLUSTER FAILOVER TAKEOVER")).isEqualTo("+OK");

                await(() -> client.call("SET b 2").equals("+OK"));
                await(() -> server.info("db0").startsWith("keys=2,"));
                serverClient.call("AUTH secret");
                assertThat(serverClient.call("GET a")).isEqualTo("-MOVED 15495 127.0.0.1:" + plain.getPort());
            }
        }
    }
}
