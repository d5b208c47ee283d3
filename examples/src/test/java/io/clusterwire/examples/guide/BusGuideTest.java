package io.clusterwire.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.slot.NodeId;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

class BusGuideTest {
    @Test
    void shouldReadTheFramesThatItWrites() {
        ByteBuf frames = Unpooled.buffer();
        BusGuide.reportFailure(frames, NodeId.parse("a".repeat(40)), NodeId.parse("b".repeat(40)));
        assertThat(BusGuide.gossipEntries(frames)).isOne();
        assertThat(frames.isReadable()).isFalse();
    }
}
