package io.clusterwire.client.internal.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.clusterwire.slot.SlotTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Nodes A, B and C own the slots 0-5000, 5001-10000 and 10001-16383. */
class TopologyPolicyTest {
    private static final int LAST = 16383;
    private static final List<String> SEEDS = List.of("seed");

    private final List<String> nodes = new ArrayList<>(List.of("A", "B", "C"));
    private final SlotTable<String> table = new SlotTable<>();
    private TopologyPolicy<String, String> policy =
            new TopologyPolicy<>(table, owner -> owner, new SplittableRandom(7), 0);
    private long now;

    private String query() {
        return policy.query(nodes, SEEDS);
    }

    /** Answers with the owner of slot 0 to 5000, and of slot 10001 to 16383 or a part of them. */
    private boolean answer(String first, String third, int last) {
        policy.draft().assign(0, 5000, first).assign(5001, 10000, "B").assign(10001, last, third);
        return policy.answered(now);
    }

    private boolean answer() {
        return answer("A", "C", LAST);
    }

    @Test
    void asksTheTriedNodesAgainWhenTheOthersHaveLeft() {
        policy.query(List.of("A"), List.of("A", "B"));
        policy.failed(now);
        String tried = policy.query(List.of("A"), List.of("A"));
        assertThat(tried).isEqualTo("A");
    }

    /** Finishes the first refresh, and waits until nothing prevents the next one. */
    private void start() {
        for (int i = 0; i < 3; i++) {
            query();
            answer();
        }
        assertThat(policy.deadline()).isGreaterThan(now + 40_000);
        now += 10_000;
    }

    /** Lets time pass until the next query. */
    private String nextQuery() {
        now = Math.max(now, policy.deadline());
        return query();
    }

    @Test
    void theFirstTopologyIsUsedAtOnceAndComparedWithTwoOthers() {
        assertThat(policy.deadline()).isZero();
        Set<String> asked = new HashSet<>(Set.of(query()));
        assertThat(policy.deadline()).as("waits for the reply").isEqualTo(Long.MAX_VALUE);
        assertThat(answer("X", "C", LAST)).isTrue();
        assertThat(table.get(0)).isEqualTo("X");
        assertThat(policy.deadline()).isZero();
        asked.add(query());
        assertThat(answer()).isFalse();
        asked.add(query());
        assertThat(answer()).isTrue();
        assertThat(table.get(0)).as("two of three say so").isEqualTo("A");
        assertThat(asked).containsExactlyInAnyOrder("A", "B", "C");
    }

    @Test
    void ofDifferentTopologiesTheOneWithMostSlotsIsUsed() {
        query();
        answer("X", "C", 12000);
        query();
        answer("A", "C", 16000);
        query();
        answer("Y", "C", 15000);
        assertThat(table.get(0)).isEqualTo("A");
    }

    @Test
    void aRefreshAfterMovedAsksTheNodeThatItNamed() {
        start();
        table.reassign(0, "B");
        policy.moved(0, "B", now);
        assertThat(policy.deadline()).isBetween(now, now + 500 + 3 * 40);
        assertThat(nextQuery()).isEqualTo("B");
        assertThat(answer("B", "C", LAST)).as("one reply is enough").isTrue();
        assertThat(table.get(1)).isEqualTo("B");
    }

    @Test
    void manyMovedRepliesCauseOneRefresh() {
        start();
        for (int i = 0; i < 100; i++) {
            policy.moved(i, "B", now);
        }
        nextQuery();
        answer();
        assertThat(policy.deadline()).isGreaterThan(now + 40_000);
    }

    @Test
    void movedDuringARefreshKeepsItsSlotAndCausesOneMoreAfterFiveSeconds() {
        start();
        policy.stale("A", now);
        nextQuery();
        table.reassign(0, "B");
        policy.moved(0, "B", now);
        policy.moved(0, "B", now);
        assertThat(answer()).isTrue();
        assertThat(table.get(0)).isEqualTo("B");
        assertThat(table.get(1)).isEqualTo("A");
        assertThat(policy.deadline()).isBetween(now + 5000, now + 5000 + 620);
        assertThat(nextQuery()).isEqualTo("B");
        answer("B", "C", LAST);
        assertThat(policy.deadline()).isGreaterThan(now + 40_000);
    }

    @Test
    void aNodeThatReportsClusterDownIsAskedLast() {
        for (int seed = 0; seed < 20; seed++) {
            now = 0;
            policy = new TopologyPolicy<>(table, owner -> owner, new SplittableRandom(seed), now);
            start();
            policy.stale("A", now);
            assertThat(nextQuery()).isIn("B", "C");
            policy.failed(now);
            assertThat(nextQuery()).isIn("B", "C");
            policy.failed(now);
            assertThat(nextQuery()).isEqualTo("A");
        }
    }

    @Test
    void theEmptyReplyOfARemovedNodeIsIgnored() {
        start();
        policy.stale("A", now);
        nextQuery();
        assertThat(policy.answered(now)).isFalse();
        assertThat(table.get(0)).isEqualTo("A");
        assertThat(policy.deadline()).isEqualTo(now);
    }

    @Test
    void aReplyWithLessThanHalfTheSlotsNeedsTheAgreementOfOthers() {
        start();
        policy.stale("A", now);
        nextQuery();
        policy.draft().assign(0, 8000, "A");
        assertThat(policy.answered(now)).isFalse();
        nextQuery();
        assertThat(answer()).isFalse();
        nextQuery();
        assertThat(answer()).isTrue();
        assertThat(table.get(8000)).isEqualTo("B");
    }

