package io.clusterwire.cli.slot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.console.Output;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.SlotHash;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Prints the slot of each key. Lists have millions of keys, so the text of the usual key is written without a string. */
final class KeyRows {
    private static final byte[] HEX = "0123456789abcdef".getBytes(UTF_8);

    private final Output out;
    private final boolean escaped;
    private final @Nullable SlotOwners owners;
    /** The columns of the slot and the CRC16, filled from the right. */
    private final byte[] numbers = "00000\t0000\t".getBytes(UTF_8);

    KeyRows(Output out, boolean escaped, @Nullable SlotOwners owners) {
        this.out = out;
        this.escaped = escaped;
        this.owners = owners;
    }

    void text(byte[] bytes, int from, int to) {
        long tag = HashTag.bounds(bytes, from, to - from);
        int hashedFrom = tag == HashTag.NONE ? from : HashTag.start(tag);
        int hashedTo = tag == HashTag.NONE ? to : HashTag.end(tag);
        int crc = SlotHash.crc16(bytes, hashedFrom, hashedTo - hashedFrom);
        int slot = crc % SlotHash.SLOT_COUNT;
        int start = numbers.length - "\t0000\t".length();
        for (int i = 0; i < 4; i++) {
            numbers[start + 4 - i] = HEX[(crc >> (4 * i)) & 15];
        }
        int rest = slot;
        do {
            numbers[--start] = (byte) ('0' + rest % 10);
            rest /= 10;
        } while (rest > 0);
        out.bytes(numbers, start, numbers.length);
        if (tag == HashTag.NONE) {
            out.character('-');
        } else {
            // A plain hyphen means no tag.
            write(bytes, hashedFrom, hashedTo, escaped || (hashedTo == hashedFrom + 1 && bytes[hashedFrom] == '-'));
        }
        out.character('\t');
        write(bytes, from, to, escaped);
        if (owners != null) {
            out.text(owners.columns(slot));
        }
        out.character('\n');
    }

    private void write(byte[] bytes, int from, int to, boolean quoted) {
        if (!quoted && EscapedText.isPlainAscii(bytes, from, to)) {
            out.bytes(bytes, from, to);
        } else {
            out.text(shown(Arrays.copyOfRange(bytes, from, to), quoted));
        }
    }

    void json(byte[] bytes, int from, int to) {
        byte[] key = Arrays.copyOfRange(bytes, from, to);
        byte[] tag = tag(key);
        int crc = SlotHash.crc16(tag == null ? key : tag);
        out.json(json -> {
            json.writeStartObject();
            json.writeStringProperty("key", shown(key, escaped));
            json.writeStringProperty("tag", tag == null ? null : shown(tag, escaped));
            json.writeStringProperty("crc16", HexFormat.of().toHexDigits((short) crc));
            json.writeNumberProperty("slot", crc % SlotHash.SLOT_COUNT);
            if (owners != null) {
                owners.write(crc % SlotHash.SLOT_COUNT, json);
            }
            json.writeEndObject();
        });
    }

    private static byte @Nullable [] tag(byte[] key) {
        long bounds = HashTag.bounds(key);
        return bounds == HashTag.NONE ? null : Arrays.copyOfRange(key, HashTag.start(bounds), HashTag.end(bounds));
    }

    private static String shown(byte[] bytes, boolean quoted) {
        return quoted ? EscapedText.quote(bytes) : EscapedText.show(bytes);
    }
}
