package io.clusterwire.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.Batch;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.resp.RespValue;
import io.clusterwire.testing.ChildJvm;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients with TLS, many connections and 10 MB of direct memory. Netty allocates differently above 512 MB of heap. */
class TlsMemoryIT {
    private static final int CLIENTS = 25;
    private static final int PRIMARIES = 4;
    private static final int KEYS = 120;
    private static final String VALUE = "0123456789".repeat(2_000);

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx512m", "-Xmx1g"})
    void shouldReturnEachValueThatTheServersHaveDeleted(String heap) throws Exception {
        Programs.tlsServer();
        try (TestCluster cluster =
                LiveServers.builder().primaries(PRIMARIES).replicas(0).tls().start()) {
            ChildJvm.runToExit(
                    0,
                    List.of(heap, "-XX:MaxDirectMemorySize=10m"),
                    Program.class,
                    cluster.uris().getFirst(),
                    cluster.certificate().toString());
        }
    }

    static final class Program {
        public static void main(String[] arguments) throws Exception {
            SslContext tls = SslContextBuilder.forClient()
                    .trustManager(new File(arguments[1]))
                    .build();
            ClientOptions patient = ClientOptions.DEFAULT.withTimeout(Duration.ofSeconds(50));
            List<ClusterClient> clients = new ArrayList<>();
            try {
                for (int i = 0; i < CLIENTS; i++) {
                    clients.add(ClusterClient.builder(arguments[0])
                            .options(patient)
                            .tls(tls)
                            .connect());
                    for (int key = 0; key < KEYS; key++) {
                        clients.get(i).call("SET", i + ":" + key, VALUE).join();
                    }
                }
                List<CompletableFuture<RespValue>> values = new ArrayList<>();
                for (int i = 0; i < CLIENTS; i++) {
                    Batch batch = new Batch();
                    for (int key = 0; key < KEYS; key++) {
                        batch.add("GETDEL", i + ":" + key);
                    }
                    values.addAll(clients.get(i).pipeline(batch));
                }
                for (CompletableFuture<RespValue> value : values) {
                    assertThat(value.join().text().equals(VALUE)).isTrue();
                }
            } finally {
                clients.forEach(ClusterClient::close);
            }
        }
    }
}
