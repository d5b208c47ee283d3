package io.clusterwire.netty.node.internal.rdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.StoredValue;
import io.clusterwire.testing.Fuzzer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Payloads that are written by hand. ValuesIT compares with those of servers. */
class PayloadTest {
    /** Type and value in hexadecimal, and the content. */
    static final Map<String, String> VALID = Map.ofEntries(
            Map.entry("00 c1 d4fe", "-300"),
            Map.entry("00 c3 05 0a 0061 e00000", "aaaaaaaaaa"),
            Map.entry("01 02 0161 c007", "[a, 7]"),
            Map.entry("02 02 0161 00", "[a, ]"),
            Map.entry("04 01 0166 0176", "{f=v}"),
            Map.entry("05 01 016d 000000000000f0ff", "{m=-Infinity}"),
            Map.entry("0b 0c 02000000 02000000 ffff 0200", "[-1, 2]"),
            Map.entry("10 0d 0d000000 0200 816602 dfff02 ff", "{f=-1}"),
            Map.entry("11 0f 0f000000 0200 816d02 83696e6604 ff", "{m=Infinity}"),
            Map.entry("12 02 01 0178 02 0c 0c000000 ffff f2000080 04 ff", "[x, -8388608]"),
            Map.entry("14 0b 0b000000 0100 8161 0082 ff", "[a]"),
            Map.entry("16 01 0166 0176 ffffffffffffffff", "{f=v}"),
            Map.entry("18 0000000000000000 01 00 0166 0176", "{f=v}"),
            Map.entry("19 0000000000000000 0f 0f000000 0300 816602 817602 0001 ff", "{f=v}"));

    static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    static byte[] sealed(byte[] value, int version) {
        ByteBuf out = Unpooled.buffer().writeBytes(value).writeShortLE(version);
        return ByteBufUtil.getBytes(out.writeLongLE(Crc64.update(0, out, 0, out.writerIndex())));
    }

    private static StoredValue read(byte[] value, int limit) {
        return Payload.read(sealed(value, value.length > 0 && value[0] == 0x16 ? 80 : 12), limit, true);
    }

