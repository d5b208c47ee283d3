package io.clusterwire.testkit.internal.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testkit.internal.backend.Node;
import io.clusterwire.testkit.internal.backend.Ports;
import io.clusterwire.testkit.internal.backend.Setup;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class MembershipTest {
    @Test
    void withTlsNoPairMeetsBeforeTheOneBeforeItIsConnected() throws IOException {
        Duration limit = Duration.ofMinutes(1);
        try (Cluster cluster = new Cluster(
                        new Setup(List.of(), List.of(), limit, "", true, Duration.ofMillis(100), false),
                        Ports.free(List.of()));
                Control control = new Control(cluster, limit)) {
            List<Node> nodes = List.of(cluster.add(), cluster.add(), cluster.add());
            nodes.get(0).isolate(true);

            assertThatThrownBy(() -> Membership.meet(control, nodes)).hasMessageContaining("the nodes to meet");

            assertThat(control.status(nodes.get(1)).view().nodes()).hasSize(2);
            assertThat(control.status(nodes.get(2)).view().nodes()).hasSize(1);
        }
    }
}
