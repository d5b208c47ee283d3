package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterwire.examples.Address;
import io.clusterwire.examples.Reshard;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.ClusterExtension;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The server of a cluster of one reports no host for itself. */
@Live
class ReshardAloneIT {

    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(1, 0);

    @Test
    void namesATargetThatHasNotJoined() throws IOException {
        var node = LIVE.cluster().node(0);
        NodeId target = NodeId.parse("b".repeat(40));
        try (Reshard reshard = new Reshard(new Address(node.host(), node.port()), (slot, step, keys) -> {})) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> reshard.run(List.of(new Reshard.Move(SlotSet.of(0), node.id(), target))))
                    .withMessage(target + " is no member");
        }
    }
}
