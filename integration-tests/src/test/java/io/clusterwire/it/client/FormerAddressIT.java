package io.clusterwire.it.client;

import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each server lists a former IP for itself, as after a rolling restart of pods. */
@Live
@Timeout(180)
class FormerAddressIT {
    private static final String FORMER = "127.0.0.9";
    private static final int KEYS = 30;

    @Test
    void shouldKeepTheAddressesAtWhichTheServersReply() throws IOException {
        try (TestCluster cluster = LiveServers.direct(LiveServers.builder())
                .primaries(3)
                .replicas(0)
                .setting("cluster-announce-ip", "")
                .start()) {
            for (TestNode node : cluster.nodes()) {
                restartWithFormerIp(node);
            }
            cluster.await("the cluster to heal", () -> LiveServers.agree(cluster.nodes()));
            for (TestNode node : cluster.nodes()) {
                assertThat(node.call("CLUSTER", "SLOTS").toString()).contains(FORMER);
                node.text("ACL", "SETUSER", "app", "on", ">secret", "~*", "+@all", "-cluster|nodes");
            }

            ClientOptions options =
                    ClientOptions.DEFAULT.withPassword("app", "secret").withTimeout(Duration.ofMinutes(1));
            try (ClusterClient client = ClusterClient.builder(
                            cluster.addresses().get(0))
                    .options(options)
                    .connect()) {
                for (int i = 0; i < KEYS; i++) {
                    client.call(STRING, "SET", "key" + i, "value").join();
                }
                assertThat(client.call(LONG, "DBSIZE").join()).isEqualTo(KEYS);
                assertThat(client.primaries().join())
                        .extracting(InetSocketAddress::getHostString)
                        .hasSize(3)
                        .doesNotContain(FORMER);
                List<String> keys = new ArrayList<>();
                client.scan().forEach(key -> keys.add(key.text()));
                assertThat(keys).hasSize(KEYS);
            }
        }
    }

    /** Leaves the file as a server finds it that starts at a new IP, while the others have learned that IP. */
    private static void restartWithFormerIp(TestNode node) throws IOException {
        Path file = LiveServers.folder(node).resolve("nodes.conf");
        String start = node.id() + " ";
        node.kill();
        Files.writeString(file, Files.readString(file).replace(start + node.host() + ":", start + FORMER + ":"));
        node.start();
    }
}
