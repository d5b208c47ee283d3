package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.node.TestCluster.Host;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.slot.SlotSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code joinCluster}. Hosts 0 to 2 are a cluster, of a release that repeats no MEET by itself. */
class SeedsTest {
    private final TestCluster cluster = TestCluster.of(ServerVersion.parse("redis-7.0.15"), 3, 0, TestCluster::fast);
    private final Host member = cluster.host(0);
    private final Host foreign = cluster.add();

    private void join(Host node, Host seed) {
        int port = 7000 + seed.number;
        assertThat(node.command(commands -> commands.joinCluster("127.0.0.1", port, port + 10_000, cluster.now)))
                .isNull();
    }

    private void restartWith(Host seed) {
        member.kill();
        cluster.run(10);
        member.restart();
        join(member, seed);
    }

    private static List<String> notices(Host node) {
        return Stream.generate(node.core::nextNotice)
                .takeWhile(Objects::nonNull)
                .toList();
    }

    @Test
    void shouldJoinAlthoughAnotherNewNodeHasComeFirst() {
        Host early = cluster.add();
        join(early, foreign);
        cluster.await("the new nodes meet", () -> foreign.member(early) != null);
        join(foreign, member);
        cluster.await("all know each other", cluster::areJoined);
    }

    @Test
    void shouldRefuseAnUnknownSeedAndSayOnceWhatToDo() {
        cluster.host(2).kill();
        int[] meets = cluster.count(BusMessageType.MEET);
        restartWith(foreign);
        cluster.run(20_000);
        assertThat(meets).containsExactly(0);
        assertThat(member.member(foreign)).isNull();
        assertThat(notices(member))
                .singleElement()
                .asString()
                .contains(foreign.id().toString(), "CLUSTER MEET 127.0.0.1 7003 17003");
    }

    private void give(Host node, SlotSet slots, long epoch) {
        node.command(commands -> commands.setConfigEpoch(epoch, cluster.now));
        assertThat(node.slotCommand(commands -> commands.add(slots, cluster.now)))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "0, 16383"})
    void shouldRefuseASeedThatHasItsSlots(int first, int last) {
        give(foreign, SlotSet.ofRange(first, last), 100);
        join(foreign, member);
        cluster.run(20_000);
        assertThat(member.member(foreign)).isNull();
        assertThat(foreign.core.state().slots()).isEqualTo(SlotSet.ofRange(first, last));
        assertThat(notices(foreign)).singleElement().asString().contains("has slots of this node", "CLUSTER MEET");
    }

    @ParameterizedTest
    @CsvSource({"0, false", "100, false", "0, true", "100, true"})
    void shouldTakeNoSlotFromAnotherShardOfTheSeed(long epoch, boolean isOwnerDown) {
        Host owner = cluster.host(2);
        SlotSet owned = owner.core.state().slots();
        give(foreign, SlotSet.of(16_383), epoch);
        foreign.core.filled(16_383, true);
        if (isOwnerDown) {
            owner.stop();
        }
        join(foreign, member);
        join(foreign, cluster.host(1));
        cluster.run(60_000);
        if (isOwnerDown) {
            owner.resume();
        }
        cluster.await("all agree", () -> cluster.areJoined() && cluster.agrees());
        assertThat(owner.core.state().slots()).isEqualTo(owned);
        assertThat(foreign.core.state().keptSlots()).isEqualTo(SlotSet.of(16_383));
    }

    /** The epochs of a node with peers cannot be taken back, and its peers have slots too. */
    @ParameterizedTest
    @CsvSource({"0, false", "0, true", "16000, false", "16000, true"})
    void shouldRefuseASeedWhoseClusterHasSlotsOfItsPeers(int slot, boolean hasSlots) {
        Host peer = cluster.add();
        give(peer, SlotSet.of(slot), 100);
        if (hasSlots) {
            give(foreign, SlotSet.of(16_383), 101);
        }
        join(peer, foreign);
        cluster.await(
                "the two meet", () -> peer.id().equals(foreign.core.state().owner(slot)));
        join(foreign, member);
        cluster.run(20_000);
        assertThat(member.member(foreign)).isNull();
        assertThat(notices(foreign)).anyMatch(notice -> notice.contains("CLUSTER MEET"));
    }

    @Test
    void shouldRefuseASeedThatServesOnceAPeerKnowsItsEpoch() {
        Host peer = cluster.add();
        give(foreign, SlotSet.of(16_383), 100);
        join(peer, foreign);
        cluster.await(
                "the two meet", () -> foreign.id().equals(peer.core.state().owner(16_383)));
        join(foreign, member);
        cluster.run(20_000);
        assertThat(member.core.state().owner(16_383)).isEqualTo(cluster.host(2).id());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 100})
    void shouldBringSlotsThatHaveNoOwner(long epoch) {
        Host other = cluster.add();
        give(foreign, SlotSet.ofRange(0, 99), 0);
        give(other, SlotSet.ofRange(100, 16_383), epoch);
        join(other, foreign);
        cluster.await(
                "both serve",
                () -> foreign.core.state().isServing() && other.core.state().isServing());
        cluster.await(
                "two epochs",
                () -> foreign.core.state().configEpoch() != other.core.state().configEpoch());
        assertThat(foreign.core.state().owner(100)).isEqualTo(other.id());
    }

    @Test
    void shouldExecuteAnOperatorsMeetDuringTheProbe() {
        restartWith(foreign);
        member.command(commands -> commands.meet("127.0.0.1", 7003, 17_003, cluster.now));
        cluster.await("all know each other", cluster::areJoined);
    }

    @Test
    void shouldMeetAnyNodeAfterAReset() {
        restartWith(member);
        member.command(commands -> commands.reset(true, cluster.now));
        join(member, foreign);
        cluster.await("the seed adds the node", () -> foreign.member(member) != null);
    }

    @Test
    void shouldMeetAKnownSeedThatLacksThisNode() {
        Host seed = cluster.host(1);
        seed.command(commands -> commands.forget(member.id(), cluster.now));
        cluster.run(65_000); // For a minute, gossip would remove the node again.
        assertThat(seed.member(member)).isNull();
        int[] meets = cluster.count(BusMessageType.MEET);
        restartWith(seed);
        cluster.run(1000);
        assertThat(meets).containsExactly(1);
        assertThat(seed.member(member)).isNotNull();
        assertThat(member.core.state().view().nodes()).hasSize(3);
    }

    @Test
    void shouldRetryASilentSeedOnlyWhileAMemberIsMissing() {
        foreign.kill();
        cluster.host(2).kill();
        restartWith(foreign);
        cluster.run(11_000);
        assertThat(notices(member)).hasSize(3).allMatch(line -> line.contains("127.0.0.1:7003@17003 has timed out"));
        cluster.host(2).restart();
        cluster.run(20_000);
        assertThat(notices(member)).hasSize(1);
        assertThat(member.core.state().view().nodes()).hasSize(3);
    }
}
