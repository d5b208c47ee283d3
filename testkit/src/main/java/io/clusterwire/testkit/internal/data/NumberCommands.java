package io.clusterwire.testkit.internal.data;

import static io.clusterwire.testkit.internal.data.Entry.NO_EXPIRY;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.testkit.internal.data.DataCommands.Registry;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;

/** Commands that count. */
final class NumberCommands {
    /** More digits than the largest long double has. */
    private static final int MAX_DIGITS = 4933;

    /** Servers read no longer number. */
    private static final int MAX_TEXT = 5 * 1024;

    private static final byte[] SET = Call.ascii("SET");
    private static final byte[] KEEPTTL = Call.ascii("KEEPTTL");

    private NumberCommands() {}

    static void register(Registry registry) {
        registry.add("incr", 2, call -> add(call, 1));
        registry.add("decr", 2, call -> add(call, -1));
        registry.add("incrby", 3, call -> add(call, call.integer(2)));
        registry.add("decrby", 3, call -> {
            if (call.integer(2) == Long.MIN_VALUE) {
                throw new CommandException("ERR decrement would overflow");
            }
            add(call, -call.integer(2));
        });
        registry.add("incrbyfloat", 3, NumberCommands::addFloat);
    }

    private static void add(Call call, long change) {
        Entry old = call.find(call.key());
        long before = old == null ? 0 : Call.integer(old.value());
        long after = before + change;
        if (((before ^ after) & (change ^ after)) < 0) {
            throw new CommandException("ERR increment or decrement would overflow");
        }
        call.put(call.key(), Call.ascii(after), old == null ? NO_EXPIRY : old.expiresAt());
        call.changed();
        call.reply.integer(after);
    }

    private static void addFloat(Call call) {
        Entry old = call.find(call.key());
        BigDecimal before = old == null ? BigDecimal.ZERO : number(old.value());
        BigDecimal after = rounded(before.add(number(call.arguments[2])));
        String text =
                after.setScale(17, RoundingMode.HALF_EVEN).stripTrailingZeros().toPlainString();
        byte[] value = Call.ascii(text);
        call.put(call.key(), value, old == null ? NO_EXPIRY : old.expiresAt());
        call.changed(SET, call.key(), value, KEEPTTL);
        call.reply.bulkString(value);
    }

    private static BigDecimal number(byte[] text) {
        if (text.length >= MAX_TEXT) {
            throw new CommandException("ERR value is not a valid float");
        }
        if (new String(text, ISO_8859_1).matches("(?i)[+-]?inf(inity)?")) {
            throw new CommandException("ERR increment would produce NaN or Infinity");
        }
        try {
            BigDecimal number = new BigDecimal(new String(text, ISO_8859_1));
            if (Math.abs((long) number.precision() - number.scale()) <= MAX_DIGITS) {
                return rounded(number);
            }
        } catch (NumberFormatException e) {
            throw new CommandException("ERR value is not a valid float");
        }
        throw new CommandException("ERR value is not a valid float");
    }

    /** Rounds to the 64 binary digits that servers calculate with, the long double of x86. */
    private static BigDecimal rounded(BigDecimal number) {
        if (number.signum() == 0) {
            return BigDecimal.ZERO;
        }
        int digits = number.precision() - number.scale();
        int shift = 64 - (int) Math.floor(digits * 3.321928094887362);
        BigDecimal scaled = scale(number, shift);
        int excess = scaled.toBigInteger().bitLength() - 64;
        return scale(scale(scaled, -excess).setScale(0, RoundingMode.HALF_EVEN), excess - shift);
    }

    /** Multiplies by a power of two, which is exact. */
    private static BigDecimal scale(BigDecimal number, int power) {
        BigDecimal factor = new BigDecimal(BigInteger.ONE.shiftLeft(Math.abs(power)));
        return power >= 0 ? number.multiply(factor) : number.divide(factor);
    }
}
