package io.clusterwire.testkit.internal.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testkit.internal.relay.Route;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class RelayProcessIT {
    @Test
    void aTakenPortIsReportedAndTheOtherPortsStayOpen() throws IOException {
        try (Workspace workspace = new Workspace();
                ReservedPort free = ReservedPort.take();
                ServerSocket taken = new ServerSocket(0, 1, NetUtil.LOCALHOST4)) {
            RelayProcess relay = new RelayProcess(workspace, null, Duration.ofSeconds(2));
            relay.update(new Route(free.number, 0, "-", false, false, false));
            relay.update(new Route(taken.getLocalPort(), 0, "-", false, false, false));

            assertThatThrownBy(() -> relay.sync(taken.getLocalPort())).isInstanceOf(TakenPortException.class);
            relay.sync(free.number);
            assertThat(ReservedPort.isTaken(free.number)).isTrue();
        }
    }
}
