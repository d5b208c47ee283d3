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
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.PrintStream;
import java.net.Socket;

/** The code of <em>The cluster bus</em>. */
final class BusGuide {
    private BusGuide() {}

    static void printFrames(Socket socket, PrintStream log) throws IOException {
        BusFrameSplitter splitter = new BusFrameSplitter(BusReceiver.STRICT);
        BusFrame frame = new BusFrame(); // used again for each frame
        ByteBuf in = Unpooled.buffer();
        while (true) {
            int verdict = splitter.next(in, frame);
            if (verdict == BusVerdict.ACCEPT) {
                log.println(frame);
            } else if (verdict == BusVerdict.NEED_MORE) {
                if (in.discardReadBytes().writeBytes(socket.getInputStream(), 16_384) < 0) {
                    return;
                }
            } else if (BusVerdict.action(verdict) == BusVerdict.CLOSE_LINK) {
                throw new IOException(BusVerdict.toString(verdict));
            }
        }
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
