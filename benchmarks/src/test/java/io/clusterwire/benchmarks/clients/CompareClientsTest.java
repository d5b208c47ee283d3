package io.clusterwire.benchmarks.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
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
                .mapToObj(commands -> new Load.Sample(commands, 1_000_000, 500_000_000, latencies))
                .toList();
        assertThat(CompareClients.row(new Load("any", 1, 16, () -> {}), samples))
                .isEqualTo("| any | 1 | 16 | 0.50 (0.25-1.0) | 4,000 | 200 |");
    }

    @Test
    void shouldDivideSamplesOfTheSamePass() {
        assertThat(CompareClients.ratio(costing(2, 8, 3), costing(1, 8, 6))).isEqualTo("1.0 (0.50-2.0)");
    }

    private static List<Load.Sample> costing(long... nanos) {
        return Arrays.stream(nanos)
                .mapToObj(cpu -> new Load.Sample(1, cpu, 1, new long[] {1}))
                .toList();
    }
}
