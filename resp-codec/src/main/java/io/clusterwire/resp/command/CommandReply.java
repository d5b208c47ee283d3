package io.clusterwire.resp.command;

import io.clusterwire.resp.ErrorReply;
import io.clusterwire.resp.ErrorReplyException;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Reads the reply to COMMAND: an array for each command, null for one that COMMAND INFO does not find.
 *
 * <pre>
 * 0 name   1 arity   2 flags   3 first key   4 last key   5 step
 * 6 categories (6.0)   7 tips (7.0)   8 key specifications (7.0)   9 subcommands (7.0), in the same format
 *
 * key specification, pairs: notes, flags, begin_search, find_keys
 * begin_search, pairs: type (index, keyword, unknown), spec (pairs: index; keyword, startfrom)
 * find_keys, pairs: type (range, keynum, unknown), spec (pairs: lastkey, keystep, limit; keynumidx, firstkey, keystep)
 * </pre>
 */
final class CommandReply {
    private static final int MIN_FIELDS = 6;
    private static final int MAX_FIELDS = 10;

    private final Map<String, CommandInfo> commands;
    /** The commands with a tip against caching, also those that {@link #commands} had before. */
    private final Set<String> uncacheable = new HashSet<>();
    /** The command that is being read, for messages. */
    private String place = "";

    /** A reader that adds what is missing in {@code commands}. */
    CommandReply(Map<String, CommandInfo> commands) {
        this.commands = commands;
    }

    void add(RespValue reply) {
        for (RespValue command : list(reply)) {
            if (!command.isNull()) {
                add(list(command), true);
            }
        }
    }

    /** Whether a tip says that the replies to a command must not be cached. */
    boolean forbidsCaching(String name) {
        return uncacheable.contains(name);
    }

    private void add(List<RespValue> fields, boolean top) {
        if (fields.size() < MIN_FIELDS) {
            throw bad("at least " + MIN_FIELDS + " fields", fields.size() + " fields");
        }
        String name = text(fields.get(0)).toLowerCase(Locale.ROOT);
        place = ", " + name;
        List<String> flags = texts(fields.get(2));
        if (fields.size() < MAX_FIELDS) {
            commands.putIfAbsent(name, new CommandInfo(name, flags, range(fields, flags)));
            return;
        }
        List<KeySpec> keys = new ArrayList<>();
        for (RespValue spec : list(fields.get(8))) {
            keys.add(spec(spec));
        }
        List<RespValue> subcommands = list(fields.get(9));
        List<String> tips = texts(fields.get(7));
        if (tips.contains("nondeterministic_output") || tips.contains("dont_cache")) {
            uncacheable.add(name);
        }
        CommandInfo command = new CommandInfo(
                name,
                !subcommands.isEmpty(),
                flags,
                keys,
                tip(tips, "request_policy:"),
                tip(tips, "response_policy:"),
                false,
                false);
        // A module can find further keys with code of its own. Only this flag shows that.
        boolean hidesKeys =
                flags.contains("movablekeys") && keys.stream().noneMatch(key -> key.counted() || key.word() != null);
        commands.putIfAbsent(name, command.withCacheable(command.isPlainRead() && !hidesKeys && !forbidsCaching(name)));
        for (RespValue subcommand : subcommands) {
            if (!top) {
                throw bad("no subcommands of a subcommand", subcommand);
            }
            add(list(subcommand), false);
        }
    }

    /** The keys as releases before 7.0 describe them. */
    private List<KeySpec> range(List<RespValue> fields, List<String> flags) {
        return KeySpec.ofRange(flags, number(fields.get(3)), number(fields.get(4)), number(fields.get(5)));
    }

    private static String tip(List<String> tips, String name) {
        return tips.stream()
                .filter(tip -> tip.startsWith(name))
                .map(tip -> tip.substring(name.length()))
                .findFirst()
                .orElse("");
    }

    private KeySpec spec(RespValue spec) {
        List<String> flags = texts(field(spec, "flags"));
        RespValue begin = field(spec, "begin_search");
        RespValue beginSpec = field(begin, "spec");
        String beginType = text(field(begin, "type"));
        RespValue find = field(spec, "find_keys");
        RespValue findSpec = field(find, "spec");
        String findType = text(field(find, "type"));
        boolean word = beginType.equals("keyword");
        boolean counted = findType.equals("keynum");
        if ((!word && !beginType.equals("index"))
                || (!counted && !findType.equals("range"))
                || flags.contains("incomplete")) {
            return KeySpec.UNKNOWN;
        }
        // Known servers place the number of keys directly before the first key.
        if (counted && (number(field(findSpec, "keynumidx")) != 0 || number(field(findSpec, "firstkey")) != 1)) {
            return KeySpec.UNKNOWN;
        }
        return KeySpec.of(
                word ? text(field(beginSpec, "keyword")).toLowerCase(Locale.ROOT) : null,
                number(field(beginSpec, word ? "startfrom" : "index")),
                counted,
                counted ? 0 : number(field(findSpec, "lastkey")),
                number(field(findSpec, "keystep")),
                counted ? 0 : number(field(findSpec, "limit")),
                flags.contains("not_key"));
    }

    /** The value of a key in a map, or in the array that RESP2 has instead. */
    private RespValue field(RespValue pairs, String key) {
        List<RespValue> children = list(pairs);
        for (int i = 0; i + 1 < children.size(); i += 2) {
            if (text(children.get(i)).equals(key)) {
                return children.get(i + 1);
            }
        }
        throw bad("a field " + key, pairs);
    }

    private List<String> texts(RespValue list) {
        return list(list).stream().map(this::text).toList();
    }

    private List<RespValue> list(RespValue value) {
        if (value.bare() instanceof RespAggregate aggregate) {
            return aggregate.children();
        }
        throw bad("an array", value);
    }

    private String text(RespValue value) {
        return switch (value.type()) {
            case SIMPLE_STRING, BULK_STRING, VERBATIM_STRING -> value.text();
            default -> throw bad("a string", value);
        };
    }

    private int number(RespValue value) {
        if (value.type() != RespType.INTEGER || value.longValue() != (int) value.longValue()) {
            throw bad("an integer of 32 bits", value);
        }
        return (int) value.longValue();
    }

    private IllegalArgumentException bad(String expected, Object found) {
        String shown = found.toString();
        ErrorReply error = found instanceof RespValue value ? ErrorReply.of(value) : null;
        return new IllegalArgumentException(
                "reply to COMMAND" + place + ": " + (shown.length() <= 64 ? shown : shown.substring(0, 64) + "…")
                        + " (expected: " + expected + ")",
                error == null ? null : new ErrorReplyException(error));
    }
}
