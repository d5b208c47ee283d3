package io.clusterwire.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.ClientBuilder;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.netty.client.Credentials;
import io.clusterwire.testing.Await;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The laws of {@link ClientLawsIT} through TLS with a client certificate, while the password changes. */
@Timeout(300)
@Tag("long")
class SecureClientIT {
    private static Path users;

    @AutoClose
    private static TestCluster cluster;

    private static final AtomicInteger GENERATION = new AtomicInteger();

    private final AtomicInteger supplied = new AtomicInteger();

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        users = Files.createFile(folder.resolve("users.conf"));
        // With an aclfile, the kit could not isolate a node.
        cluster = LiveServers.mutualTls(LiveServers.builder())
                .setting("include", "'" + users + "'")
                .start();
        LiveServers.addPlainPorts(cluster);
        accept(GENERATION.get());
    }

    @ParameterizedTest
    @EnumSource(Disturbance.class)
    void shouldKeepTheLaws(Disturbance disturbance) throws Exception {
        assumeTrue(disturbance.isPossible(cluster), "a release that can do " + disturbance);
        try (ClusterClient client = builder(Duration.ofMillis(50)).connect()) {
            assertThat(client.call("ACL", "WHOAMI").join().text()).isEqualTo("app");
            rotate(client);
            Laws.run(
                            cluster,
                            disturbance,
                            "TLS",
                            seed -> Clients.of(client::call, () -> {}),
                            Integer.getInteger("live.seconds", 1))
                    .assertLawful(disturbance);
        }
    }

    @Test
    void shouldNameWhatTheServerRefuses() throws IOException {
        ClientBuilder builder =
                builder(Duration.ofDays(1)).credentials(() -> new Credentials("app", "revoked"), Duration.ofDays(1));
        try (ClusterClient client = builder.connect()) {
            assertThatThrownBy(client.ready()::join)
                    .hasMessageContaining("WRONGPASS")
                    .hasMessageNotContaining("revoked");
        }
        builder.tls(SslContextBuilder.forClient()
                .trustManager(cluster.certificate().toFile())
                .build());
        try (ClusterClient client = builder.connect()) {
            assertThatThrownBy(client.ready()::join).hasMessageContaining("certificate");
        }
    }

    private ClientBuilder builder(Duration interval) throws SSLException {
        String address = "rediss://localhost:" + cluster.node(1).port();
        File authority = cluster.certificate().toFile();
        File certificate = cluster.certificate().toFile();
        File key = cluster.privateKey().toFile();
        SslContext tls = SslContextBuilder.forClient()
                .trustManager(authority)
                .keyManager(certificate, key)
                .build();
        ClientBuilder builder = ClusterClient.builder(address)
                .tls(tls)
                .credentials(() -> new Credentials("app", currentPassword()), interval);
        return builder.options(ClientOptions.DEFAULT.withName("secure"));
    }

    /** Each generation has two passwords that alternate, so that connections authenticate again under load. */
    private String currentPassword() {
        return (supplied.incrementAndGet() % 2 == 0 ? "even" : "odd") + GENERATION.get();
    }

    /** Adds new passwords, hands them out, and revokes those with which the client has connected. */
    private void rotate(ClusterClient client) throws IOException {
        accept(GENERATION.get(), GENERATION.get() + 1);
        int next = GENERATION.incrementAndGet();
        int before = supplied.get();
        Await.until("the client to ask again", Duration.ofMinutes(1), () -> supplied.get() > before + 2);
        client.call("DBSIZE").join();
        accept(next);
    }

    private static void accept(int... generations) throws IOException {
        StringBuilder rules = new StringBuilder("app on ~* &* +@all resetpass");
        for (int generation : generations) {
            rules.append(" >even").append(generation).append(" >odd").append(generation);
        }
        // For nodes that restart.
        Files.writeString(users, "user " + rules + "\n");
        for (TestNode node : cluster.nodes()) {
            node.text(("ACL SETUSER " + rules).split(" ", -1));
        }
    }
}
