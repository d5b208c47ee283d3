package io.clusterwire.examples;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.examples.client.Clients;
import io.clusterwire.examples.client.Disturbance;
import io.clusterwire.examples.client.Laws;
import io.clusterwire.netty.client.ClusterClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pipelined writes while something happens to the cluster. The system property {@code live.seconds} makes the runs longer. */
@Live
class ClientLawsIT {
    @RegisterExtension
    static final LiveCluster LIVE = new LiveCluster(3, 1);

    @ParameterizedTest
    @EnumSource(Disturbance.class)
    void shouldKeepOrderAndNeverRepeatAnIncrement(Disturbance disturbance) throws Exception {
        assumeTrue(disturbance.isPossible(LIVE.get()), "a release that can do " + disturbance);
        Laws.Result result =
                Laws.run(LIVE.get(), disturbance, Clients.CLUSTERWIRE, Integer.getInteger("live.seconds", 1));
        result.assertLawful(disturbance);
    }

    /** The others restart a server, which forgets the user, or take the same paths as these. */
    @ParameterizedTest
    @EnumSource(names = {"RESHARD", "FAILOVER", "CLIENT_KILL", "PAUSE"})
    void shouldDoSoWithoutDangerousCommands(Disturbance disturbance) throws Exception {
        assumeTrue(disturbance.isPossible(LIVE.get()), "a release that can do " + disturbance);
        for (ServerNode node : LIVE.get().nodes()) {
            assumeTrue(addUser(node), "a server with ACL users");
        }
        Laws.run(
                        LIVE.get(),
                        disturbance,
                        "limited",
                        ClientLawsIT::connectLimited,
                        Integer.getInteger("live.seconds", 1))
                .assertSafe(disturbance);
    }

    private static boolean addUser(ServerNode node) throws IOException {
        try (Connection connection = node.connect()) {
            return !connection
                    .call("ACL", "SETUSER", "limited", "on", ">secret", "~*", "+@all", "-@dangerous")
                    .isError();
        }
    }

    private static Laws.Client connectLimited(InetSocketAddress seed) {
        ClusterClient client =
                ClusterClient.connect("redis://limited:secret@" + seed.getHostString() + ":" + seed.getPort());
        return Clients.of(client::call, client::close);
    }
}
