package io.clusterwire.benchmarks;

import io.clusterwire.slot.SlotHash;
import io.vertx.redis.client.impl.ZModem;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jmh.annotations.Benchmark;
import org.springframework.data.redis.connection.ClusterSlotHashUtil;
import redis.clients.jedis.util.JedisClusterCRC16;

/** The slots of mixed keys, each in a {@code String}. */
@NullMarked
public class MixOfStringBenchmark extends MixState {
    @Benchmark
    public int ours() {
        return SlotHash.slot(nextString());
    }

    @Benchmark
    public int lettuce() {
        return io.lettuce.core.cluster.SlotHash.getSlot(nextString());
    }

    @Benchmark
    public int jedis() {
        return JedisClusterCRC16.getSlot(nextString());
    }

    @Benchmark
    public int redisson() {
        return Contestants.REDISSON.calcSlot(nextString());
    }

    @Benchmark
    public int spring() {
        return ClusterSlotHashUtil.calculateSlot(nextString());
    }

    @Benchmark
    public int vertx() {
        return ZModem.generate(nextString());
    }
}
