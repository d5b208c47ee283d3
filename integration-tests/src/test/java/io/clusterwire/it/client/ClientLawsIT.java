package io.clusterwire.it.client;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.examples.client.BlockingClient;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pipelined writes while something happens to the cluster. The system property {@code live.seconds} makes the runs longer. */
@Live
@Tag("long")
class ClientLawsIT {
    @AutoClose
    private static TestCluster cluster;

    @RegisterExtension
    static final AfterTestExecutionCallback REPORT = test -> test.getExecutionException()
            .ifPresent(failure -> failure.addSuppressed(new IllegalStateException(cluster.describe())));

    @BeforeAll
    static void start() {
        cluster = LiveServers.builder().start();
    }

    @ParameterizedTest
    @EnumSource(Disturbance.class)
    void shouldKeepOrderAndNeverRepeatAnIncrement(Disturbance disturbance) throws Exception {
        assumeTrue(disturbance.isPossible(cluster), "a release that can do " + disturbance);
        Laws.Result result = Laws.run(cluster, disturbance, Clients.CLUSTERWIRE, Integer.getInteger("live.seconds", 1));
        result.assertLawful(disturbance);
    }

    /** The others restart a server, which forgets the user, or take the same paths as these. */
    @ParameterizedTest
    @EnumSource(names = {"RESHARD", "FAILOVER", "CLIENT_KILL", "PAUSE"})
    void shouldDoSoWithoutDangerousCommands(Disturbance disturbance) throws Exception {
        assumeTrue(disturbance.isPossible(cluster), "a release that can do " + disturbance);
        for (TestNode node : cluster.nodes()) {
            assumeTrue(addUser(node), "a server with ACL users");
        }
        Laws.run(cluster, disturbance, "limited", ClientLawsIT::connectLimited, Integer.getInteger("live.seconds", 1))
                .assertSafe(disturbance);
    }

    /** The core makes the decisions. The example has only to report lost connections and to open new ones. */
    @ParameterizedTest
    @EnumSource(names = {"CLIENT_KILL", "FAILOVER"})
    void shouldDoSoInTheBlockingExample(Disturbance disturbance) throws Exception {
        assumeTrue(disturbance.isPossible(cluster), "a release that can do " + disturbance);
        Laws.run(cluster, disturbance, "blocking", ClientLawsIT::connectBlocking, Integer.getInteger("live.seconds", 1))
                .assertLawful(disturbance);
    }

    private static Laws.Client connectBlocking(InetSocketAddress seed) {
        BlockingClient client = BlockingClient.connect(seed);
        return Clients.of(client::send, client::close);
    }

    private static boolean addUser(TestNode node) {
        return !node.call("ACL", "SETUSER", "limited", "on", ">secret", "~*", "+@all", "-@dangerous")
                .isError();
    }

    private static Laws.Client connectLimited(InetSocketAddress seed) {
        ClusterClient client =
                ClusterClient.connect("redis://limited:secret@" + seed.getHostString() + ":" + seed.getPort());
        return Clients.of(client::call, client::close);
    }
}
