package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.Programs;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ServerProxyIT extends ProxyContract {
    @Override
    ClusterBuilder builder() {
        return TestCluster.builder().servers(Programs.server());
    }

    @Test
    void aSuppressedErrorDoesNotReplaceALaterOne(TestCluster cluster) throws IOException {
        cluster.node(0).failCommand("SET", "ERR one");
        cluster.node(0).failCommand("GET", "ERR two");
        try (PlainClient client = new PlainClient(cluster.node(0).address())) {
            client.call("AUTH secret");
            client.write("CLIENT REPLY SKIP\r\nSET a 1\r\n");
            assertThat(client.call("GET a")).isEqualTo("-ERR two");
        }
    }

    @Test
    void aServerThatEndsByItselfRefusesConnections(TestCluster cluster) {
        TestNode node = cluster.node(0);
        assertThatThrownBy(() -> node.call("SHUTDOWN", "NOSAVE", "FORCE")).hasMessageContaining("no reply");
        cluster.await("the closed port", () -> {
            assertThatThrownBy(() -> PlainClient.ask(node.address(), "PING")).isInstanceOf(ConnectException.class);
            return true;
        });
    }

    @Test
    void aProgramThatIgnoresTheAnnouncedPortIsRefused(@TempDir Path folder) throws IOException {
        Path program = Files.writeString(
                folder.resolve("server"),
                "#!/bin/sh\nexec '" + Programs.server() + "' \"$@\" --cluster-announce-port 0\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        ClusterBuilder builder = builder().servers(program).unformed(1).proxied();
        assertThatThrownBy(() -> builder.start().close()).hasMessageContainingAll("cluster-announce-port", "proxied()");
    }

    @Test
    void anotherAnnouncedPortIsRefused() {
        assertThatThrownBy(builder().proxied().setting("cluster-announce-port", "16001")::start)
                .hasMessageContaining("announced client port");
    }
}
