package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.slot.SlotSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which replica moves to an orphaned primary. Node 0 has the replicas 3 and 5; the only replica of node 1 fails. */
class ReplicaMigrationTest extends TestNode {
    ReplicaMigrationTest() {
        super(0);
    }

    private boolean moves(int position, String change, long wait) {
        int other = 8 - position;
        NodeOptions options = LargeCluster.OPTIONS.migration(
                !change.equals("migration is off"), change.equals("barrier of 2") ? 2 : 1);
        start(position, options.requireFullCoverage(change.equals("cluster is down")));
        if (position == 5) {
            core.commands().replicate(id(0), now);
        } else {
            follow(5, 0);
        }
        int silent = Map.of("own primary suspected", 0, "other replica suspected", other)
                .getOrDefault(change, position);
        IntStream.range(0, 6).filter(i -> i != position && i != silent).forEach(this::connect);
        advanceTo(15_100);
        receive(BusMessageType.FAIL, 2, fail -> fail.subject = id(4));
        switch (change) {
            case "orphan failed" -> receive(BusMessageType.FAIL, 2, fail -> fail.subject = id(1));
            case "orphan without slots" -> core.slotCommands().delete(at(1).slots(), now);
            case "cluster is down" -> core.slotCommands().delete(SlotSet.of(5), now);
            case "orphan cannot be copied" -> core.copiedBy(id(1), false);
            case "orphan is avoided" -> core.avoidMigrationTo(Set.of(id(1)));
            case "other replica cannot copy" -> core.copiedBy(id(other), false);
            case "replica was removed" -> forget(4);
            default -> {}
        }
        advanceTo(16_000);
        advanceTo(16_000 + wait);
        return id(1).equals(core.state().primary());
    }

    @Test
    void shouldFollowAnAvoidedOrphanByCommand() {
        moves(3, "orphan is avoided", 5001);
        assertThat(core.state().migrationCandidates()).contains(id(1));
        assertThat(core.state().isReplicaByCommand()).isFalse();

        core.commands().replicate(id(1), now);
        assertThat(core.state().primary()).isEqualTo(id(1));
        assertThat(core.state().isReplicaByCommand()).isTrue();

        core.commands().replicate(null, now);
        assertThat(core.state().isReplicaByCommand()).isFalse();
    }

    /** Of ten nodes, node 0 has the replicas 5, 7 and 8. The only replicas of the nodes 1 and 4 fail. */
    @Test
    void shouldMoveToTheFirstOrphanInPlaceOfAFailedReplica() {
        LargeCluster cluster = new LargeCluster(10);
        List<Integer> replicas =
                Stream.of(5, 7, 8).sorted(Comparator.comparing(cluster::id)).toList();
        start(cluster.view(replicas.get(1)), LargeCluster.OPTIONS, 5000);
        core.commands().replicate(id(0), now);
        follow(replicas.get(0), 0);
        follow(replicas.get(2), 0);
        for (int failed : List.of(replicas.get(0), 6, 9)) {
            receive(BusMessageType.FAIL, 2, fail -> fail.subject = id(failed));
        }
        advanceTo(100);
        assertThat(core.deadline()).isLessThanOrEqualTo(now + 100);
        advanceTo(5200);
        assertThat(core.state().primary()).isEqualTo(id(1));
    }

    @ParameterizedTest
    @CsvSource({
        "none, 5001, true",
        "none, 5000, false",
        "barrier of 2, 5001, false",
        "migration is off, 5001, false",
        "own primary suspected, 5001, false",
        "other replica suspected, 5001, false",
        "orphan failed, 5001, false",
        "orphan without slots, 5001, false",
        "cluster is down, 5001, false",
        "orphan cannot be copied, 5001, false",
        "orphan is avoided, 5001, false",
        "other replica cannot copy, 5001, false",
        "replica was removed, 5001, false"
    })
    void shouldMoveTheReplicaWithTheSmallestId(String change, long wait, boolean moves) {
        int smaller = id(3).compareTo(id(5)) < 0 ? 3 : 5;
        assertThat(moves(smaller, change, wait)).isEqualTo(moves);
        assertThat(moves(8 - smaller, change, wait)).as("the other replica").isFalse();
    }

    /** Of twelve nodes, node 0 has two replicas and node 2 has three. The only replica of node 1 fails. */
    @Test
    void shouldLeaveTheMoveToAShardWithMoreReplicas() {
        LargeCluster cluster = new LargeCluster(12);
        List<Integer> replicas = Stream.of(6, 8, 9, 10, 11)
                .sorted(Comparator.comparing(cluster::id))
                .toList();
        start(cluster.view(replicas.get(0)), LargeCluster.OPTIONS, 5000);
        core.commands().replicate(id(0), now);
        follow(replicas.get(1), 0);
        replicas.subList(2, 5).forEach(replica -> follow(replica, 2));
        fail(7);
        advanceTo(100);
        advanceTo(5200);
        assertThat(core.state().primary()).isEqualTo(id(0));
    }
}
