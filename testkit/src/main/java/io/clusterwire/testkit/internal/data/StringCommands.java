package io.clusterwire.testkit.internal.data;

import static io.clusterwire.testkit.internal.data.Entry.NO_EXPIRY;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.testkit.internal.data.DataCommands.Registry;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Commands that read and write whole strings and parts of them. */
final class StringCommands {
    /** The longest string that servers accept, {@code proto-max-bulk-len}. */
    private static final int MAX_LENGTH = 512 << 20;

    private static final byte[] SET = Call.ascii("SET");
    private static final byte[] KEEPTTL = Call.ascii("KEEPTTL");
    private static final byte[] PERSIST = Call.ascii("PERSIST");
    private static final byte[] EMPTY = {};

    private StringCommands() {}

    static void register(Registry registry) {
        registry.add("get", 2, call -> call.reply(call.find(call.key())));
        registry.add("set", -3, StringCommands::set);
        registry.add("setnx", 3, StringCommands::setAbsent);
        registry.add("setex", 4, call -> setWithTime(call, "ex"));
        registry.add("psetex", 4, call -> setWithTime(call, "px"));
        registry.add("getset", 3, StringCommands::getSet);
        registry.add("getdel", 2, StringCommands::getDel);
        registry.add("getex", -2, StringCommands::getEx);
        registry.add("mget", -2, StringCommands::mget);
        registry.add("mset", -3, call -> mset(call, false));
        registry.add("msetnx", -3, call -> mset(call, true));
        registry.add("append", 3, StringCommands::append);
        registry.add("strlen", 2, call -> call.reply.integer(value(call).length));
        registry.add("getrange", 4, StringCommands::getRange);
        registry.add("substr", 4, StringCommands::getRange);
        registry.add("setrange", 4, StringCommands::setRange);
    }

    private static byte[] value(Call call) {
        Entry entry = call.find(call.key());
        return entry == null ? EMPTY : entry.value();
    }

    /** SET key value [NX|XX|IFEQ value] [GET] [EX s|PX ms|EXAT s|PXAT ms|KEEPTTL]. */
    private static void set(Call call) {
        byte[] value = call.arguments[2];
        SetOptions options = SetOptions.read(call, 3, true);
        long expiresAt = options.expiresAt(call);
        Entry old = call.find(call.key());
        boolean refused = !options.allows(call, old);
        if (!refused && options.isTime("keepttl")) {
            call.put(call.key(), value, old == null ? NO_EXPIRY : old.expiresAt());
            call.changed(SET, call.key(), value, KEEPTTL);
        } else if (!refused) {
            call.store(call.key(), value, expiresAt);
        }
        if (options.get || refused) {
            call.reply(options.get ? old : null);
        } else {
            call.reply.simpleString("OK");
        }
    }

    private static void setAbsent(Call call) {
        boolean absent = call.find(call.key()) == null;
        if (absent) {
            call.store(call.key(), call.arguments[2], NO_EXPIRY);
        }
        call.reply.integer(absent ? 1 : 0);
    }

    /** SETEX and PSETEX: key time value. */
    private static void setWithTime(Call call, String unit) {
        call.store(call.key(), call.arguments[3], SetOptions.expiresAt(call, unit, call.arguments[2]));
        call.reply.simpleString("OK");
    }

    private static void getSet(Call call) {
        call.reply(call.find(call.key()));
        call.store(call.key(), call.arguments[2], NO_EXPIRY);
    }

    private static void getDel(Call call) {
        Entry old = call.find(call.key());
        call.reply(old);
        if (old != null) {
            call.delete(call.key());
        }
    }

    /** GETEX key [EX s|PX ms|EXAT s|PXAT ms|PERSIST]. */
    private static void getEx(Call call) {
        SetOptions options = SetOptions.read(call, 2, false);
        Entry entry = call.find(call.key());
        // Redis checks the time only if the key exists.
        long expiresAt = entry != null || call.version.isValkey(9, 0) ? options.expiresAt(call) : NO_EXPIRY;
        call.reply(entry);
        if (entry == null) {
            return;
        }
        if (expiresAt != NO_EXPIRY) {
            ExpiryCommands.expire(call, entry, expiresAt);
        } else if (options.isTime("persist") && entry.expires()) {
            call.put(call.key(), entry.value(), NO_EXPIRY);
            call.changed(PERSIST, call.key());
        }
    }

    private static void mget(Call call) {
        call.reply.array(call.count() - 1);
        for (int i = 1; i < call.count(); i++) {
            call.reply(call.find(call.arguments[i]));
        }
    }

    /** MSET and MSETNX: key value… */
    private static void mset(Call call, boolean onlyNew) {
        if (call.count() % 2 == 0) {
            throw new CommandException("ERR wrong number of arguments for '" + call.name + "' command");
        }
        boolean refused = false;
        for (int i = 1; onlyNew && i < call.count(); i += 2) {
            refused |= call.find(call.arguments[i]) != null;
        }
        for (int i = 1; !refused && i < call.count(); i += 2) {
            call.put(call.arguments[i], call.arguments[i + 1], NO_EXPIRY);
        }
        if (!refused) {
            call.changed();
        }
        if (onlyNew) {
            call.reply.integer(refused ? 0 : 1);
        } else {
            call.reply.simpleString("OK");
        }
    }

    private static void append(Call call) {
        byte[] tail = call.arguments[2];
        Entry old = call.find(call.key());
        int length = old == null ? 0 : old.value().length;
        byte[] joined = write(call, old, length, tail);
        call.changed();
        call.reply.integer(joined.length);
    }

    /** Writes bytes into the value of a key, which grows if needed. */
    static byte[] write(Call call, @Nullable Entry old, long offset, byte[] bytes) {
        if (offset + bytes.length > MAX_LENGTH) {
            throw new CommandException("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
        }
        byte[] before = old == null ? EMPTY : old.value();
        byte[] after = Arrays.copyOf(before, Math.max(before.length, (int) offset + bytes.length));
        System.arraycopy(bytes, 0, after, (int) offset, bytes.length);
        call.put(call.key(), after, old == null ? NO_EXPIRY : old.expiresAt());
        return after;
    }

    private static void setRange(Call call) {
        long offset = call.integer(2);
        if (offset < 0) {
            throw new CommandException("ERR offset is out of range");
        }
        Entry old = call.find(call.key());
        if (call.arguments[3].length == 0) {
            call.reply.integer(old == null ? 0 : old.value().length);
            return;
        }
        byte[] after = write(call, old, Math.min(offset, MAX_LENGTH), call.arguments[3]);
        call.changed();
        call.reply.integer(after.length);
    }

    private static void getRange(Call call) {
        long start = call.integer(2);
        long end = call.integer(3);
        byte[] value = value(call);
        int from = index(start, value.length);
        int to = index(end, value.length) + 1;
        boolean empty = start > end && end < 0 && start < 0;
        call.reply.bulkString(
                empty || from >= to ? EMPTY : Arrays.copyOfRange(value, from, Math.min(to, value.length)));
    }

    /** A position counted from the end if it is negative, moved into 0 to length. */
    private static int index(long position, int length) {
        return Math.clamp(position < 0 ? position + length : position, 0, length);
    }
}
