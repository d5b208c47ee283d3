package io.clusterwire.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.check.CheckReport.State;
import io.clusterwire.nodes.check.ClusterCheck;
import io.clusterwire.nodes.reply.ReplyReader;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.ClusterExtension;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.protocol.ProtocolVersion;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.exceptions.JedisException;

/** Reads and checks the topology through Jedis and Lettuce, as in <em>Read and write topology</em>. */
@Live
class BesideClientsIT {
    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(3, 0);

    private static final JedisClientConfig SHOP = DefaultJedisClientConfig.builder()
            .user("shop")
            .password("secret")
            .timeoutMillis(60_000)
            .build();

    @BeforeAll
    static void requireServers() {
        assumeTrue(Programs.servers().size() == 1 && !Programs.servers().contains("java"), "one kind of real server");
    }

    @ParameterizedTest
    @CsvSource({"2, ip", "3, ip", "2, unknown-endpoint", "3, unknown-endpoint"})
    void shouldReadTheRepliesOfJedis(int protocol, String endpoint) {
        TestNode node = showing(endpoint);
        var config = DefaultJedisClientConfig.builder()
                .protocol(protocol == 2 ? RedisProtocol.RESP2 : RedisProtocol.RESP3)
                .timeoutMillis(60_000);
        try (Jedis jedis = new Jedis(new HostAndPort(node.host(), node.port()), config.build())) {
            ClusterView view = viewOf(jedis);

            assertThat(view)
                    .isEqualTo(ReplyReader.viewOfShards(ReplyReader.SHARDS.read(node.call("CLUSTER", "SHARDS"))));
            assertThat(jedis.clientInfo()).contains("resp=" + protocol);
            assertReplies(
                    node,
                    jedis.sendCommand(Protocol.Command.CLUSTER, "SLOTS"),
                    jedis.sendCommand(Protocol.Command.CLUSTER, "SHARDS"),
                    jedis.sendCommand(Protocol.Command.CLUSTER, "NODES"),
                    jedis.sendCommand(Protocol.Command.CLUSTER, "INFO"),
                    jedis.sendCommand(Protocol.Command.CLUSTER, "LINKS"));
        }
    }

    @ParameterizedTest
    @CsvSource({"2, ip", "3, ip", "2, unknown-endpoint", "3, unknown-endpoint"})
    void shouldReadTheRepliesOfLettuce(int protocol, String endpoint) {
        TestNode node = showing(endpoint);
        try (RedisClient client = RedisClient.create(RedisURI.create(node.host(), node.port()))) {
            client.setOptions(ClientOptions.builder()
                    .protocolVersion(protocol == 2 ? ProtocolVersion.RESP2 : ProtocolVersion.RESP3)
                    .build());
            RedisCommands<String, String> lettuce = client.connect().sync();
            RespValue shards = RespValue.ofJava(lettuce.clusterShards());
            ClusterView view = ReplyReader.viewOfShards(ReplyReader.SHARDS.read(shards));

            assertThat(view)
                    .isEqualTo(ReplyReader.viewOfShards(ReplyReader.SHARDS.read(node.call("CLUSTER", "SHARDS"))));
            assertThat(lettuce.clientInfo()).contains("resp=" + protocol);
            assertReplies(
                    node,
                    lettuce.clusterSlots(),
                    lettuce.clusterShards(),
                    lettuce.clusterNodes(),
                    lettuce.clusterInfo(),
                    lettuce.clusterLinks());
        }
    }

    /** With {@code unknown-endpoint}, CLUSTER SLOTS has nulls, and maps that are not empty. */
    private static TestNode showing(String endpoint) {
        TestNode node = LIVE.cluster().node(0);
        node.text("CONFIG", "SET", "cluster-preferred-endpoint-type", endpoint);
        return node;
    }

    private static void assertReplies(
            TestNode node, Object slots, Object shards, Object nodes, Object info, Object links) {
        assertThat(ReplyReader.SLOTS.read(RespValue.ofJava(slots)))
                .hasSize(3)
                .isEqualTo(ReplyReader.SLOTS.read(node.call("CLUSTER", "SLOTS")));
        assertThat(ReplyReader.SHARDS.read(RespValue.ofJava(shards)))
                .hasSize(3)
                .isEqualTo(ReplyReader.SHARDS.read(node.call("CLUSTER", "SHARDS")));
        assertThat(ReplyReader.NODES
                        .read(RespValue.ofJava(nodes))
                        .myself()
                        .orElseThrow()
                        .id())
                .isEqualTo(node.id());
        assertThat(RespValue.ofJava(info).text()).startsWith("cluster_state:");
        assertThat(ReplyReader.LINKS.read(RespValue.ofJava(links))).isNotEmpty();
    }

