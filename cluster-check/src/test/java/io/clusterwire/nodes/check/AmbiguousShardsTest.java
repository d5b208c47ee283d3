package io.clusterwire.nodes.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Shard;
import io.clusterwire.nodes.check.CheckReport.State;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.Observation;
import io.clusterwire.nodes.plan.SlotPlan;
import io.clusterwire.nodes.reply.ReplyReader;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a failover, a shard of CLUSTER SHARDS has two primaries. Valkey prints its slots, and Redis can print none. */
class AmbiguousShardsTest {
    private static final String FIRST = "0-99 master replica";
    private static final String LAST = "200-16383 master replica";

    private int nodes;

    /** A shard is its slots or "none", and its roles. "failed" is a primary that has failed. */
    private List<Shard> shards(String... shards) {
        List<Object> reply = new ArrayList<>();
        for (String shard : shards) {
            List<String> words = List.of(shard.split(" "));
            List<Integer> slots = words.get(0).equals("none")
                    ? List.of()
                    : List.of(words.get(0).split("-")).stream()
                            .map(Integer::valueOf)
                            .toList();
            List<Object> members = words.stream().skip(1).map(this::node).toList();
            reply.add(List.of("slots", slots, "nodes", members));
        }
        return ReplyReader.SHARDS.read(RespValue.ofJava(reply));
    }

    private Object node(String role) {
        boolean failed = role.equals("failed");
        String id = "%02x".formatted(++nodes).repeat(20);
        String ip = "192.0.2." + nodes;
        return List.of(
                "id",
                id,
                "port",
                6379,
                "ip",
                ip,
                "endpoint",
                ip,
                "role",
                failed ? "master" : role,
                "replication-offset",
                70,
                "health",
                failed ? "fail" : "online");
    }

    /** A view and a dump of the same reply must give the same report. */
    private CheckReport check(String... description) {
        List<Shard> shards = shards(description);
        CheckReport report = ClusterCheck.standard().check(ReplyReader.viewOfShards(shards));
        Dump dump = new Dump(new Dump.Shards(shards), "resp2", List.of());

        assertThat(ClusterCheck.standard()
                        .diagnose(Map.of("", Observation.of(dump)))
                        .report())
                .isEqualTo(report);
        return report;
    }

    private static SlotSet slotsOf(CheckReport report, String code) {
        return report.findings()
                .filter(finding -> finding.code().equals(code))
                .map(Finding::slots)
                .reduce(SlotSet.EMPTY, SlotSet::union);
    }

    @ParameterizedTest
    @CsvSource({
        "100-199 master master",
        "100-199 master replica master",
        "100-199 failed master master",
        "100-199 replica",
        "none master master",
        "none failed master"
    })
    void shouldNotKnowTheStateIfAShardDoesNotShowItsOwner(String shard) {
        CheckReport report = check(FIRST, shard, LAST);

        assertThat(report.state()).isEqualTo(State.UNKNOWN);
        assertThat(report.findings()).noneMatch(finding -> finding.severity() == Finding.Severity.ERROR);
        assertThat(slotsOf(report, Finding.EXTRACT)).isEqualTo(SlotSet.ofRange(100, 199));
        assertThat(report.findings()).anyMatch(finding -> finding.advice().startsWith("Check CLUSTER NODES"));
    }

    @Test
    void shouldFindAGapBesideEmptyPrimaries() {
        CheckReport report = check(FIRST, "none master", "none master replica", LAST);

        assertThat(report.state()).isEqualTo(State.DOWN);
        assertThat(slotsOf(report, Finding.UNCOVERED_SLOTS)).isEqualTo(SlotSet.ofRange(100, 199));
    }

    /** Redis prints this for a real gap, and also if a former replica has become a primary with the missing slots. */
    @Test
    void shouldNotKnowTheOwnerOfAGapBesideTwoRunningPrimaries() {
        CheckReport report = check(FIRST, "100-149 master master", LAST);

        assertThat(report.state()).isEqualTo(State.UNKNOWN);
        assertThat(slotsOf(report, Finding.EXTRACT)).isEqualTo(SlotSet.ofRange(100, 199));
        assertThat(slotsOf(report, Finding.UNCOVERED_SLOTS)).isEqualTo(SlotSet.EMPTY);
    }

