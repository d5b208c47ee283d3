package io.clusterwire.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.examples.proxy.ClusterProxy;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.ClusterExtension;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScoredValue;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.protocol.ProtocolVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.resps.Tuple;

/** Other projects' clients work through the example proxy, with both protocols. */
@Live
@Tag("long")
class ProxyClientsIT {
    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(3, 0);

    @TempDir
    private Path folder;

    private ClusterProxy proxy;

    @BeforeEach
    void start() throws IOException {
        proxy = new ClusterProxy(0, List.of(LiveServers.address(LIVE.cluster().node(0))));
    }

    @AfterEach
    void stop() throws IOException {
        proxy.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"RESP2", "RESP3"})
    void shouldServeJedis(RedisProtocol protocol) {
        JedisClientConfig config = DefaultJedisClientConfig.builder()
                .protocol(protocol)
                .timeoutMillis(30_000)
                .build();
        try (Jedis jedis = new Jedis(new HostAndPort("127.0.0.1", proxy.port()), config)) {
            assertThat(jedis.mset("a", "1", "b", "2")).isEqualTo("OK");
            assertThat(jedis.mget("b", "none", "a")).containsExactly("2", null, "1");
            assertThat(jedis.zadd("z", 1.5, "m")).isEqualTo(1);
            assertThat(jedis.zrangeWithScores("z", 0, -1)).containsExactly(new Tuple("m", 1.5));
            assertThat(jedis.hset("h", "f", "v")).isEqualTo(1);
            assertThat(jedis.hgetAll("h")).isEqualTo(Map.of("f", "v"));
            assertThat(jedis.info()).contains("# Server");

            Transaction discarded = jedis.multi();
            discarded.del("a");
            discarded.discard();
            Transaction executed = jedis.multi();
            executed.del("a");
            assertThatThrownBy(executed::exec).hasMessageContaining("no transactions");
            assertThat(jedis.get("a")).isEqualTo("1");
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldServeLettuce(ProtocolVersion protocol) throws Exception {
        try (RedisClient client = RedisClient.create(RedisURI.create("127.0.0.1", proxy.port()))) {
            client.setOptions(ClientOptions.builder().protocolVersion(protocol).build());
            StatefulRedisConnection<String, String> connection = client.connect();
            List<RedisFuture<Long>> counts = IntStream.range(0, 1_000)
                    .mapToObj(i -> connection.async().incr("key:" + i % 10))
                    .toList();
            for (int i = 0; i < counts.size(); i++) {
                assertThat(counts.get(i).get(1, TimeUnit.MINUTES)).isEqualTo(i / 10 + 1);
            }
            assertThat(connection.sync().zadd("z", 1.5, "m")).isEqualTo(1);
            assertThat(connection.sync().zrangeWithScores("z", 0, -1)).containsExactly(ScoredValue.just(1.5, "m"));
            assertThat(connection.sync().info()).contains("# Server");

            assertThat(connection.sync().multi()).isEqualTo("OK");
            Future<Long> deletion = connection.async().del("z");
            assertThatThrownBy(connection.sync()::exec).hasMessageContaining("no transactions");
            assertThat(deletion).failsWithin(Duration.ofMinutes(1));
            assertThat(connection.sync().exists("z")).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shouldServeTheCommandLineClient(int protocol) throws Exception {
        assertThat(run(Programs.cli(), protocol, "MSET", "a", "1", "b", "2")).isEqualTo("OK\n");
        assertThat(run(Programs.cli(), protocol, "MGET", "b", "a")).isEqualTo("2\n1\n");
        assertThat(run(Programs.cli(), protocol, "INFO")).startsWith("# Server");
        assertThat(run(Programs.cli(), protocol, "FUNCTION", "STATS")).contains("running_script");
    }

    /** The benchmark fails at the first error reply. */
    @ParameterizedTest
    @CsvSource({"2, 1", "2, 16", "3, 1", "3, 16"})
    void shouldServeTheDefaultSuiteOfTheBenchmark(int protocol, String depth) throws Exception {
        Path benchmark = Path.of(Programs.cli().toString().replaceFirst("-cli$", "-benchmark"));
        assumeTrue(Files.isExecutable(benchmark), "the benchmark program beside the command line client");
        assertThat(run(benchmark, protocol, "-n", "320", "-c", "5", "-r", "1000", "-P", depth, "--csv"))
                .contains("PING_INLINE", "LRANGE_600", "MSET")
                .doesNotContainIgnoringCase("error")
                .doesNotContain("WARNING");
    }

    private String run(Path program, int protocol, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(program.toString(), "-h", "127.0.0.1", "-p", "" + proxy.port()));
        if (protocol == 3) {
            command.add("-3");
        }
        command.addAll(List.of(arguments));
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            String printed = Files.readString(output);
            assertThat(process.exitValue()).as("%s", printed).isZero();
            return printed;
        } finally {
            process.destroyForcibly();
        }
    }
}
