package io.clusterwire.examples.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class PortsTest {
    @Test
    void shouldLeaveThePortOfADeadNodeOfTheKit() {
        try (TestCluster cluster = TestCluster.builder().unformed(1).start()) {
            TestNode node = cluster.node(0);
            node.kill();
            assertThat(Ports.isFree(node.address().getAddress(), node.port())).isFalse();
        }
    }

    @Test
    void shouldLeaveAPortWithAListener() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(Ports.isFree(server.getInetAddress(), server.getLocalPort()))
                    .isFalse();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldKeepAPortFreeWhileAnotherThreadStartsProcesses() throws Exception {
        InetAddress host = InetAddress.getLoopbackAddress();
        // No node of another test chooses a port in this range.
        int port = IntStream.range(10_000, 10_500)
                .filter(number -> Ports.isFree(host, number))
                .findFirst()
                .orElseThrow();
        FutureTask<Void> starts = new FutureTask<>(() -> {
            for (int i = 0; i < 200; i++) {
                new ProcessBuilder("/bin/sh", "-c", ":").start().waitFor();
            }
            return null;
        });
        new Thread(starts).start();
        do {
            if (Ports.isFree(host, port)) {
                try (Socket user = new Socket()) {
                    user.setReuseAddress(true);
                    assertThatCode(() -> user.bind(new InetSocketAddress(host, port)))
                            .doesNotThrowAnyException();
                }
            }
        } while (!starts.isDone());
        starts.get();
    }
}
