package io.clusterwire.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterwire.nodes.ClusterNode.OpenSlot;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotRange;
import io.clusterwire.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.util.DefaultLocale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ClusterNodeTest {
    private static final NodeId ID = NodeId.parse("a".repeat(40));
    private static final NodeId OTHER = NodeId.parse("b".repeat(40));

    private static ClusterNodeBuilder node() {
        return ClusterNode.builder(ID).host("192.0.2.1").port(7000).flags(List.of("master"));
    }

    static Stream<UnaryOperator<ClusterNodeBuilder>> invalidValues() {
        return Stream.of(
                node -> node.host("a b"),
                node -> node.host("a,b"),
                node -> node.hostname("a\nb"),
                node -> node.port(-1),
                node -> node.port(65536),
                node -> node.replicationOffset(-2),
                node -> node.flags(List.of("")),
                node -> node.linkState("a b"),
                node -> node.addSlots(5, 4),
                node -> node.addSlots(-1, 4),
                node -> node.addSlots(0, 16384));
    }

    @ParameterizedTest
    @MethodSource("invalidValues")
    void shouldRefuseWhatALineCannotHave(UnaryOperator<ClusterNodeBuilder> change) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> change.apply(node()))
                .withMessageContaining("expected: ");
    }

    @ParameterizedTest
    @CsvSource({
        "master, connected, master primary connected",
        "primary, '', master primary",
        "slave fail?, disconnected, slave replica fail? pfail disconnected",
        "fail, connected, fail connected",
        "handshake, fail, ''"
    })
    void shouldFindAFlagByEachOfItsNames(String flags, String link, String found) {
        ClusterNode node =
                node().flags(List.of(flags.split(" "))).linkState(link).build();
        String names = "master primary slave replica fail fail? pfail connected disconnected other";
        assertThat(String.join(
                        " ", Stream.of(names.split(" ")).filter(node::hasFlag).toList()))
                .isEqualTo(found);
    }

    static Stream<UnaryOperator<ClusterNodeBuilder>> changes() {
        return Stream.of(
                node -> node.id(OTHER),
                node -> node.host("192.0.2.2"),
                node -> node.port(7001),
                node -> node.busPort(1),
                node -> node.hostname("a"),
                node -> node.aux(Map.of("shard-id", "a")),
                node -> node.flags(List.of("slave")),
                node -> node.primaryId(OTHER),
                node -> node.pingSent(1),
                node -> node.pongReceived(1),
                node -> node.configEpoch(1),
                node -> node.replicationOffset(1),
                node -> node.linkState("disconnected"),
                node -> node.addSlots(1, 1),
                node -> node.migrating(List.of(new OpenSlot(new SlotRange(1, 1), OTHER))),
                node -> node.importing(List.of(new OpenSlot(new SlotRange(1, 1), OTHER))));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void shouldDifferInEveryPart(UnaryOperator<ClusterNodeBuilder> change) {
        assertThat(change.apply(node()).build())
                .isNotEqualTo(node().build())
                .isEqualTo(change.apply(node()).build())
                .hasSameHashCodeAs(change.apply(node()).build());
    }

    @Test
    void shouldReplaceOnlyMembersOfAView() {
        ClusterView view = ClusterView.of(TopologyFormat.NODES, List.of(node().build()));
        ClusterNode changed = node().addSlots(0, 9).build();
        assertThat(view.withNode(changed).owner(9)).contains(changed);
        assertThat(view.withNode(changed)).hasToString(ID + " 192.0.2.1:7000 master epoch 0 slots 0-9\n");
        ClusterNode unknown = node().id(OTHER).build();
        assertThatIllegalArgumentException().isThrownBy(() -> view.withNode(unknown));
    }

    static Stream<UnaryOperator<ClusterNodeBuilder>> validLimits() {
        return Stream.of(
                node -> node.port(0),
                node -> node.port(65535),
                node -> node.busPort(-1),
                node -> node.busPort(65535),
                node -> node.host("!~="),
                node -> node.aux(Map.of("a", "b=", "c", "")),
                node -> node.replicationOffset(-1),
                node -> node.linkState(""),
                node -> node.addSlots(16383, 16383));
    }

    @ParameterizedTest
    @MethodSource("validLimits")
    void shouldAcceptWhatALineCanHave(UnaryOperator<ClusterNodeBuilder> change) {
        ClusterNode changed = change.apply(node()).build();

        assertThat(changed.toBuilder().build()).isEqualTo(changed);
    }

    @Test
    @DefaultLocale("ar-EG") // has other digits
    void shouldNameTheCharacterThatALineCannotHave() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> node().hostname("ab=c"))
                .withMessage("hostname: U+003D at character 2 (expected: none of blanks, control characters, ,=)");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> node().host("a\u007f"))
                .withMessage("host: U+007F at character 1 (expected: none of blanks, control characters, ,)");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> node().linkState("a b"))
                .withMessage("link state: U+0020 at character 1 (expected: none of blanks, control characters)");
    }

    @ParameterizedTest
    @CsvSource({
        "0-5 6-9, 0-9",
        "0-5 7-9, 0-5 7-9",
        "7-9 0-5, 0-5 7-9",
        "6-9 0-5, 0-9",
        "0-5 5-9, 0-9",
        "0-9 3-4, 0-9",
        "3-4 0-9, 0-9",
        "0-0 16383-16383 1-1, 0-1 16383"
    })
    void shouldJoinRangesThatTouchOrOverlap(String added, String joined) {
        ClusterNodeBuilder builder = node();
        for (String range : added.split(" ", -1)) {
            builder.addSlots(Integer.parseInt(range.split("-", -1)[0]), Integer.parseInt(range.split("-", -1)[1]));
        }

        ClusterNode node = builder.build();

        assertThat(node.slots()).hasToString(joined);
        assertThat(node.slotCount()).isEqualTo(node.slots().size());
        assertThat(node.slotRangeCount()).isEqualTo(joined.split(" ", -1).length);
        assertThat(node.lastSlot(node.slotRangeCount() - 1))
                .isEqualTo(node.slots().ranges().get(node.slotRangeCount() - 1).last());
    }

    /** A text can repeat slots without end. */
    @Test
    void shouldJoinManyRangesInAnyOrder() {
        ClusterNodeBuilder builder = node();
        for (int i = 0; i < 50_000; i++) {
            builder.addSlots(16382 - i * 2 % 16384, 16382 - i * 2 % 16384);
        }

        assertThat(builder.addSlots(1, 1).build().slotCount()).isEqualTo(8193);
        assertThat(builder.slots(SlotSet.of(5)).build().slots()).hasToString("5");
    }

    @Test
    void shouldFindMembersOfAView() {
        ClusterNode primary =
                node().flags(List.of("MYSELF", "master")).addSlots(5, 9).build();
        ClusterNode replica = node().id(OTHER)
                .flags(List.of("slave"))
                .primaryId(ID)
                .addSlots(7, 10)
                .build();
        ClusterView view = ClusterView.of(
                TopologyFormat.NODES_CONF,
                List.of(replica, primary, primary.toBuilder().port(1).build()),
                Map.of("currentepoch", "7", "lastVoteEpoch", "18446744073709551615", "x", "y"));

        assertThat(view.node(ID)).contains(primary);
        assertThat(view.myself()).contains(primary);
        assertThat(view.owner(5)).contains(primary);
        assertThat(view.owner(7)).contains(replica);
        assertThat(view.owner(11)).isEmpty();
        assertThat(view.replicasOf(ID)).containsExactly(replica);
        assertThat(view.replicasOf(primary.primaryId())).isEmpty();
        assertThat(view.covered()).hasToString("5-10");
        assertThat(view.currentEpoch()).hasValue(7);
        assertThat(view.lastVoteEpoch()).hasValue(-1);
        assertThat(view.withNodes(List.of()).lastVoteEpoch()).hasValue(-1);
        assertThat(ClusterView.of(TopologyFormat.NODES, List.of()).currentEpoch())
                .isEmpty();
    }

    static Stream<ClusterView> otherViews() {
        return Stream.of(
                ClusterView.of(TopologyFormat.NODES, List.of(node().build()), Map.of("a", "1")),
                ClusterView.of(TopologyFormat.NODES_CONF, List.of(), Map.of("a", "1")),
                ClusterView.of(TopologyFormat.NODES_CONF, List.of(node().build())));
    }

    @ParameterizedTest
    @MethodSource("otherViews")
    void shouldCompareFormatNodesAndVarsOfViews(ClusterView other) {
        ClusterView view = ClusterView.of(TopologyFormat.NODES_CONF, List.of(node().build()), Map.of("a", "1"));

        assertThat(view)
                .isNotEqualTo(other)
                .doesNotHaveSameHashCodeAs(other)
                .isEqualTo(ClusterView.of(view.format(), view.nodes(), view.vars()));
        assertThat(view).hasToString(node().build() + "\n{a=1}");
    }
}
