package io.clusterwire.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A script that lacks a repair because a replica has the only copy says so, and how to keep the keys. */
@DisabledOnOs(OS.WINDOWS)
class WithheldRepairTest extends MockedScripts {
    private static final String WITHHELD = "The repair of address-differs is withheld";
    private static final String ONLY_COPY = ") has 20 keys, but its primary has none";

    /** Primary 3 has no keys, and no replica has a link. */
    private static String emptyPrimary() {
        StringBuilder dump = new StringBuilder();
        for (int node = 1; node <= 6; node++) {
            dump.append(SixNodes.listing(node, 1, "", "") + SixNodes.replication(node, -1))
                    .append("192.0.2." + node + ":6379> DBSIZE\n(integer) " + (node == 3 ? 0 : 20) + "\n");
        }
        return dump.toString();
    }

    private static String withOpenSlot(String dump) {
        return dump.replaceFirst(" connected 0-5460", "$0 [0->-" + SixNodes.id(2) + "]")
                .replaceFirst("myself.* connected 5461-10922", "$0 [0-<-" + SixNodes.id(1) + "]");
    }

    @Test
    void shouldNameEachReplicaAndGiveTheAdviceOnce() throws Exception {
        CliRun result = run(repair(UnlinkedReplicaTest.moved("13")), HEALTHY, "", "--allow", "data-loss");

        assertThat(result.status()).isZero();
        assertThat(result.out())
                .contains("44444444" + ONLY_COPY, "66666666" + ONLY_COPY, "No command to run")
                .containsOnlyOnce(WITHHELD)
                .containsOnlyOnce("send SAVE")
                .contains("CONFIG SET appendonly yes")
                .doesNotContain("55555555");
        assertThat(folder.resolve("calls")).isEmptyFile();
    }

    @Test
    void shouldMoveNoKeysThatTheRemedyCouldOverwrite() throws Exception {
        String open = withOpenSlot(emptyPrimary())
                .replace("192.0.2.3:6379>", "192.0.2.23:6379>")
                .replace("192.0.2.3:6379@16379 myself", "192.0.2.23:6379@16379 myself")
                .replace("192.0.2.3:6379@16379 master", "192.0.2.3:6379@16379 master,fail?");

        CliRun result = run(repair(open), HEALTHY, "", "--allow", "data-loss");

        assertThat(result.status()).as(result.out()).isZero();
        assertThat(result.out()).contains(WITHHELD, "send SAVE", "skipped: first restore", "0 of 1 steps are done");
        assertThat(folder.resolve("calls")).isEmptyFile();
    }

    @Test
    void shouldPrintTextOfTheDumpWithoutRunningIt() throws Exception {
        String host = "a'$(id>ran)'%s";
        String dump = UnlinkedReplicaTest.moved("3").replace("master_host:192.0.2.3", "master_host:" + host);

        assertThat(run(repair(dump), HEALTHY, "").out()).contains(host);
        assertThat(folder.resolve("ran")).doesNotExist();
    }

    @Test
    void shouldPutTheOnlyCopyBeforeOtherRepairs() throws Exception {
        String dump = withOpenSlot(emptyPrimary());

        assertThat(SixNodes.nodes(dump, "check").out()).contains("Next: first follow the advice");
        assertThat(run(repair(dump), HEALTHY, "").out()).containsSubsequence(ONLY_COPY, "send SAVE", "step 1");
    }

    @Test
    void shouldClaimNoWithheldRepairIfNoNodesHaveToMeet() {
        assertThat(SixNodes.nodes(emptyPrimary(), "check").out()).contains(ONLY_COPY);
        assertThat(repair(withOpenSlot(emptyPrimary()))).contains("finish_move").doesNotContain("withheld", "withhold");
    }
}
