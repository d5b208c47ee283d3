package io.clusterwire.client.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ClientOptions;
import java.net.InetSocketAddress;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Both sides of each limit. A capital letter is a healthy node, a small one a failing node, and "-" no single node.
 *
 * <p>A node with 10,000 unfinished commands leaves half of the default limits to other shards, also before it is known
 * to hang.
 */
class AdmissionTest {
    private static final ClientOptions GIVEN = ClientOptions.DEFAULT
            .withMaxUnfinishedCommands(1_000)
            .withMaxUnfinishedPerNode(10)
            .withMaxUnfinishedBytes(64_000);
    private static final long MEMORY = 320_000;

    private Cluster cluster;
    private Admission admission;

    private void start(ClientOptions options, String primaries) {
        cluster = new Cluster(
                Stream.of(primaries.split("", 0)).map(AdmissionTest::address).toList(), 1);
        admission = new Admission(options, new Timers(0), cluster);
    }

    private static InetSocketAddress address(String name) {
        return InetSocketAddress.createUnresolved(name, 1);
    }

    private Node node(String name) {
        Node node = name.equals("-") ? null : cluster.node(address(name));
        if (Character.isLowerCase(name.charAt(0))) {
            node.health().countOverdue(1);
        }
        return node;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # limits | unit | primaries | unfinished      | for | room    | limit in the message
            # Healthy nodes share the whole limit.
            default | calls  | ABCD | A=10000 B=20000 -=5 | A | 69995     | 100000
            default | bytes  | ABCD | B=435456            | A | 268000000 | 268435456
            default | memory | ABCd | B=20000 d=80000     | A | 220000    | 320000
            default | memory | ABCd | d=80000             | - | 240000    | 320000
            # Failing nodes share half of the default limits, and a quarter of the memory.
            default | calls  | abCD | a=10000 b=20000     | a | 20000     | 50000
            default | bytes  | abCD | a=728 b=217000      | a | 134000000 | 134217728
            default | memory | abCD | a=10000 b=20000     | a | 50000     | 80000
            default | memory | aBCD | a=10000 x=20000     | x | 50000     | 80000
            # Other commands count only toward the whole limit.
            default | calls  | aB   | B=30000 -=10000     | a | 50000     | 50000
            default | bytes  | aBCD | B=100000000 -=1000  | a | 134217728 | 134217728
            default | memory | aBCD | B=100000 -=100000   | a | 80000     | 80000
            default | calls  | aBCD | B=70000             | a | 30000     | 100000
            default | memory | aBCD | B=300000            | a | 20000     | 320000
            # The only shard leaves nothing to others, except for memory to the application.
            default | calls  | a    | a=1000              | a | 99000     | 100000
            default | bytes  | a    | a=456               | a | 268435000 | 268435456
            default | memory | a    | a=1000              | a | 79000     | 80000
            # Above a limit, each shard has its part of an eighth.
            default | calls  | ABCD | A=125 B=100000      | A | 3000      | 100000
            default | bytes  | ABCD | A=608 B=268435456   | A | 8388000   | 268435456
            default | memory | AB   | A=1000 B=320000     | A | 19000     | 320000
            default | memory | ABCD | -=1000 B=320000     | - | 9000      | 320000
            default | memory | abCD | a=1000 b=80000      | a | 9000      | 80000
            # Given limits are neither lowered nor exceeded.
            given   | calls  | aBCD | a=100 B=200         | a | 700       | 1000
            given   | bytes  | aBCD | a=1000 B=2000       | a | 61000     | 64000
            given   | calls  | ABCd | d=999               | A | 1         | 1000
            given   | bytes  | ABCd | d=63999             | A | 1         | 64000
            """)
    void hasRoom(String limits, String unit, String primaries, String loads, String target, int room, int limit) {
        start(limits.equals("given") ? GIVEN : ClientOptions.DEFAULT, primaries);
        admission.limitMemory(unit.equals("memory") ? MEMORY : Long.MAX_VALUE);
        int calls = unit.equals("calls") ? 1 : 0;
        long bytes = 1L - calls;
        for (String load : loads.split(" ", -1)) {
            int amount = Integer.parseInt(load.substring(2));
            admission.charge(admission.shareOf(node(load.substring(0, 1))), calls * amount, bytes * amount);
        }
        Node node = node(target);

        assertThat(admission.overload(calls * room, bytes * room, node, node)).isNull();
        Trouble refusal = admission.overload(calls * (room + 1), bytes * (room + 1), node, node);
        assertThat(refusal.reason()).isEqualTo(Reason.OVERLOAD);
        assertThat(refusal.text()).contains("more than " + limit + " ");
        assertThat(refusal.text().endsWith(" fails")).isEqualTo(Character.isLowerCase(target.charAt(0)));
    }

    /** Nobody is known to fail. The queue is the number of unfinished commands for A. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # queue | unit | primaries | unfinished       | room for A
            # A short queue may take everything, and so may the only shard.
             9999 | calls  | ABC | B=0                     | 90001
             9999 | bytes  | ABC | A=435456                | 268000000
             9999 | memory | ABC | A=1000                  | 319000
            10000 | bytes  | A   | A=435456                | 268000000
            10000 | memory | A   | A=1000                  | 319000
            # A long queue leaves half.
            10000 | calls  | ABC | B=0                     | 40000
            10000 | bytes  | AB  | A=217728                | 134000000
            10000 | memory | ABC | A=1000                  | 159000
            # Other shards use their own parts first.
            10000 | calls  | ABC | B=25000 C=7             | 40000
            10000 | bytes  | ABC | B=67108864 C=7          | 134217728
            10000 | memory | ABC | B=80000 C=7             | 160000
            # Two long queues leave its part to the third shard.
            10000 | calls  | ABC | B=50000                 | 15000
            10000 | bytes  | ABC | B=134217728             | 67108864
            10000 | memory | ABC | B=160000                | 80000
            # An even load fills the whole limit.
            33000 | calls  | ABC | B=33000 C=33000         | 1000
            10000 | memory | ABC | A=100000 B=100000 C=100000 | 20000
            """)
    void leavesRoomForOtherShards(int queue, String unit, String primaries, String loads, int room) {
        start(ClientOptions.DEFAULT, primaries);
        admission.limitMemory(unit.equals("memory") ? MEMORY : Long.MAX_VALUE);
        int calls = unit.equals("calls") ? 1 : 0;
        long bytes = 1L - calls;
        Node node = node("A");
        node.countCalls(queue);
        admission.charge(node.load, calls * queue, 0);
        for (String load : loads.split(" ", -1)) {
            int amount = Integer.parseInt(load.substring(2));
            Node other = node(load.substring(0, 1));
            other.countCalls(calls * amount);
            admission.charge(other.load, calls * amount, bytes * amount);
        }

        assertThat(admission.overload(calls * room, bytes * room, node, node)).isNull();
        assertThat(admission
                        .overload(calls * (room + 1), bytes * (room + 1), node, node)
                        .reason())
                .isEqualTo(Reason.OVERLOAD);
    }

