package io.clusterwire.simulation;

import static io.clusterwire.simulation.LostPrimary.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.simulation.LostPrimary.Absence;
import io.clusterwire.simulation.LostPrimary.Failover;
import io.clusterwire.simulation.LostPrimary.Voter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Searches {@link LostPrimary}, with the same system properties for its seeds as {@link RandomFaultsTest}. Of the two
 * invariants, the first wins:
 *
 * <p>The first invariant also holds if several primaries move together. The second does not hold if a voter crashes
 * during the election.
 *
 * <ol>
 *   <li>No minority fails a member.
 *   <li>The failover at a reused address is no later than at a silent one.
 * </ol>
 *
 * <p>The minority that misses the move of a primary is one node that is down, paused or isolated, one isolated shard,
 * or up to half of the primaries, cut off from that primary only. All nodes are cores: no vote is that of a Redis
 * server.
 */
class LostPrimaryTest {
    private static final long FIRST = Long.getLong("simulation.first", 0);
    private static final long SEEDS = Long.getLong("simulation.seeds", 2);

    /** Ranges of milliseconds before, around and after the node timeout. */
    private static final int[][] TIMES = {
        {TIMEOUT / 5, TIMEOUT * 9 / 10}, {TIMEOUT * 9 / 10, TIMEOUT * 6 / 5}, {TIMEOUT * 6 / 5, 3 * TIMEOUT}
    };

    /** The period at which a node checks a member that it cannot reach, and a tick. */
    private static final int CHECK_PERIOD = TIMEOUT / 20 + 100;
    /** The random part of a replica's delay, and a tick. */
    private static final int ELECTION_JITTER = 600;

    private static LongStream seedsAnd(long... rare) {
        return LongStream.concat(LongStream.of(rare), LongStream.range(FIRST, FIRST + 3 * SEEDS));
    }

    private static long draw(long seed, int salt, int[] range) {
        return range[0] + Seeds.mix(seed, salt, range[0]) % (range[1] - range[0]);
    }

