package io.clusterwire.node;

import static io.clusterwire.node.RequestFixture.NOW;
import static io.clusterwire.node.RequestFixture.ids;
import static io.clusterwire.node.RequestFixture.words;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.slot.SlotSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The errors are those of Valkey 9.1.0 and Redis 8.8.0. */
class ClusterHandlerTest {
    private final RequestFixture valkey = new RequestFixture(0, "valkey 9.1.0");
    private final RequestFixture redis = new RequestFixture(0, "redis 8.8.0");

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
        ""; wrong number of arguments for 'cluster' command;
        Nope; unknown subcommand 'Nope'. Try CLUSTER HELP.;
        MYID x; wrong number of arguments for 'cluster|myid' command;
        MEET a; wrong number of arguments for 'cluster|meet' command;
        Meet a 1 2 3; unknown subcommand or wrong number of arguments for 'Meet'. Try CLUSTER HELP.;
        MEET name 1; Invalid node address specified: name:1;
        MEET 1.2.3.256 1; Invalid node address specified: 1.2.3.256:1;
        MEET 1::2::3 1; Invalid node address specified: 1::2::3:1;
        MEET ::1 +1; Invalid base port specified: +1;
        MEET ::1 1 x; Invalid bus port specified: x;
        MEET ::1 0; Port number is out of range; Invalid node address specified: ::1:0
        MEET ::1 55536; Cluster bus port number is out of range; Invalid node address specified: ::1:55536
        REPLICATE a b; unknown subcommand or wrong number; wrong number of arguments for 'cluster|replicate'
        FAILOVER plain; syntax error;
        FAILOVER force replicaid #0; syntax error; unknown subcommand or wrong number
        RESET hrad; syntax error;
        RESET hard x; unknown subcommand or wrong number;
        RESET; CLUSTER RESET can't be called with master nodes containing keys;
        FLUSHSLOTS; DB must be empty;
        COUNTKEYSINSLOT x; value is not an integer or out of range;
        COUNTKEYSINSLOT 16384; Invalid slot;
        GETKEYSINSLOT 1 -1; Invalid slot or number of keys;
        ADDSLOTS 1 x; Invalid or out of range slot;
        ADDSLOTS 2 1; Slot 2 is already busy;
        DELSLOTS 1 1; Slot 1 specified multiple times;
        DELSLOTSRANGE 1 2 3; wrong number of arguments for 'cluster|delslotsrange' command;
        DELSLOTSRANGE 2 1; start slot number 2 is greater than end slot number 1;
        SETSLOT 16384 STABLE; Invalid or out of range slot;
        SETSLOT 5 NODE; Invalid CLUSTER SETSLOT action;
        SETSLOT 5 STABLE TIMEOUT; Missing timeout value; Invalid CLUSTER SETSLOT action
        SETSLOT 5 STABLE TIMEOUT -1; timeout is negative; Invalid CLUSTER SETSLOT action
        SETSLOT 5 STABLE TIMEOUT x; timeout is not an integer; Invalid CLUSTER SETSLOT action
        SETSLOT 3300 NODE #1; Can't assign hashslot 3300;
        SET-CONFIG-EPOCH -1; Invalid config epoch specified: -1;
        REPLICAS #3; The specified node is not a master;
        SLAVES x; Unknown node x;
        FORGET x; Unknown node x;
        COUNT-FAILURE-REPORTS x; Unknown node x;
        """)
    void shouldRefuseAndChangeNothing(String request, String error, String redisError) {
        for (RequestFixture node : List.of(valkey, redis)) {
            node.stored.add("b");
            String before = node.cluster("NODES");
            assertThat(node.commands.replicaTimeout(words("CLUSTER " + request), NOW))
                    .isEmpty();
            assertThat(node.cluster(request))
                    .startsWith("-ERR " + (node == redis && redisError != null ? redisError : error));
            assertThat(node.cluster("NODES")).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        myid; $40 #0
        MYSHARDID; $40
        KEYSLOT b; :3300
        COUNTKEYSINSLOT 3300; :2
        GETKEYSINSLOT 3300 1; *1 $1 b
        GETKEYSINSLOT 3300 99999999999; *2 $1 b $4 {b}2
        COUNT-FAILURE-REPORTS #1; :0
        REPLICAS #1; 127.0.0.1:7004@17004
        SLOTS; :5461 :10922
        SHARDS; replication-offset
        INFO; cluster_known_nodes:6
        BUMPEPOCH; +BUMPED 4
        HELP; +FORGET <node-id>
        SAVECONFIG; +OK
        MEET 127.0.0.1 55535; +OK
        MEET ::ffff:127.0.0.1 1 65535; +OK
        MEET 0:0:0:0:0:0:0:1 1; +OK
        """)
    void shouldReply(String request, String part) {
        valkey.stored.addAll(List.of("b", "{b}2"));
        assertThat(valkey.cluster(request)).contains(ids(part));
    }

    @Test
    void shouldKeepAnErrorOnOneLine() {
        assertThat(valkey.cluster("a\r\n+OK")).startsWith("-ERR unknown subcommand 'a  +OK'");
    }

    @Test
    void shouldChangeSlots() {
        valkey.cluster("DELSLOTSRANGE 0 9 20 5460");
        valkey.cluster("ADDSLOTS 3 0");
        valkey.cluster("SETSLOT 10 NODE #1");
        assertThat(valkey.core.state().slots())
                .isEqualTo(SlotSet.builder().add(0).add(3).addRange(11, 19).build());
    }

    @Test
    void shouldSendSetSlotToReplicasOfValkeyFirst() {
        byte[][] request = words("CLUSTER SETSLOT 5 MIGRATING #1");
        assertThat(valkey.commands.replicaTimeout(request, NOW)).hasValue(2000);
        assertThat(valkey.core.state().migratingTo(5)).isNull();
        assertThat(valkey.commands.replicaTimeout(words("CLUSTER SETSLOT 5 STABLE TIMEOUT 0"), NOW))
                .hasValue(0);
        assertThat(redis.commands.replicaTimeout(request, NOW)).isEmpty();
    }

    @Test
    void shouldFailOverOnlyIfThePrimaryNamesThisReplica() {
        RequestFixture replica = new RequestFixture(3, "valkey 9.1.0");
        assertThat(replica.commands.executeFromPrimary(words("CLUSTER RESET"), NOW))
                .contains("expected: SETSLOT");
        assertThat(replica.commands.executeFromPrimary(words("CLUSTER FAILOVER TAKEOVER REPLICAID #4"), NOW))
                .isNull();
        assertThat(replica.core.state().primary()).isNotNull();
        assertThat(replica.commands.executeFromPrimary(words("CLUSTER FAILOVER TAKEOVER FORCE REPLICAID #3"), NOW))
                .isNull();
        assertThat(replica.core.state().primary()).isNull();
    }
}
