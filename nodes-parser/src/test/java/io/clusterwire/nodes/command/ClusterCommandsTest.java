package io.clusterwire.nodes.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.nodes.Captures;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ClusterCommandsTest {
    private static final String ID = "54bbde0d83dc401e6a9aebce5d38a6f0312dcafe";
    private static final NodeId NODE = NodeId.parse(ID);
    private static final byte[] KEY = {'k', 0, '\r'};

    /** Both writers for one release. */
    record Commands(ClusterCommands nodes, SlotCommands slots) {
        Commands(ServerVersion version) {
            this(new ClusterCommands(version), new SlotCommands(version));
        }
    }

    /** A command as it is called, the first release that has it, and its words. */
    record Case(String words, String since, BiConsumer<Commands, RespWriter> call) {
        @Override
        public String toString() {
            return words;
        }
    }

    static Stream<Case> commands() {
        SlotSet slots = SlotSet.parse("0-2 7 16383");
        MigrateOptions all = MigrateOptions.NONE.withCopy().withReplace();
        return Stream.of(
                new Case("ASKING", "3.0", (c, out) -> c.nodes.asking(out)),
                new Case("READONLY", "3.0", (c, out) -> c.nodes.readOnly(out)),
                new Case("READWRITE", "3.0", (c, out) -> c.nodes.readWrite(out)),
                new Case("CLUSTER SLOTS", "3.0", (c, out) -> c.nodes.slots(out)),
                new Case("CLUSTER SHARDS", "7.0", (c, out) -> c.nodes.shards(out)),
                new Case("CLUSTER NODES", "3.0", (c, out) -> c.nodes.nodes(out)),
                new Case("CLUSTER LINKS", "7.0", (c, out) -> c.nodes.links(out)),
                new Case("CLUSTER INFO", "3.0", (c, out) -> c.nodes.info(out)),
                new Case("CLUSTER MYID", "3.0", (c, out) -> c.nodes.myId(out)),
                new Case("CLUSTER MYSHARDID", "7.2", (c, out) -> c.nodes.myShardId(out)),
                new Case("CLUSTER BUMPEPOCH", "3.0", (c, out) -> c.nodes.bumpEpoch(out)),
                new Case("CLUSTER MEET ::1 7000", "3.0", (c, out) -> c.nodes.meet(out, "::1", 7000)),
                new Case("CLUSTER MEET ::1 7000 17001", "4.0", (c, out) -> c.nodes.meet(out, "::1", 7000, 17001)),
                new Case("CLUSTER FORGET " + ID, "3.0", (c, out) -> c.nodes.forget(out, NODE)),
                new Case("CLUSTER REPLICATE " + ID, "3.0", (c, out) -> c.nodes.replicate(out, NODE)),
                new Case("CLUSTER REPLICAS " + ID, "5.0", (c, out) -> c.nodes.replicas(out, NODE)),
                new Case("CLUSTER ADDSLOTS 0 1 2 7 16383", "3.0", (c, out) -> c.slots.addSlots(out, slots)),
                new Case(
                        "CLUSTER ADDSLOTSRANGE 0 2 7 7 16383 16383",
                        "7.0",
                        (c, out) -> c.slots.addSlotsRange(out, slots)),
                new Case("CLUSTER DELSLOTS 0 1 2 7 16383", "3.0", (c, out) -> c.slots.delSlots(out, slots)),
                new Case(
                        "CLUSTER DELSLOTSRANGE 0 2 7 7 16383 16383",
                        "7.0",
                        (c, out) -> c.slots.delSlotsRange(out, slots)),
                new Case(
                        "CLUSTER SETSLOT 5 MIGRATING " + ID, "3.0", (c, out) -> c.slots.setSlotMigrating(out, 5, NODE)),
                new Case(
                        "CLUSTER SETSLOT 5 IMPORTING " + ID, "3.0", (c, out) -> c.slots.setSlotImporting(out, 5, NODE)),
                new Case("CLUSTER SETSLOT 5 NODE " + ID, "3.0", (c, out) -> c.slots.setSlotNode(out, 5, NODE)),
                new Case("CLUSTER SETSLOT 5 STABLE", "3.0", (c, out) -> c.slots.setSlotStable(out, 5)),
                new Case("CLUSTER GETKEYSINSLOT 16383 10", "3.0", (c, out) -> c.slots.getKeysInSlot(out, 16383, 10)),
                new Case("CLUSTER COUNTKEYSINSLOT 0", "3.0", (c, out) -> c.slots.countKeysInSlot(out, 0)),
                new Case("CLUSTER KEYSLOT k\0\r", "3.0", (c, out) -> c.slots.keySlot(out, KEY)),
                new Case(
                        "CLUSTER FAILOVER", "3.0", (c, out) -> c.nodes.failover(out, ClusterCommands.Failover.DEFAULT)),
                new Case(
                        "CLUSTER FAILOVER FORCE",
                        "3.0",
                        (c, out) -> c.nodes.failover(out, ClusterCommands.Failover.FORCE)),
                new Case(
                        "CLUSTER FAILOVER TAKEOVER",
                        "3.0",
                        (c, out) -> c.nodes.failover(out, ClusterCommands.Failover.TAKEOVER)),
                new Case("CLUSTER RESET SOFT", "3.0", (c, out) -> c.nodes.reset(out, false)),
                new Case("CLUSTER RESET HARD", "3.0", (c, out) -> c.nodes.reset(out, true)),
                new Case("CLUSTER SET-CONFIG-EPOCH 9", "3.0", (c, out) -> c.nodes.setConfigEpoch(out, 9)),
                new Case(
                        "MIGRATE a 7000 k\0\r 0 1",
                        "3.0",
                        (c, out) -> c.slots.migrate(out, "a", 7000, KEY, 1, MigrateOptions.NONE)),
                new Case(
                        "MIGRATE a 7000 k\0\r 3 1 COPY REPLACE",
                        "3.0",
                        (c, out) -> c.slots.migrate(
                                out,
                                "a",
                                7000,
                                KEY,
                                1,
                                MigrateOptions.NONE.withDatabase(3).withCopy().withReplace())),
                new Case(
                        "MIGRATE a 7000 k\0\r 0 5000 COPY REPLACE",
                        "3.0",
                        (c, out) -> c.slots.migrate(out, "a", 7000, KEY, 5000, all)),
                new Case(
                        "MIGRATE a 7000 k\0\r 0 5000 COPY REPLACE AUTH pw",
                        "4.0.7",
                        (c, out) -> c.slots.migrate(out, "a", 7000, KEY, 5000, all.withAuth("pw"))),
                new Case(
                        "MIGRATE a 7000 k\0\r 0 5000 AUTH2 user pw",
                        "6.0",
                        (c, out) -> c.slots.migrate(
                                out, "a", 7000, KEY, 5000, MigrateOptions.NONE.withAuth2("user", "pw"))),
                new Case(
                        "MIGRATE a 7000  0 5000 REPLACE AUTH2 user pw KEYS k\0\r k\0\r",
                        "6.0",
                        (c, out) -> c.slots.migrate(
                                out,
                                "a",
                                7000,
                                List.of(KEY, KEY),
                                5000,
                                MigrateOptions.NONE.withReplace().withAuth2("user", "pw"))),
                new Case(
                        "MIGRATE a 7000  0 5000 KEYS k\0\r",
                        "3.0.6",
                        (c, out) -> c.slots.migrate(out, "a", 7000, List.of(KEY), 5000, MigrateOptions.NONE)));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldWriteFromTheFirstReleaseOn(Case command) {
        ServerVersion since = ServerVersion.parse(command.since);
        assertThat(words(since, command.call)).isEqualTo(command.words);
        assertThat(words(ServerVersion.valkey(9, 0, 0), command.call)).isEqualTo(command.words);
        if (!command.since.equals("3.0") && !command.words.contains("REPLICAS")) {
            ServerVersion before = since.patch() > 0
                    ? ServerVersion.redis(since.major(), since.minor(), since.patch() - 1)
                    : since.minor() > 0
                            ? ServerVersion.redis(since.major(), since.minor() - 1, 99)
                            : ServerVersion.redis(since.major() - 1, 9, 9);
            ByteBuf out = Unpooled.buffer();
            assertThatThrownBy(() -> command.call.accept(new Commands(before), new RespWriter().wrap(out)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("or later");
            assertThat(out.isReadable()).isFalse();
        }
    }

    @Test
    void shouldRejectCommandsOfLaterReleases() {
        assertThat(words(ServerVersion.redis(4, 0, 14), (c, out) -> c.nodes.replicas(out, NODE)))
                .isEqualTo("CLUSTER SLAVES " + ID);
        assertThat(words(ServerVersion.valkey(8, 0, 0), (c, out) -> c.slots.setSlotNode(out, 5, NODE, 500)))
                .isEqualTo("CLUSTER SETSLOT 5 NODE " + ID + " TIMEOUT 500");
        assertThatThrownBy(
                        () -> words(ServerVersion.redis(8, 0, 0), (c, out) -> c.slots.setSlotNode(out, 5, NODE, 500)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(words(ServerVersion.redis(3, 0, 0), (c, out) -> c.nodes.forget(out, NodeId.parse("short"))))
                .isEqualTo("CLUSTER FORGET short");
    }

    static Stream<BiConsumer<Commands, RespWriter>> badArguments() {
        return Stream.of(
                (c, out) -> c.nodes.meet(out, "", 7000),
                (c, out) -> c.nodes.meet(out, "a", 0),
                (c, out) -> c.nodes.meet(out, "a", 65536),
                (c, out) -> c.nodes.meet(out, "a", 1, 0),
                (c, out) -> c.nodes.meet(out, "a", 0, 1),
                (c, out) -> c.slots.addSlots(out, SlotSet.EMPTY),
                (c, out) -> c.slots.delSlotsRange(out, SlotSet.EMPTY),
                (c, out) -> c.slots.setSlotStable(out, -1),
                (c, out) -> c.slots.setSlotNode(out, 16384, NODE),
                (c, out) -> c.slots.getKeysInSlot(out, 1, -1),
                (c, out) -> c.slots.getKeysInSlot(out, 16384, 1),
                (c, out) -> c.slots.setSlotNode(out, 1, NODE, -1),
                (c, out) -> c.slots.countKeysInSlot(out, 16384),
                (c, out) -> c.nodes.setConfigEpoch(out, -1),
                (c, out) -> c.slots.migrate(out, "a", 1, KEY, 1, MigrateOptions.NONE.withDatabase(-1)),
                (c, out) -> c.slots.migrate(out, "a", 1, new byte[0], 1, MigrateOptions.NONE),
                (c, out) -> c.slots.migrate(out, "a", 1, List.of(), 1, MigrateOptions.NONE),
                (c, out) -> c.slots.migrate(out, "a", 1, KEY, 0, MigrateOptions.NONE),
                (c, out) -> c.slots.migrate(out, "a", 70000, KEY, 1, MigrateOptions.NONE));
    }

    @ParameterizedTest
    @MethodSource("badArguments")
    void shouldRefuseBadArgumentsBeforeAByteIsWritten(BiConsumer<Commands, RespWriter> call) {
        ByteBuf out = Unpooled.buffer();
        RespWriter writer = new RespWriter().wrap(out);
        assertThatThrownBy(() -> call.accept(new Commands(ServerVersion.valkey(9, 0, 0)), writer))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("expected");
        writer.finish();
        assertThat(out.isReadable()).isFalse();
    }

    private static String words(ServerVersion version, BiConsumer<Commands, RespWriter> call) {
        ByteBuf out = Unpooled.buffer();
        RespWriter writer = new RespWriter().wrap(out);
        call.accept(new Commands(version), writer);
        writer.finish();
        byte[] bytes = new byte[out.readableBytes()];
        out.readBytes(bytes);
        return ((RespAggregate) Captures.value(bytes))
                .children().stream()
                        .map(word -> new String(((RespText) word).toByteArray(), StandardCharsets.ISO_8859_1))
                        .collect(Collectors.joining(" "));
    }
}
