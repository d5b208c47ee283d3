package io.clusterwire.benchmarks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** All contestants of the traffic benchmarks do the same work. */
class TrafficBenchmarksTest {
    @Test
    void shouldReadTheSameResults() throws Exception {
        for (String kind : TrafficTiming.choices(ReadTrafficBenchmark.class, "kind")) {
            ReadTrafficBenchmark benchmark = new ReadTrafficBenchmark();
            benchmark.prepare(kind);
            benchmark.rewind();
            Object[] ours = benchmark.ours();
            int position = benchmark.position();
            benchmark.rewind();
            benchmark.lettuce();
            assertThat(position).as(kind).isEqualTo(benchmark.position());
            for (Callable<Object[]> peer : List.<Callable<Object[]>>of(
                    benchmark::lettuce, benchmark::vertx, benchmark::nettyCodecRedis, benchmark::jedis)) {
                benchmark.rewind();
                Object[] results = peer.call();
                if (List.of("value", "skip", "itemLength", "tokens").contains(kind)) {
                    // Each library has its own untyped form, and Jedis reads ahead.
                    assertThat(results).doesNotContainNull();
                    assertThat(benchmark.position()).isGreaterThanOrEqualTo(position);
                } else {
                    assertThat(results).as(kind).isEqualTo(ours);
                }
            }
        }
    }

    @Test
    void shouldGiveAClientThreeHeapBuffersInTen() {
        TrafficBuffers buffers = new TrafficBuffers("client", new int[100]);
        assertThat(Stream.generate(buffers::next).limit(100).filter(ByteBuf::hasArray))
                .hasSize(30);
    }

    @Test
    void shouldWriteTheSameBytes() throws Exception {
        for (String kind : TrafficTiming.choices(WriteTrafficBenchmark.class, "kind")) {
            WriteTrafficBenchmark benchmark = new WriteTrafficBenchmark();
            benchmark.prepare(kind);
            String ours = benchmark.ours().toString(ISO_8859_1);
            for (Callable<ByteBuf> peer : List.<Callable<ByteBuf>>of(
                    benchmark::jedis, benchmark::lettuce, benchmark::vertx, benchmark::nettyCodecRedis)) {
                benchmark.rewind();
                // Vert.x writes the names of commands in lower case.
                assertThat(peer.call().toString(ISO_8859_1)).as(kind).isEqualToIgnoringCase(ours);
            }
        }
    }

    @Test
    void shouldWriteTheSameReplies() throws Exception {
        for (String kind : TrafficTiming.choices(WriteReplyTrafficBenchmark.class, "kind")) {
            WriteReplyTrafficBenchmark benchmark = new WriteReplyTrafficBenchmark();
            benchmark.prepare(kind);
            List<String> ours = batches(benchmark, () -> benchmark.ours().toString(ISO_8859_1));
            assertThat(ours).as(kind).allMatch(batch -> batch.endsWith("\r\n"));
            assertThat(batches(benchmark, () -> benchmark.jedisWithLoop().toString(ISO_8859_1)))
                    .as(kind)
                    .isEqualTo(ours);
            assertThat(batches(benchmark, () -> benchmark.nettyCodecRedis().toString(ISO_8859_1)))
                    .as(kind)
                    .isEqualTo(ours);
        }
    }

    @Test
    void shouldReadTheSameRequests() throws Exception {
        for (String kind : TrafficTiming.choices(ReadRequestTrafficBenchmark.class, "kind")) {
            ReadRequestTrafficBenchmark benchmark = new ReadRequestTrafficBenchmark();
            benchmark.prepare(kind);
            List<Object[]> ours = batches(benchmark, benchmark::ours);
            assertThat(((byte[][]) ours.get(0)[0])[0]).asString(ISO_8859_1).isEqualToIgnoringCase(kind);
            for (Callable<Object[]> peer : List.<Callable<Object[]>>of(benchmark::jedis, benchmark::nettyCodecRedis)) {
                List<Object[]> theirs = batches(
                        benchmark,
                        () -> Stream.of(peer.call())
                                .map(list -> ((List<?>) list).toArray())
                                .toArray());
                assertThat(Arrays.deepToString(theirs.toArray()))
                        .as(kind)
                        .isEqualTo(Arrays.deepToString(ours.toArray()));
            }
        }
    }

    /** Returns the first batches. They include both classes of buffers, and a second pass over the fewest messages. */
    private static <T> List<T> batches(TrafficTiming benchmark, Callable<T> contestant) throws Exception {
        benchmark.rewind();
        List<T> batches = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            batches.add(contestant.call());
        }
        return batches;
    }

    @Test
    void shouldHaveKeysOfUpToSixtyCharacters() {
        IntSummaryStatistics lengths = Stream.generate(new Traffic()::key)
                .limit(10_000)
                .mapToInt(String::length)
                .summaryStatistics();
        assertThat(lengths.getMin()).isBetween(9, 14);
        assertThat(lengths.getMax()).isEqualTo(60);
    }
}
