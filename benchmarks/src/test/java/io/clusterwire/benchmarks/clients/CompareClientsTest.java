package io.clusterwire.benchmarks.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CompareClientsTest {
    @Test
    void shouldCountTheCommandsOfAllThreads() throws Exception {
        AtomicInteger rounds = new AtomicInteger();
        ExecutorService pool = Executors.newCachedThreadPool();
        try {
            Load.Sample sample = new Load("any", 3, 16, rounds::incrementAndGet).measure(pool, 1);
            assertThat(sample.commands()).isEqualTo(16L * rounds.get());
            assertThat(sample.latencies()).isSorted();
        } finally {
            pool.shutdown();
        }
    }

    @Test
    void shouldPrintMediansAndThe99thPercentile() {
        long[] latencies = LongStream.rangeClosed(1, 200).map(i -> i * 1000).toArray();
        List<Load.Sample> samples = LongStream.of(4000, 1000, 2000)
                .mapToObj(commands -> new Load.Sample(commands, 1_000_000, 500_000_000, 0, latencies))
                .toList();
        assertThat(CompareClients.row(new Load("any", 1, 16, () -> {}), samples))
                .isEqualTo("| any | 1 | 16 | 0.50 (0.25 to 1.0) | 4,000 | 200 |");
    }

    @Test
    void shouldDivideSamplesOfTheSamePass() {
        assertThat(CompareClients.ratio(costing(2, 8, 3), costing(1, 8, 6))).isEqualTo("1.0 (0.50 to 2.0)");
    }

    @Test
    void shouldCompareWithThePeersOfTheSameThreadsAndDepth() {
        Map<Load, List<Load.Sample>> samples = Map.of(
                load(Loads.FUTURES, 1, 16), costing(10),
                load("Jedis, pipeline", 1, 16), costing(70),
                load(Loads.SHARED_EXECUTOR, 1, 16), costing(20),
                load(Loads.FUTURES, 1, 1), costing(300),
                load(Loads.EPOLL, 1, 1), costing(200),
                load("Jedis, pool", 1, 1), costing(150),
                load("Jedis, pool", 64, 1), costing(900));
        assertThat(CompareClients.table(samples).lines())
                .anyMatch(row ->
                        row.contains("futures | 1 | 16 |") && row.endsWith("| 7.0 (7.0 to 7.0) | 2.0 (2.0 to 2.0) |"))
                .anyMatch(row -> row.contains("futures | 1 | 1 |") && row.endsWith("| 0.50 (0.50 to 0.50) |  |"));
        assertThat(CompareClients.gainOfEpoll(samples)).endsWith(": 1.5 (1.5 to 1.5)");
        assertThat(CompareClients.gainOfEpoll(Map.of())).contains("not measured");
    }

    private static Load load(String client, int threads, int depth) {
        return new Load(client, threads, depth, () -> {});
    }

    private static List<Load.Sample> costing(long... nanos) {
        return Arrays.stream(nanos)
                .mapToObj(cpu -> new Load.Sample(1, cpu, 1, 0, new long[] {1}))
                .toList();
    }
}
