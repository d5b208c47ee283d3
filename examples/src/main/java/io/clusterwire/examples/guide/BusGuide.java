package io.clusterwire.examples.guide;

import io.clusterwire.bus.BusFrame;
import io.clusterwire.bus.BusFrameSplitter;
import io.clusterwire.bus.BusFrameWriter;
import io.clusterwire.bus.BusLayout;
import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.BusReceiver;
import io.clusterwire.bus.BusVerdict;
import io.clusterwire.bus.ExtensionType;
import io.clusterwire.bus.GossipTemplate;
import io.clusterwire.bus.HeaderTemplate;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.bus.PingWriter;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.netty.buffer.ByteBuf;

/** The code of <em>The cluster bus</em>. */
final class BusGuide {
    private BusGuide() {}

    static int gossipEntries(ByteBuf in) {
        BusFrameSplitter splitter = new BusFrameSplitter(BusReceiver.STRICT);
        BusFrame frame = new BusFrame(); // used again for each frame
        int entries = 0;
        int verdict = splitter.next(in, frame);
        while (verdict != BusVerdict.NEED_MORE && BusVerdict.action(verdict) != BusVerdict.CLOSE_LINK) {
            if (verdict == BusVerdict.ACCEPT && BusMessageType.isPing(frame.messageType())) {
                entries += frame.gossipCount();
            }
            verdict = splitter.next(in, frame);
        }
        return entries;
    }

    static void reportFailure(ByteBuf out, NodeId myself, NodeId peer) {
        HeaderTemplate header = new HeaderTemplate(BusLayout.V1_7_0) // kept, and changed when the node changes
                .sender(myself)
                .port(6379)
                .busPort(16379)
                .flags(NodeFlags.MYSELF | NodeFlags.MASTER)
                .currentEpoch(7)
                .configEpoch(3)
                .slots(SlotSet.ofRange(0, 5460));
        GossipTemplate entry = new GossipTemplate(BusLayout.V1_7_0)
                .node(peer)
                .ip("10.0.0.6")
                .port(6379)
                .busPort(16379);

        BusFrameWriter writer = new BusFrameWriter();
        PingWriter ping = writer.ping(out, header, BusMessageType.PING);
        ping.gossip(entry, 0, 0, NodeFlags.MASTER | NodeFlags.PFAIL);
        ping.text(ExtensionType.HOSTNAME, "node-1.example.org");
        ping.end();

        writer.fail(out, header, peer);
    }
}
