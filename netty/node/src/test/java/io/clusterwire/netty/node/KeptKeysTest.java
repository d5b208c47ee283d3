package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.PlainClient;
import org.junit.jupiter.api.Test;

/** When a node warns of keys that clients cannot reach, and when it does not. */
class KeptKeysTest extends ShardFixture {
    private static final String WARNING = "CLUSTER KEPTKEYS";

    @Test
    void aSuccessorRefusesTheKeysThatItsPrimaryHasKept() throws Exception {
        operator.call("SET b old");
        copy.put("b", "old");
        takeSlot();
        PlainClient.await(() -> replica.call(core -> core.state().owner(3300)).equals(target.id()));
        source.kill();
        log.clear();

        ask(replica, "CLUSTER FAILOVER TAKEOVER");

        awaitLog("keeps the keys of 1 slots that other nodes own, and clients cannot reach them: 3300");
        assertThat(ask(replica, "CLUSTER SETSLOT 3300 IMPORTING " + TARGET)).contains(WARNING);
        assertThat(ask(replica, "CLUSTER KEPTKEYS DROP")).isEqualTo("+OK");
        assertThat(copy.values).isEmpty();
        assertThat(ask(replica, "CLUSTER SETSLOT 3300 IMPORTING " + TARGET)).isEqualTo("+OK");
    }

    @Test
    void aRepeatedImportCausesNoWarning() throws Exception {
        operator.call("SET b moved");
        openSlot();
        assertThat(operator.call(migrate("b"))).isEqualTo("+OK");

        ask(target, "CLUSTER SETSLOT 3300 STABLE");
        awaitLog("has keys of slot 3300, whose import was cancelled");
        takeSlot();

        assertThat(ask(target, "GET b")).isEqualTo("moved");
        assertThat(log).noneMatch(line -> line.contains(WARNING));
    }

    @Test
    void aKeyThatTheStoreHasDeletedOnItsOwnIsNotKept() throws Exception {
        operator.call("SET b expires");
        settle(source);
        from.values.clear();

        takeSlot();

        assertThat(source.<Boolean>call(core -> core.state().keptSlots().isEmpty()))
                .isTrue();
        assertThat(log).noneMatch(line -> line.contains(WARNING));
    }

    @Test
    void aReplicaWarnsWhileItWaitsForAnOperator() throws Exception {
        copy.put("b", "the only copy");
        source.kill();
        PlainClient.await(() -> ask(replica, "CLUSTER NODES").contains("disconnected"));

        ask(target, "CLUSTER DELSLOTSRANGE 0 16383");
        ask(target, "CLUSTER ADDSLOTSRANGE 0 16383");
        ask(target, "CLUSTER BUMPEPOCH");

        awaitLog("its primary " + SOURCE + " is down. To keep the keys, send CLUSTER FAILOVER TAKEOVER");
        assertThat(ask(replica, "CLUSTER FAILOVER TAKEOVER")).isEqualTo("+OK");
        awaitLog("keeps the keys of 1 slots");
        assertThat(copy.values).containsOnlyKeys("b");
    }
}
