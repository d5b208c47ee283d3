package io.clusterwire.testkit.internal.data;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.netty.node.internal.rdb.RdbException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotTest {
    private static final String ID = "0123456789".repeat(4);

    private static Keyspace keyspace() {
        Keyspace keyspace = new Keyspace();
        int[] lengths = {0, 1, 63, 64, 16383, 16384, 70_000};
        for (int i = 0; i < lengths.length; i++) {
            keyspace.put(new Entry(
                    Call.ascii("k".repeat(lengths[i] / 100) + i), new byte[lengths[i]], i % 2 == 0 ? -1 : 1L << 40));
        }
        return keyspace;
    }

    private static Map<String, String> content(Keyspace keyspace) {
        Map<String, String> content = new TreeMap<>();
        for (Entry entry : keyspace.snapshot()) {
            content.put(new String(entry.key(), ISO_8859_1), new String(entry.value(), ISO_8859_1) + entry.expiresAt());
        }
        return content;
    }

    private static ByteBuf written(Keyspace keyspace) {
        ByteBuf out = Unpooled.buffer();
        new SnapshotWriter(keyspace, ID, 7).write(out, Integer.MAX_VALUE);
        return out;
    }

    private static ByteBuf bytes(String hex) {
        return Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(hex.replace(" ", "")));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1000, 1_000_000})
    void snapshotInPartsIsReadInParts(int part) {
        Keyspace keyspace = keyspace();
        Map<String, String> expected = content(keyspace);
        SnapshotWriter writer = new SnapshotWriter(keyspace, ID, 7);
        keyspace.put(new Entry(Call.ascii("later"), new byte[1], -1));
        keyspace.remove(Call.ascii("0"));
        SnapshotReader reader = new SnapshotReader();
        ByteBuf in = Unpooled.buffer();
        long length = 0;
        boolean complete;
        do {
            ByteBuf out = Unpooled.buffer();
            complete = writer.write(out, part);
            length += out.readableBytes();
            while (out.isReadable()) {
                assertThat(reader.read(in)).isFalse();
                in.writeBytes(out, Math.min(Math.max(part, 100), out.readableBytes()));
            }
        } while (!complete);
        assertThat(reader.read(in)).isTrue();
        assertThat(in.isReadable()).isFalse();
        assertThat(length).isEqualTo(writer.length());
        assertThat(content(reader.keyspace())).isEqualTo(expected);
        assertThat(reader.replicationId()).isEqualTo(ID);
        assertThat(reader.offset()).isEqualTo(7);
    }

    /** The checksums are those of servers. */
    @Test
    void snapshotOfServerIsRead() {
        SnapshotReader reader = new SnapshotReader();
        ByteBuf in = bytes("524544495330303039 fe00 fc 0068e5cf8b010000 00 016b 0176 ff ec4612b8dea7f1c5 0a");
        assertThat(reader.read(in)).isTrue();
        assertThat(content(reader.keyspace())).containsExactly(Map.entry("k", "v1700000000000"));
        assertThat(in.readableBytes()).isEqualTo(1); // What follows belongs to the stream.
        assertThat(new SnapshotReader().read(bytes("524544495330303039 ff 9aac7abcfb0fad74")))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "524544495330303039 ff 9aac7abcfb0fad75, checksum: 75ad0ffbbc7aac9a (expected: 74ad0ffbbc7aac9a)",
        "48545450202020202020, 'start of a snapshot: HTTP      (expected: REDIS or VALKEY and a version)'",
        "524544495330303039 0e 036b0a79, key k?y: list (expected: string)",
        "524544495330303039 f5 0178, a library of functions (expected: only strings)",
        "524544495330303134 f3 01, 'record of type 243, such as data of a module (expected: only strings)'",
        "524544495330303039 f7 81, 'record of type 247, such as data of a module (expected: only strings)'",
        "524544495330303039 c8 016b, key k: value of type 200 (expected: string)",
        "524544495330303039 fe03, 'database: 3 (expected: 0)'",
        "524544495330303039 00 016b 80ffffffff, a string of 4294967295 bytes (expected: at most 536870912)",
        "524544495330303039 00 016b c4, string: starts with 196 (expected: 0..195)",
        "524544495330303039 00 016b c30204 2001, LZF data: malformed (expected: 4 bytes)",
        "524544495330303039 00 016b c302801fffffff 2001, LZF data: 2 bytes for 536870911",
    })
    void malformedSnapshotIsDescribed(String hex, String message) {
        assertThatThrownBy(() -> new SnapshotReader().read(bytes(hex)))
                .isInstanceOf(RdbException.class)
                .hasMessage(message);
    }

    @Test
    void damagedSnapshotIsRefusedOrIncomplete() {
        Keyspace keyspace = new Keyspace();
        keyspace.put(new Entry(Call.ascii("key"), Call.ascii("value"), 5));
        ByteBuf whole = written(keyspace);
        Random random = new Random(3);
        for (int i = 0; i < 20_000; i++) {
            ByteBuf damaged = whole.copy();
            int index = random.nextInt(damaged.readableBytes());
            damaged.setByte(index, damaged.getByte(index) ^ 1 << random.nextInt(8));
            try {
                assertThat(new SnapshotReader().read(damaged)).isFalse();
            } catch (RdbException e) {
                assertThat(e).hasMessageMatching("[ -~]+");
            }
        }
    }
}
