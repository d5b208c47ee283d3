package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.internal.backend.EmbeddedServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class ServerExpiryIT extends ExpiryContract {
    private static ServerVersion version;

    @BeforeAll
    static void readVersion() {
        ClusterBuilder builder = Builders.withoutRelay(TestCluster.builder());
        try (TestCluster probe = builder.servers(Programs.server()).unformed(1).start()) {
            version = probe.node(0).version();
        }
    }

    @Override
    ClusterBuilder builder() {
        return Builders.withoutRelay(Builders.create()).servers(Programs.server());
    }

    @Test
    void eachDueKeyHasTheEventOfAnExpiry() throws IOException {
        assertEvents(single());
    }

    /** That release deletes a key if a millisecond passes inside PEXPIRE. */
    @Test
    void redis70HasTheSameEvents() throws IOException {
        Optional<Path> embedded = EmbeddedServer.find();
        assumeTrue(embedded.isPresent(), "a build of Redis 7.0 for this machine");
        assertEvents(single().servers(embedded.get()));
    }

    private static void assertEvents(ClusterBuilder builder) throws IOException {
        int keys = 10_000;
        try (TestCluster cluster = builder.setting("appendonly", "no").start();
                PlainClient client = new PlainClient(cluster.node(0).address())) {
            storeMany(client, keys);
            client.call("CONFIG SET notify-keyspace-events Egx");
            client.call("SUBSCRIBE __keyevent@0__:expired __keyevent@0__:del");
            client.read();
            cluster.shortenExpiries(HOUR);
            for (int i = 0; i < keys; i++) {
                assertThat(client.read()).startsWith("[message, __keyevent@0__:expired, ");
            }
        }
    }

    @Test
    void aClientSideCacheIsInvalidated() throws IOException {
        try (TestCluster cluster = single().start();
                PlainClient client = new PlainClient(cluster.node(0).address())) {
            store(cluster, "key", HOUR);
            client.call("HELLO 3");
            client.call("CLIENT TRACKING ON");
            client.call("GET key");
            cluster.shortenExpiries(HOUR);
            assertThat(client.read()).isEqualTo("[invalidate, [key]]");
        }
    }

    @Test
    void fieldsOfHashesExpireToo() throws IOException {
        assumeTrue(version.isRedis(7, 4) || version.isValkey(9, 0), "a release whose fields can expire");
        try (TestCluster cluster = builder().primaries(2).start();
                PlainClient client = new PlainClient(cluster.primaryOf("a").address())) {
            long later = System.currentTimeMillis() + 2 * HOUR.toMillis();
            for (String key : new String[] {"{a}left", "{a}moved"}) {
                client.call("HSET " + key + " due\u00ff 1 later 1 kept 1");
                client.call("HEXPIRE " + key + " 3600 FIELDS 1 due\u00ff");
                client.call("HPEXPIREAT " + key + " " + later + " FIELDS 1 later");
            }
            client.call("HSET {a}emptied due 1");
            client.call("HEXPIRE {a}emptied 3600 FIELDS 1 due");
            HeldMove move = cluster.holdMove("{a}moved");

            cluster.shortenExpiries(HOUR);

            assertThat(client.call("HLEN {a}left")).isEqualTo(":2");
            // DBSIZE of Redis leaves out the moved key at the replica of the target.
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(node.info("db0")).startsWith("keys=1,"));
            move.finish();
            for (String key : new String[] {"{a}left", "{a}moved"}) {
                assertThat(PlainClient.ask(
                                move.target().address(), "HPEXPIRETIME " + key + " FIELDS 3 due\u00ff later kept"))
                        .isEqualTo("[:-2, :" + (later - HOUR.toMillis()) + ", :-1]");
            }
        }
    }

    @Test
    void allDatabasesAreShortened() throws IOException {
        assumeTrue(version.isValkey(9, 0), "a release with databases in a cluster");
        try (TestCluster cluster = single().setting("cluster-databases", "4").start();
                PlainClient client = new PlainClient(cluster.node(0).address())) {
            client.call("SET key 1");
            client.call("SELECT 3");
            client.call("SET key 1 EX 3600");
            cluster.shortenExpiries(HOUR);
            assertThat(client.call("DBSIZE")).isEqualTo(":0");
            assertThat(expiryOf(cluster, "key")).isEqualTo(-1);
        }
    }

    @Test
    void nothingChangesIfAPrimaryRefusesWrites() {
        try (TestCluster cluster = builder().primaries(2).replicas(0).start()) {
            long first = store(cluster, "b", HOUR.multipliedBy(2));
            long last = store(cluster, "a", HOUR.multipliedBy(2));
            TestNode node = cluster.primaryOf("a");

            node.text("CONFIG", "SET", "min-replicas-to-write", "1");
            assertThatThrownBy(() -> cluster.shortenExpiries(HOUR)).hasMessageContaining("NOREPLICAS");
            node.text("CONFIG", "SET", "min-replicas-to-write", "0");
            node.text("ACL", "SETUSER", "default", "-@write");
            assertThatThrownBy(() -> cluster.shortenExpiries(HOUR)).hasMessageContaining("needs all permissions");

            assertThat(expiryOf(cluster, "b")).isEqualTo(first);
            assertThat(expiryOf(cluster, "a")).isEqualTo(last);
        }
    }

    @Test
    void worksWithTlsAPasswordDisabledCommandsAndFullMemory() {
        try (TestCluster cluster = TestCluster.builder()
                .servers(Programs.tlsServer())
                .primaries(1)
                .replicas(0)
                .tls()
                .password("secret")
                .setting("rename-command", "SCAN ''")
                .start()) {
            store(cluster, "key", HOUR);
            cluster.node(0).text("CONFIG", "SET", "maxmemory", "1");
            cluster.shortenExpiries(HOUR);
            assertThat(cluster.node(0).text("DBSIZE")).isEqualTo("0");
        }
    }
}
