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
    private static final byte[] NO_TAG = {'-'};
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

    void text(byte[] key) {
        byte[] tag = tag(key);
        int crc = SlotHash.crc16(tag == null ? key : tag);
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
        out.bytes(numbers, start);
        // A plain hyphen means no tag.
        out.bytes(tag == null ? NO_TAG : shown(tag, escaped || Arrays.equals(tag, NO_TAG)), 0);
        out.character('\t').bytes(shown(key, escaped), 0);
        if (owners != null) {
            out.text(owners.columns(slot));
        }
        out.character('\n');
    }

    void json(byte[] key) {
        byte[] tag = tag(key);
        int crc = SlotHash.crc16(tag == null ? key : tag);
        out.json(json -> {
            json.writeStartObject();
            json.writeStringField("key", new String(shown(key, escaped), UTF_8));
            json.writeStringField("tag", tag == null ? null : new String(shown(tag, escaped), UTF_8));
            json.writeStringField("crc16", HexFormat.of().toHexDigits((short) crc));
            json.writeNumberField("slot", crc % SlotHash.SLOT_COUNT);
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

    private static byte[] shown(byte[] bytes, boolean quoted) {
        if (!quoted && EscapedText.isPlainAscii(bytes)) {
            return bytes;
        }
        return (quoted ? EscapedText.quote(bytes) : EscapedText.show(bytes)).getBytes(UTF_8);
    }
}
