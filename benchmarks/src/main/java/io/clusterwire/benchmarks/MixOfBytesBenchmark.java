package io.clusterwire.benchmarks;

import io.clusterwire.slot.SlotHash;
import io.vertx.redis.client.impl.ZModem;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jmh.annotations.Benchmark;
import org.springframework.data.redis.connection.ClusterSlotHashUtil;
import redis.clients.jedis.util.JedisClusterCRC16;

/** The slots of mixed keys, each in a {@code byte[]}. */
@NullMarked
public class MixOfBytesBenchmark extends MixState {
    @Benchmark
    public int ours() {
        return SlotHash.slot(nextBytes());
    }

    @Benchmark
    public int lettuce() {
        return io.lettuce.core.cluster.SlotHash.getSlot(nextBytes());
    }

    @Benchmark
    public int jedis() {
        return JedisClusterCRC16.getSlot(nextBytes());
    }

    @Benchmark
    public int redisson() {
        return Contestants.REDISSON.calcSlot(nextBytes());
    }

    @Benchmark
    public int spring() {
        return ClusterSlotHashUtil.calculateSlot(nextBytes());
    }

    @Benchmark
    public int vertx() {
        return ZModem.generate(nextBytes());
    }
}
