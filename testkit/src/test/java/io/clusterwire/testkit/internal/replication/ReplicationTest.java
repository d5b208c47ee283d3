package io.clusterwire.testkit.internal.replication;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.netty.node.internal.rdb.RdbException;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.RespRequestReader;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testkit.internal.data.DataCommands;
import io.clusterwire.testkit.internal.data.Entry;
import io.clusterwire.testkit.internal.data.Keyspace;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Connects nodes in memory, with the smallest possible parts. */
class ReplicationTest {
    private static final ServerVersion VERSION = ServerVersion.valkey(9, 1, 0);
    private static final long NOW = 1_700_000_000_000L;

    /** One node with its data. */
    private static final class Node {
        final ReplicationStream stream = new ReplicationStream();
        final Keyspace keyspace = new Keyspace();
        final DataCommands data = new DataCommands(keyspace, stream);

        String run(String line) {
            ByteBuf reply = Unpooled.buffer();
            String[] words = line.split(" ", -1);
            byte[][] arguments =
                    Arrays.stream(words).map(word -> word.getBytes(ISO_8859_1)).toArray(byte[][]::new);
            data.execute(words[0], arguments, NOW, new RespWriter().wrap(reply));
            return reply.toString(ISO_8859_1).strip();
        }

        Map<String, String> content() {
            Map<String, String> content = new TreeMap<>();
            for (Entry entry : keyspace.snapshot()) {
                content.put(
                        new String(entry.key(), ISO_8859_1),
                        new String(entry.value(), ISO_8859_1) + "@" + entry.expiresAt());
            }
            return content;
        }

        void replica(boolean replica) {
            stream.replica(replica);
            data.replica(replica);
        }
    }

    /** A connection from a replica to its primary. */
    private static final class Wire {
        final ReplicaFeed feed;
        final PrimaryLink link;
        final ByteBuf toPrimary = Unpooled.buffer();
        final ByteBuf toReplica = Unpooled.buffer();
        final StringBuilder sent = new StringBuilder();
        private final ByteBuf arrived = Unpooled.buffer();
        private final RespRequestReader reader = new RespRequestReader();

        Wire(Node primary, Node replica) {
            replica.replica(true);
            feed = new ReplicaFeed(primary.stream, primary.keyspace);
            link = new PrimaryLink(replica.stream, replica.keyspace, replica.data, words -> {});
            link.start("", 7000, VERSION, toPrimary);
        }

        /** Moves bytes in both directions, those to the replica in parts of the given size, until nothing is left. */
        Wire run(int part) {
            boolean active = true;
            while (active) {
                active = false;
                while (reader.next(toPrimary) > 0) {
                    active = true;
                    byte[][] arguments = reader.copyArguments(toPrimary);
                    RespWriter reply = new RespWriter().wrap(toReplica);
                    String name = new String(arguments[0], ISO_8859_1);
                    sent.append(name).append(' ');
                    switch (name) {
                        case "PING" -> reply.simpleString("PONG");
                        case "PSYNC" -> feed.synchronize(arguments, Map.of(), reply);
                        default -> feed.configure(arguments, NOW, reply);
                    }
                }
                active |= feed.write(toReplica, part);
                while (toReplica.isReadable()) {
                    active = true;
                    arrived.writeBytes(toReplica, Math.min(part, toReplica.readableBytes()));
                    link.receive(arrived, toPrimary);
                }
            }
            return this;
        }
    }

    @Test
    void replicaGetsSnapshotAndChangesInPartsOfAnySize() {
        for (int part : new int[] {1, 7, 100_000}) {
            Node primary = new Node();
            primary.run("set a 1");
            primary.run("set b 2 ex 100");
            Node replica = new Node();
            replica.run("set old 1");
            Wire wire = new Wire(primary, replica).run(part);
            assertThat(replica.content()).isEqualTo(primary.content()).containsOnlyKeys("a", "b");
            primary.run("incr a");
            primary.run("getex b px 5");
            primary.run("mset c 1 d 2");
            wire.run(part);
            assertThat(replica.content()).isEqualTo(primary.content()).containsOnlyKeys("a", "b", "c", "d");
            assertThat(replica.stream.offset())
                    .isEqualTo(primary.stream.offset())
                    .isPositive();
        }
    }

