package io.clusterwire.client.internal.send;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.client.ReadRule;
import io.clusterwire.client.internal.state.Call;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.Node;
import io.clusterwire.client.internal.state.Shard;
import io.clusterwire.client.internal.state.Timers;
import io.clusterwire.client.internal.state.Trouble;
import io.netty.buffer.Unpooled;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A primary P with the replicas R and S. The client is in the zone near. */
class NodeChoiceTest {
    private static final int SLOT = 2;

    private final Timers timers = new Timers(0);
    private final Cluster cluster = new Cluster(List.of(address("seed")), 1);

    private static InetSocketAddress address(String host) {
        return InetSocketAddress.createUnresolved(host, 1);
    }

    private Node node(String host, String zone) {
        Node node = cluster.node(address(host));
        node.reportZone(zone.replace("down", "near"));
        if (zone.equals("down")) {
            node.health().connectionFailed(Trouble.temporary("refused"), false, 0, new SplittableRandom(1));
        }
        return node;
    }

    @ParameterizedTest
    @CsvSource({
        "REPLICA_PREFERRED, near, far, near, R",
        "REPLICA_PREFERRED, near, down, far, S",
        "REPLICA_PREFERRED, far, down, down, P",
        "REPLICA_PREFERRED, down, down, down, R",
        "REPLICA_ONLY, near, down, down, R",
        "NEAR_REPLICA, near, far, near, S",
        "NEAR_REPLICA, near, far, far, R",
        "NEAR_REPLICA, near, far, down, R",
        "NEAR_NODE, near, far, far, P",
        "NEAR_NODE, near, far, near, S",
        "NEAR_NODE, far, far, far, R",
    })
    void readsFromTheBestNode(ReadRule rule, String primary, String first, String second, String expected) {
        Shard shard = new Shard(node("P", primary), List.of(node("R", first), node("S", second)));
        cluster.owners().reassign(SLOT, shard);
        ClientOptions options = ClientOptions.DEFAULT.withReadRule(rule).withZone("near");
        Call call = new Calls(options, timers).internal(Unpooled.EMPTY_BUFFER, null, Timers.NEVER);
        call.address(SLOT, null);
        call.allowReplica(true);

        Node chosen = new NodeChoice(options, timers, new SplittableRandom(1), cluster).choose(call);
        assertEquals(expected, chosen.address().getHostString());
    }
}