    private static String text(Object part) {
        if (part instanceof Collection<?> elements) {
            return elements.stream().map(PayloadTest::text).toList().toString();
        } else if (part instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> text(entry.getKey()) + "=" + text(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (part instanceof ByteBuffer buffer) {
            return UTF_8.decode(buffer.duplicate()).toString();
        }
        return part instanceof byte[] bytes ? new String(bytes, UTF_8) : part.toString();
    }

    private static String content(StoredValue value) {
        return text(
                switch (value.type()) {
                    case STRING -> value.asString();
                    case HASH -> value.asHash();
                    case LIST -> value.asList();
                    case SET -> value.asSet();
                    case SORTED_SET -> value.asSortedSet();
                });
    }

    @Test
    void shouldReadEachEncodingAndNoPrefixOfIt() {
        VALID.forEach((hex, expected) -> {
            byte[] whole = bytes(hex);
            assertThat(content(read(whole, 1000))).as(hex).isEqualTo(expected);
            assertThat(content(Payload.read(Payload.write(read(whole, 1000)), 1000, true)))
                    .isEqualTo(expected);
            for (int length = 0; length <= whole.length; length++) {
                byte[] other = Arrays.copyOf(whole, length == whole.length ? length + 1 : length);
                assertThatThrownBy(() -> read(other, 1000)).as(hex).isInstanceOf(CommandException.class);
            }
        });
    }

    @ParameterizedTest
    @CsvSource({
        "15 00, stream",
        "0e 00, encoding of Redis 7.0",
        "01 00, empty",
        "01 80 7fffffff, elements in 0 bytes",
        "01 81 ffffffffffffffff, elements in 0 bytes",
        "02 02 0161 0161, twice",
        "04 02 0166 00 0166 00, twice",
        "05 01 016d 000000000000f87f, not a number",
        "11 0e 0e000000 0200 816d02 82316403 ff, not a number",
        "0b 08 03000000 00000000, intset",
        "14 0a 0a000000 0200 816102 ff, 1 elements",
        "14 0a 0a000000 0100 816103 ff, back length",
        "10 0a 0a000000 0100 816102 ff, incomplete",
        "12 01 03 00, container",
        "16 01 0166 0176 0100000000000000, field that expires",
        "18 0000000000000000 01 01 0166 0176, field that expires",
        "19 0000000000000000 0f 0f000000 0300 816602 817602 0101 ff, field that expires",
        "00 c3 02 80 10000000 0061, at most 1000",
        "00 c3 02 03 2005, LZF"
    })
    void shouldRefuse(String hex, String reason) {
        assertThatThrownBy(() -> read(bytes(hex), 1000))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining(reason);
    }

    /** Users have stored such bytes. Never change or remove a sample. */
    @ParameterizedTest
    @CsvSource({
        "STRING, 000161 0900 6f0cbe57dbb01e05, 'a'",
        "LIST, 010201610162 0900 e25ac1b2818579f4, '[a, b]'",
        "SET, 02010161 0900 b264b8b2105479dc, '[a]'",
        "HASH, 040101660176 0900 7d00129ae5006d4d, '{f=v}'",
        "SORTED_SET, 0501016d000000000000f83f 0900 561cdbf1cef68ace, '{m=1.5}'"
    })
    void shouldKeepStoredDumpsAndRefuseDamagedOnes(StoredValue.Type type, String hex, String expected) {
        byte[] dump = bytes(hex);
        StoredValue value = StoredValue.ofDump(dump);
        assertThat(value.type()).isEqualTo(type);
        assertThat(content(value)).isEqualTo(expected);
        assertThat(value.expiresAt()).isEqualTo(StoredValue.NO_EXPIRY);
        assertThat(value.withExpiry(5).toDump()).isEqualTo(dump);
        for (int i = 0; i < dump.length; i++) {
            byte[] changed = dump.clone();
            changed[i] ^= 1;
            byte[] prefix = Arrays.copyOf(dump, i);
            for (byte[] damaged : List.of(changed, prefix, Arrays.copyOf(prefix, dump.length))) {
                assertThatThrownBy(() -> StoredValue.ofDump(damaged)).isInstanceOf(IllegalArgumentException.class);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"15 00, stream", "01 80 7fffffff, elements", "00 c3 02 80 7fffffff 0061, at most"})
    void shouldRefuseADumpWithItsReason(String hex, String reason) {
        assertThatThrownBy(() -> StoredValue.ofDump(sealed(bytes(hex), 12)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("Bad data format")
                .hasMessageContaining(reason);
    }

    @Test
    void shouldWriteNoDumpThatCannotBeRead() {
        StoredValue list = read(bytes("01 01 0161"), 1000);
        list.asList().clear();
        StoredValue hash = read(bytes("04 01 0166 0176"), 1000);
        hash.asHash().clear();
        StoredValue scores = StoredValue.ofSortedSet(Map.of(ByteBuffer.allocate(1), Double.NaN));
        for (StoredValue value : List.of(list, hash, scores)) {
            assertThatThrownBy(value::toDump).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void shouldCheckTheChecksum() {
        byte[] payload = Payload.write(StoredValue.ofString(new byte[] {'a'}));
        payload[2]++;
        assertThatThrownBy(() -> Payload.read(payload, 1000, false)).hasMessageContaining("checksum");
        Arrays.fill(payload, payload.length - 8, payload.length, (byte) 0);
        assertThatThrownBy(() -> Payload.read(payload, 1000, true)).hasMessageContaining("checksum");
        assertThat(content(Payload.read(payload, 1000, false))).isEqualTo("b");
    }

    @Test
    void shouldLimitTheMemoryOfAllElementsTogether() {
        byte[] payload = Payload.write(StoredValue.ofList(Collections.nCopies(100, new byte[1])));
        int needed = 100 * (1 + ValueReader.OVERHEAD);
        assertThat(Payload.read(payload, needed, true).asList()).hasSize(100);
        assertThatThrownBy(() -> Payload.read(payload, needed - 1, true)).hasMessageContaining("bytes of memory");
    }

    @Test
    void shouldWriteTheRemainingBytesOfAMember() {
        ByteBuffer member = ByteBuffer.wrap("skip it".getBytes(UTF_8), 5, 2).asReadOnlyBuffer();
        assertThat(content(Payload.read(Payload.write(StoredValue.ofSet(Set.of(member))), 1000, true)))
                .isEqualTo("[it]");
        assertThat(member.remaining()).isEqualTo(2);
    }

    @Test
    void shouldPassChecksWithChangedPayloads() {
        Fuzzer.replay(new PayloadFuzz(), 300);
    }
}
