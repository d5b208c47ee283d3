package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.netty.node.internal.collection.BufferMap;
import io.clusterwire.testing.PlainClient;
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

/** Cost does not depend on names. Quadratic work would be 34 billion comparisons, for which no client waits. */
class CollidingNamesTest extends ShardFixture {
    private static final int BITS = 18;

    /** Keys of slot 3300 that have one hash code as ByteBuffers. */
    private static final List<String> NAMES = IntStream.range(0, 1 << BITS)
            .mapToObj(bits -> IntStream.range(0, BITS)
                    .mapToObj(bit -> (bits >> bit & 1) == 0 ? "aA" : "BB")
                    .collect(Collectors.joining("", "{b}", "")))
            .toList();

    @ParameterizedTest
    @ValueSource(strings = {"WATCH", "SUBSCRIBE", "MIGRATE 127.0.0.1 1  0 1 KEYS"})
    void aRequestWithManySuchNamesIsAnswered(String command) throws Exception {
        String request = command + " " + String.join(" ", NAMES);
        openSlot();
        PlainClient client = connect(source);
        assertThat(client.call(request)).matches("-ASK.*|.subscribe.*|.NOKEY");
        if (command.equals("WATCH")) {
            operator.call("CLUSTER SETSLOT 3300 STABLE");
            assertThat(client.call(request)).isEqualTo("+OK");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SET", "HASH", "SORTED_SET"})
    void aValueWithManySuchMembersMovesAndKeepsItsOrder(StoredValue.Type type) throws Exception {
        assertThat(NAMES.stream()
                        .map(name -> StandardCharsets.UTF_8.encode(name).hashCode())
                        .distinct())
                .hasSize(1);
        Map<ByteBuffer, byte[]> fields = new BufferMap<>();
        Map<ByteBuffer, Double> scores = new BufferMap<>();
        for (String name : NAMES) {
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
    }
}