    @Test
    void shouldReportAnOutageAndItsEnd() {
        try (TestCluster cluster =
                        LiveServers.builder().primaries(3).replicas(1).start();
                RedisClusterClient client = RedisClusterClient.create(cluster.addresses(HostAndPort::new))) {
            cluster.await("OK", () -> health(client) == State.OK);
            cluster.nodes().forEach(TestNode::closeClients);
            assertThat(health(client)).as("after idle connections were closed").isEqualTo(State.OK);
            TestNode primary = cluster.primaryOf(0);
            TestNode replica = primary.replicas().get(0);
            replica.kill();
            cluster.await("DEGRADED", () -> health(client) == State.DEGRADED);
            primary.kill();
            cluster.await("DOWN", () -> health(client) == State.DOWN);
            primary.start();
            replica.start();
            cluster.await("OK again", () -> health(client) == State.OK);
            cluster.nodes().forEach(TestNode::kill);
            assertThat(health(client)).isEqualTo(State.DOWN);
        }
    }

    @Test
    void shouldNotReportOkWhileAPrimaryRefusesTheApplication() {
        try (TestCluster cluster =
                LiveServers.builder().primaries(3).replicas(1).start()) {
            cluster.nodes().forEach(BesideClientsIT::admit);
            try (RedisClusterClient client = RedisClusterClient.builder()
                    .nodes(cluster.addresses(HostAndPort::new))
                    .clientConfig(SHOP)
                    .build()) {
                cluster.await("an answer of all", () -> health(client, SHOP) == State.OK);
                for (String refusal : List.of("resetpass", "off", "-cluster")) {
                    cluster.node(1).text("ACL", "SETUSER", "shop", refusal);
                    assertThat(health(client, SHOP)).as(refusal).isEqualTo(State.DOWN);
                    admit(cluster.node(1));
                    cluster.await("OK again", () -> health(client, SHOP) == State.OK);
                }

                TestNode added = cluster.addPrimary();
                cluster.addReplica(added);
                cluster.moveSlots(SlotSet.of(SlotHash.slot("cart")), added);
                assertThat(health(client, SHOP))
                        .as("a primary that the client does not know")
                        .isEqualTo(State.DEGRADED);
                assertThatThrownBy(() -> client.get("cart")).isInstanceOf(JedisException.class);
                assertThat(health(client, SHOP))
                        .as("a new primary without the user")
                        .isEqualTo(State.DOWN);
                admit(added);
                cluster.await("OK with the new primary", () -> health(client, SHOP) == State.OK);
            }
        }
    }

    private static void admit(TestNode node) {
        node.text("ACL", "SETUSER", "shop", "on", ">secret", "~*", "+@all");
    }

    private static State health(RedisClusterClient client) {
        return health(client, DefaultJedisClientConfig.builder().build());
    }

    /** {@code DocumentationTest} makes sure that this is the code of the page. */
    private static State health(RedisClusterClient client, JedisClientConfig config) {
        Map<String, ClusterView> views = new TreeMap<>();
        Set<NodeId> answered = new HashSet<>();
        boolean failed = false;
        for (String address : client.getClusterNodes().keySet()) {
            try (Jedis node = new Jedis(HostAndPort.from(address), config)) {
                ClusterView view = NodesTextReader.NODES.parse(node.clusterNodes());
                views.put(address, view);
                answered.add(view.myself().orElseThrow().id());
            } catch (JedisException e) {
                failed = true;
            }
        }
        boolean lacksPrimary = views.values().stream()
                .flatMap(view -> view.nodes().stream())
                .anyMatch(node -> node.slotCount() > 0 && !answered.contains(node.id()));
        if (views.isEmpty() || (lacksPrimary && failed)) {
            return State.DOWN;
        }
        State state = ClusterCheck.standard().check(views).state();
        return lacksPrimary && state == State.OK ? State.DEGRADED : state;
    }

    private static ClusterView viewOf(Jedis jedis) {
        RespValue reply = RespValue.ofJava(jedis.sendCommand(Protocol.Command.CLUSTER, "SHARDS"));
        return ReplyReader.viewOfShards(ReplyReader.SHARDS.read(reply));
    }
}
