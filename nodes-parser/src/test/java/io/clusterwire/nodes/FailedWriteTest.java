package io.clusterwire.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.nodes.command.ClusterCommands;
import io.clusterwire.nodes.command.MigrateOptions;
import io.clusterwire.nodes.command.SlotCommands;
import io.clusterwire.nodes.reply.ReplyReader;
import io.clusterwire.nodes.reply.ReplyWriter;
import io.clusterwire.nodes.reply.ReplyWriter.PreferredEndpoint;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.nodes.text.NodesTextWriter;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotRange;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.FailedWriteContract;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

class FailedWriteTest extends FailedWriteContract<RespWriter> {
    private static final ServerVersion VALKEY = ServerVersion.parse("valkey-9.1.0");
    private static final NodeId ID = NodeId.parse("a".repeat(40));
    private static final ClusterView VIEW =
            NodesTextReader.NODES.parse("""
            %1$s 192.0.2.1:6379@16379,one.example myself,master - 0 0 1 connected 0-99 200-8191 [5->-%2$s]
            %2$s 192.0.2.2:6379@16379 master - 0 0 2 connected 100-199 8192-16383
            %3$s 192.0.2.3:6379@16379 slave %1$s 0 0 1 connected
            """.formatted(ID, "b".repeat(40), "c".repeat(40)));

    @Override
    protected RespWriter newWriter() {
        return new RespWriter();
    }

    @Override
    protected Class<?> module() {
        return ReplyWriter.class;
    }

    @Override
    protected List<String> otherMethods() {
        return List.of(
                "NodesTextReader.parse", "NodesTextReader.parseLenient", "RedirectCursor.read", "SlotTableReader.read");
    }

    @Override
    protected Map<String, Item<RespWriter>> items() {
        Items items = new Items();
        addClusterCommands(items);
        addSlotCommands(items);
        addReplies(items);
        items.text("writeNodes", VIEW);
        items.text("writeConf", VIEW);
        items.text("writeNode", VIEW.nodes().get(0));
        return items.byName;
    }

    private static void addClusterCommands(Items items) {
        ClusterCommands commands = new ClusterCommands(VALKEY);
        Stream.of(
                        "asking",
                        "readOnly",
                        "readWrite",
                        "slots",
                        "shards",
                        "nodes",
                        "links",
                        "info",
                        "myId",
                        "myShardId",
                        "bumpEpoch")
                .forEach(method -> items.command(commands, method));
        Stream.of("forget", "replicate", "replicas").forEach(method -> items.command(commands, method, ID));
        items.command(commands, "meet", "192.0.2.1", 6379);
        items.command(commands, "meet", "192.0.2.1", 6379, 16379);
        items.command(commands, "failover", ClusterCommands.Failover.FORCE);
        items.command(commands, "reset", true);
        items.command(commands, "setConfigEpoch", 7L);
        items.command(commands, "slotStats", new SlotRange(1, 2));
        items.command(commands, "topSlots", "key-count", 10);
    }

    private static void addSlotCommands(Items items) {
        SlotCommands commands = new SlotCommands(VALKEY);
        SlotSet slots = SlotSet.ofRanges(IntStream.range(500, 560)
                .mapToObj(i -> new SlotRange(2 * i, 2 * i))
                .toList());
        Stream.of("addSlots", "addSlotsRange", "delSlots", "delSlotsRange")
                .forEach(method -> items.command(commands, method, slots));
        Stream.of("setSlotMigrating", "setSlotImporting", "setSlotNode")
                .forEach(method -> items.command(commands, method, 5, ID));
        items.command(commands, "setSlotNode", 5, ID, 1000L);
        items.command(commands, "setSlotStable", 5);
        items.command(commands, "getKeysInSlot", 5, 100);
        items.command(commands, "countKeysInSlot", 5);
        byte[] key = "k".repeat(520).getBytes(UTF_8);
        MigrateOptions options = MigrateOptions.NONE.withReplace().withAuth2("user", "password");
        items.command(commands, "keySlot", key);
        items.command(commands, "migrate", "192.0.2.1", 6379, key, 1000L, options);
        items.command(commands, "migrate", "192.0.2.1", 6379, List.of(key, new byte[3]), 1000L, options);
        items.command(commands, "migrateSlots", slots, ID);
        items.command(new SlotCommands(ServerVersion.redis(8, 4, 0)), "importSlots", slots);
        items.command(commands, "migrationStatus");
        items.command(commands, "cancelMigrations");
    }

    private static void addReplies(Items items) {
        RespValue slots = value(out -> ReplyWriter.writeSlots(VIEW, VALKEY, PreferredEndpoint.IP, out));
        RespValue shards = value(out -> ReplyWriter.writeShards(VIEW, VALKEY, PreferredEndpoint.IP, out));
        ClusterLink link = new ClusterLink("to", ID, 1, "r", 0, 0);
        items.reply("writeNodes", VIEW, VALKEY);
        items.reply("writeInfo", new ClusterInfo(Map.of("cluster_state", "ok")));
        items.reply("writeSlots", VIEW, VALKEY, PreferredEndpoint.IP);
        items.reply("writeSlots", ReplyReader.SLOTS.read(slots), VALKEY);
        items.reply("writeShards", VIEW, VALKEY, PreferredEndpoint.IP);
        items.reply("writeShards", ReplyReader.SHARDS.read(shards));
        items.reply("writeLinks", List.of(link, link), VALKEY);
    }

    private static RespValue value(Consumer<RespWriter> reply) {
        ByteBuf out = Unpooled.buffer();
        reply.accept(new RespWriter().wrap(out));
        return new RespValueReader(_push -> {}).next(out);
    }

    private static final class Items {
        final Map<String, Item<RespWriter>> byName = new LinkedHashMap<>();

        void command(Object commands, String method, Object... afterWriter) {
            add(
                    method,
                    (writer, out, caller) -> caller.call(
                            commands,
                            method,
                            Stream.concat(Stream.of(writer.wrap(out)), Stream.of(afterWriter))
                                    .toArray()));
        }

        void reply(String method, Object... beforeWriter) {
            add(
                    method,
                    (writer, out, caller) -> caller.call(
                            ReplyWriter.class,
                            method,
                            Stream.concat(Stream.of(beforeWriter), Stream.of(writer.wrap(out)))
                                    .toArray()));
        }

        void text(String method, Object content) {
            add(method, (_writer, out, caller) -> caller.call(NodesTextWriter.class, method, content, VALKEY, out));
        }

        private void add(String method, Item<RespWriter> item) {
            byName.put(byName.size() + " " + method, item);
        }
    }
}
