package io.clusterwire.it.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.clusterwire.examples.Address;
import io.clusterwire.examples.store.MapStore;
import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.StoredValue;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.TestCluster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random values go from a server to a node and back. The node must hold what was written, and the server must get it again. */
class ValuesIT {
    @AutoClose
    private static TestCluster cluster;

    @AutoClose
    private static NettyNode node;

    @AutoClose
    private static Connection server;

    @AutoClose
    private static Connection client;

    private static final MapStore STORE = new MapStore();
    private static final List<StoredValue.Type> TYPES = List.of(StoredValue.Type.values());
    private static final byte[] KEY = {'k'};
    private static final List<Double> SCORES = List.of(
            0.0,
            1.0,
            -7.0,
            0.1,
            1e21,
            -1.5e-300,
            4e18,
            Double.MAX_VALUE,
            Double.POSITIVE_INFINITY,
            Double.NEGATIVE_INFINITY);

    private final Random random = new Random(Long.getLong("values.seed", 5));

    @BeforeAll
    static void start() throws Exception {
        cluster = LiveServers.builder().primaries(1).replicas(0).start();
        node = NettyNode.builder(STORE)
                .options(NodeOptions.of(cluster.node(0).version()))
                .bind();
        node.start(NodesTextReader.NODES_CONF.parse(
                "a".repeat(40) + " 127.0.0.1:1@2 myself,master - 0 0 1 connected 0-16383\n"));
        PlainClient.await(node::isServing);
        server = LiveServers.connect(cluster.node(0));
        client = new Connection(new Address("127.0.0.1", node.address().getPort()), Duration.ofSeconds(60));
    }

    @BeforeEach
    void clear() throws IOException {
        server.call("DEL", "k");
        client.call("DEL", "k");
    }

