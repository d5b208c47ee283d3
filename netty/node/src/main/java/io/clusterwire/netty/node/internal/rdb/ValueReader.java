package io.clusterwire.netty.node.internal.rdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.netty.node.StoredValue;
import io.clusterwire.netty.node.internal.collection.BufferMap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads one value from untrusted bytes. No count allocates memory: each element is charged against a limit when it has been read. */
final class ValueReader {
    /** About what the JVM needs for a string in a collection, beside its bytes. */
    static final int OVERHEAD = 64;

    private static final int PLAIN_NODE = 1;
    private static final int PACKED_NODE = 2;
    private static final Pattern SCORE =
            Pattern.compile("[-+]?+(inf|([0-9]++[.]?+[0-9]*+|[.][0-9]++)([eE][-+]?+[0-9]++)?+)");
    private static final int MAX_SCORE_LENGTH = 400;

    private final ByteBuf in;
    private final int limit;
    private long used;

    private final List<byte[]> list = new ArrayList<>();
    private final Set<ByteBuffer> set = BufferMap.newSet();
    private final Map<ByteBuffer, byte[]> hash = new BufferMap<>();
    private final Map<ByteBuffer, Double> scores = new BufferMap<>();

    ValueReader(ByteBuf in, int limit) {
        this.in = in;
        this.limit = limit;
    }

    StoredValue read(int version) {
        int type = RdbStrings.require(in, 1).readUnsignedByte();
        if (type == RdbStrings.STRING) {
            return StoredValue.ofString(string());
        }
        readElements(type, version >= ValueTypes.FIRST_VALKEY_VERSION);
        if (!list.isEmpty()) {
            return StoredValue.ofList(list);
        } else if (!set.isEmpty()) {
            return StoredValue.ofSet(set);
        } else if (!hash.isEmpty()) {
            return StoredValue.ofHash(hash);
        } else if (!scores.isEmpty()) {
            return StoredValue.ofSortedSet(scores);
        }
        throw new RdbException("an empty collection");
    }

    private void readElements(int type, boolean isValkey) {
        if (type > ValueTypes.SET_LISTPACK && isValkey != (type == ValueTypes.VALKEY_HASH_EXPIRY)) {
            throw unsupported(type);
        }
        switch (type) {
            case ValueTypes.LIST -> repeat(() -> addElement(string()));
            case ValueTypes.LIST_NODES -> repeat(this::readNode);
            case ValueTypes.SET -> repeat(() -> addMember(string()));
            case ValueTypes.SET_INTEGERS -> readIntegers();
            case ValueTypes.SET_LISTPACK -> unpack(pack -> addMember(pack.next()));
            case ValueTypes.SORTED_SET ->
                repeat(() -> addScore(string(), RdbStrings.require(in, 8).readDoubleLE()));
            case ValueTypes.SORTED_SET_LISTPACK -> unpack(pack -> addScore(pack.next(), score(pack.next())));
            case ValueTypes.HASH -> repeat(() -> addField(string(), string()));
            case ValueTypes.HASH_LISTPACK -> unpack(pack -> addField(pack.next(), pack.next()));
            case ValueTypes.VALKEY_HASH_EXPIRY ->
                repeat(() -> {
                    addField(string(), string());
                    requireNoExpiry(RdbStrings.require(in, 8).readLongLE() == -1);
                });
            case ValueTypes.REDIS_HASH_EXPIRY -> {
                RdbStrings.require(in, 8).skipBytes(8);
                repeat(() -> {
                    requireNoExpiry(RdbStrings.readLength(in) == 0);
                    addField(string(), string());
                });
            }
            case ValueTypes.REDIS_HASH_LISTPACK_EXPIRY -> {
                RdbStrings.require(in, 8).skipBytes(8);
                unpack(pack -> {
                    addField(pack.next(), pack.next());
                    requireNoExpiry(Arrays.equals(pack.next(), RdbStrings.decimal(0)));
                });
            }
            default -> throw unsupported(type);
        }
    }

    private static RdbException unsupported(int type) {
        return new RdbException(RdbStrings.typeName(type)
                + " (expected: a string, hash, list, set or sorted set in an encoding of Redis 7.0 or later)");
    }

    private static void requireNoExpiry(boolean hasNone) {
        if (!hasNone) {
            throw new RdbException("a hash with a field that expires (expected: only the whole key expires)");
        }
    }

    /** Each round consumes input, so a wrong count ends with the input. */
    private void repeat(Runnable element) {
        long count = RdbStrings.readLength(in);
        if (count < 0 || count > in.readableBytes()) {
            throw new RdbException(Long.toUnsignedString(count) + " elements in " + in.readableBytes() + " bytes");
        }
        for (long i = 0; i < count; i++) {
            element.run();
        }
    }

    private void unpack(Consumer<Listpack> element) {
        Listpack pack = new Listpack(string());
        while (pack.hasNext()) {
            element.accept(pack);
        }
    }

    private void readNode() {
        long container = RdbStrings.readLength(in);
        if (container == PLAIN_NODE) {
            addElement(string());
        } else if (container == PACKED_NODE) {
            unpack(pack -> addElement(pack.next()));
        } else {
            throw new RdbException("node of a list: container " + container + " (expected: 1 or 2)");
        }
    }

    /** An intset: the width of its integers, their number, and the integers, all little-endian. */
    private void readIntegers() {
        ByteBuf integers = RdbStrings.require(Unpooled.wrappedBuffer(string()), 8);
        int width = integers.readIntLE();
        long count = integers.readUnsignedIntLE();
        if ((width != 2 && width != 4 && width != 8) || count * width != integers.readableBytes()) {
            throw new RdbException(
                    "intset: " + count + " integers of " + width + " bytes in " + integers.readableBytes() + " bytes");
        }
        while (integers.isReadable()) {
            addMember(RdbStrings.decimal(
                    switch (width) {
                        case 2 -> integers.readShortLE();
                        case 4 -> integers.readIntLE();
                        default -> integers.readLongLE();
                    }));
        }
    }

    private static double score(byte[] bytes) {
        String text = bytes.length > MAX_SCORE_LENGTH ? "" : new String(bytes, ISO_8859_1);
        return SCORE.matcher(text).matches() ? Double.parseDouble(text.replace("inf", "Infinity")) : Double.NaN;
    }

    private byte[] string() {
        return RdbStrings.readString(in, (int) Math.min(limit - used, RdbStrings.MAX_LENGTH));
    }

    private byte[] charged(byte[] bytes) {
        used += (long) bytes.length + OVERHEAD;
        if (used > limit) {
            throw new RdbException("the value needs more than " + limit + " bytes of memory");
        }
        return bytes;
    }

    private void addElement(byte[] element) {
        list.add(charged(element));
    }

    private void addMember(byte[] member) {
        requireNew(set.add(ByteBuffer.wrap(charged(member))));
    }

    private void addField(byte[] field, byte[] value) {
        requireNew(hash.put(ByteBuffer.wrap(charged(field)), charged(value)) == null);
    }

    private void addScore(byte[] member, double score) {
        if (Double.isNaN(score)) {
            throw new RdbException("a score that is not a number");
        }
        requireNew(scores.put(ByteBuffer.wrap(charged(member)), score) == null);
    }

    private static void requireNew(boolean isNew) {
        if (!isNew) {
            throw new RdbException("a member or field occurs twice");
        }
    }
}
