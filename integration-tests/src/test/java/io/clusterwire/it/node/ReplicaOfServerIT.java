package io.clusterwire.it.node;

import static io.clusterwire.testing.PlainClient.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.it.support.NodeHost;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.TestCluster;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A Java node replicates the first of two servers. The tag {b} belongs to slot 3300 of that server, {a} to slot 15495 of the other. */
@Tag("long")
class ReplicaOfServerIT {
    @AutoClose
    private TestCluster cluster;

    @AutoClose
    private NodeHost node;

    @AutoClose
    private PlainClient primary;

    @AutoClose
    private PlainClient other;

    @AutoClose
    private PlainClient replica;

    private ServerVersion version;

    @BeforeEach
    void start() throws Exception {
        cluster = Members.servers(2, 0).nodeTimeout(Duration.ofSeconds(15)).start();
        version = cluster.node(0).version();
        node = Members.met(cluster, NodeOptions.of(version));
        primary = new PlainClient(cluster.node(0).address());
        other = new PlainClient(cluster.node(1).address());
        replica = new PlainClient(node.address());
        replica.call("READONLY");
    }

    private void replicate() throws Exception {
        assertThat(replica.call("CLUSTER REPLICATE " + cluster.node(0).id())).isEqualTo("+OK");
        catchUp();
    }

    private void catchUp() throws Exception {
        long offset = Long.parseLong(cluster.node(0).info("master_repl_offset"));
        await(() -> node.javaNode().replicationOffset() >= offset);
    }

    @Test
    void shouldApplyAllWritesToStringsWithoutAnotherSnapshot() throws Exception {
        replicate();
        List<String> forms = List.of(
                "SET K N",
                "SET K N IFEQ|IFNE N KEEPTTL|GET",
                "SET K N IFDNE 0000000000000000",
                "SET K N NX|XX EX 9999",
                "MSETEX 2 K N K N XX|NX|KEEPTTL",
                "MSETEX 1 K N EX 9999",
                "DELEX K",
                "DELIFEQ K N",
                "DELEX K IFNE N",
                "INCREX K EX 9999",
                "INCRBYFLOAT K 0.1",
                "SETBIT K 0|7|99 0|1",
                "BITOP NOT K K",
                "BITOP AND|OR|XOR|DIFF|DIFF1|ANDOR|ONE K K K K",
                "COPY K K DB 0 REPLACE",
                "EXPIRE K 9999 NX|GT|LT",
                "GETEX K PERSIST",
                "GETDEL K",
                "RENAMENX K K",
                // One change always succeeds: otherwise servers lengthen the value without telling any replica.
                "BITFIELD K INCRBY u1 2 1 OVERFLOW WRAP|SAT|FAIL SET|INCRBY i1|i5|u5|u63|i64 0|3|#2 N GET u8 999 INCRBY u8 9 N",
                "BITFIELD K INCRBY u1 2 1 OVERFLOW SAT|FAIL SET|INCRBY i8|u8|i63|i64 0 N",
                "FUNCTION|SCRIPT FLUSH",
                "CLUSTER FLUSHSLOT 3300");
        Random random = new Random(1);
        for (int i = 0; i < Integer.getInteger("replica.commands", 1000); i++) {
            String command = Arrays.stream(
                            forms.get(random.nextInt(forms.size())).split(" ", -1))
                    .map(word -> word.equals("K")
                            ? "{b}0|{b}1|{b}2"
                            : word.equals("N") ? "0|1|-1|200|-200|" + Long.MAX_VALUE + "|" + Long.MIN_VALUE : word)
                    .map(word -> word.split("\\|", -1))
                    .map(choices -> choices[random.nextInt(choices.length)])
                    .collect(Collectors.joining(" "));
            primary.call(command); // Each server refuses the forms that it lacks.
            assertThat(primary.call("WAIT 1 30000")).as(command).isEqualTo(":1");
            for (String read : List.of("MGET {b}0 {b}1 {b}2", "PEXPIRETIME {b}0")) {
                assertThat(replica.call(read)).as(command).isEqualTo(primary.call(read));
            }
        }
        assertThat(cluster.node(0).info("sync_full")).isEqualTo("1");

        primary.call("HSET {b}hash f v");
        await(() -> node.javaNode().log().lines().toString().contains("hash (expected: string); next attempt in 4 s"));
        assertThat(replica.call("GET b")).startsWith("-MOVED");
        primary.call("DEL {b}hash");
        catchUp();
        assertThat(replica.call("GET b")).isEqualTo("nil");
    }

    @Test
    void shouldKeepNoKeysOfAtomicMigrationsThatLeftOrFailed() throws Exception {
        assumeTrue(version.isValkey(9, 0) || version.isRedis(8, 4), "needs a newer server: atomic slot migration");
        primary.call("SET b 1");
        replicate();
        move(3300, 0, 1);
        await(() -> replica.call("DBSIZE").equals(":0") && other.call("GET b").equals("1"));

        for (int i = 0; i < 600; i++) {
            other.call("SET {a}" + i + " " + "x".repeat(20_000));
        }
        other.call("CONFIG SET rdb-key-save-delay 100000");
        move(15495, 1, 0);
        await(() -> node.javaNode().replicationOffset() > 0
                && !replica.call("DBSIZE").equals(":0"));
        assertThat(
                        version.isValkey(9, 0)
                                ? other.call("CLUSTER CANCELSLOTMIGRATIONS")
                                : primary.call("CLUSTER MIGRATION CANCEL ALL"))
                .doesNotStartWith("-");
        await(() -> replica.call("DBSIZE").equals(":0"));

        move(15495, 1, 0);
        await(() -> !replica.call("DBSIZE").equals(":0"));
        assertThat(cluster.node(0).info("sync_full")).isEqualTo("1");
        assertThat(replica.call("CLUSTER FAILOVER TAKEOVER")).isEqualTo("+OK");
        assertThat(replica.call("DBSIZE")).isEqualTo(":0");
    }

    /** Servers refuse a migration while they clean up after the last one. */
    private void move(int slot, int from, int to) throws Exception {
        boolean isValkey = version.isValkey(9, 0);
        String command = isValkey
                ? "CLUSTER MIGRATESLOTS SLOTSRANGE " + slot + " " + slot + " NODE "
                        + cluster.node(to).id()
                : "CLUSTER MIGRATION IMPORT " + slot + " " + slot;
        await(() ->
                !List.of(primary, other).get(isValkey ? from : to).call(command).startsWith("-"));
    }

    @Test
    void shouldLearnOpenSlotsFromASnapshotAsTheReplicasOfTheServerDo() throws Exception {
        primary.call("CLUSTER SETSLOT 3300 MIGRATING " + cluster.node(1).id());
        replicate();
        assertThat(replica.call("GET b")).startsWith(version.isValkey(8, 0) ? "-ASK 3300" : "nil");
    }
}