    /** Each character is a byte. */
    private static RespValue send(Connection to, List<String> words) throws IOException {
        return to.ask(out -> out.command(
                words.stream().map(word -> word.getBytes(ISO_8859_1)).toArray(byte[][]::new)));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, ISO_8859_1);
    }

    private static String text(ByteBuffer bytes) {
        return ISO_8859_1.decode(bytes.duplicate()).toString();
    }

    private static String text(RespValue reply) {
        return text(((RespText) reply).toByteArray());
    }

    private static String toNode() throws IOException {
        return server.call("MIGRATE", "127.0.0.1", "" + node.address().getPort(), "k", "0", "60000")
                .text();
    }

    private static String toServer() throws IOException {
        return client.call("MIGRATE", "127.0.0.1", "" + cluster.node(0).port(), "k", "0", "60000")
                .text();
    }

    /** Integers of each width, and strings at the borders of the length encodings. */
    private String element(int kinds) {
        int kind = random.nextInt(kinds);
        if (kind == 0) {
            return "" + (random.nextLong() >> random.nextInt(64));
        }
        int length = kind < 3
                ? random.nextInt(40)
                : List.of(63, 64, 126, 4095, 4096, 16_376, 16_377, 16_378, 16_379)
                        .get(random.nextInt(9));
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return random.nextBoolean() ? text(bytes) : "07".repeat(length).substring(length);
    }

    /** Writes a value at the server, and returns its elements: a hash or sorted set as {@code name=value}. */
    private List<String> write(StoredValue.Type type) throws IOException {
        int kinds = 1 + random.nextInt(4);
        int size = 1 + random.nextInt(kinds < 4 && random.nextInt(3) == 0 ? 1500 : 6);
        int shift = List.of(0, 32, 48).get(random.nextInt(3));
        Set<String> names = new LinkedHashSet<>();
        IntStream.range(0, type == StoredValue.Type.STRING ? 1 : size)
                .forEach(i -> names.add(kinds == 1 ? "" + (random.nextLong() >> shift) : element(kinds)));
        List<String> command = new ArrayList<>(
                List.of(List.of("SET", "HSET", "RPUSH", "SADD", "ZADD").get(TYPES.indexOf(type)), "k"));
        List<String> elements = new ArrayList<>();
        for (String name : names) {
            if (type == StoredValue.Type.HASH) {
                String value = element(kinds);
                command.addAll(List.of(name, value));
                elements.add(name + "=" + value);
            } else if (type == StoredValue.Type.SORTED_SET) {
                double score = random.nextBoolean() ? SCORES.get(random.nextInt(SCORES.size())) : random.nextGaussian();
                command.addAll(List.of(("" + score).replace("Infinity", "inf"), name));
                elements.add(name + "=" + score);
            } else {
                command.add(name);
                elements.add(name);
            }
        }
        assertThat(send(server, command).isError()).isFalse();
        return inOrder(type, elements.stream());
    }

    private static List<String> inOrder(StoredValue.Type type, Stream<String> elements) {
        return (type == StoredValue.Type.LIST ? elements : elements.sorted()).toList();
    }

    private static List<String> atNode() {
        StoredValue value = node.call(core -> STORE.read(KEY));
        return inOrder(
                value.type(),
                switch (value.type()) {
                    case STRING -> Stream.of(text(value.asString()));
                    case LIST -> value.asList().stream().map(ValuesIT::text);
                    case SET -> value.asSet().stream().map(ValuesIT::text);
                    case HASH ->
                        value.asHash().entrySet().stream()
                                .map(field -> text(field.getKey()) + "=" + text(field.getValue()));
                    case SORTED_SET ->
                        value.asSortedSet().entrySet().stream()
                                .map(member -> text(member.getKey()) + "=" + member.getValue());
                });
    }

    private static List<String> atServer(StoredValue.Type type) throws IOException {
        String command = List.of("MGET k", "HGETALL k", "LRANGE k 0 -1", "SMEMBERS k", "ZRANGE k 0 -1 WITHSCORES")
                .get(TYPES.indexOf(type));
        Iterator<RespValue> parts =
                ((RespAggregate) server.call(command.split(" ", -1))).children().iterator();
        List<String> elements = new ArrayList<>();
        while (parts.hasNext()) {
            elements.add(text(parts.next())
                    + switch (type) {
                        case HASH -> "=" + text(parts.next());
                        case SORTED_SET ->
                            "=" + Double.parseDouble(text(parts.next()).replace("inf", "Infinity"));
                        default -> "";
                    });
        }
        return inOrder(type, elements.stream());
    }

    @Test
    void shouldReturnRandomValuesOfEachEncoding() throws IOException {
        Set<Integer> encodings = new TreeSet<>();
        for (int i = 0; i < Integer.getInteger("values.count", 250); i++) {
            String limit = random.nextBoolean() ? "64" : "20000";
            server.text(
                    "CONFIG",
                    "SET",
                    "hash-max-listpack-value",
                    limit,
                    "zset-max-listpack-value",
                    limit,
                    "list-compress-depth",
                    "" + i % 2);
            StoredValue.Type type = TYPES.get(i % TYPES.size());
            List<String> written = write(type);
            boolean expires = random.nextBoolean();
            server.call(expires ? new String[] {"EXPIRE", "k", "1000"} : new String[] {"PING"});
            encodings.add((int) text(server.call("DUMP", "k")).charAt(0));

            assertThat(toNode()).isEqualTo("OK");
            assertThat(atNode()).as("value %s at the node", i).isEqualTo(written);
            assertThat(toServer()).isEqualTo("OK");

            assertThat(atServer(type)).as("value %s at the server", i).isEqualTo(written);
            assertThat(((RespScalar) server.call("TTL", "k")).longValue())
                    .isBetween(expires ? 900L : -1L, expires ? 1100L : -1L);
            server.call("DEL", "k");
        }
        assertThat(encodings).contains(0, 2, 4, 5, 11, 16, 17, 18);
        assertThat(encodings.contains(20)).isEqualTo(cluster.node(0).version().isAtLeast(7, 2, 0));
    }

    @ParameterizedTest
    @ValueSource(longs = {Long.MAX_VALUE, Long.MAX_VALUE - 1})
    void shouldReturnAKeyWithTheLatestExpiry(long expiry) throws IOException {
        server.text("SET", "k", "value", "PXAT", "" + expiry);
        assertThat(toNode()).isEqualTo("OK");
        // The server adds the time to live to its clock only after the pause.
        server.text("CLIENT", "PAUSE", "50", "WRITE");

        assertThat(toServer()).isEqualTo("OK");

        assertThat(((RespScalar) server.call("PEXPIRETIME", "k")).longValue()).isGreaterThanOrEqualTo(expiry);
    }

    @Test
    void shouldLeaveAKeyOfAnotherDatabaseAtTheServer() throws IOException {
        server.call("SET", "k", "value");
        client.call("SET", "k", "of database 0");

        RespValue reply =
                server.call("MIGRATE", "127.0.0.1", "" + node.address().getPort(), "k", "1", "60000", "REPLACE");

        assertThat(reply.isError()).isTrue();
        assertThat(client.text("GET", "k")).isEqualTo("of database 0");
        client.call("DEL", "k");
        assertThat(toNode()).isEqualTo("OK");
    }

    @Test
    void shouldLeaveAStreamAtTheServer() throws IOException {
        server.call("XADD", "k", "*", "field", "value");
        assertThat(toNode()).contains("Bad data format");
        assertThat(server.text("TYPE", "k")).isEqualTo("stream");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 30_000})
    void shouldTakeAHashOnlyWhenNoFieldExpires(int length) throws IOException {
        server.call("HSET", "k", "f", "v".repeat(length), "g", "w");
        assumeFalse(
                server.call("HEXPIRE", "k", "1000", "FIELDS", "1", "f").isError(),
                "fields of this release do not expire");
        assertThat(toNode()).contains("a field that expires");
        server.call("HPERSIST", "k", "FIELDS", "1", "f");
        assertThat(toNode()).isEqualTo("OK");
        assertThat(atNode()).containsExactly("f=" + "v".repeat(length), "g=w");
    }

    @Test
    void shouldReplyToRestoreAsTheServer() throws IOException {
        try (PlainClient real = new PlainClient(cluster.node(0).address());
                PlainClient ours = new PlainClient(node.address())) {
            real.call("SET k value");
            String payload = real.call("DUMP k");
            real.call("DEL k");
            String unchecked = payload.substring(0, payload.length() - 8) + "\0".repeat(8);
            List<String> payloads =
                    List.of(payload, payload, unchecked, payload.replace("value", "other"), "", "short");
            for (int i = 0; i < 200; i++) {
                String content = payloads.get(random.nextInt(payloads.size()));
                String time = List.of("0", "1", "4000000000000", "-1", "x").get(random.nextInt(5));
                // A relative time of 1 would expire between the two requests.
                String options = time.equals("1")
                        ? " ABSTTL REPLACE"
                        : List.of("", " REPLACE", " ABSTTL").get(random.nextInt(3));
                String restore = PlainClient.request("RESTORE k " + time + " ?" + options)
                        .replace("$1\r\n?", "$" + content.length() + "\r\n" + content);
                real.write(restore);
                ours.write(restore);
                assertThat(ours.read() + ours.call("GET k")).as(restore).isEqualTo(real.read() + real.call("GET k"));
            }
        }
    }
}
