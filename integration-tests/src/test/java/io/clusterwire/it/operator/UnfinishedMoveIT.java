package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands that reports and scripts print about a move that has not ended. */
@Tag("long")
@Tag("release-only")
class UnfinishedMoveIT {
    @TempDir
    private Path folder;

    @Test
    void aCrashedTargetReturnsAsAReplica() throws Exception {
        Programs.cli();
        try (Incidents incidents = new Incidents(true, false)) {
            TestNode source = incidents.primary(0);
            TestNode target = incidents.primary(1);
            TestNode heir = incidents.replica(1);
            List<String> keys = new ArrayList<>(incidents.write(0, incidents.slot(1, 0), 2, 0));
            for (int slot = 0; slot < 3; slot++) { // The last slot has no keys.
                List<String> moved = incidents.write(0, slot, 2 - slot, 0);
                incidents.interruptMove(0, 1, slot, moved, false);
                keys.addAll(moved);
            }
            target.text("CLUSTER", "SETSLOT", "0", "NODE", target.id().toString());
            target.text("CLUSTER", "SAVECONFIG");
            incidents.awaitAgreement();
            incidents.awaitReplicas();
            incidents.kill(target);
            incidents.settle();
            heir.call("CLUSTER", "FAILOVER", "TAKEOVER");
            incidents.cluster.await(
                    "the failover",
                    () -> heir.isPrimary() && incidents.running().stream().allMatch(TestNode::isServing));
            Handbook handbook = new Handbook(incidents, folder);

            String report = handbook.check().out().replaceAll("\\s+", " ");
            boolean isRedis = source.info("valkey_version").isEmpty(); // Its failover strands the moved keys.
            Handbook.Result repaired = handbook.repair("--allow", isRedis ? "data-loss" : "outage");

            assertThat(incidents.unreadable(keys)).as(repaired.all()).isEmpty();
            assertThat(source.view().myself().orElseThrow().migrating())
                    .as(repaired.all())
                    .isEmpty();
            if (isRedis) {
                assertThat(report + repaired.all()).doesNotContain("sed -i", Handbook.AFTER_A_CRASH);
            } else {
                assertThat(report).contains(Handbook.AFTER_A_CRASH);
                assertThat(repaired.all()).containsOnlyOnce(find("sed -i.*? nodes.conf", Handbook.afterACrash()));
            }
            handbook.check();
            handbook.startCrashedNodes();
            incidents.cluster.await("the former target to be a replica", () -> !target.isPrimary());
            incidents.assertWhole(keys);
        }
    }

    /** Of two primaries with equal epochs, the one with the smaller id takes a new epoch. Here that is the target. */
    @ParameterizedTest(name = "with keys: {0}")
    @ValueSource(booleans = {true, false})
    void aTargetThatCrashedAtItsFirstSlotTakesNothingBack(boolean withKeys) throws Exception {
        Programs.cli();
        try (Incidents incidents = new Incidents(true, false)) {
            if (incidents.primary(1).id().compareTo(incidents.replica(1).id()) > 0) {
                incidents.failOver(1);
                incidents.failOver(2); // The target must not have the greatest epoch.
            }
            List<String> keys = new ArrayList<>(incidents.fill(0, 2));
            keys.addAll(incidents.fill(1, 2));
            new TargetCrash(true, withKeys, true).happen(incidents, 0, 1);
            incidents.settle();
            // While a majority runs, a primary that is only suspected gets no repair.
            incidents.cluster.await(
                    "the outage", () -> incidents.running().stream().noneMatch(TestNode::isServing));
            Handbook handbook = new Handbook(incidents, folder);

            assertThat(handbook.repairForReturn()).as("%s", handbook.transcript).isTrue();
            handbook.startCrashedNodes();

            assertThat(incidents.unreadable(keys))
                    .as("%s%s", handbook.transcript, incidents.primary(1).log())
                    .isEmpty();
            incidents.cluster.await(
                    "the former target to be a replica",
                    () -> !incidents.primary(1).isPrimary());
            incidents.assertWhole(keys);
        }
    }

    /** A Redis target that returns after a crash can choose the source as its primary by itself. */
    @Test
    void aMoveToAReplicaOfTheSourceIsCancelled() throws Exception {
        Programs.cli();
        try (Incidents incidents = new Incidents(true, false)) {
            TestNode source = incidents.primary(0);
            TestNode target = incidents.primary(1);
            List<String> keys = incidents.write(0, 0, 4, 0);
            incidents.interruptMove(0, 1, 0, keys.subList(0, 2), false);
            incidents.awaitReplicas();
            incidents.failOver(1);
            target.text("CLUSTER", "REPLICATE", source.id().toString());
            incidents.awaitAgreement();
            Handbook handbook = new Handbook(incidents, folder);

            handbook.restoreHealth();

            assertThat(incidents.unreadable(keys)).as("%s", handbook.transcript).isEmpty();
            incidents.assertWhole(keys);
        }
    }

    @Test
    void anAtomicMigrationOutlivesItsScriptAndCanBeCancelled() throws Exception {
        Programs.cli();
        try (Incidents incidents = new Incidents(false, false)) {
            TestNode source = incidents.primary(0);
            TestNode target = incidents.primary(1);
            List<String> keys = incidents.write(0, 0, 300, 40_000);
            source.text("CONFIG", "SET", "rdbcompression", "no");
            source.text("CONFIG", "SET", "rdb-key-save-delay", "900000");
            Handbook handbook = new Handbook(incidents, folder);
            handbook.variables.put("WAIT_SECONDS", "2");
            handbook.check();

            Handbook.Result stopped = handbook.move(source, target, 1);

            assumeTrue(!stopped.out().contains("has no atomic migration"), "the server has atomic slot migration");
            assertThat(stopped.err()).contains("The servers continue");
            assertThat(handbook.check().out()).doesNotContain("stranded-keys");
            assertThat(handbook.run(find(".*CLUSTER .*CANCEL.*", stopped.err()))
                            .out()
                            .strip())
                    .isIn("OK", "1");
            assertThat(source.slots().contains(0)).isTrue();
            assertThat(incidents.unreadable(keys)).isEmpty();
        }
    }

    private static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as(text).isTrue();
        return found.group();
    }
}
