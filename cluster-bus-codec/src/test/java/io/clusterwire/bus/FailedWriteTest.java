package io.clusterwire.bus;

import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.FailedWriteContract;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

class FailedWriteTest extends FailedWriteContract<BusFrameWriter> {
    private static final HeaderTemplate HEADER = Frames.header(BusLayout.V1_7_0);
    private static final HeaderTemplate LIGHT = new HeaderTemplate(BusLayout.LIGHT);
    private static final GossipTemplate ENTRY = new GossipTemplate(BusLayout.V1_7_0)
            .node(Frames.OTHER)
            .ip("192.0.2.6")
            .port(6379)
            .busPort(16379);
    private static final ByteBuf PAYLOAD =
            Unpooled.buffer().writeLong(-1).writeZero(90).writeByte(7);

    @Override
    protected BusFrameWriter newWriter() {
        return new BusFrameWriter();
    }

    @Override
    protected Class<?> module() {
        return BusFrameWriter.class;
    }

    @Override
    protected List<String> otherMethods() {
        return List.of("BusFrame.wrap", "BusFrameSplitter.next");
    }

    @Override
    protected Map<String, Item<BusFrameWriter>> items() {
        Map<String, Item<BusFrameWriter>> items = new LinkedHashMap<>();
        items.put("bodiless", call("bodiless", HEADER, BusMessageType.MFSTART));
        items.put("refusedVote", call("refusedVote", HEADER, 7L, 1));
        items.put("fail", call("fail", HEADER, Frames.OTHER));
        items.put("update", call("update", HEADER, 7L, Frames.OTHER, SlotSet.ofRange(5, 9000)));
        items.put("publish", call("publish", LIGHT, BusMessageType.PUBLISH, PAYLOAD, PAYLOAD));
        items.put("module", call("module", LIGHT, 7L, 1, PAYLOAD));
        items.put("unknown", call("unknown", HEADER, 99, PAYLOAD));
        items.put("ping", (writer, out, caller) -> {
            caller.call(writer, "ping", out, HEADER, BusMessageType.PING);
            PingWriter ping = writer.ping(out, HEADER, BusMessageType.PING);
            caller.call(ping, "gossip", ENTRY, 1L, 2L, NodeFlags.MASTER);
            caller.call(ping, "text", ExtensionType.HOSTNAME, "node.example");
            caller.call(ping, "id", ExtensionType.SHARD_ID, Frames.OTHER);
            caller.call(ping, "forgottenNode", Frames.OTHER, 60L);
            caller.call(ping, "port", ExtensionType.CLIENT_PORT, 6379);
            caller.call(ping, "priority", 3L);
            caller.call(ping, "payload", 999, PAYLOAD);
            caller.call(ping, "end");
        });
        // A composite buffer merges its components while this frame outgrows the writer's first array.
        items.put("ping of a large cluster", (writer, out, _caller) -> {
            PingWriter ping = writer.ping(out, HEADER, BusMessageType.PONG);
            for (int i = 0; i < 60; i++) {
                ping.gossip(ENTRY, 0, i, NodeFlags.MASTER);
            }
            ping.end();
        });
        return items;
    }

    private static Item<BusFrameWriter> call(String method, Object... afterBuffer) {
        return (writer, out, caller) -> caller.call(
                writer,
                method,
                Stream.concat(Stream.of(out), Stream.of(afterBuffer)).toArray());
    }
}
