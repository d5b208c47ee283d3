package io.clusterwire.examples.guide;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.bus.*;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.slot.SlotHash;
import io.netty.buffer.*;

/** Hashes a key, decodes a reply, finds the key's node in CLUSTER NODES, and writes and reads a PING. */
final class FourModules {
    public static void main(String[] arguments) {
        int slot = SlotHash.slot("user:{42}:name"); // hashes only the tag "42"
        String value = ReplyDecoder.STRING.decode("$3\r\nAda\r\n".getBytes(UTF_8));

        String nodes = "07c37dfeb235213a872192d90877d0cd55635b91 10.0.0.7:6379@16379 master - 0 0 1 connected 0-8191";
        ClusterNode owner = NodesTextReader.NODES.parse(nodes).owner(slot).orElseThrow();
        System.out.println(value + " is in slot " + slot + " of node " + owner.id());

        ByteBuf bytes = Unpooled.buffer();
        HeaderTemplate header = new HeaderTemplate(BusLayout.V1_7_0).sender(owner.id());
        new BusFrameWriter().ping(bytes, header, BusMessageType.PING).end();
        BusFrame frame = new BusFrame();
        if (new BusFrameSplitter(BusReceiver.STRICT).next(bytes, frame) == BusVerdict.ACCEPT) {
            System.out.println(frame);
        }
    }
}