    @ParameterizedTest
    @CsvSource({"commands, 20000", "bytes, 50000", "node, 30000"})
    void appliesOneGivenLimitExactlyAndKeepsTheOtherDefaults(String given, int most) {
        ClientOptions usual = ClientOptions.DEFAULT;
        start(
                switch (given) {
                    case "commands" -> usual.withMaxUnfinishedCommands(most);
                    case "node" -> usual.withMaxUnfinishedPerNode(most);
                    default -> usual.withMaxUnfinishedBytes(1 << 20);
                },
                "ABC");
        Node node = node("A");

        int accepted = 0;
        for (; admission.overload(1, 1, node, node) == null; accepted++) {
            admission.charge(admission.shareOf(node), 1, 1);
            node.countCalls(1);
        }

        assertThat(accepted).isEqualTo(most);
    }

    @ParameterizedTest
    @CsvSource({"false, 50000", "true, 10000"})
    void letsANodeExceedItsLimitOnlyByDefault(boolean isGiven, int most) {
        ClientOptions usual = ClientOptions.DEFAULT;
        start(
                isGiven
                        ? usual.withMaxUnfinishedCommands(100_000)
                                .withMaxUnfinishedPerNode(10_000)
                                .withMaxUnfinishedBytes(256 << 20)
                        : usual,
                "A");
        node("A").countCalls(most - 1);
        assertThat(admission.overload(1, 1, node("A"), node("A"))).isNull();
        node("A").countCalls(1);
        assertThat(admission.overload(1, 1, node("A"), node("A")).text()).startsWith("more than " + most);
    }

    @Test
    void leavesNoRoomForOtherShardsWithinGivenLimits() {
        start(
                ClientOptions.DEFAULT
                        .withMaxUnfinishedCommands(20_000)
                        .withMaxUnfinishedPerNode(20_000)
                        .withMaxUnfinishedBytes(1_000),
                "AB");
        node("A").countCalls(10_000);
        assertThat(admission.overload(20_000, 1_000, node("A"), node("A"))).isNull();
    }

    @Test
    void limitsTheCommandsOfOneNodeAndNamesItsLastFault() {
        start(GIVEN, "AB");
        Node node = node("A");
        node.health().refused(Trouble.temporary("LOADING"), 0);
        node.countCalls(9);
        assertThat(admission.overload(1, 1, node, null)).isNull();
        node.countCalls(1);
        assertThat(admission.overload(1, 1, node, null).text())
                .isEqualTo("more than 10 unfinished commands for A:1; LOADING");
    }

    @Test
    void countsTheOverheadOfEachCommandAsMemory() {
        start(GIVEN, "AB");
        admission.limitMemory(5 * Load.OVERHEAD + 30);
        admission.reserve(2, 10);
        admission.charge(null, 1, 1_000);
        assertThat(admission.memory()).isEqualTo(2 * Load.OVERHEAD + 10);
        assertThat(admission.overload(3, 20, null, null)).isNull();
        assertThat(admission.overload(3, 21, null, null)).isNotNull();
    }

    @Test
    void keepsTheReserveOfMemoryWithinGivenLimits() {
        start(GIVEN, "AB");
        admission.limitMemory(16_000);
        admission.reserve(0, 16_000);
        assertThat(admission.overload(0, 1_000, null, node("A"))).isNull();
        assertThat(admission.overload(0, 1_001, null, node("A"))).isNotNull();
    }
}
