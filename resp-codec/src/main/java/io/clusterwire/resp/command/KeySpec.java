package io.clusterwire.resp.command;

import io.clusterwire.resp.command.internal.Declaration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a command has keys: one key specification of a reply to COMMAND. As text:
 *
 * <pre>
 * spec  = "?"                     ; only the server can find the keys
 *       / begin [ "#" / ".." last ] [ "/" step ] [ "%" limit ] [ "!" ]
 * begin = index                   ; the first key is this argument
 *       / WORD "@" start          ; the first key follows this word. It is searched from argument start on;
 *                                 ; if start is negative, from the end backwards
 * "#"                             ; the argument at begin is the number of keys, which follow it
 * last                            ; if 0 or more, the last key counted from the first one; the default is 0
 *                                 ; if negative, the last key counted from the end of the arguments
 * limit                           ; only the first 1/limit of the arguments from the first key on are keys
 * "!"                             ; not a key, but it has a slot: a sharded channel, the cursor of a scan
 * </pre>
 *
 * @param word the word before the first key, in lower case; null if there is none
 * @param begin an index, or where to search the word; 0 if only the server can find the keys
 * @param counted whether the number of keys is an argument
 * @param last see above
 * @param step distance between two keys, 1 or more
 * @param limit 0 for none
 * @param notKey whether the arguments are not keys
 * @param allowsZero whether the number of keys may be 0; only declarations say so, and the text does not show it
 */
record KeySpec(
        @Nullable String word,
        int begin,
        boolean counted,
        int last,
        int step,
        int limit,
        boolean notKey,
        boolean allowsZero) {
    static final KeySpec UNKNOWN = new KeySpec(null, 0, false, 0, 1, 0, false, false);

    private static final Pattern TEXT =
            Pattern.compile("(?:([A-Z]+)@(-?\\d+)|(\\d+))(?:(#)|\\.\\.(-?\\d+))?(?:/(\\d+))?(?:%(\\d+))?(!)?");

    static KeySpec parse(String text) {
        Matcher m = TEXT.matcher(text);
        if (!m.matches()) {
            return UNKNOWN;
        }
        String word = m.group(1);
        return new KeySpec(
                word == null ? null : word.toLowerCase(Locale.ROOT),
                number(m.group(word == null ? 3 : 2), 0),
                m.group(4) != null,
                number(m.group(5), 0),
                number(m.group(6), 1),
                number(m.group(7), 0),
                m.group(8) != null,
                false);
    }

    /** A specification with these components, or {@link #UNKNOWN} if they would not describe any keys. */
    static KeySpec of(
            @Nullable String word, int begin, boolean counted, int last, int step, int limit, boolean notKey) {
        return step < 1 || limit < 0 || (word == null && begin < 0)
                ? UNKNOWN
                : new KeySpec(word, begin, counted, last, step, limit, notKey, false);
    }

    /** The keys of a command that is described by its flags, its first and last key, and their distance. */
    static List<KeySpec> ofRange(List<String> flags, int first, int last, int step) {
        List<KeySpec> specs = new ArrayList<>();
        if (first != 0) {
            specs.add(of(null, first, false, last < 0 ? last : last - first, step, 0, false));
        }
        List<KeySpec> counts = flags.stream()
                .filter(flag -> flag.startsWith(Declaration.KEY_COUNT_PREFIX))
                .map(KeySpec::ofCount)
                .toList();
        specs.addAll(counts);
        return counts.isEmpty() && flags.contains("movablekeys") ? List.of(UNKNOWN) : specs;
    }

    private static KeySpec ofCount(String flag) {
        Matcher m = Declaration.KEY_COUNT.matcher(flag);
        return m.matches()
                ? new KeySpec(null, number(m.group(1), 0), true, 0, number(m.group(2), 1), 0, false, true)
                : UNKNOWN;
    }

    private static int number(@Nullable String digits, int otherwise) {
        return digits == null ? otherwise : Integer.parseInt(digits);
    }

    boolean isUnknown() {
        return begin == 0;
    }

    /** Adds the keys that the arguments have here. Returns false if the arguments do not fit. */
    boolean find(CommandCursor command) {
        int count = command.argumentCount();
        long first = word == null ? begin : afterWord(command, word);
        if (first == 0 || (word != null && first == count)) {
            return true; // An option that was not given, or without a value: the command itself reports that.
        }
        long end;
        if (counted) {
            int keys = first < count ? command.number((int) first) : -1;
            if (keys == 0 && allowsZero) {
                return true;
            }
            first++;
            end = keys < 0 ? -1 : first + ((long) keys - 1) * step + 1;
        } else if (last >= 0) {
            end = first + last + 1;
        } else {
            end = (limit == 0 ? count : first + (count - first) / limit) + last + 1;
        }
        if (end > count || end <= first) {
            // SUNSUBSCRIBE without a channel means all channels.
            return notKey && first == count;
        }
        for (long i = first; i < end; i += step) {
            command.addKey((int) i);
        }
        return true;
    }

    private int afterWord(CommandCursor command, String searched) {
        int count = command.argumentCount();
        int direction = begin > 0 ? 1 : -1;
        for (int i = begin > 0 ? begin : count + begin; i >= 1 && i < count; i += direction) {
            if (command.isWord(i, searched)) {
                return i + 1;
            }
        }
        return 0;
    }

    @Override
    public String toString() {
        return isUnknown()
                ? "?"
                : (word == null ? "" : word.toUpperCase(Locale.ROOT) + '@')
                        + begin
                        + (counted ? "#" : "")
                        + (last == 0 ? "" : ".." + last)
                        + (step == 1 ? "" : "/" + step)
                        + (limit == 0 ? "" : "%" + limit)
                        + (notKey ? "!" : "");
    }
}