    @Test
    void replicaRunsATransactionWhenItIsComplete() {
        Node primary = new Node();
        Node replica = new Node();
        Wire wire = new Wire(primary, replica).run(100_000);
        primary.stream.startTransaction();
        primary.run("set a 1");
        primary.run("set b 2");
        wire.run(100_000);
        assertThat(replica.content()).isEmpty();
        primary.stream.endTransaction();
        wire.run(100_000);
        assertThat(replica.content()).containsOnlyKeys("a", "b");
        long offset = primary.stream.offset();
        primary.stream.startTransaction();
        primary.run("get a");
        primary.stream.endTransaction();
        assertThat(primary.stream.offset()).isEqualTo(offset);
    }

    @Test
    void changesDuringSnapshotFollowIt() {
        Node primary = new Node();
        for (int i = 0; i < 1000; i++) {
            primary.run("set key" + i + " " + i);
        }
        Node replica = new Node();
        Wire wire = new Wire(primary, replica);
        wire.run(100_000);
        Node late = new Node();
        Wire second = new Wire(primary, late);
        ByteBuf discard = Unpooled.buffer();
        second.feed.synchronize(new byte[][] {{}, {'?'}, {'-', '1'}}, Map.of(), new RespWriter().wrap(discard));
        discard.clear();
        second.feed.write(discard, 100);
        primary.run("set key5 changed");
        primary.run("del key6");
        while (second.feed.write(discard, 100)) {}
        assertThat(discard.toString(ISO_8859_1))
                .contains("key6")
                .doesNotContain("key5\7changed")
                .endsWith("del\r\n$4\r\nkey6\r\n");
        wire.run(100_000);
        assertThat(replica.content()).isEqualTo(primary.content());
    }

    @Test
    void replicaContinuesAfterBrokenConnection() {
        Node primary = new Node();
        Node replica = new Node();
        new Wire(primary, replica).run(100).feed.close();
        primary.run("set a 1");
        Wire again = new Wire(primary, replica);
        replica.run("set local 1");
        again.run(100);
        assertThat(replica.content()).containsOnlyKeys("a", "local"); // A snapshot would have removed the second.
    }

    @Test
    void replicaContinuesWithElectedReplica() {
        Node primary = new Node();
        Node elected = new Node();
        Node other = new Node();
        Wire first = new Wire(primary, elected);
        Wire second = new Wire(primary, other);
        first.run(100);
        second.run(100);
        primary.run("set a 1");
        first.run(100);
        elected.replica(false);
        elected.run("set b 2");
        other.run("set local 1");
        Wire third = new Wire(elected, other).run(100);
        assertThat(other.content()).containsOnlyKeys("a", "b", "local");
        assertThat(other.stream.id()).isEqualTo(elected.stream.id());
        assertThat(third.feed.isOnline()).isTrue();
    }

    @Test
    void replicaThatIsAheadOfElectedOneGetsSnapshot() {
        Node primary = new Node();
        Node elected = new Node();
        Node other = new Node();
        new Wire(primary, elected).run(100);
        Wire second = new Wire(primary, other).run(100);
        primary.run("set lost 1");
        second.run(100);
        elected.replica(false);
        elected.run("set b 2");
        new Wire(elected, other).run(100);
        assertThat(other.content()).containsOnlyKeys("b");
    }

    @Test
    void replicaConfirmsOffset() {
        Node primary = new Node();
        Wire wire = new Wire(primary, new Node()).run(100);
        primary.run("set a 1");
        long offset = primary.stream.offset();
        wire.run(100);
        assertThat(primary.stream.confirmed(offset)).isZero();
        primary.stream.add("REPLCONF".getBytes(ISO_8859_1), "GETACK".getBytes(ISO_8859_1), "*".getBytes(ISO_8859_1));
        wire.run(100);
        assertThat(wire.feed.confirmed()).isEqualTo(offset);
        assertThat(primary.stream.confirmed(offset)).isEqualTo(1);
        assertThat(primary.stream.confirmed(offset + 1)).isZero();
    }

    @Test
    void incompleteTransactionHasNoEffect() {
        Node primary = new Node();
        Node replica = new Node();
        Wire wire = new Wire(primary, replica).run(100);
        primary.stream.add("MULTI".getBytes(ISO_8859_1));
        primary.run("set a 1");
        wire.run(100);
        assertThat(replica.content()).isEmpty();
        assertThat(replica.stream.offset()).isZero();
        primary.stream.add("exec".getBytes(ISO_8859_1));
        wire.run(100);
        assertThat(replica.content()).containsOnlyKeys("a");
        assertThat(replica.stream.offset()).isEqualTo(primary.stream.offset());
    }

