package io.clusterwire.testkit.internal.data;

import static io.clusterwire.testkit.internal.data.Entry.NO_EXPIRY;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.testkit.internal.data.DataCommands.Registry;
import java.util.Locale;
import java.util.function.LongUnaryOperator;

/** Commands about the time that keys have left. */
final class ExpiryCommands {
    private static final byte[] PEXPIREAT = Call.ascii("PEXPIREAT");

    private ExpiryCommands() {}

    static void register(Registry registry) {
        registry.add("expire", -3, call -> expire(call, 1000, call.start()));
        registry.add("pexpire", -3, call -> expire(call, 1, call.start()));
        registry.add("expireat", -3, call -> expire(call, 1000, 0));
        registry.add("pexpireat", -3, call -> expire(call, 1, 0));
        registry.add("ttl", 2, call -> time(call, at -> (Math.max(0, at - call.now) + 500) / 1000));
        registry.add("pttl", 2, call -> time(call, at -> Math.max(0, at - call.now)));
        registry.add("expiretime", 2, call -> time(call, at -> Long.divideUnsigned(at + 500, 1000)));
        registry.add("pexpiretime", 2, call -> time(call, at -> at));
        registry.add("persist", 2, ExpiryCommands::persist);
    }

    private static void time(Call call, LongUnaryOperator unit) {
        Entry entry = call.find(call.key());
        call.reply.integer(entry == null ? -2 : entry.expires() ? unit.applyAsLong(entry.expiresAt()) : -1);
    }

    private static void persist(Call call) {
        Entry entry = call.find(call.key());
        if (entry == null || !entry.expires()) {
            call.reply.integer(0);
            return;
        }
        call.put(call.key(), entry.value(), NO_EXPIRY);
        call.changed();
        call.reply.integer(1);
    }

    /** EXPIRE key time [NX|XX|GT|LT], and its variants. */
    private static void expire(Call call, int unit, long start) {
        String conditions = conditions(call);
        long time = call.integer(2);
        if (time > Long.MAX_VALUE / unit || time < Long.MIN_VALUE / unit || time * unit > Long.MAX_VALUE - start) {
            throw new CommandException("ERR invalid expire time in '" + call.name + "' command");
        }
        long expiresAt = time * unit + start;
        Entry entry = call.find(call.key());
        if (entry == null || !isAllowed(conditions, entry.expiresAt(), expiresAt)) {
            call.reply.integer(0);
            return;
        }
        expire(call, entry, expiresAt);
        call.reply.integer(1);
    }

    private static String conditions(Call call) {
        StringBuilder words = new StringBuilder();
        for (int i = 3; i < call.count(); i++) {
            String word = call.text(i).toLowerCase(Locale.ROOT);
            if (!word.matches("nx|xx|gt|lt")) {
                throw new CommandException("ERR Unsupported option " + call.text(i));
            }
            words.append(word).append(' ');
        }
        String all = words.toString();
        if (all.contains("nx") && all.matches(".*(xx|gt|lt).*")) {
            throw new CommandException("ERR NX and XX, GT or LT options at the same time are not compatible");
        }
        if (all.contains("gt") && all.contains("lt")) {
            throw new CommandException("ERR GT and LT options at the same time are not compatible");
        }
        return all;
    }

    private static boolean isAllowed(String conditions, long before, long after) {
        boolean expires = before != NO_EXPIRY;
        return conditions.isEmpty()
                || !((conditions.contains("nx") && expires)
                        || (conditions.contains("xx") && !expires)
                        || (conditions.contains("gt") && (!expires || after <= before))
                        || (conditions.contains("lt") && expires && after >= before));
    }

    /** Sets the expiry of a key, or deletes the key if that time has come. */
    static void expire(Call call, Entry entry, long expiresAt) {
        if (expiresAt <= call.now) {
            call.delete(entry.key());
        } else {
            call.put(entry.key(), entry.value(), expiresAt);
            call.changed(PEXPIREAT, entry.key(), Call.ascii(expiresAt));
        }
    }
}
