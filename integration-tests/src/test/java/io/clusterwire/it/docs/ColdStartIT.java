package io.clusterwire.it.docs;

import static io.clusterwire.it.docs.GuideTasks.CACHE_OPTIONS;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.client.CallOptions;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.ClientBuilder;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The start of an application with TLS, with the default options or those for a cache. */
@Live
@Tag("long")
@Timeout(180)
class ColdStartIT {
    @AutoClose
    private static TestCluster cluster;

    private static String address;

    @BeforeAll
    static void start() throws IOException {
        cluster = LiveServers.builder()
                .servers(Programs.tlsServer())
                .tls()
                .primaries(1)
                .replicas(0)
                .nodeTimeout(Duration.ofSeconds(30))
                .start();
        address = GuideUser.create(cluster);
    }

    @ParameterizedTest
    @ValueSource(strings = {"store", "cache"})
    void shouldStartInANewJvm(String use, @TempDir Path folder) throws Exception {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Application.class.getName(),
                        address,
                        cluster.certificate().toString(),
                        use)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor()).as("%s", Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
        assertThat(cluster.node(0).text("GET", use)).isEqualTo("started");
    }

    @Test
    void shouldStartACacheWhoseHandshakeTakesLongerThanItsTimeout() throws Exception {
        ClientBuilder builder = builder(address, cluster.certificate().toFile());
        cluster.node(0).freeze();
        long delay = CACHE_OPTIONS.timeout().toMillis() + 500;
        CompletableFuture<Void> resumed = CompletableFuture.runAsync(
                cluster.node(0)::resume, CompletableFuture.delayedExecutor(delay, TimeUnit.MILLISECONDS));
        try (ClusterClient cache = builder.options(CACHE_OPTIONS).connect()) {
            GuideTasks.awaitReady(cache);
            assertThat(cache.primaries().join()).hasSize(1);
        } finally {
            resumed.join();
        }
    }

    @Test
    void shouldNotStartWithAWrongPassword() throws SSLException {
        ClientBuilder builder = builder(
                address.replace("secret", "wrong"), cluster.certificate().toFile());
        try (ClusterClient client = builder.connect()) {
            assertThatThrownBy(client.ready()::join).hasMessageContaining("WRONGPASS");
        }
    }

    private static ClientBuilder builder(String address, File authority) throws SSLException {
        SslContext tls = SslContextBuilder.forClient().trustManager(authority).build();
        ClientBuilder builder = ClusterClient.builder(address).tls(tls);
        return builder;
    }

    static final class Application {
        private Application() {}

        public static void main(String[] arguments) throws Exception {
            ClientBuilder builder = builder(arguments[0], new File(arguments[1]));
            String use = arguments[2];
            if (use.equals("cache")) {
                try (ClusterClient cache = builder.options(CACHE_OPTIONS).connect()) {
                    GuideTasks.awaitReady(cache);
                    CallOptions longWait = CallOptions.DEFAULT.withTimeout(Duration.ofSeconds(30));
                    cache.call(longWait, STRING, "SET", use, "started").join();
                }
            } else {
                try (ClusterClient client = builder.connect()) {
                    client.ready().join();
                    client.call(STRING, "SET", use, "started").join();
                }
            }
        }
    }
}
