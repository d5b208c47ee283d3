package io.clusterwire.it.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.testkit.ClusterExtension;
import io.clusterwire.testkit.TestNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The tests of clients and tools that use this extension rely on a server without a host. */
@Live
class SingleServerIT {
    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(1, 0);

    @Test
    void anEmptySettingLeavesTheHostUnknown() {
        TestNode node = LIVE.cluster().node(0);
        assertThat(node.text("CLUSTER", "NODES")).startsWith(node.id() + " :" + node.port() + "@");
    }
}
