package io.clusterwire.testkit.internal.data;

import io.clusterwire.netty.node.CommandException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The options of SET and GETEX. */
final class SetOptions {
    private static final Set<String> TIMES = Set.of("ex", "px", "exat", "pxat");

    private boolean onlyNew;
    private boolean onlyOld;
    private boolean mustDiffer;
    private byte @Nullable [] expected;
    boolean get;
    /** The option about the expiry, in lower case: one of {@link #TIMES}, keepttl, persist, or empty. */
    private String time = "";

    private byte[] amount = {};

    private SetOptions() {}

    static SetOptions read(Call call, int first, boolean set) {
        SetOptions options = new SetOptions();
        for (int i = first; i < call.count(); i++) {
            String word = call.text(i).toLowerCase(Locale.ROOT);
            boolean isTime = TIMES.contains(word) && i + 1 < call.count();
            if (isTime || word.equals(set ? "keepttl" : "persist")) {
                if (!options.time.isEmpty() && !options.time.equals(word)) {
                    throw Call.syntaxError();
                }
                options.time = word;
                if (isTime) {
                    options.amount = call.arguments[++i];
                }
            } else if (set && i + 1 < call.count() && options.takesComparison(call, word)) {
                options.mustDiffer = word.equals("ifne");
                options.expected = call.arguments[++i];
            } else if (!set || !options.readCondition(word)) {
                throw Call.syntaxError();
            }
        }
        if (options.expected != null && (options.onlyNew || options.onlyOld) && !call.isFromPrimary()) {
            throw Call.syntaxError();
        }
        return options;
    }

    private boolean takesComparison(Call call, String word) {
        if (call.isFromPrimary()) {
            return word.matches("ifd?(eq|ne)");
        }
        boolean isRedis = call.version.isRedis(8, 4);
        if (isRedis && word.matches("ifd(eq|ne)")) {
            throw new CommandException("ERR syntax error " + DataCommands.LACKING);
        }
        boolean isKnown = word.equals("ifeq") ? isRedis || call.version.isValkey(8, 1) : isRedis && word.equals("ifne");
        return isKnown && expected == null;
    }

    /** Whether the conditions hold. A primary sends only the commands for which they did. */
    boolean allows(Call call, @Nullable Entry old) {
        if (call.isFromPrimary()) {
            return true;
        }
        if (expected != null) {
            return mustDiffer != (old != null && Arrays.equals(old.value(), expected));
        }
        return old == null ? !onlyOld : !onlyNew;
    }

    private boolean readCondition(String word) {
        switch (word) {
            case "nx" -> onlyNew = true;
            case "xx" -> onlyOld = true;
            case "get" -> get = true;
            default -> {
                return false;
            }
        }
        return !(onlyNew && onlyOld);
    }

    boolean isTime(String option) {
        return time.equals(option);
    }

    /** The expiry that the options state, or {@link Entry#NO_EXPIRY}. */
    long expiresAt(Call call) {
        return TIMES.contains(time) ? expiresAt(call, time, amount) : Entry.NO_EXPIRY;
    }

    static long expiresAt(Call call, String unit, byte[] amount) {
        long value = Call.integer(amount);
        boolean seconds = unit.startsWith("ex");
        if (value > 0 && (!seconds || value <= Long.MAX_VALUE / 1000)) {
            long at = (seconds ? 1000 * value : value) + (unit.endsWith("at") ? 0 : call.start());
            if (at > 0) {
                return at;
            }
        }
        throw new CommandException("ERR invalid expire time in '" + call.name + "' command");
    }
}
