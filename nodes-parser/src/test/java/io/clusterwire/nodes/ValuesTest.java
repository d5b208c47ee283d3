package io.clusterwire.nodes;

import static io.clusterwire.nodes.TestIds.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterwire.slot.SlotRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Facts that shards, CLUSTER INFO and problems derive from their parts. */
class ValuesTest {
    /** Each node has a role and its health; the result is the index of the primary. */
    @ParameterizedTest
    @CsvSource({
        "master online, 0",
        "slave online primary fail, 1",
        "master fail master online, 1",
        "master online master loading,",
        "master fail master fail,",
        "replica online other online,"
    })
    void shouldHaveOneHealthyPrimary(String words, Integer primary) {
        String[] word = words.split(" ", -1);
        List<Shard.Node> nodes = new ArrayList<>();
        for (int i = 0; i < word.length; i += 2) {
            nodes.add(new Shard.Node(id(i), Endpoint.of("a", 1), word[i], 0, word[i + 1], null));
        }

        assertThat(new Shard(null, List.of(), nodes)
                        .primary()
                        .map(nodes::indexOf)
                        .orElse(null))
                .isEqualTo(primary);
    }

    @Test
    void shouldChangeOnlyTheEndpointsOfAShard() {
        Function<Endpoint, Shard> shard = endpoint -> new Shard(
                "s", List.of(new SlotRange(0, 5)), List.of(new Shard.Node(id(0), endpoint, "master", 7, "fail", "z")));

        assertThat(shard.apply(Endpoint.of("a", 1)).withEndpoints(old -> Endpoint.of("b", old.port() + 1)))
                .isEqualTo(shard.apply(Endpoint.of("b", 2)));
    }

    @Test
    void shouldLeaveNoFormerAddressInAnEntry() {
        Endpoint inside = Endpoint.of("a", 1).withNames("10.0.0.1", "inside");
        Endpoint named = Endpoint.of("b", 2).withNames("203.0.113.7", "outside");
        SlotEntry entry = entry(inside, Map.of("ip", "10.0.0.1", "hostname", "inside", "zone", "z"));

        assertThat(entry.withEndpoints(old -> named))
                .isEqualTo(entry(named, Map.of("ip", "203.0.113.7", "hostname", "outside", "zone", "z")));
        assertThat(entry.withEndpoints(old -> Endpoint.of("b", 2)))
                .isEqualTo(entry(Endpoint.of("b", 2), Map.of("zone", "z")));
        assertThat(entry.withEndpoints(old -> old)).isEqualTo(entry);
        SlotEntry withoutIp = entry(Endpoint.of("a", 1), Map.of("ip", ""));
        assertThat(withoutIp.withEndpoints(old -> old)).isEqualTo(withoutIp);
    }

    private static SlotEntry entry(Endpoint endpoint, Map<String, String> metadata) {
        return new SlotEntry(new SlotRange(0, 5), List.of(new SlotEntry.Node(endpoint, id(0), metadata)));
    }

    @Test
    void shouldReadStateAndNumbersOfClusterInfo() {
        ClusterInfo info = new ClusterInfo(Map.of("cluster_state", "ok", "a", "18446744073709551615", "b", "x"));

        assertThat(info.isOk()).isTrue();
        assertThat(new ClusterInfo(Map.of("cluster_state", "fail")).isOk()).isFalse();
        assertThat(info.get("b")).isEqualTo("x");
        assertThat(info.number("a")).hasValue(-1);
        assertThat(info.number("b")).isEmpty();
        assertThat(info.number("c")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "0, '', '', '', '[bad-slot]'",
        "1, '', '', '', 'line 1: [bad-slot]'",
        "0, a, '', '', 'a: [bad-slot]'",
        "1, a, '', '', 'line 1, a: [bad-slot]'",
        "0, '', b, '', '\"b\" [bad-slot]'",
        "1, a, b, c, 'line 1, a: \"b\" (expected: c) [bad-slot]'"
    })
    void shouldPrintThePartsThatAProblemHas(int line, String place, String detail, String expected, String message) {
        assertThat(new Problem(Problem.BAD_SLOT, line, place, detail, expected).message())
                .isEqualTo(message);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Problem(Problem.BAD_SLOT, -1, place, detail, expected));
    }
}
