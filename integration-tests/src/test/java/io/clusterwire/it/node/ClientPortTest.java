package io.clusterwire.it.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.examples.Address;
import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.LocalCluster;
import io.clusterwire.it.support.NodeAddresses;
import io.clusterwire.it.support.NodeHost;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.SlotHash;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What clients get from the nodes of a cluster: redirections, and the commands with which connections begin. */
class ClientPortTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static LocalCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = LocalCluster.start(3, 1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Connection connect(int node, int protocol) throws IOException {
        InetSocketAddress address = cluster.addresses().get(node);
        Connection connection = new Connection(new Address(address.getHostString(), address.getPort()), LIMIT);
        if (protocol == 3) {
            connection.hello(3);
        }
        return connection;
    }

    /** A key of a slot of node 0, which owns 0 to 5460. */
    private static String key(int slot) {
        return "{" + HashTag.forSlot(slot) + "}";
    }

    private static RespText moved(int slot, int node) {
        return RespText.error(
                "MOVED " + slot + " 127.0.0.1:" + cluster.addresses().get(node).getPort());
    }

    @Test
    void shouldMoveEachSlotToItsOwner() throws IOException {
        try (Connection connection = connect(2, 2)) {
            for (int slot = 0; slot < SlotHash.SLOT_COUNT; slot += 7) {
                RespValue reply = connection.call("GET", key(slot));
                int owner = slot * 3 / SlotHash.SLOT_COUNT;
                assertThat(owner == 2 ? reply.isNull() : reply.equals(moved(slot, owner)))
                        .as("slot %d: %s", slot, reply)
                        .isTrue();
            }
        }
    }

    @Test
    void shouldRefuseKeysOfDifferentSlots() throws IOException {
        try (Connection connection = connect(0, 2)) {
            assertThat(connection.call("MSET", "a", "1", "b", "2"))
                    .isEqualTo(RespText.error("CROSSSLOT Keys in request don't hash to the same slot"));
        }
    }

    @Test
    void shouldServeReadsOfAReplicaAfterReadonly() throws IOException {
        try (Connection replica = connect(3, 2)) {
            assertThat(replica.call("GET", key(5))).isEqualTo(moved(5, 0));
            replica.text("READONLY");
            assertThat(replica.call("GET", key(5)).isNull()).isTrue();
            assertThat(replica.call("SET", key(5), "x")).isEqualTo(moved(5, 0));
            assertThat(replica.call("FLUSHALL").text()).startsWith("READONLY ");
            replica.text("READWRITE");
            assertThat(replica.call("GET", key(5))).isEqualTo(moved(5, 0));
        }
    }

    @Test
    void shouldRedirectWhileASlotMoves() throws IOException {
        int slot = 100;
        try (Connection source = connect(0, 2);
                Connection target = connect(1, 2)) {
            String one = key(slot) + "1";
            String two = key(slot) + "2";
            source.text("SET", one, "x");
            source.text("CLUSTER", "SETSLOT", "" + slot, "MIGRATING", target.text("CLUSTER", "MYID"));
            target.text("CLUSTER", "SETSLOT", "" + slot, "IMPORTING", source.text("CLUSTER", "MYID"));
            String ask =
                    "ASK " + slot + " 127.0.0.1:" + cluster.addresses().get(1).getPort();
            RespText tryAgain = RespText.error("TRYAGAIN Multiple keys request during rehashing of slot");
            assertThat(source.text("GET", one)).isEqualTo("x");
            assertThat(source.call("GET", two)).isEqualTo(RespText.error(ask));
            assertThat(source.call("MGET", one, two)).isEqualTo(tryAgain);
            assertThat(target.call("SET", two, "y")).isEqualTo(moved(slot, 0));
            target.text("ASKING");
            assertThat(target.text("SET", two, "y")).isEqualTo("OK");
            assertThat(target.call("GET", two)).isEqualTo(moved(slot, 0));
            target.text("ASKING");
            assertThat(target.call("MGET", one, two)).isEqualTo(tryAgain);
            target.text("ASKING");
            for (String command : List.of("MULTI", "INCR " + two + "3", "INCR " + two + "3")) {
                target.text(command.split(" ", -1));
            }
            assertThat(target.call("EXEC")).isEqualTo(RespAggregate.array(RespScalar.of(1), RespScalar.of(2)));
            assertThat(target.call("GET", two + "3")).isEqualTo(moved(slot, 0));
        } finally {
            for (int node = 0; node < 2; node++) {
                try (Connection connection = connect(node, 2)) {
                    connection.text("CLUSTER", "SETSLOT", "" + slot, "STABLE");
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shouldReplyToWhatClientsSendFirst(int protocol) throws IOException {
        try (Connection connection = connect(0, protocol)) {
            assertThat(connection.text("PING")).isEqualTo("PONG");
            assertThat(connection.text("CLIENT", "SETINFO", "LIB-NAME", "test")).isEqualTo("OK");
            assertThat(connection.text("CLIENT", "SETNAME", "me")).isEqualTo("OK");
            assertThat(connection.text("CLIENT", "GETNAME")).isEqualTo("me");
            assertThat(connection.call("COMMAND", "GETKEYS", "SET", "k", "v"))
                    .isEqualTo(RespAggregate.array(RespText.bulk("k")));
            assertThat(connection.text("INFO")).contains("redis_version:", "cluster_enabled:1");
            assertThat(connection.call("HELLO", "9")).isEqualTo(RespText.error("NOPROTO unsupported protocol version"));
            assertThat(connection.call("HELLO", "" + protocol).toString()).contains("cluster", "master");
            assertThat(connection.text("QUIT")).isEqualTo("OK");
        }
    }

    /** valkey-cli 9.1 aborts without this setting when it moves keys. */
    @Test
    void shouldReportTheNumberOfDatabases() throws IOException {
        try (Connection connection = connect(0, 2)) {
            assertThat(connection.call("CONFIG", "GET", "cluster-databases"))
                    .isEqualTo(RespAggregate.array(RespText.bulk("cluster-databases"), RespText.bulk("1")));
        }
    }

    @Test
    void shouldCloseConnectionsThatMatchAllFilters() throws IOException {
        try (Connection killer = connect(0, 2);
                Connection first = connect(0, 2);
                Connection second = connect(0, 2)) {
            String id = first.call("CLIENT", "ID").toString().substring(1);
            assertThat(killer.call("CLIENT", "KILL", "ID", id, "TYPE", "pubsub"))
                    .isEqualTo(RespScalar.of(0));
            assertThat(killer.call("CLIENT", "KILL", "ID", id, "TYPE", "normal"))
                    .isEqualTo(RespScalar.of(1));
            assertThatThrownBy(() -> first.call("PING")).isInstanceOf(IOException.class);
            assertThat(second.text("PING")).isEqualTo("PONG");
            killer.call("CLIENT", "KILL", "TYPE", "normal");
            assertThatThrownBy(() -> second.call("PING")).isInstanceOf(IOException.class);
            assertThat(killer.call("CLIENT", "KILL", "127.0.0.1:1").text()).isEqualTo("ERR No such client");
        }
    }

    @Test
    void shouldRefuseUnknownCommandsInTheWordsOfServers() throws IOException {
        try (Connection connection = connect(0, 2)) {
            assertThat(connection.call("NOSUCH", "a", "b"))
                    .isEqualTo(RespText.error("ERR unknown command 'NOSUCH', with args beginning with: 'a' 'b' "));
            assertThat(connection.call("CLUSTER", "NOSUCH"))
                    .isEqualTo(RespText.error("ERR unknown subcommand 'NOSUCH'. Try CLUSTER HELP."));
            assertThat(connection.call("GET"))
                    .isEqualTo(RespText.error("ERR wrong number of arguments for 'get' command"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shouldDeliverMessagesAtAllNodes(int protocol) throws IOException {
        try (Connection subscriber = connect(1, protocol);
                Connection publisher = connect(5, protocol)) {
            subscriber.send(writer -> writer.command(2).argument("SUBSCRIBE").argument("news"));
            assertThat(subscriber.push(LIMIT).toString()).contains("subscribe", "news", ":1");
            publisher.call("PUBLISH", "news", "hello");
            assertThat(subscriber.push(LIMIT).toString()).contains("message", "news", "hello");
        }
    }

    @Test
    void shouldReportThatNobodyOwnsTheSlotsOfANewNode() throws IOException {
        InetSocketAddress address = NodeAddresses.reserve();
        try (NodeHost alone = NodeHost.start(address, LocalCluster.DEFAULTS, null, null);
                Connection connection = new Connection(new Address("127.0.0.1", address.getPort()), LIMIT)) {
            assertThat(connection.call("GET", "x")).isEqualTo(RespText.error("CLUSTERDOWN Hash slot not served"));
            assertThat(alone.isServing()).isFalse();
        }
    }
}
