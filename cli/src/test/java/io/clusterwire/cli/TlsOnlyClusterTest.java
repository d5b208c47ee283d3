package io.clusterwire.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In nodes.conf and CLUSTER SHARDS, a node that accepts only TLS has no port, but a {@code tls-port}. */
class TlsOnlyClusterTest {
    private static final String PLAIN = """
            %1$s 192.0.2.1:7001@17001,,tls-port=0 myself,master - 0 0 1 connected 0-5460
            %2$s 192.0.2.1:7002@17002,,tls-port=0 master - 0 0 2 connected 5461-10922
            %3$s 192.0.2.1:7003@17003,,tls-port=0 master - 0 0 3 connected 10923-16383
            %4$s 192.0.2.1:7004@17004,,tls-port=0 slave %1$s 0 0 1 connected
            vars currentEpoch 3 lastVoteEpoch 0
            """.formatted("a".repeat(40), "b".repeat(40), "c".repeat(40), "d".repeat(40));

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "simulate DUMP --runs 1 --node-timeout 2000 --fail 192.0.2.1:7001",
                "nodes show DUMP",
                "nodes plan DUMP --rebalance --weight 192.0.2.1:7002=2",
                "slot --nodes DUMP key"
            })
    void shouldPrintTheSameAsForPlainPorts(String command) throws IOException {
        CliRun plain = run(PLAIN, command);

        assertThat(plain.out()).as(plain.err()).contains("192.0.2.1:700");
        assertThat(run(withTls(PLAIN), command)).isEqualTo(plain);
    }

    @Test
    void shouldFindANodeWithTwoPortsByItsTlsPort() throws IOException {
        String both = PLAIN.replaceFirst("tls-port=0", "tls-port=8001");

        assertThat(run(both, "simulate DUMP --runs 1 --node-timeout 2000 --fail 192.0.2.1:8001")
                        .out())
                .contains("promoted: 192.0.2.1:7004");
        assertThat(run(both, "nodes plan DUMP --rebalance --weight 192.0.2.1:8001=2")
                        .status())
                .isZero();
    }

    @Test
    void shouldCompareTlsPorts() throws IOException {
        Files.writeString(folder.resolve("BEFORE"), withTls(PLAIN));
        String after = withTls(PLAIN.replace(":7004@", ":7003@"));

        assertThat(run(after, "nodes diff BEFORE DUMP").out()).contains("192.0.2.1:7004", "192.0.2.1:7003");
        assertThat(run(after, "nodes check DUMP").out()).contains("duplicate-address");
    }

    @Test
    void shouldNameTheOwnerOfASlotFromShards() throws IOException {
        String shards = """
            [{"slots":[0,16383],"nodes":[{"id":"%s","tls-port":7001,"ip":"192.0.2.1","endpoint":"192.0.2.1",\
            "role":"master","replication-offset":0,"health":"online"}]}]
            """.formatted("a".repeat(40));

        assertThat(run(shards, "slot --nodes DUMP key").out()).contains("192.0.2.1:7001");
    }

    private static String withTls(String conf) {
        return conf.replaceAll(":(\\d+)(@\\d+,,tls-port=)0", ":0$2$1");
    }

    private CliRun run(String dump, String command) throws IOException {
        Files.writeString(folder.resolve("DUMP"), dump);
        return CliRun.of(Stream.of(command.split(" ", -1))
                .map(word -> word.matches("[A-Z]+") ? folder.resolve(word).toString() : word)
                .toArray(String[]::new));
    }
}
