package io.clusterwire.benchmarks.replies;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CompareReadersTest {
    @Test
    void shouldGiveBothLibrariesTheSameWork() throws IOException {
        for (ReplyKind kind : ReplyKind.all()) {
            ReplyKind.Replies replies = kind.replies();
            for (ReadingCell.Arrival arrival : ReadingCell.Arrival.values()) {
                assertSameResults(new ReadingCell(kind, replies, arrival), replies.count(), kind + ", " + arrival);
            }
        }
    }

    @Test
    void shouldGiveBothLibrariesTheSamePushes() throws IOException {
        for (PushKind kind : PushKind.all()) {
            ReplyKind.Replies pushes = kind.pushes();
            for (PushCell.Reader reader : PushCell.Reader.values()) {
                assertSameResults(new PushCell(pushes, reader), pushes.count(), kind + ", " + reader);
            }
        }
    }

    private static void assertSameResults(Cell cell, int count, String name) throws IOException {
        List<Object> ours = new ArrayList<>();
        List<Object> jedis = new ArrayList<>();
        cell.ours(result -> ours.add(comparable(result)));
        cell.jedis(result -> jedis.add(comparable(result)));
        cell.release();
        assertThat(ours.size()).as(name).isEqualTo(count);
        assertThat(ours.equals(jedis)).as(name).isTrue();
    }

    @Test
    void shouldPrintARatioForEachReaderOfPushes() throws Exception {
        String rows = "1 key, RESP3";
        List<double[]> runs = Rounds.inNewJvms(ComparePushes.OneJvm.class, rows, "2", "1");
        assertThat(ComparePushes.table(ComparePushes.kinds(rows), runs))
                .startsWith("| pushes | RespValueReader, heap |")
                .containsPattern("\\| invalidate, 1 key, RESP3( \\| [\\d.]+){5} \\|\n$");
    }

    @Test
    void shouldPrintARatioForEachWayOfArrival() throws Exception {
        String rows = "list of 4 text";
        List<double[]> runs = Rounds.inNewJvms(CompareReaders.OneJvm.class, rows, "2", "1");
        assertThat(CompareReaders.table(CompareReaders.kinds(rows), runs))
                .startsWith("| replies | heap, whole |")
                .containsPattern("\\| MGET, 4 values as String( \\| [\\d.]+){5} \\|\n\\| \\*\\*geometric mean");
    }

    @Test
    void shouldPrintTheMedianOfTheJvms() {
        List<double[]> runs =
                List.of(new double[] {1, 9, 2, 1, 5}, new double[] {2, 1, 3, 1, 4}, new double[] {9, 3, 4, 7, 6});
        assertThat(CompareReaders.table(CompareReaders.kinds("INCR"), runs))
                .contains("| INCR | 2.0 | 3.0 | 3.0 | 1.0 | 5.0 |");
    }

    private static Object comparable(Object result) {
        if (result instanceof RespValue value) {
            return switch (value.type()) {
                case ARRAY -> comparable(((RespAggregate) value).children());
                case INTEGER -> value.longValue();
                default -> comparable(ReplyDecoder.BYTES.decode(value));
            };
        }
        if (result instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new HashMap<>();
            map.forEach((key, value) -> copy.put(key, comparable(value)));
            return copy;
        }
        if (result instanceof List<?> list) {
            return list.stream().map(CompareReadersTest::comparable).toList();
        }
        if (result instanceof ReplyKind.Page page) {
            return new ReplyKind.Page(page.cursor(), comparable(page.elements()));
        }
        return result instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : result;
    }
}
