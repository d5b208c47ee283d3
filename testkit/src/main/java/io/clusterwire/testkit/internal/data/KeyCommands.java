package io.clusterwire.testkit.internal.data;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.Glob;
import io.clusterwire.testkit.internal.data.DataCommands.Registry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Commands about keys, whatever their values are. */
final class KeyCommands {
    private KeyCommands() {}

    static void register(Registry registry) {
        registry.add("del", -2, KeyCommands::delete);
        registry.add("unlink", -2, KeyCommands::delete);
        registry.add("exists", -2, call -> call.reply.integer(existing(call)));
        registry.add("touch", -2, call -> call.reply.integer(existing(call)));
        registry.add("type", 2, call -> call.reply.simpleString(call.find(call.key()) == null ? "none" : "string"));
        registry.add("dbsize", 1, call -> call.reply.integer(call.keyspace.size()));
        registry.add("keys", 2, KeyCommands::keys);
        registry.add("scan", -2, KeyCommands::scan);
        registry.add("randomkey", 1, KeyCommands::randomKey);
        registry.add("flushall", -1, KeyCommands::flush);
        registry.add("flushdb", -1, KeyCommands::flush);
        registry.add("rename", 3, call -> rename(call, false));
        registry.add("renamenx", 3, call -> rename(call, true));
        registry.add("copy", -3, KeyCommands::copy);
    }

    private static void delete(Call call) {
        int deleted = 0;
        for (int i = 1; i < call.count(); i++) {
            if (call.find(call.arguments[i]) != null) {
                call.keyspace.remove(call.arguments[i]);
                deleted++;
            }
        }
        if (deleted > 0) {
            call.changed();
        }
        call.reply.integer(deleted);
    }

    private static int existing(Call call) {
        int existing = 0;
        for (int i = 1; i < call.count(); i++) {
            existing += call.find(call.arguments[i]) == null ? 0 : 1;
        }
        return existing;
    }

    private static void keys(Call call) {
        Glob pattern = new Glob(call.arguments[1]);
        List<byte[]> found = new ArrayList<>();
        for (Entry entry : call.keyspace.snapshot()) {
            if (!entry.isExpired(call.now) && pattern.matches(entry.key())) {
                found.add(entry.key());
            }
        }
        call.reply.array(found.size());
        found.forEach(call.reply::bulkString);
    }

    /** SCAN cursor [MATCH pattern] [COUNT count] [TYPE type]. */
    private static void scan(Call call) {
        long cursor = cursor(call);
        Glob pattern = new Glob(Call.ascii("*"));
        long count = 10;
        boolean strings = true;
        for (int i = 2; i < call.count(); i += 2) {
            if (i + 1 == call.count()) {
                throw Call.syntaxError();
            } else if (call.isWord(i, "match")) {
                pattern = new Glob(call.arguments[i + 1]);
            } else if (call.isWord(i, "type")) {
                strings = call.isWord(i + 1, "string");
                if (call.version.isValkey(8, 0) && !call.text(i + 1).matches("(?i)string|list|z?set|hash|stream")) {
                    throw new CommandException("ERR unknown type name '" + call.text(i + 1) + "'");
                }
            } else if (call.isWord(i, "count")) {
                count = call.integer(i + 1);
            } else {
                throw Call.syntaxError();
            }
            if (count < 1) {
                throw Call.syntaxError();
            }
        }
        List<byte[]> found = new ArrayList<>();
        Glob matching = pattern;
        boolean any = strings;
        long next = call.keyspace.scan(cursor, (int) Math.min(count, Integer.MAX_VALUE), entry -> {
            if (any && matching.matches(entry.key())) {
                found.add(entry.key());
            }
        });
        found.removeIf(key -> call.find(key) == null); // As at servers, this deletes the keys that have expired.
        call.reply.array(2).bulkString(Long.toUnsignedString(next)).array(found.size());
        found.forEach(call.reply::bulkString);
    }

    private static long cursor(Call call) {
        try {
            return Long.parseUnsignedLong(call.text(1));
        } catch (NumberFormatException e) {
            throw new CommandException("ERR invalid cursor");
        }
    }

    private static void randomKey(Call call) {
        List<Entry> found = new ArrayList<>();
        long cursor = (call.now * 0x9e3779b97f4a7c15L) >>> 32;
        for (int round = 0; found.isEmpty() && round < 2; round++) {
            do {
                cursor = call.keyspace.scan(cursor, 1, entry -> {
                    if (!entry.isExpired(call.now)) {
                        found.add(entry);
                    }
                });
            } while (found.isEmpty() && cursor != 0);
        }
        if (found.isEmpty()) {
            call.reply.nullValue();
        } else {
            call.reply.bulkString(found.get(0).key());
        }
    }

    private static void flush(Call call) {
        if (call.count() > 2 || (call.count() == 2 && !call.isWord(1, "async") && !call.isWord(1, "sync"))) {
            throw Call.syntaxError();
        }
        call.keyspace.clear();
        call.changed();
        call.reply.simpleString("OK");
    }

    private static void rename(Call call, boolean onlyNew) {
        Entry entry = call.find(call.key());
        if (entry == null) {
            throw new CommandException("ERR no such key");
        }
        boolean same = Arrays.equals(call.key(), call.arguments[2]);
        boolean refused = onlyNew && (same || call.find(call.arguments[2]) != null);
        if (!same && !refused) {
            call.keyspace.remove(call.key());
            call.put(call.arguments[2], entry.value(), entry.expiresAt());
            call.changed();
        }
        if (onlyNew) {
            call.reply.integer(refused ? 0 : 1);
        } else {
            call.reply.simpleString("OK");
        }
    }

    /** COPY source destination [DB 0] [REPLACE]. */
    private static void copy(Call call) {
        boolean replace = false;
        for (int i = 3; i < call.count(); i++) {
            if (call.isWord(i, "replace")) {
                replace = true;
            } else if (call.isWord(i, "db") && i + 1 < call.count()) {
                if (call.integer(++i) != 0) {
                    throw new CommandException("ERR DB index is out of range");
                }
            } else {
                throw Call.syntaxError();
            }
        }
        if (Arrays.equals(call.key(), call.arguments[2])) {
            throw new CommandException("ERR source and destination objects are the same");
        }
        Entry entry = call.find(call.key());
        if (entry == null || (call.find(call.arguments[2]) != null && !replace)) {
            call.reply.integer(0);
            return;
        }
        call.store(call.arguments[2], entry.value(), entry.expiresAt());
        call.reply.integer(1);
    }
}