    @Test
    void relativeExpiryOfOldPrimaryCountsFromNow() {
        Node primary = new Node();
        Node replica = new Node();
        Wire wire = new Wire(primary, replica).run(100);
        new RespWriter().wrap(wire.toReplica).command("SET", "a", "1", "PX", "9999999");
        wire.run(100);
        assertThat(replica.keyspace.get(new byte[] {'a'}).expiresAt()).isGreaterThan(System.currentTimeMillis());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LPUSH list 1",
                "SELECT 1",
                "SWAPDB 0 1",
                "MOVE a 1",
                "COPY a b DB 1",
                "FUNCTION LOAD x",
                "FUNCTION RESTORE more-than-ten-bytes",
                "EVAL x 0",
                "PFCOUNT a",
                "SET a 1 NEW",
                "NEW"
            })
    void commandThatCannotBeAppliedEndsReplication(String command) {
        Node primary = new Node();
        Node replica = new Node();
        Wire wire = new Wire(primary, replica).run(100);
        new RespWriter().wrap(wire.toReplica).command(command.split(" ", -1));
        assertThatThrownBy(() -> wire.run(100))
                .isInstanceOf(ReplicationException.class)
                .hasMessageContaining(command.split(" ", -1)[0]);
        assertThat(replica.stream.isUsable()).isFalse();
        replica.run("set old 1");
        new Wire(primary, replica).run(100);
        assertThat(replica.content()).isEmpty(); // It asked for a snapshot.
    }

    @Test
    void replicaOfReplicaHasToConnectAgainAfterElection() {
        Node primary = new Node();
        Node replica = new Node();
        new Wire(primary, replica).run(100);
        Wire wire = new Wire(replica, new Node()).run(100);
        assertThat(wire.feed.isLost()).isFalse();
        replica.replica(false);
        assertThat(wire.feed.isLost()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"17, ends before", "19, has bytes after"})
    void snapshotOfAnotherLengthIsRefused(int length, String problem) {
        Node node = new Node();
        PrimaryLink link = new PrimaryLink(node.stream, node.keyspace, node.data, words -> {});
        ByteBuf in = Unpooled.copiedBuffer(
                "+OK\r\n".repeat(4) + "+FULLRESYNC id 5\r\n$" + length + "\r\nREDIS0010\377" + "\0".repeat(9),
                ISO_8859_1);
        assertThatThrownBy(() -> link.receive(in, Unpooled.buffer()))
                .hasMessage("the snapshot " + problem + " its checksum");
        assertThat(node.stream.isUsable()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "+aaaa, ",
        "-NOPERM no permissions, ",
        "-ERR unknown command CLUSTER, ",
        "+bbbb, node bbbb has its address",
        "-ERR This instance has cluster support disabled, support disabled",
        "-LOADING the dataset, LOADING"
    })
    void psyncFollowsTheCheckOfTheId(String reply, String problem) {
        Node node = new Node();
        PrimaryLink link = new PrimaryLink(node.stream, node.keyspace, node.data, words -> {});
        ByteBuf out = Unpooled.buffer();
        link.expect(NodeId.parse("aaaa"), out);
        ByteBuf in = Unpooled.copiedBuffer("+OK\r\n".repeat(4) + reply + "\r\n", ISO_8859_1);
        if (problem == null) {
            link.receive(in, out);
        } else {
            assertThatThrownBy(() -> link.receive(in, out)).hasMessageContaining(problem);
        }
        assertThat(out.toString(ISO_8859_1).contains("PSYNC")).isEqualTo(problem == null);
        assertThat(node.stream.isUsable()).isTrue();
    }

    @Test
    void snapshotOfOtherTypesIsRefusedWithKeyAndType() {
        PrimaryLink link = new PrimaryLink(new ReplicationStream(), new Keyspace(), new Node().data, words -> {});
        ByteBuf in = Unpooled.copiedBuffer(
                "+PONG\r\n+OK\r\n+OK\r\n+OK\r\n\n+FULLRESYNC " + "a".repeat(40) + " 5\r\n\n$30\r\nREDIS0010\1\4list",
                ISO_8859_1);
        assertThatThrownBy(() -> link.receive(in, Unpooled.buffer()))
                .isInstanceOf(RdbException.class)
                .hasMessage("key list: list (expected: string)");
    }
}
