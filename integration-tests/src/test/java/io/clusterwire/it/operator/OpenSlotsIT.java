package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repairs what an interrupted plan leaves: many open slots between the same two nodes. */
@Tag("long")
class OpenSlotsIT {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "cancelled: {0}")
    @ValueSource(booleans = {false, true})
    void manySlotsTakeAboutAsManyConnectionsAsOne(boolean cancelled) throws Exception {
        Programs.cli();
        try (Incidents incidents = new Incidents(false, false)) {
            long one = connectionsOfRepair(incidents, 0, 1, cancelled);

            assertThat(connectionsOfRepair(incidents, 1, 40, cancelled)).isLessThan(2 * one);
        }
    }

    private long connectionsOfRepair(Incidents incidents, int first, int count, boolean cancelled) throws Exception {
        List<String> keys = new ArrayList<>();
        for (int slot = first; slot < first + count; slot++) {
            List<String> two = incidents.write(0, slot, 2, 0);
            keys.addAll(two);
            incidents.interruptMove(0, 1, slot, two.subList(0, 1), false);
            if (cancelled) {
                incidents.setStable(0, slot);
                incidents.setStable(1, slot);
            }
        }
        Handbook handbook = new Handbook(incidents, folder);
        handbook.check();
        long before = connections(incidents);

        Handbook.Result repaired = handbook.repair("--allow", cancelled ? "data-loss" : "outage");

        long used = connections(incidents) - before;
        assertThat(repaired.all()).contains("1 of 1 steps are done");
        incidents.assertWhole(keys);
        return used;
    }

    @Test
    void aKeyThatWasDeletedAfterACancelAtTheSourceReturnsOnlyWithDataLoss() throws Exception {
        Programs.cli();
        try (Incidents incidents = new Incidents(false, false)) {
            List<String> keys = incidents.write(0, 0, 2, 0);
            incidents.interruptMove(0, 1, 0, keys.subList(0, 1), false);
            Handbook handbook = new Handbook(incidents, folder);
            handbook.check();
            incidents.setStable(0, 0);
            incidents.primary(0).call("DEL", keys.get(0));

            assertThat(handbook.repair("--allow", "outage").err()).contains("needs --allow data-loss");
            assertThat(handbook.check().out()).contains("risk of data loss");
            assertThat(handbook.repair("--allow", "outage").err()).contains("needs --allow data-loss");
            assertThat(incidents.primary(0).text("EXISTS", keys.get(0))).isEqualTo("0");
            assertThat(handbook.repair("--allow", "data-loss").status()).isZero();
            incidents.assertWhole(keys);
        }
    }

    private static long connections(Incidents incidents) {
        return Long.parseLong(incidents.primary(0).info("total_connections_received"))
                + Long.parseLong(incidents.primary(1).info("total_connections_received"));
    }

    /** On Redis, only the source then lists the dead node as the owner, and the promoted replica hides the keys. */
    @ParameterizedTest(name = "the target returns: {0}")
    @ValueSource(booleans = {false, true})
    void keysSurviveACrashOfTheTargetDuringTheHandOver(boolean returns) throws Exception {
        Programs.cli();
        try (Incidents incidents = new Incidents(true, false)) {
            TestNode target = incidents.primary(1);
            assumeFalse(
                    returns && target.version().isValkey(8, 0),
                    "needs Redis: a Valkey target that returns takes its shard back before any script can run");
            TestNode replica = incidents.replica(1);
            String id = target.id().toString();
            List<String> keys = incidents.fill(0, 1);
            for (int slot = 0; slot < keys.size(); slot++) {
                incidents.interruptMove(0, 1, slot, keys.subList(slot, slot + 1), false);
            }
            incidents.awaitReplicas();
            incidents.kill(target);
            for (int slot = 0; slot < keys.size(); slot++) {
                incidents.primary(0).text("CLUSTER", "SETSLOT", "" + slot, "NODE", id);
            }
            incidents.settle();
            incidents.takeOver(1);
            if (returns) {
                target.start();
                incidents.cluster.await("the former target follows", () -> !target.isPrimary());
                incidents.awaitReplicas();
            }
            Handbook handbook = new Handbook(incidents, folder);

            handbook.restoreHealth();

            assertThat(handbook.transcript.toString().replaceAll("\\s+(# )?", " "))
                    .doesNotContainPattern("All keys of [^.]* are lost|already busy");
            assertThat(incidents.unreadable(keys)).as("%s", handbook.transcript).isEmpty();
            incidents.assertWhole(keys);
            assertThat(replica.slots().containsAll(SlotSet.ofRange(0, keys.size() - 1)))
                    .isTrue();
        }
    }
}