    @ParameterizedTest
    @CsvSource({"150-199 master master", "none master master"})
    void shouldFindTheSlotsOfFailedPrimariesBesideTwoRunningOnes(String running) {
        assertThat(check(FIRST, "100-149 failed failed", running, LAST).slotsNotServed())
                .hasValue(50);
    }

    @ParameterizedTest
    @CsvSource({"none failed master, false", "100-149 master failed, false", "100-199 failed master, true"})
    void shouldSayThatAFailedPrimaryOwnsNoSlotsOnlyIfOthersOwnThem(String shard, boolean said) {
        assertThat(check(FIRST, shard, LAST).findings())
                .filteredOn(finding -> finding.code().equals(Finding.FAILED_MEMBER))
                .singleElement()
                .matches(finding -> finding.message().contains("owns no slots") == said);
    }

    @ParameterizedTest
    @CsvSource({"100-199 failed failed", "none failed failed replica"})
    void shouldBeDownWithoutAGapIfEachPossibleOwnerHasFailed(String shard) {
        CheckReport report = check(FIRST, shard, LAST);

        assertThat(report.state()).isEqualTo(State.DOWN);
        assertThat(report.slotsNotServed()).hasValue(100);
        assertThat(slotsOf(report, Finding.FAILED_PRIMARY)).isEqualTo(SlotSet.ofRange(100, 199));
        assertThat(report.findings())
                .noneMatch(finding -> finding.code().equals(Finding.UNCOVERED_SLOTS))
                .noneMatch(finding -> finding.message().contains("owns no slots"));
    }

    @Test
    void shouldNotBlameFailedPrimariesForSlotsThatAnotherShardCanHave() {
        assertThat(check(FIRST, "none failed failed", "none master master", LAST)
                        .state())
                .isEqualTo(State.UNKNOWN);
    }

    @Test
    void shouldIgnoreTwoPrimariesIfAllSlotsHaveOwners() {
        CheckReport report = check(FIRST, "100-199 master replica", "none master master", LAST);

        assertThat(report.slotsNotServed()).hasValue(0);
        assertThat(report.findings()).noneMatch(finding -> finding.code().equals(Finding.EXTRACT));
    }

    @Test
    void shouldNotTakeTheReplyOfANewNodeForAnOutage() {
        ClusterView member = ReplyReader.viewOfShards(shards(FIRST, "100-199 master replica", LAST));
        ClusterView alone = ReplyReader.viewOfShards(shards("none master"));
        CheckReport report = ClusterCheck.standard().check(Map.of("member", member, "alone", alone));

        assertThat(report.state()).isEqualTo(State.UNKNOWN);
        assertThat(slotsOf(report, Finding.UNCOVERED_SLOTS)).isEqualTo(SlotSet.EMPTY);
    }

    @Test
    void shouldPlanNothingWhileAnOwnerIsHidden() {
        ClusterView hidden = ReplyReader.viewOfShards(shards(FIRST, "100-199 master master", LAST));
        ClusterView shown = ReplyReader.viewOfShards(shards("0-16383 master", "none failed master"));

        assertThat(SlotPlan.obstacle(hidden)).get().asString().contains("does not show its owner");
        assertThat(SlotPlan.obstacle(shown)).isEmpty();
    }

    @Test
    void shouldKeepAmbiguousShardsInAChangedViewAndIgnoreThemInEquals() {
        List<Shard> shards = shards(FIRST, "100-199 master master", LAST);
        ClusterView view = ReplyReader.viewOfShards(shards);

        assertThat(view.withNode(view.nodes().get(0)).ambiguousShards()).containsExactly(shards.get(1));
        assertThat(view).isEqualTo(ClusterView.of(view.format(), view.nodes()));
    }
}