    @ParameterizedTest
    @EnumSource
    void shouldNotFailAPrimaryThatHasMoved(Absence absence) {
        List<String> violations = new ArrayList<>();
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            for (int[] absentRange : TIMES) {
                for (int[] reuseRange : TIMES) {
                    long absent = draw(seed, 2, absentRange);
                    long reuse = draw(seed, 3, reuseRange);
                    if (new LostPrimary(seed).failsAfterAMove(absence, absent, reuse)) {
                        violations.add("seed " + seed + ": absent for " + absent + " ms, reuse at " + reuse);
                    }
                }
            }
        }
        assertThat(violations).isEmpty();
    }

    /** One of two primaries is no majority. */
    @Test
    void shouldNotFailAPrimaryThatHasMovedInAClusterOfTwoShards() {
        for (long seed = FIRST; seed < FIRST + 3 * SEEDS; seed++) {
            LostPrimary lost = new LostPrimary(seed, 2);
            assertThat(lost.failsAfterAMove(Absence.CUT_OFF_IN_A_GROUP, draw(seed, 2, TIMES[1]), TIMEOUT / 2))
                    .as("seed %d", seed)
                    .isFalse();
        }
    }

    /** Gossip names only some members, so it can take long to bring the new address. */
    @ParameterizedTest
    @ValueSource(ints = {5, 6})
    void shouldNotFailAPrimaryThatHasMovedInALargerCluster(int shards) {
        for (long seed = FIRST; seed < FIRST + 3 * SEEDS; seed++) {
            LostPrimary lost = new LostPrimary(seed, shards);
            assertThat(lost.failsAfterAMove(Absence.CUT_OFF_FROM_THE_PRIMARY, TIMEOUT + 2000, TIMEOUT / 5))
                    .as("seed %d", seed)
                    .isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 1, true", "8, 2, false", "8, 2, true", "16, 2, false", "16, 8, true"})
    void shouldNotFailAPrimaryWhoseMoveAMinorityHasMissed(int shards, int voters, boolean seesClose) {
        assertThat(LongStream.range(FIRST, FIRST + 3 * SEEDS))
                .filteredOn(seed ->
                        new LostPrimary(seed, shards).failsAfterAMoveHiddenFrom(voters, seesClose, 4 * TIMEOUT, 3000))
                .isEmpty();
    }

    /** A short node timeout leaves time for few random samples. With the listed seeds, they all omit a primary. */
    @ParameterizedTest
    @CsvSource({"1, 7, 5000, 84", "3, 5, 2000, 31"})
    void shouldNotFailMovedPrimariesThatRandomGossipOmits(int moved, int cutOff, int timeout, long rareSeed) {
        assertThat(seedsAnd(rareSeed))
                .filteredOn(seed -> new LostPrimary(seed, 16, ReusedAddressesTest.RELEASES, timeout)
                        .failsAfterMovingTogether(moved, cutOff))
                .isEmpty();
    }

    /** With the listed seeds, no frame that arrives during the pause names the primary. */
    @Test
    void shouldNotCountAPauseAsAWaitForAnAddress() {
        assertThat(seedsAnd(167, 740, 782))
                .filteredOn(seed -> new LostPrimary(seed, 5).failsAfterAPauseWithoutAddress())
                .isEmpty();
    }

    /** Of three primaries. The second failover needs the vote of the first successor. */
    @Test
    void shouldSurviveTwoReplacementsWithinANodeTimeout() {
        assertThat(LongStream.range(FIRST, FIRST + 3 * SEEDS))
                .filteredOn(seed -> !new LostPrimary(seed, 3).survivesTwoReplacements(5000))
                .isEmpty();
    }

    /**
     * In Valkey 9.1, the best replica can request votes at once, and no refusal tells it of split votes. Random delays
     * cannot exclude a split, so a long search accepts one in 100 runs.
     */
    @ParameterizedTest
    @CsvSource({"6, 2, 0", "6, 2, 1000", "7, 3, 0"})
    void shouldRarelySplitTheVotesWhenPrimariesAreReplacedTogether(int shards, int replaced, int spread) {
        long runs = 10 * SEEDS;
        assertThat(LongStream.range(FIRST, FIRST + runs))
                .filteredOn(seed -> !new LostPrimary(seed, shards, List.of("valkey-9.1.0"), TIMEOUT)
                        .failsOverTogether(replaced, spread))
                .hasSizeLessThanOrEqualTo((int) (runs / 100));
    }

    @ParameterizedTest
    @EnumSource
    void shouldFailOverNoLaterThanWithASilentAddress(Voter voter) {
        List<String> violations = new ArrayList<>();
        // With these two seeds, a restarting voter stops after its report. With the second, it has also reconnected.
        for (long seed : seedsAnd(31, 370).toArray()) {
            Failover silent = new LostPrimary(seed).crash(100L * TIMEOUT, voter);
            List<Long> reuses = new ArrayList<>(List.of(1L, silent.failed() - CHECK_PERIOD));
            for (int[] range : TIMES) {
                reuses.add(draw(seed, 3, range));
            }
            for (long reuse : reuses) {
                Failover reused = new LostPrimary(seed).crash(reuse, voter);
                // A crash in the second of an election makes it fail, whatever has started it.
                boolean isDisturbed =
                        reused.voterStopped() > reused.failed() - 100 && reused.voterStopped() < reused.failed() + 1100;
                if (reused.failed() > silent.failed() + CHECK_PERIOD
                        || (!isDisturbed && reused.elected() > silent.elected() + CHECK_PERIOD + ELECTION_JITTER)) {
                    violations.add("seed " + seed + ", reuse at " + reuse + ": " + reused + ", silent: " + silent);
                }
            }
        }
        assertThat(violations).isEmpty();
    }
}
