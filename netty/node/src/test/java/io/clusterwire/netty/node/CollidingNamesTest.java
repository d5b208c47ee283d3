package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.netty.node.internal.collection.BufferMap;
import io.clusterwire.testing.PlainClient;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cost does not depend on names. Each request is compared with one that has as many ordinary names. */
class CollidingNamesTest extends ShardFixture {
    /** Quadratic cost is far above this factor, and noise is far below it. */
    private static final long MAX_FACTOR = 15;

    private static final List<String> ORDINARY = names("Bc");
    /** These have one hash code as ByteBuffers. */
    private static final List<String> COLLIDING = names("BB");

    /** Returns 32,768 keys of slot 3300. */
    private static List<String> names(String pair) {
        return IntStream.range(0, 1 << 15)
                .mapToObj(bits -> IntStream.range(0, 15)
                        .mapToObj(bit -> (bits >> bit & 1) == 0 ? "aA" : pair)
                        .collect(Collectors.joining("", "{b}", "")))
                .toList();
    }

    private static long cpuTime(NettyNode node) {
        return node.call(core -> ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
    }

    @ParameterizedTest
    @ValueSource(strings = {"WATCH", "SUBSCRIBE", "MIGRATE 127.0.0.1 1  0 1 KEYS"})
    void aRequestWithManySuchNamesIsQuick(String command) throws Exception {
        long ordinary = costOfRequest(command, ORDINARY);
        assertThat(costOfRequest(command, COLLIDING) - ordinary).isLessThan(MAX_FACTOR * ordinary);
    }

    /** Returns the CPU time of the source since its start, which is not 0 even with a coarse clock. */
    private long costOfRequest(String command, List<String> names) throws Exception {
        openSlot();
        PlainClient client = connect(source);
        assertThat(client.call(command + " " + String.join(" ", names))).matches("-ASK.*|.subscribe.*|.NOKEY");
        if (command.equals("WATCH")) {
            operator.call("CLUSTER SETSLOT 3300 STABLE");
            assertThat(client.call(command + " " + String.join(" ", names))).isEqualTo("+OK");
        }
        return cpuTime(source);
    }

    @ParameterizedTest
    @EnumSource(names = {"SET", "HASH", "SORTED_SET"})
    void aValueWithManySuchMembersMovesQuicklyAndKeepsItsOrder(StoredValue.Type type) throws Exception {
        assertThat(COLLIDING.stream()
                        .map(name -> StandardCharsets.UTF_8.encode(name).hashCode())
                        .distinct())
                .hasSize(1);
        long ordinary = costOfMove(type, ORDINARY);
        assertThat(costOfMove(type, COLLIDING) - ordinary).isLessThan(MAX_FACTOR * ordinary);
    }

    /** Returns the CPU time of the target since its start. */
    private long costOfMove(StoredValue.Type type, List<String> names) throws Exception {
        to.values.clear();
        Map<ByteBuffer, byte[]> fields = new BufferMap<>();
        Map<ByteBuffer, Double> scores = new BufferMap<>();
        for (String name : names) {
            fields.put(ByteBuffer.wrap(name.getBytes(StandardCharsets.UTF_8)), new byte[0]);
            scores.put(ByteBuffer.wrap(name.getBytes(StandardCharsets.UTF_8)), 1.0);
        }
        from.values.put(
                "b",
                switch (type) {
                    case SET -> StoredValue.ofSet(fields.keySet());
                    case HASH -> StoredValue.ofHash(fields);
                    default -> StoredValue.ofSortedSet(scores);
                });
        openSlot();

        assertThat(operator.call(migrate("b"))).isEqualTo("+OK");

        Set<ByteBuffer> members = switch (type) {
            case SET -> to.values.get("b").asSet();
            case HASH -> to.values.get("b").asHash().keySet();
            default -> to.values.get("b").asSortedSet().keySet();
        };
        assertThat(List.copyOf(members).equals(List.copyOf(fields.keySet()))).isTrue();
        return cpuTime(target);
    }
}
