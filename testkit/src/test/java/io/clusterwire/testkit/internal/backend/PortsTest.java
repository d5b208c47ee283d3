package io.clusterwire.testkit.internal.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortsTest {
    private static ServerSocket take(int port) throws IOException {
        return new ServerSocket(port, 1, NetUtil.LOCALHOST4);
    }

    @Test
    void aTakenPortIsRecognizedInAnyLanguage() {
        IOException german = new IOException("cannot listen", new BindException("Die Adresse wird bereits verwendet"));
        assertThat(Ports.wasTaken(TakenPortException.classify(german))).isTrue();
        assertThat(Ports.wasTaken(TakenPortException.classify(new IOException("Too many open files"))))
                .isFalse();
    }

    @Tag("long") // A Java node waits for its ports.
    @ParameterizedTest
    @ValueSource(strings = {"proxy", "node", "bus"})
    void aJavaNodeReportsEachOfItsPorts(String which) throws IOException {
        Setup setup = new Setup(List.of(), List.of(), Duration.ofSeconds(2), "", false, Duration.ofMinutes(1), true);
        try (Backend backend = new Backend(setup, Ports.free(List.of()))) {
            Node node = backend.create();
            int port = switch (which) {
                case "proxy" -> node.port();
                case "node" -> node.directAddress().getPort();
                default -> node.busPort();
            };
            try (ServerSocket taken = take(port)) {
                assertThatThrownBy(node::start)
                        .isInstanceOf(TakenPortException.class)
                        .hasMessageContaining(":" + taken.getLocalPort());
            }
        }
    }

    @Test
    void aFixedPortWaitsForTheServerOfAnEarlierJvm() throws IOException {
        ServerSocket server;
        try (ReservedPort earlier = ReservedPort.take()) {
            server = take(earlier.number);
        }
        CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS).execute(() -> {
            try {
                server.close();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        try (ReservedPort next = Ports.from(server.getLocalPort()).take()) {
            assertThat(next.number).isEqualTo(server.getLocalPort());
        }
    }
}
