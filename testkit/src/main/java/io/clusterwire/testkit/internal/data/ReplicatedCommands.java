package io.clusterwire.testkit.internal.data;

import io.clusterwire.netty.node.internal.rdb.Payload;
import io.clusterwire.testkit.internal.data.DataCommands.Registry;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Writes to strings that only a primary may send. It has checked their arguments and conditions, and needs no reply. Whatever they do not understand is an
 * error, so that the replica does not go on with other data.
 */
final class ReplicatedCommands {
    private static final int MAX_VALUE = 512 << 20;

    private ReplicatedCommands() {}

    static void register(Registry registry) {
        registry.add("delex", -2, call -> call.keyspace.remove(call.key()));
        registry.add("delifeq", 3, call -> call.keyspace.remove(call.key()));
        registry.add("msetex", -4, ReplicatedCommands::setAll);
        registry.add("setbit", 4, ReplicatedCommands::setBit);
        registry.add("bitfield", -2, ReplicatedCommands::setFields);
        registry.add("bitop", -4, ReplicatedCommands::combine);
        registry.add("restore", -4, ReplicatedCommands::restore);
        registry.add("restore-asking", -4, ReplicatedCommands::restore);
    }

    /** RESTORE key ttl payload [ABSTTL] …; the primary has checked the other options. Redis 8 can omit the checksum. */
    private static void restore(Call call) {
        long time = call.integer(2);
        boolean isAbsolute = IntStream.range(4, call.count()).anyMatch(i -> call.isWord(i, "absttl"));
        byte[] value = DataCommands.string(Payload.read(call.arguments[3], MAX_VALUE, false));
        call.put(call.key(), value, time == 0 ? Entry.NO_EXPIRY : isAbsolute ? time : time + call.start());
    }

    /** MSETEX count key value… [NX|XX] [expiry]. */
    private static void setAll(Call call) {
        int end = Math.toIntExact(2 + 2 * call.integer(1));
        SetOptions options = SetOptions.read(call, end, true);
        long expiresAt = options.expiresAt(call);
        for (int i = 2; i < end; i += 2) {
            Entry old = call.find(call.arguments[i]);
            call.put(
                    call.arguments[i],
                    call.arguments[i + 1],
                    old != null && options.isTime("keepttl") ? old.expiresAt() : expiresAt);
        }
    }

    private static void setBit(Call call) {
        long offset = call.integer(2);
        write(grown(call, offset + 1), offset, 1, call.integer(3));
    }

    /** Replaces the value by a copy with at least so many bits, which the running command may still change. */
    private static byte[] grown(Call call, long bits) {
        return StringCommands.write(call, call.find(call.key()), (bits + 7) / 8, new byte[0]);
    }

    /** BITFIELD key [GET type offset | SET type offset value | INCRBY type offset change | OVERFLOW mode]… */
    private static void setFields(Call call) {
        String overflow = "wrap";
        byte[] value = {};
        int at = 2;
        while (at < call.count()) {
            if (call.isWord(at, "get")) {
                at += 3;
            } else if (call.isWord(at, "overflow")) {
                overflow = call.text(at + 1).toLowerCase(Locale.ROOT);
                at += 2;
            } else if (call.isWord(at, "set") || call.isWord(at, "incrby")) {
                Field field = Field.parse(call.text(at + 1), call.text(at + 2));
                long end = field.offset + field.bits;
                value = end > 8L * value.length ? grown(call, end) : value;
                field.change(value, call.isWord(at, "set"), call.integer(at + 3), overflow);
                at += 4;
            } else {
                throw Call.syntaxError();
            }
        }
    }

    private record Field(boolean isSigned, int bits, long offset) {
        static Field parse(String type, String position) {
            int bits = Integer.parseInt(type.substring(1));
            long offset =
                    position.startsWith("#") ? bits * Long.parseLong(position.substring(1)) : Long.parseLong(position);
            return new Field(Character.toLowerCase(type.charAt(0)) == 'i', bits, offset);
        }

        void change(byte[] value, boolean isSet, long operand, String overflow) {
            BigInteger wanted = isSet && !isSigned
                    ? new BigInteger(Long.toUnsignedString(operand))
                    : BigInteger.valueOf(operand).add(BigInteger.valueOf(isSet ? 0 : read(value)));
            BigInteger limit = BigInteger.ONE.shiftLeft(isSigned ? bits - 1 : bits);
            BigInteger nearest =
                    wanted.min(limit.subtract(BigInteger.ONE)).max(isSigned ? limit.negate() : BigInteger.ZERO);
            if (isSet && isSigned && bits < 64 && limit.longValue() - 1 - operand < 0) {
                nearest = limit.subtract(
                        BigInteger.ONE); // As in servers, whose difference overflows for the lowest numbers.
            }
            long result = switch (overflow) {
                case "wrap" -> wanted.longValue();
                case "sat" -> nearest.longValue();
                case "fail" -> nearest.equals(wanted) ? wanted.longValue() : read(value);
                default -> throw Call.syntaxError();
            };
            write(value, offset, bits, result);
        }

        private long read(byte[] value) {
            long number = 0;
            for (long at = offset; at < offset + bits; at++) {
                number = (number << 1) | ((value[(int) (at / 8)] >> (7 - at % 8)) & 1);
            }
            return isSigned ? (number << (64 - bits)) >> (64 - bits) : number;
        }
    }

    private static void write(byte[] value, long offset, int bits, long number) {
        for (int i = 0; i < bits; i++) {
            int index = (int) ((offset + i) / 8);
            int mask = 0x80 >> ((offset + i) % 8);
            boolean isSet = ((number >>> (bits - 1 - i)) & 1) != 0;
            value[index] = (byte) (isSet ? value[index] | mask : value[index] & ~mask);
        }
    }

    /** BITOP operation destination source… */
    private static void combine(Call call) {
        String operation = call.text(1).toLowerCase(Locale.ROOT);
        List<byte[]> sources = new ArrayList<>();
        for (int i = 3; i < call.count(); i++) {
            Entry entry = call.find(call.arguments[i]);
            sources.add(entry == null ? new byte[0] : entry.value());
        }
        byte[] result = new byte
                [sources.stream().mapToInt(source -> source.length).max().orElse(0)];
        for (int i = 0; i < result.length; i++) {
            result[i] = (byte) combine(operation, sources, i);
        }
        if (result.length == 0) {
            call.keyspace.remove(call.arguments[2]);
        } else {
            call.put(call.arguments[2], result, Entry.NO_EXPIRY);
        }
    }

    private static int combine(String operation, List<byte[]> sources, int index) {
        int first = index < sources.get(0).length ? sources.get(0)[index] : 0;
        int all = first;
        int odd = first;
        int others = 0;
        int several = 0;
        for (int i = 1; i < sources.size(); i++) {
            int bits = index < sources.get(i).length ? sources.get(i)[index] : 0;
            several |= (first | others) & bits;
            all &= bits;
            odd ^= bits;
            others |= bits;
        }
        return switch (operation) {
            case "and" -> all;
            case "or" -> first | others;
            case "xor" -> odd;
            case "not" -> ~first;
            case "diff" -> first & ~others;
            case "diff1" -> ~first & others;
            case "andor" -> first & others;
            case "one" -> odd & ~several;
            default -> throw Call.syntaxError();
        };
    }
}
