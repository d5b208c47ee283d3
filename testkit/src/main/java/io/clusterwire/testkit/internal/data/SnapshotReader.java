package io.clusterwire.testkit.internal.data;

import static io.clusterwire.netty.node.internal.rdb.RdbStrings.readLength;
import static io.clusterwire.netty.node.internal.rdb.RdbStrings.readString;
import static io.clusterwire.netty.node.internal.rdb.RdbStrings.require;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.netty.node.internal.rdb.Crc64;
import io.clusterwire.netty.node.internal.rdb.RdbException;
import io.clusterwire.netty.node.internal.rdb.RdbStrings;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads a snapshot (RDB) of any server from bytes as they arrive. All other records are refused: values that are not strings, functions, data of modules.
 *
 * <pre>
 * snapshot = "REDIS" 4 digits / "VALKEY" 3 digits, *record, FF, CRC-64 or 8 zero bytes
 * record   = FA string string              ; a fact about the snapshot
 *          / FE length                     ; number of the database
 *          / FB length length              ; number of keys, of those that expire
 *          / F4 length length length       ; the same of a slot, Redis 8
 *          / F3 string length *(2length)   ; an atomic import of slot ranges, Valkey 9
 *          / F8 length / F9 byte           ; idle time or frequency of the next key
 *          / [FC 8 bytes / FD 4 bytes] type string value   ; expiry in ms or s since 1970, little-endian
 * </pre>
 */
public final class SnapshotReader {
    static final int FACT = 0xfa;
    static final int SIZES = 0xfb;
    static final int EXPIRY_MILLIS = 0xfc;
    static final int DATABASE = 0xfe;
    static final int END = 0xff;
    private static final int FIRST_OPCODE = 0xf0;
    private static final int SLOT_IMPORT = 0xf3;
    private static final int SLOT_SIZES = 0xf4;
    private static final int FUNCTIONS = 0xf5;
    private static final int IDLE = 0xf8;
    private static final int FREQUENCY = 0xf9;
    private static final int EXPIRY_SECONDS = 0xfd;
    private static final int HEAD_LENGTH = 9;

    private final Keyspace keyspace = new Keyspace();
    private boolean started;
    private boolean complete;
    private long expiresAt = Entry.NO_EXPIRY;
    private long crc;
    private boolean isValkey;
    private final Map<String, String> facts = new HashMap<>();
    private final SlotSet.Builder imported = SlotSet.builder();

    /** Creates a reader for one snapshot. */
    public SnapshotReader() {}

    /**
     * Reads what has arrived.
     *
     * @param in its reader index moves over all complete records
     * @return whether the snapshot is complete; the bytes after it are not touched
     * @throws RdbException if the snapshot is malformed or contains other values than strings
     */
    public boolean read(ByteBuf in) {
        while (!complete) {
            int start = in.readerIndex();
            try {
                if (started) {
                    readRecord(in);
                } else {
                    readHead(in);
                }
            } catch (RdbStrings.Incomplete e) {
                in.readerIndex(start);
                return false;
            }
            crc = Crc64.update(crc, in, start, in.readerIndex());
        }
        return true;
    }

    private void readHead(ByteBuf in) {
        String head = require(in, HEAD_LENGTH)
                .readCharSequence(HEAD_LENGTH, ISO_8859_1)
                .toString();
        if (!head.matches("REDIS\\d{4}|VALKEY\\d{3}")) {
            throw new RdbException(
                    "start of a snapshot: " + printable(head) + " (expected: REDIS or VALKEY and a version)");
        }
        started = true;
        isValkey = head.startsWith("VALKEY");
    }

    private void readRecord(ByteBuf in) {
        int type = require(in, 1).readUnsignedByte();
        switch (type) {
            case FACT -> facts.put(text(in), text(in));
            case SIZES -> skipLengths(in, 2);
            case SLOT_SIZES -> skipLengths(in, 3);
            case FUNCTIONS -> throw new RdbException("a library of functions (expected: only strings)");
            case IDLE -> skipLengths(in, 1);
            case FREQUENCY -> require(in, 1).skipBytes(1);
            case EXPIRY_MILLIS -> expiresAt = require(in, 8).readLongLE();
            case EXPIRY_SECONDS -> expiresAt = 1000 * require(in, 4).readUnsignedIntLE();
            case DATABASE -> {
                long database = readLength(in);
                if (database != 0) {
                    throw new RdbException("database: " + database + " (expected: 0)");
                }
            }
            case END -> readChecksum(in);
            default -> {
                if (type < FIRST_OPCODE) {
                    readEntry(in, type);
                } else if (type == SLOT_IMPORT && isValkey) {
                    readImport(in);
                } else {
                    throw new RdbException(
                            "record of type " + type + ", such as data of a module (expected: only strings)");
                }
            }
        }
    }

    private void readImport(ByteBuf in) {
        readString(in);
        for (long ranges = readLength(in); ranges > 0; ranges--) {
            long first = readLength(in);
            long last = readLength(in);
            if (first < 0 || first > last || last >= SlotHash.SLOT_COUNT) {
                throw new RdbException("imported slots: " + first + "-" + last + " (expected: a range in 0..16383)");
            }
            imported.addRange((int) first, (int) last);
        }
    }

    private static void skipLengths(ByteBuf in, int count) {
        for (int i = 0; i < count; i++) {
            readLength(in);
        }
    }

    private void readEntry(ByteBuf in, int type) {
        byte[] key = readString(in);
        if (type != RdbStrings.STRING) {
            throw new RdbException("key " + printable(new String(key, ISO_8859_1)) + ": " + RdbStrings.typeName(type)
                    + " (expected: string)");
        }
        keyspace.put(new Entry(key, readString(in), expiresAt));
        expiresAt = Entry.NO_EXPIRY;
    }

    private void readChecksum(ByteBuf in) {
        long expected = Crc64.update(crc, in, in.readerIndex() - 1, in.readerIndex());
        long found = require(in, 8).readLongLE();
        if (found != 0 && found != expected) {
            throw new RdbException(
                    "checksum: " + Long.toHexString(found) + " (expected: " + Long.toHexString(expected) + ")");
        }
        complete = true;
    }

    private static String text(ByteBuf in) {
        return new String(readString(in), ISO_8859_1);
    }

    private static String printable(String text) {
        return text.substring(0, Math.min(64, text.length())).replaceAll("[^ -~]", "?");
    }

    /** {@return the keys that have been read so far} */
    public Keyspace keyspace() {
        return keyspace;
    }

    /** {@return id of the stream of changes that the snapshot belongs to; empty if it names none} */
    public String replicationId() {
        return fact("repl-id");
    }

    /** {@return number of bytes of that stream whose changes the snapshot contains} */
    public long offset() {
        return fact("repl-offset").matches("\\d{1,18}") ? Long.parseLong(fact("repl-offset")) : 0;
    }

    /** {@return whether the commands that follow in that stream are for database 0} */
    public boolean continuesInDatabase0() {
        return fact("repl-stream-db").matches("0?");
    }

    /** {@return a fact about the snapshot, empty if it is missing} */
    public String fact(String name) {
        return facts.getOrDefault(name, "");
    }

    /** {@return the slots that a Valkey server was importing atomically} */
    public SlotSet importedSlots() {
        return imported.build();
    }
}
