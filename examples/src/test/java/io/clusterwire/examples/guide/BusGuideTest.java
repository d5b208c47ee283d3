package io.clusterwire.examples.guide;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusFrame;
import io.clusterwire.bus.BusFrameSplitter;
import io.clusterwire.bus.BusReceiver;
import io.clusterwire.bus.BusVerdict;
import io.clusterwire.slot.NodeId;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class BusGuideTest {
    @Test
    void shouldPrintTheContentOfFrames() {
        NodeId myself = NodeId.parse("a".repeat(40));
        NodeId peer = NodeId.parse("b".repeat(40));
        ByteBuf frames = Unpooled.buffer();
        BusGuide.reportFailure(frames, myself, peer);
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        BusFrameSplitter splitter = new BusFrameSplitter(BusReceiver.STRICT);
        BusFrame frame = new BusFrame();
        while (splitter.next(frames, frame) == BusVerdict.ACCEPT) {
            BusGuide.printContent(frame, new PrintStream(log, true, UTF_8));
        }
        assertThat(log.toString(UTF_8).lines())
                .containsExactly(
                        myself + " on port 6379 has slots 0-5460",
                        peer + " at 10.0.0.6:6379, suspected: true",
                        "hostname node-1.example.org",
                        peer + " has failed");
    }
}
