package io.clusterwire.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WriteStreamBenchmarkTest {
    @Test
    void bothLibrariesWriteTheSameBytes() throws Exception {
        for (String kind : TrafficTiming.choices(WriteStreamBenchmark.class, "kind")) {
            for (String type : TrafficTiming.choices(WriteStreamBenchmark.class, "type")) {
                WriteStreamBenchmark benchmark = new WriteStreamBenchmark();
                benchmark.kind = kind;
                benchmark.type = type;
                benchmark.prepare();
                byte[] ours = benchmark.ours().toByteArray();
                benchmark.prepare();
                assertThat(ours).isNotEmpty().isEqualTo(benchmark.jedis().toByteArray());
            }
        }
    }
}
