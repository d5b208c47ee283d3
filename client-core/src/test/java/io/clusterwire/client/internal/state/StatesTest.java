package io.clusterwire.client.internal.state;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.resp.RespLimits;
import io.netty.buffer.Unpooled;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatesTest {
    private final Calls calls = new Calls(ClientOptions.DEFAULT, new Timers(0), new Cluster(List.of(), 1));
    private final CoreCall call = calls.internal(Unpooled.EMPTY_BUFFER, null, Timers.NEVER);
    private final Node node = new Node(InetSocketAddress.createUnresolved("a", 1), 1);
    private final Link link = new Link(1, node, Link.Use.EXCLUSIVE, 0, RespLimits.DEFAULT);

    @Test
    void keepsACallInOnePlace() {
        link.add(call);
        assertThatIllegalStateException()
                .isThrownBy(() -> new CallList().insert(call))
                .withMessage("a call cannot go from UNWRITTEN to QUEUED");
        assertThatIllegalStateException().isThrownBy(() -> calls.release(call));
    }

    @Test
    void releasesACallOnce() {
        calls.release(call);
        assertThatIllegalStateException().isThrownBy(() -> calls.release(call));
        assertThatIllegalStateException().isThrownBy(() -> link.add(call));
    }

    @Test
    void neverUsesAConnectionAgainThatDrains() {
        link.moveTo(Link.State.SPARE);
        assertSame(link, node.spare());
        link.moveTo(Link.State.DRAINING);
        assertNull(node.spare());
        assertThatIllegalStateException().isThrownBy(() -> link.moveTo(Link.State.IN_USE));
        link.moveTo(Link.State.CLOSED);
        assertThatIllegalStateException().isThrownBy(() -> link.moveTo(Link.State.DRAINING));
    }
}
