package io.clusterwire.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.Oracle.Submitted;
import io.clusterwire.client.TimedCluster.State;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How long a fault at B1, which has the key a, delays the key b of the other shard. The options are the defaults. A
 * node that refuses calls delays other shards by about a second at most.
 */
class IsolationTest {
    private final TimedCluster cluster = new TimedCluster(ClientOptions.DEFAULT, 1, 0);

    @BeforeEach
    void connect() {
        submit("MSET a x b x");
        cluster.pass(100);
    }

    private Submitted submit(String command) {
        return cluster.submit(command, CallOptions.DEFAULT);
    }

    /** Repeats the commands 20 times a second, so that their delays would add up. B1 keeps answering PUBLISH. */
    @ParameterizedTest
    @CsvSource(textBlock = """
        LOADING,     SET a x / DBSIZE,    1200
        LOADING,     DBSIZE / SET a x,    1200
        LOADING,     DBSIZE,              1200
        LOADING,     FLUSHALL,            1200
        LOADING,     FLUSHALL / GET a,    1200
        CLUSTERDOWN, SET a x / DBSIZE,    1200
        CLUSTERDOWN, GET a / FLUSHALL,    1200
        MAXCLIENTS,  BLPOP a 1 / DBSIZE,  1200
        SILENT,      DBSIZE,              1200
        CRASHED,     DBSIZE,              1200
        LOADING,     SET a x / SCAN 0,    1
        SILENT,      SET a x / SCAN 0,    1
        CRASHED,     SET a x / SCAN 0,    1
        """)
    void delaysTheOtherShardOnlyBriefly(State fault, String commands, long longestDelay) {
        cluster.change(cluster.server("B1"), fault, fault == State.SILENT ? 1_000_000 : 1);
        List<Submitted> writes = new ArrayList<>();
        for (; cluster.now < 7_000; cluster.pass(50)) {
            submit("PUBLISH d x");
            if (cluster.now < 5_000) {
                List.of(commands.split(" / ")).forEach(this::submit);
                writes.add(submit("SET b x"));
            }
        }

        for (Submitted write : writes) {
            assertThat(write.reply).as("the reply at %d", write.submittedAt).isNotNull();
            assertThat(write.endedAt - write.submittedAt).isLessThanOrEqualTo(longestDelay);
        }
    }

    @Test
    void failsNothingBecauseOfAShortRefusal() {
        cluster.change(cluster.server("B1"), State.LOADING, 1);
        List<Submitted> calls = List.of(submit("SET a x"), submit("DBSIZE"), submit("SET b x"));
        cluster.pass(300);
        cluster.change(cluster.server("B1"), State.HEALTHY, 1);
        cluster.pass(1_000);

        assertThat(calls).allMatch(call -> call.reply != null);
    }

    @Test
    void letsAScanWaitForADeadNodeUntilItsTimeout() {
        cluster.change(cluster.server("B1"), State.CRASHED, 1);
        submit("BLPOP a 0");
        Submitted scan = submit("SCAN 0");
        submit("SET b x");
        cluster.pass(31_000);

        assertThat(scan.failure.reason()).isEqualTo(Reason.TIMEOUT);
        assertThat(scan.failure).hasMessageContaining("B1");
    }

    @Test
    void letsNoWriteWaitForTheScanOfOneNode() {
        cluster.change(cluster.server("B1"), State.SLOW, 500);
        cluster.submit("SCAN 0", CallOptions.DEFAULT.withNode(InetSocketAddress.createUnresolved("B1", 1)));
        Submitted write = submit("SET b x");
        cluster.pass(1);

        assertThat(write.reply).isNotNull();
    }
}
