package io.clusterwire.it.compatibility;

import static io.clusterwire.resp.ReplyDecoder.BOOLEAN;
import static io.clusterwire.resp.ReplyDecoder.DOUBLE;
import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static io.clusterwire.resp.ReplyDecoder.listOf;
import static io.clusterwire.resp.ReplyDecoder.mapOf;
import static io.clusterwire.resp.ReplyDecoder.tupleOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.SlotMigration;
import io.clusterwire.nodes.SlotStats;
import io.clusterwire.nodes.command.ClusterCommands;
import io.clusterwire.nodes.command.SlotCommands;
import io.clusterwire.nodes.reply.ReplyReader;
import io.clusterwire.resp.ErrorReplyException;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.SlotRange;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.ClusterExtension;
import io.clusterwire.testkit.TestNode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the replies of servers under both protocols: as Java types, as slot statistics, and as the status of atomic migrations. */
@Live
class ServerRepliesIT {
    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(2, 0);

    @BeforeAll
    static void requireServers() {
        assumeTrue(Programs.servers().size() == 1 && !Programs.servers().contains("java"), "one kind of real server");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shouldDecodeBothProtocolsAlike(int protocol) throws IOException {
        TestNode node = LIVE.cluster().node(0);
        String tag = "{" + HashTag.forSlot(node.slots().nextSet(0)) + "}" + protocol;
        try (Peer peer = new Peer(node, protocol, tag)) {
            assertThat(peer.ask(BOOLEAN, "SET #n 12 NX")).isTrue();
            assertThat(peer.ask(BOOLEAN, "SET #n 12 NX")).isNull();
            assertThat(peer.ask(LONG, "GET #n")).isEqualTo(12);
            assertThat(peer.ask(listOf(STRING), "MGET #n #none")).isEqualTo(Arrays.asList("12", null));
            ReplyDecoder<List<String>> popped = listOf(tupleOf(STRING, DOUBLE, (member, score) -> member + score));
            assertThat(peer.ask(LONG, "ZADD #queue 1 a 2 b 3 c")).isEqualTo(3);
            assertThat(peer.ask(popped, "ZPOPMIN #queue")).containsExactly("a1.0");
            assertThat(peer.ask(popped, "ZPOPMIN #queue 2")).containsExactly("b2.0", "c3.0");
            assertThat(peer.ask(popped, "ZPOPMIN #queue")).isEmpty();
            assertThat(peer.ask(LONG, "ZADD #z 1.5 a inf b")).isEqualTo(2);
            assertThat(peer.ask(DOUBLE, "ZSCORE #z b")).isInfinite();
            assertThat(peer.ask(listOf(STRING), "ZRANGE #z 0 -1 WITHSCORES")).containsExactly("a", "1.5", "b", "inf");
            assertThat(peer.ask(mapOf(STRING, DOUBLE), "ZRANGE #z 0 0 WITHSCORES"))
                    .isEqualTo(Map.of("a", 1.5));
            assertThat(peer.ask(BOOLEAN, "HSET #h f v")).isTrue();
            assertThat(peer.ask(mapOf(STRING, STRING), "HGETALL #h")).isEqualTo(Map.of("f", "v"));
            assertThat(peer.ask(mapOf(STRING, STRING), "HRANDFIELD #h 1 WITHVALUES"))
                    .isEqualTo(Map.of("f", "v"));
            assertThat(peer.ask(STRING, "XADD #s 1-1 f v")).isEqualTo("1-1");
            assertThat(peer.ask(mapOf(STRING, mapOf(STRING, mapOf(STRING, STRING))), "XREAD STREAMS #s 0"))
                    .isEqualTo(Map.of(tag + "s", Map.of("1-1", Map.of("f", "v"))));
            assertThatExceptionOfType(ErrorReplyException.class)
                    .isThrownBy(() -> peer.ask(STRING, "GET #h"))
                    .matches(e -> e.code().equals("WRONGTYPE"));
            assertThat(peer.ask(listOf(STRING), "BLPOP #none 0.01")).isNull();
            assertThat(peer.ask(STRING, "CLUSTER INFO")).startsWith("cluster_state:");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shouldMigrateASlotAtomicallyAndCountItsKeys(int protocol) throws IOException {
        TestNode source = LIVE.cluster().node(0);
        TestNode target = LIVE.cluster().node(1);
        ServerVersion version = source.version();
        boolean valkey = version.isValkey(9, 0);
        assumeTrue(valkey || version.isRedis(8, 4), "Valkey 9.0 or Redis 8.4, which migrate slots atomically");
        int slot = source.slots().nextSet(0);
        SlotSet slots = SlotSet.builder().add(slot).addRange(slot + 2, slot + 3).build();
        source.text("SET", HashTag.forSlot(slot + 2), "value");
        SlotCommands commands = new SlotCommands(version);
        try (Peer from = new Peer(source, protocol, "");
                Peer to = new Peer(target, protocol, "")) {
            Peer starter = valkey ? from : to;
            RespValue started = starter.send(
                    valkey
                            ? out -> commands.migrateSlots(out, slots, target.id())
                            : out -> commands.importSlots(out, slots));
            assertThat(started.isError()).as("%s", started).isFalse();
            for (Peer peer : List.of(from, to)) {
                LIVE.cluster()
                        .await(
                                "the migration",
                                () -> peer.migrations(commands, slots).anyMatch(SlotMigration::hasSucceeded));
                assertThat(peer.migrations(commands, slots))
                        .allMatch(each -> each.isImport() == peer.equals(to)
                                && source.id().equals(each.source())
                                && target.id().equals(each.target()));
            }
            assertThat(starter.send(commands::cancelMigrations))
                    .hasToString(valkey ? "-\"ERR No migrations ongoing\"" : ":0");

            ClusterCommands stats = new ClusterCommands(version);
            assertThat(ReplyReader.SLOT_STATS.read(
                            to.send(out -> stats.slotStats(out, new SlotRange(slot + 2, slot + 3)))))
                    .extracting(
                            each -> each.slot() - slot + ":" + each.metrics().get(SlotStats.KEY_COUNT))
                    .containsExactly("2:1", "3:0");
            assertThat(ReplyReader.SLOT_STATS.read(to.send(out -> stats.topSlots(out, SlotStats.KEY_COUNT, 1))))
                    .singleElement()
                    .matches(each -> each.metric(SlotStats.KEY_COUNT).orElseThrow() >= 1);
        }
        LIVE.cluster().awaitStable();
    }

    private static final class Peer implements AutoCloseable {
        private final Socket socket;
        private final ReplyStream replies;
        private final String tag;

        Peer(TestNode node, int protocol, String tag) throws IOException {
            this.tag = tag;
            socket = new Socket(node.host(), node.port());
            socket.setSoTimeout(60_000);
            replies = new ReplyStream(socket.getInputStream());
            assertThat(ask(mapOf(STRING, VALUE), "HELLO " + protocol)
                            .get("proto")
                            .longValue())
                    .isEqualTo(protocol);
        }

        /** A number sign in the command stands for the hash tag. */
        <T> T ask(ReplyDecoder<T> decoder, String command) throws IOException {
            RespWriter.writeCommand(
                    socket.getOutputStream(), command.replace("#", tag).split(" ", -1));
            return replies.read(decoder);
        }

        RespValue send(Consumer<RespWriter> command) throws IOException {
            ByteBuf bytes = Unpooled.buffer();
            command.accept(new RespWriter().wrap(bytes));
            bytes.readBytes(socket.getOutputStream(), bytes.readableBytes());
            return replies.read();
        }

        Stream<SlotMigration> migrations(SlotCommands commands, SlotSet slots) throws IOException {
            return ReplyReader.MIGRATIONS.read(send(commands::migrationStatus)).stream()
                    .filter(each -> each.slots().equals(slots));
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
