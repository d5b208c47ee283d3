package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.clusterwire.node.NodeCommands.Failover;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What the host does after a command. Nodes 0 to 2 are primaries, 3 to 5 their replicas. All are connected to node 1. */
class CommandEffectsTest extends TestNode {
    private static final LargeCluster CLUSTER = new LargeCluster(6);
    private static final NodeId OTHER = CLUSTER.id(1);

    CommandEffectsTest() {
        super(0);
    }

    private void use(int position) {
        start(position, LargeCluster.OPTIONS);
        for (int i = 0; i < 6; i++) {
            if (i != position && i != 1) {
                core.closed(at(i).outbound().number, now);
            }
        }
        if (position != 1) {
            connect(1);
        }
    }

    private static Arguments of(
            int node, String command, BiFunction<NodeCommands, SlotCommands, String> call, String effects) {
        return arguments(node, command, call, effects);
    }

    private static String first(String refusal, String nextRefusal) {
        return refusal == null ? nextRefusal : refusal;
    }

    private static Stream<Arguments> commands() {
        SlotSet slot = SlotSet.of(5);
        return Stream.of(
                of(0, "MEET", (node, slots) -> node.meet("10.0.9.9", 65_535, 65_535, NOW), ""),
                of(0, "FORGET", (node, slots) -> node.forget(CLUSTER.id(2), NOW), "SAVE, CHANGED"),
                of(
                        3,
                        "REPLICATE",
                        (node, slots) -> node.replicate(OTHER, NOW),
                        "SAVE durably, REPLICATE, CHANGED, PONG"),
                of(3, "REPLICATE its primary", (node, slots) -> node.replicate(CLUSTER.id(0), NOW), ""),
                of(
                        3,
                        "REPLICATE NO ONE",
                        (node, slots) -> node.replicate(null, NOW),
                        "SAVE durably, REPLICATE, DROP, CHANGED, PONG"),
                of(4, "FAILOVER", (node, slots) -> node.failover(Failover.PLAIN, NOW), "MFSTART"),
                of(
                        4,
                        "FAILOVER FORCE",
                        (node, slots) -> node.failover(Failover.FORCE, NOW),
                        "SAVE durably, FAILOVER_AUTH_REQUEST"),
                of(
                        4,
                        "FAILOVER TAKEOVER",
                        (node, slots) -> node.failover(Failover.TAKEOVER, NOW),
                        "SAVE durably, REPLICATE, CHANGED, PONG, PING"),
                of(0, "RESET of a primary", (node, slots) -> node.reset(false, NOW), "SAVE durably, CHANGED, CLOSE"),
                of(
                        3,
                        "RESET of a replica",
                        (node, slots) -> node.reset(false, NOW),
                        "SAVE durably, REPLICATE, DROP, CHANGED, CLOSE"),
                of(0, "DELSLOTS", (node, slots) -> slots.delete(slot, NOW), "SAVE, CHANGED"),
                of(
                        0,
                        "ADDSLOTS",
                        (node, slots) -> first(slots.delete(slot, NOW - 1), slots.add(slot, NOW)),
                        "SAVE, CHANGED"),
                of(0, "FLUSHSLOTS", (node, slots) -> slots.flush(NOW), "SAVE, CHANGED"),
                of(0, "SETSLOT MIGRATING", (node, slots) -> slots.setMigrating(5, OTHER, NOW), "SAVE, CHANGED"),
                of(0, "SETSLOT STABLE of a stable slot", (node, slots) -> slots.setStable(5, NOW), ""),
                of(
                        0,
                        "SAVECONFIG",
                        (node, slots) -> {
                            node.saveConfig(NOW);
                            return null;
                        },
                        "SAVE durably"),
                of(0, "SETSLOT NODE", (node, slots) -> slots.setOwner(5, OTHER, NOW), "SAVE, CHANGED"),
                of(
                        2,
                        "SETSLOT NODE of an imported slot",
                        (node, slots) ->
                                first(slots.setImporting(5, CLUSTER.id(0), NOW), slots.setOwner(5, CLUSTER.id(2), NOW)),
                        "SAVE, CHANGED, PONG"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("commands")
    void shouldSaveReportAndAnnounceChanges(
            int node, String command, BiFunction<NodeCommands, SlotCommands, String> call, String effects) {
        use(node);
        assertThat(call.apply(core.commands(), core.slotCommands())).isNull();

        assertThat(String.join(", ", events())).isEqualTo(effects);
    }

    @Test
    void shouldAnnounceANewEpoch() {
        use(0);
        assertThat(core.commands().bumpEpoch(NOW)).isEqualTo("BUMPED 4");

        assertThat(String.join(", ", events())).isEqualTo("SAVE durably, PONG");
    }

    /** The node was a primary with the greatest epoch before. */
    @Test
    void shouldSaveATakeoverWithoutANewEpoch() {
        ClusterView saved = CLUSTER.view(2);
        start(saved, LargeCluster.OPTIONS, 5000);
        connect(1);
        core.slotCommands().flush(now);
        core.commands().replicate(OTHER, now);
        events();
        core.commands().failover(Failover.TAKEOVER, NOW);
        assertThat(core.state().configEpoch()).isEqualTo(3);
        assertThat(String.join(", ", events())).isEqualTo("SAVE durably, REPLICATE, CHANGED, PONG, PING");
    }

    @Test
    void shouldStopServingAtOnceWhenASlotLosesItsOwner() {
        use(0);
        assertThat(core.state().isServing()).isTrue();
        core.slotCommands().delete(SlotSet.of(5), NOW);
        assertThat(core.state().isServing()).isFalse();
    }

    @Test
    void shouldForgetTheClusterInAHardReset() {
        use(1);
        NodeId shard = core.parts.table.self().shard();
        core.slotCommands().setImporting(5, CLUSTER.id(0), NOW);
        core.commands().forget(CLUSTER.id(2), NOW);
        assertThat(core.commands().reset(true, NOW)).isNull();
        assertThat(core.state().view().nodes()).hasSize(1);
        assertThat(core.state().id()).isNotEqualTo(OTHER);
        assertThat(core.state().slots()).isEqualTo(SlotSet.EMPTY);
        assertThat(core.state().importingFrom(5)).isNull();
        assertThat(core.state().currentEpoch()).isZero();
        assertThat(core.state().configEpoch()).isZero();
        assertThat(core.commands().forget(CLUSTER.id(2), NOW)).startsWith("Unknown node");
        assertThat(core.parts.table.self().shard()).isNotEqualTo(shard);
    }

    @Test
    void shouldKeepTheGreaterEpochOfTheClusterWithSetConfigEpoch() {
        use(3);
        core.commands().reset(false, NOW);
        assertThat(core.commands().setConfigEpoch(1, NOW)).isNull();
        assertThat(core.state().configEpoch()).isEqualTo(1);
        assertThat(core.state().currentEpoch()).isEqualTo(3);
    }

    private static Stream<Function<NodeCommands, String>> commandsThatEndAFailover() {
        return Stream.of(
                node -> node.replicate(OTHER, NOW),
                node -> node.replicate(null, NOW),
                node -> node.reset(false, NOW),
                node -> node.failover(Failover.TAKEOVER, NOW));
    }

    @ParameterizedTest
    @MethodSource("commandsThatEndAFailover")
    void shouldEndAManualFailoverWhenTheReplicaTakesOverOrLeaves(Function<NodeCommands, String> command) {
        use(3);
        assertThat(core.commands().failover(Failover.FORCE, NOW)).isNull();
        assertThat(command.apply(core.commands())).isNull();
        advanceTo(6000);
        assertThat(notices()).containsExactly("election of epoch 4 started");
    }
}