    @Test
    void aReplyThatContradictsMovedNeedsTheAgreementOfOthers() {
        start();
        table.reassign(0, "B");
        policy.moved(0, "B", now);
        assertThat(nextQuery()).isEqualTo("B");
        policy.failed(now);
        nextQuery();
        assertThat(answer()).as("says that A owns the slot").isFalse();
        assertThat(table.get(0)).isEqualTo("B");
    }

    @Test
    void aMissingSlotLosesItsOwnerAfterTheSecondReply() {
        start();
        policy.stale("A", now);
        nextQuery();
        answer("A", "C", 16000);
        assertThat(table.get(LAST)).isEqualTo("C");
        now += 10_000;
        policy.stale("A", now);
        nextQuery();
        answer("A", "C", 16000);
        assertThat(table.get(LAST)).isNull();
        assertThat(table.get(16000)).isEqualTo("C");
    }

    @Test
    void withoutAnyReplyQueriesGetRarer() {
        start();
        policy.stale("A", now);
        List<Long> pauses = new ArrayList<>();
        Set<String> asked = new HashSet<>();
        for (int i = 0; i < 40; i++) {
            long before = now;
            asked.add(nextQuery());
            if (i > 0 && now > before) {
                pauses.add(now - before);
            }
            assertThat(policy.failed(now)).isFalse();
        }
        assertThat(asked).containsExactlyInAnyOrder("A", "B", "C", "seed");
        assertThat(pauses).hasSize(9);
        for (int i = 0; i < pauses.size(); i++) {
            long limit = Math.min(500L << i, 5_000);
            assertThat(pauses.get(i)).isBetween(limit / 2, limit);
        }
        assertThat(table.get(0)).isEqualTo("A");
    }

    @Test
    void theOnlyReplyIsUsedIfAllOtherNodesFail() {
        query();
        answer();
        for (int i = 0; i < 3; i++) {
            query();
            assertThat(policy.failed(now)).isEqualTo(i == 2);
        }
        assertThat(policy.deadline()).isGreaterThan(now + 40_000);
    }

    @Test
    void aCommandWithoutAnOwnerDuringARefreshCausesOneMore() {
        start();
        policy.stale("A", now);
        nextQuery();
        policy.unserved(now);
        answer();
        assertThat(policy.deadline()).isEqualTo(now + 500);
    }

    @Test
    void seedsAreAskedSoonIfManyNodesAreGone() {
        IntStream.range(0, 1000).mapToObj(i -> "old" + i).forEach(nodes::add);
        for (int i = 0; i < 5; i++) {
            assertThat(nextQuery()).isNotEqualTo("seed");
            policy.failed(now);
        }
        assertThat(nextQuery()).isEqualTo("seed");
    }

    @Test
    void aCommandWithoutAnOwnerIsUrgentButLessAndLessOften() {
        start();
        List<Long> pauses = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            policy.unserved(now);
            policy.unserved(now);
            long end = now;
            nextQuery();
            pauses.add(now - end);
            answer();
        }
        assertThat(pauses.get(0)).isBetween(0L, 100L);
        // A second, and 40 ms for each of the three primaries.
        assertThat(pauses.subList(1, 8)).containsExactly(1000L, 1120L, 1120L, 1120L, 1120L, 1120L, 1120L);
    }

    @Test
    void aNewOwnerEndsTheLongPauses() {
        start();
        for (int i = 0; i < 8; i++) {
            policy.unserved(now);
            nextQuery();
            if (i < 7) {
                answer();
            } else {
                answer("B", "C", LAST);
            }
        }
        long end = now;
        policy.unserved(now);
        nextQuery();
        assertThat(now - end).isEqualTo(500);
    }

    @Test
    void withoutAReasonARefreshComesAboutEveryMinute() {
        start();
        nextQuery();
        answer();
        for (int i = 0; i < 100; i++) {
            long end = now;
            nextQuery();
            answer();
            assertThat(now - end).isBetween(45_000L, 75_000L);
        }
    }

    /**
     * A reply takes 0.6 microseconds for each primary. The queries of all clients are spread like those of the first
     * 100.
     */
    @Test
    void tenThousandClientsUseLessThanAFifthOfANode() {
        int primaries = 500;
        SplittableRandom random = new SplittableRandom(3);
        LongSummaryStatistics times = new LongSummaryStatistics();
        for (int client = 0; client < 100; client++) {
            TopologyPolicy<Integer, Integer> one = new TopologyPolicy<>(new SlotTable<>(), owner -> owner, random, 0);
            one.query(List.of(1), List.of());
            for (int i = 0; i < primaries; i++) {
                one.draft().assign(i * 32, i == primaries - 1 ? LAST : i * 32 + 31, i);
            }
            one.answered(0);
            one.moved(0, 1, 10_000);
            times.accept(one.deadline());
        }
        double seconds = (times.getMax() - times.getMin()) / 1000.0;
        assertThat(10_000 / seconds * primaries * 0.6e-6).isBetween(0.1, 0.2);
        assertThat(times.getAverage()).isCloseTo((times.getMin() + times.getMax()) / 2.0, withinPercentage(10));
    }

    @Test
    void aQueryNeedsANodeAndAReplyNeedsAQuery() {
        assertThatIllegalArgumentException().isThrownBy(() -> policy.query(List.of(), List.of()));
        assertThatIllegalStateException().isThrownBy(() -> policy.answered(0));
    }
}
