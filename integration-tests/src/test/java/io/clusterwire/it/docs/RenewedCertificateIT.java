package io.clusterwire.it.docs;

import static io.clusterwire.resp.ReplyDecoder.STRING;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.CallOptions;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.ClientBuilder;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.testing.Certificates;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the snippet of docs/client/security.md while the files of the client's certificate are replaced. */
@Live
@Timeout(180)
class RenewedCertificateIT {
    @TempDir
    private Path folder;

    private static ClientBuilder builder(String address, File authority, File certificate, File key) {
        ClientBuilder builder = ClusterClient.builder(address);
        builder.tlsSupplier(() -> {
            try {
                return SslContextBuilder.forClient()
                        .trustManager(authority)
                        .keyManager(certificate, key)
                        .build();
            } catch (SSLException e) {
                throw new UncheckedIOException(e);
            }
        });
        return builder;
    }

    @Test
    void shouldReconnectWithTheRenewedCertificate() throws IOException {
        Certificates old = Certificates.local(folder);
        Certificates renewed = Certificates.otherHost(folder);
        Path certificate = Files.copy(old.certificate(), folder.resolve("client.crt"));
        Path key = Files.copy(old.key(), folder.resolve("client.key"));
        try (TestCluster cluster = LiveServers.mutualTls(LiveServers.builder())
                .primaries(1)
                .replicas(0)
                .start()) {
            TestNode node = cluster.node(0);
            File authority = cluster.certificate().toFile();
            ClientBuilder builder = builder(cluster.uris().get(0), authority, certificate.toFile(), key.toFile());
            ClientBuilder fixed = builder(
                    cluster.uris().get(0),
                    authority,
                    old.certificate().toFile(),
                    old.key().toFile());
            trust(cluster, old);
            try (ClusterClient client = builder.connect();
                    ClusterClient outdated = fixed.connect()) {
                client.call(STRING, "SET", "name", "Ada").join();
                outdated.ready().join();

                // Open connections need no files.
                Files.copy(renewed.certificate(), certificate, REPLACE_EXISTING);
                Files.delete(key);
                trust(cluster, renewed);
                assertThat(client.call(STRING, "GET", "name").join()).isEqualTo("Ada");

                node.closeClients();
                CompletableFuture<String> waiting = client.call(STRING, "GET", "name");
                awaitFailure(cluster, client, "client[.]key");

                Files.move(Files.copy(renewed.key(), folder.resolve("new.key")), key);
                assertThat(waiting.join()).isEqualTo("Ada");
                awaitFailure(cluster, outdated, "unknown_ca|certificate");
            }
        }
    }

    private static void awaitFailure(TestCluster cluster, ClusterClient client, String pattern) {
        CallOptions brief = CallOptions.DEFAULT.withTimeout(Duration.ofMillis(100));
        cluster.await(
                "a failure with " + pattern,
                () -> client.call(brief, "GET", "other")
                        .handle((reply, failure) -> String.valueOf(failure).matches("(?s).*(" + pattern + ").*"))
                        .join());
    }

    /** Lets the server accept this certificate, and that of the test kit. */
    private void trust(TestCluster cluster, Certificates client) throws IOException {
        Path authorities = Files.writeString(
                Files.createTempFile(folder, "authorities", ".crt"),
                Files.readString(cluster.certificate()) + "\n" + Files.readString(client.certificate()));
        cluster.node(0).text("CONFIG", "SET", "tls-ca-cert-file", authorities.toString());
    }
}
