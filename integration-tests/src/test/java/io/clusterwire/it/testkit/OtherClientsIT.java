package io.clusterwire.it.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.NeedsNetty42;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.ClusterBuilder;
import io.clusterwire.testkit.TestCluster;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

@Tag("long")
class OtherClientsIT extends OtherClients {
    @Override
    ClusterBuilder builder() {
        return TestCluster.builder().servers(Programs.server());
    }

    @Test
    @Override
    @NeedsNetty42
    void tlsAndAPassword() throws IOException {
        Programs.tlsServer();
        super.tlsAndAPassword();
    }

    @Test
    void redissonConnectsToASingleServer() {
        try (TestCluster single = builder().primaries(1).replicas(0).start()) {
            single.node(0).kill();
            single.reset();
            Config config = new Config();
            config.useClusterServers().setNodeAddresses(single.uris());
            RedissonClient client = Redisson.create(config);
            try {
                assertThat(client.getAtomicLong("count").incrementAndGet()).isEqualTo(1);
            } finally {
                client.shutdown();
            }
        }
    }

    @Test
    void onlyASingleServerWithoutTheSettingGetsAHost(TestCluster cluster) {
        String setting = "cluster-announce-ip";
        assertThat(((RespAggregate) cluster.node(0).call("CONFIG", "GET", setting))
                        .child(1)
                        .text())
                .isEmpty();
        try (TestCluster single =
                builder().primaries(1).replicas(0).setting(setting, "127.0.0.9").start()) {
            assertThat(single.node(0).text("CLUSTER", "NODES")).contains(" 127.0.0.9:");
        }
    }

    @Test
    void redissonKeepsItsLockAndItsMap(TestCluster cluster) throws InterruptedException {
        Config redisson = new Config();
        redisson.useClusterServers().setNodeAddresses(cluster.uris());
        redisson.useClusterServers().setScanInterval(200);
        RedissonClient client = Redisson.create(redisson);
        try {
            Map<String, String> map = client.getMap("{job}:state");
            RLock lock = client.getLock("{job}:lock");
            assertThat(lock.tryLock(0, 1, TimeUnit.HOURS)).isTrue();
            map.put("step", "1");
            cluster.primaryOf("job").failOver();

            cluster.await("Redisson to follow", () -> map.put("step", "2") != null);
            assertThat(cluster.primaryOf("job").text("HLEN", "{job}:state")).isEqualTo("1");
            cluster.await("the lock to be held", lock::isHeldByCurrentThread);
            // Redisson can still fail a call while it replaces its connections to the old primary.
            cluster.await("the lock to be released", () -> {
                if (lock.isHeldByCurrentThread()) {
                    lock.unlock();
                }
                return !lock.isLocked();
            });
            assertThat(cluster.primaryOf("job").text("EXISTS", "{job}:lock")).isEqualTo("0");
        } finally {
            client.shutdown();
        }
    }
}
