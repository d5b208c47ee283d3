package io.clusterwire.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.RespValue;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Polling for invalidations on a blocking socket. */
@Live
class TrackingStreamIT {
    @BeforeAll
    static void requireServers() {
        assumeTrue(Programs.servers().size() == 1 && !Programs.servers().contains("java"), "one kind of real server");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGetEachInvalidationOnce(boolean tls) throws Exception {
        if (tls) {
            Programs.tlsServer();
        }
        var builder = LiveServers.builder().primaries(1).replicas(0);
        try (TestCluster cluster = (tls ? builder.tls() : builder).start();
                Socket socket = (tls ? cluster.sslContext().getSocketFactory() : SocketFactory.getDefault())
                        .createSocket(cluster.node(0).host(), cluster.node(0).port())) {
            socket.setSoTimeout(60_000);
            List<RespValue> seen = new ArrayList<>();
            Consumer<RespValue> invalidate = seen::add;
            ReplyStream replies = new ReplyStream(socket.getInputStream(), RespLimits.DEFAULT, invalidate);
            LoneServer.Client client = new LoneServer.Client(tls, false, 3, socket, replies);
            client.call("HELLO", "3");
            client.call("CLIENT", "TRACKING", "ON");
            client.call("GET", "price");
            assertThat(replies.pollPush()).isNull();

            // The reply and the invalidation of the client's own write arrive together.
            client.call("SET", "price", "1");
            poll(replies, invalidate);
            assertThat(seen).containsExactly(invalidation("price"));

            // The long key takes several reads, and several records of TLS.
            for (String key : List.of("price", "k".repeat(100_000))) {
                seen.clear();
                client.call("GET", key);
                cluster.node(0).text("SET", key, "2");
                if (tls) {
                    poll(replies, invalidate);
                    if (seen.isEmpty()) {
                        assertThatThrownBy(replies::pollPush).isInstanceOf(IllegalStateException.class);
                    }
                    client.call("PING");
                } else {
                    cluster.await("the invalidation", () -> {
                        poll(replies, invalidate);
                        return !seen.isEmpty();
                    });
                }
                assertThat(seen).containsExactly(invalidation(key));
            }

            cluster.node(0).kill();
            assertThatThrownBy(() -> client.call("PING")).isInstanceOf(IOException.class);
        }
    }

    @Test
    void shouldPollOverTlsWithTheBytesOfThePlainSocket() throws Exception {
        Programs.tlsServer();
        try (TestCluster cluster =
                        LiveServers.builder().primaries(1).replicas(0).tls().start();
                Socket plain =
                        new Socket(cluster.node(0).host(), cluster.node(0).port());
                SSLSocket tls = layered(cluster, plain)) {
            tls.setSoTimeout(60_000);
            List<RespValue> seen = new ArrayList<>();
            ReplyStream replies = new ReplyStream(pollable(tls, plain), RespLimits.DEFAULT, seen::add);
            LoneServer.Client client = new LoneServer.Client(true, false, 3, tls, replies);
            client.call("HELLO", "3");
            client.call("CLIENT", "TRACKING", "ON");

            for (String key : List.of("price", "k".repeat(100_000), "price")) {
                seen.clear();
                client.call("GET", key);
                assertThat(replies.pollPush()).isNull();
                cluster.node(0).text("SET", key, "2");
                cluster.await("the invalidation", () -> {
                    poll(replies, seen::add);
                    return !seen.isEmpty();
                });
                assertThat(seen).containsExactly(invalidation(key));
            }
        }
    }

    /** After a handshake of TLS 1.3, servers send session tickets: bytes on the plain socket that are no data. */
    @Test
    void shouldBlockUntilTheTimeoutIfOnlyMessagesOfTlsHaveArrived() throws Exception {
        Programs.tlsServer();
        try (TestCluster cluster =
                        LiveServers.builder().primaries(1).replicas(0).tls().start();
                Socket plain =
                        new Socket(cluster.node(0).host(), cluster.node(0).port());
                SSLSocket tls = layered(cluster, plain)) {
            tls.startHandshake();
            assumeTrue(tls.getSession().getProtocol().equals("TLSv1.3"), "the server has TLS 1.3");
            cluster.await("a session ticket", () -> plain.getInputStream().available() > 0);
            ReplyStream replies = new ReplyStream(pollable(tls, plain));

            tls.setSoTimeout(100);
            assertThatThrownBy(replies::pollPush).isInstanceOf(SocketTimeoutException.class);

            tls.setSoTimeout(60_000);
            assertThat(new LoneServer.Client(true, false, 2, tls, replies)
                            .call("PING")
                            .text())
                    .isEqualTo("PONG");
            assertThat(replies.pollPush()).isNull();
        }
    }

    private static SSLSocket layered(TestCluster cluster, Socket plain) throws IOException {
        return (SSLSocket) cluster.sslContext()
                .getSocketFactory()
                .createSocket(plain, cluster.node(0).host(), plain.getPort(), true);
    }

    private static InputStream pollable(SSLSocket tls, Socket plain) throws IOException {
        return new FilterInputStream(tls.getInputStream()) {
            @Override
            public int available() throws IOException {
                return super.available() + plain.getInputStream().available();
            }
        };
    }

    private static void poll(ReplyStream replies, Consumer<RespValue> invalidate) throws IOException {
        for (RespValue push = replies.pollPush(); push != null; push = replies.pollPush()) {
            invalidate.accept(push);
        }
    }

    private static RespValue invalidation(String key) {
        return RespValue.parse(">[$\"invalidate\", *[$\"" + key + "\"]]");
    }
}
