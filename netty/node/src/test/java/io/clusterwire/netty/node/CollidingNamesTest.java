package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.netty.node.internal.collection.BufferMap;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cost does not depend on names. With quadratic cost, each of these requests takes the event loop half a minute or
 * more.
 */
class CollidingNamesTest extends ShardFixture {
    private static final long LIMIT_SECONDS = 8;

    /** 65,536 keys of slot 3300 that have one hash code as ByteBuffers. */
    private static final List<String> NAMES = IntStream.range(0, 1 << 16)
            .mapToObj(bits -> IntStream.range(0, 16)
                    .mapToObj(bit -> (bits >> bit & 1) == 0 ? "aA" : "BB")
                    .collect(Collectors.joining("", "{b}", "")))
            .toList();

    private static long cpuTime(NettyNode node) {
        return node.call(core -> ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
    }

    @ParameterizedTest
    @ValueSource(strings = {"WATCH", "SUBSCRIBE", "MIGRATE 127.0.0.1 1  0 1 KEYS"})
    void aRequestWithManySuchNamesIsQuick(String command) throws Exception {
        openSlot();
        assertThat(operator.call(command + " " + String.join(" ", NAMES))).matches("-ASK.*|.subscribe.*|.NOKEY");
        assertThat(ask(source, "PING")).isEqualTo("+PONG");
        if (command.equals("WATCH")) {
            operator.call("CLUSTER SETSLOT 3300 STABLE");
            assertThat(operator.call(command + " " + String.join(" ", NAMES))).isEqualTo("+OK");
        }
        assertThat(cpuTime(source)).isLessThan(TimeUnit.SECONDS.toNanos(LIMIT_SECONDS));
    }

    @ParameterizedTest
    @EnumSource(names = {"SET", "HASH", "SORTED_SET"})
    void aValueWithManySuchMembersMovesQuicklyAndKeepsItsOrder(StoredValue.Type type) throws Exception {
        Map<ByteBuffer, byte[]> fields = new BufferMap<>();
        Map<ByteBuffer, Double> scores = new BufferMap<>();
        for (String name : NAMES) {
            fields.put(ByteBuffer.wrap(name.getBytes(StandardCharsets.UTF_8)), new byte[0]);
            scores.put(ByteBuffer.wrap(name.getBytes(StandardCharsets.UTF_8)), 1.0);
        }
        assertThat(fields.keySet().stream().map(ByteBuffer::hashCode).distinct())
                .hasSize(1);
        from.values.put(
                "b",
                switch (type) {
                    case SET -> StoredValue.ofSet(fields.keySet());
                    case HASH -> StoredValue.ofHash(fields);
                    default -> StoredValue.ofSortedSet(scores);
                });
        openSlot();

        assertThat(operator.call(migrate("b"))).isEqualTo("+OK");

        assertThat(cpuTime(target)).isLessThan(TimeUnit.SECONDS.toNanos(LIMIT_SECONDS));
        Set<ByteBuffer> members = switch (type) {
            case SET -> to.values.get("b").asSet();
            case HASH -> to.values.get("b").asHash().keySet();
            default -> to.values.get("b").asSortedSet().keySet();
        };
        assertThat(List.copyOf(members).equals(List.copyOf(fields.keySet()))).isTrue();
    }
}
