package io.clusterwire.examples;

import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Connects the test kit to the servers of this build. */
public final class LiveServers {
    private LiveServers() {}

    /** Returns a builder for the servers of the property {@code live.server}. Skips the test if there are none. */
    public static ClusterBuilder builder() {
        return of(Programs.servers());
    }

    /** The same with a Java node, in a process of its own, in every second place. */
    public static ClusterBuilder mixed() {
        return Programs.servers().contains("java")
                ? builder()
                : of(List.of("java", Programs.server().toString()));
    }

    private static ClusterBuilder of(List<String> names) {
        try {
            Path folder = Files.createTempDirectory(Files.createDirectories(Path.of("target", "programs")), "");
            ClusterBuilder builder = TestCluster.builder()
                    .servers(ServerBinaries.find(names, folder).toArray(Path[]::new))
                    .waitLimit(Duration.ofSeconds(100))
                    // The defaults of servers, which the kit changes.
                    .setting("appendonly", "no")
                    .setting("cluster-allow-replica-migration", "yes")
                    .setting("cluster-replica-validity-factor", "10");
            return names.contains("java") ? direct(builder) : builder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Turns off what {@code isolate} needs: each bus port is 10000 above its client port, and replicas log in as the default user. */
    public static ClusterBuilder direct(ClusterBuilder builder) {
        return builder.setting("cluster-announce-bus-port", "0");
    }

    public static Address address(TestNode node) {
        return new Address(node.host(), node.port());
    }

    /** Opens a connection without TLS and password. */
    public static Connection connect(TestNode node) throws IOException {
        return new Connection(address(node), Duration.ofSeconds(10));
    }
}
