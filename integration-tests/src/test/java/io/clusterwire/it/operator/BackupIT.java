package io.clusterwire.it.operator;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.operator.Handbook.Result;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The handbook's "Back up and restore", after the promotion of a replica that lacks writes. */
@Tag("long")
class BackupIT {
    private static final String DATA_LOSS = "--allow=data-loss";

    /** How to write and to read a key of each type. The tag is in the first shard. */
    private static final Map<String, String> TYPES = Map.of(
            "SET {b}string 北\r\n'\"\\", "GET {b}string",
            "RPUSH {b}list c a b", "LRANGE {b}list 0 -1",
            "HSET {b}hash a 1 b 2", "HGETALL {b}hash",
            "SADD {b}set 3 1 2", "SMEMBERS {b}set",
            "ZADD {b}sorted 1.5 a -2 b", "ZRANGE {b}sorted 0 -1 WITHSCORES",
            "XADD {b}stream 7-1 a 1", "XRANGE {b}stream - +");

    @TempDir
    private Path folder;

    private Incidents incidents;
    private Handbook handbook;

    @BeforeEach
    void start() throws IOException {
        Programs.cli();
        incidents = new Incidents(true, true);
        handbook = new Handbook(incidents, folder);
    }

    @AfterEach
    void stop() throws IOException {
        if (incidents != null) {
            incidents.close();
        }
    }

    @ParameterizedTest(name = "the dump shows the dead primary as failed: {0}")
    @ValueSource(booleans = {true, false})
    void aSpareNodeBringsBackTheLostKeys(boolean isFlagged) throws Exception {
        TestNode old = incidents.primary(0);
        TestNode successor = incidents.replica(0);
        List<String> keys = incidents.fill(0, 1);
        incidents.breakReplication(0);
        List<String> lost = incidents.fill(0, 2);
        keys.addAll(lost);
        TYPES.keySet().forEach(command -> old.call(command.split(" ")));
        old.call("EXPIRE", "{b}string", "3600");
        old.call("EXPIRE", "{b}hash", "7200");
        old.text("SET", "{b}rewritten", "before");
        Map<String, String> values = values(old);
        Map<String, Long> expiries = expiries(old);
        assertThat(backUp(successor)).isNotEmptyFile();
        Path backup = backUp(old);

        promoteReplica(isFlagged);
        assertThat(incidents.unreadable(keys)).containsExactlyInAnyOrderElementsOf(lost);
        successor.text("SET", "{b}rewritten", "after");

        TestNode spare = startSpare(backup);
        handbook.check();
        setNodeTimeout(2_000);
        incidents.settle();
        long start = System.currentTimeMillis();
        Result merged = handbook.repair(DATA_LOSS, "--merge", spare.toString());
        assertThat(merged.status()).as("%s", handbook.transcript).isEqualTo(isFlagged ? 0 : 1);
        if (!isFlagged) {
            assertThat(merged.out()).containsSubsequence("copied ", "Make " + old + " a replica");
            handbook.check();
            Result repeated = handbook.repair(DATA_LOSS, "--merge", spare.toString());
            assertThat(repeated.out()).contains("skipped: start the missing node", "0 of 1 steps are done");
        }

        assertThat(values(successor)).isEqualTo(values);
        long delay = System.currentTimeMillis() - start; // The script copies the remaining time to live.
        expiries(successor).forEach((key, expiry) -> {
            long former = expiries.get(key);
            assertThat(expiry).as(key).isBetween(former, former < 0 ? former : former + delay);
        });
        assertThat(successor.text("GET", "{b}rewritten")).isEqualTo("after");
        assertThat(spare.isPrimary()).isFalse();
        incidents.assertWhole(keys);
        remove(spare, successor);
        incidents.assertWhole(keys);
    }

    private Path backUp(TestNode node) throws Exception {
        incidents.permit(node, "+bgsave");
        assertThat(handbook.run(handbook.cli + " -p " + node.port() + " BGSAVE").out())
                .contains("Background saving started");
        incidents.cluster.await(
                "the snapshot", () -> node.info("rdb_bgsave_in_progress").equals("0"));
        assertThat(node.info("rdb_last_bgsave_status")).isEqualTo("ok");
        return Files.copy(incidents.folder(node).resolve("dump.rdb"), folder.resolve(node.port() + ".rdb"));
    }

    /** The script promotes only after the node timeout. An operator can do it earlier. */
    private void promoteReplica(boolean afterNodeTimeout) throws Exception {
        if (afterNodeTimeout) {
            incidents.kill(incidents.primary(0));
            incidents.settle();
            incidents.cluster.await("the failure", () -> handbook.check().out().contains("failed-primary"));
            assertThat(handbook.repair("--gone").out()).contains("send BGSAVE");
            Result repaired = handbook.repair(DATA_LOSS, "--gone");
            assertThat(repaired.status()).as(repaired.all()).isZero();
        } else {
            setNodeTimeout(600_000);
            incidents.kill(incidents.primary(0));
            incidents.takeOver(0);
        }
        incidents.assertWhole(List.of());
    }

    private void setNodeTimeout(int millis) {
        incidents.running().forEach(node -> node.text("CONFIG", "SET", "cluster-node-timeout", "" + millis));
    }

    private TestNode startSpare(Path backup) throws IOException {
        TestNode spare = incidents.addNode(null);
        Files.copy(backup, LiveServers.folder(spare).resolve("dump.rdb"), REPLACE_EXISTING);
        incidents.loseNodesConf(spare);
        return spare;
    }

    private void remove(TestNode spare, TestNode member) throws Exception {
        Result removed = handbook.run(handbook.cli + " --cluster del-node " + member + " " + spare.id());
        assertThat(removed.status()).as(removed.all()).isZero();
        assertThat(member.view().node(spare.id())).isEmpty();
        spare.kill();
    }

    private static Map<String, String> values(TestNode node) {
        Map<String, String> values = new TreeMap<>();
        TYPES.values()
                .forEach(read -> values.put(read, node.call(read.split(" ")).toString()));
        return values;
    }

    private static Map<String, Long> expiries(TestNode node) {
        Map<String, Long> expiries = new TreeMap<>();
        for (String read : TYPES.values()) {
            String key = read.split(" ", -1)[1];
            expiries.put(key, node.call("PEXPIRETIME", key).longValue());
        }
        return expiries;
    }
}
