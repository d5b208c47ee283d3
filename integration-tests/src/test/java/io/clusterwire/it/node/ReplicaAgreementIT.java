package io.clusterwire.it.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.it.support.NodeHost;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A Java node and two servers replicate the first of two primaries, which owns the slots of b and {b}. */
@Tag("long")
class ReplicaAgreementIT {
    @AutoClose
    private static TestCluster cluster;

    @AutoClose
    private static NodeHost node;

    private static TestNode primary;
    private static TestNode replica;

    @BeforeAll
    static void start() throws Exception {
        cluster = Members.servers(2, 1).nodeTimeout(Duration.ofSeconds(15)).start();
        primary = cluster.primaryOf("b");
        replica = primary.replicas().get(0);
        node = Members.replica(cluster, NodeOptions.of(primary.version()), primary);
        cluster.replicas().stream()
                .filter(other -> other != replica)
                .forEach(
                        other -> other.text("CLUSTER", "REPLICATE", primary.id().toString()));
        Members.awaitAgreement(cluster, node);
        try (PlainClient client = new PlainClient(primary.address())) {
            client.call("SET b value");
            String payload = client.call("DUMP b");
            client.write(PlainClient.request("RESTORE b 9999999 ? REPLACE")
                    .replace("$1\r\n?", "$" + payload.length() + "\r\n" + payload));
            assertThat(client.read()).isEqualTo("+OK");
            cluster.await("the copies", () -> client.call("WAIT 3 100").equals(":3"));
        }
    }

    @Test
    void shouldRouteTransactionsAsTheOtherReplica() throws Exception {
        assumeTrue(primary.version().isAtLeast(8, 0, 0), "older replicas redirect an EXEC with shard channels");
        List<String> commands = List.of(
                "MULTI",
                "MULTI",
                "EXEC",
                "EXEC",
                "SPUBLISH b x",
                "SPUBLISH {b}2 x",
                "SPUBLISH f x",
                "SPUBLISH a x",
                "GET b",
                "PEXPIRETIME b",
                "SET b 1",
                "READONLY",
                "READWRITE",
                "PING");
        Random random = new Random(3);
        for (int connection = 0; connection < 100; connection++) {
            try (PlainClient real = new PlainClient(replica.address());
                    PlainClient ours = new PlainClient(node.address())) {
                List<String> sent = new ArrayList<>();
                for (int i = 0; i < 12; i++) {
                    sent.add(commands.get(random.nextInt(commands.size())));
                    assertThat(ours.call(sent.get(i))).as("%s", sent).isEqualTo(real.call(sent.get(i)));
                }
            }
        }
    }

    @Test
    void shouldListReplicasInTheOrderOfTheServers() {
        for (String command : List.of("CLUSTER SLOTS", "CLUSTER REPLICAS " + primary.id())) {
            cluster.await(command, () -> {
                List<String> expected = ids(PlainClient.ask(primary.address(), command));
                assertThat(ids(PlainClient.ask(node.address(), command))).isEqualTo(expected);
                return expected.size() >= 5;
            });
        }
    }

    private static List<String> ids(String reply) {
        return Pattern.compile("[0-9a-f]{40}")
                .matcher(reply)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
