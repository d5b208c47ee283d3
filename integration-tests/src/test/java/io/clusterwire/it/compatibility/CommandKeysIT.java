package io.clusterwire.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.command.CommandCursor;
import io.clusterwire.resp.command.CommandTable;
import io.clusterwire.testkit.ClusterExtension;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Asks a server for the keys of generated commands, and compares. See also {@link ExecutedKeysIT}. */
@Live
class CommandKeysIT {

    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(1, 0);

    private static final String NONE = "[]";
    private static final String BAD = "bad arguments";
    /** The table has no numbers of arguments: routing does not need them. */
    private static final String WRONG_NUMBER = "wrong number of arguments";

    private static final String UNKNOWN = "unknown command";
    private static final int TRIES = 200;
    private static final List<String> WORDS = List.of(
            "STORE",
            "store",
            "STOREDIST",
            "STREAMS",
            "KEYS",
            "COUNT",
            "LIMIT",
            "GET",
            "BY",
            "AUTH",
            "AUTH2",
            "COPY",
            "REPLACE",
            "WEIGHTS",
            "GROUP",
            "BLOCK",
            "WITHSCORES",
            "AGGREGATE",
            "");

    private final List<String> differences = new ArrayList<>();

    @Test
    void serversFindTheSameKeys() throws IOException {
        Random random = new Random(8);
        try (Connection connection = LiveServers.connect(LIVE.cluster().node(0))) {
            RespValue commands = connection.call("COMMAND");
            CommandCursor builtIn = new CommandCursor(CommandTable.builtIn());
            CommandCursor extended = new CommandCursor(CommandTable.builtIn().extendedBy(commands));
            // Sorted: servers list their commands in another order each time.
            Map<String, Integer> arities = new TreeMap<>();
            collect((RespAggregate) commands, arities);
            assertThat(arities).hasSizeGreaterThan(200);
            for (Map.Entry<String, Integer> command : arities.entrySet()) {
                String name = command.getKey();
                List<String[]> generated = new ArrayList<>();
                for (int i = 0; i < TRIES; i++) {
                    generated.add(generate(random, name, command.getValue()));
                }
                List<String> told = ask(connection, generated);
                for (int i = 0; i < TRIES; i++) {
                    compare(builtIn, generated.get(i), told.get(i));
                    compare(extended, generated.get(i), told.get(i));
                }
                assertThat(told).as("%s: something that the server takes", name).anyMatch(one -> !one.equals(BAD));
            }
        }
        assertThat(differences).isEmpty();
    }

    @Test
    void declaredCountsOfKeysAgreeWithServers() throws IOException {
        Random random = new Random(60);
        CommandCursor declared = new CommandCursor(CommandTable.builtIn().declaring("""
                eval        -3 no_mandatory_keys,numkeys=2
                zunionstore -4 write,numkeys=2 1 1 1
                lmpop       -4 write,numkeys=1
                """));
        try (Connection connection = LiveServers.connect(LIVE.cluster().node(0))) {
            for (String name : List.of("eval", "zunionstore", "lmpop")) {
                List<String[]> generated = Stream.generate(() -> generate(random, name, -4))
                        .limit(TRIES)
                        .toList();
                List<String> told = ask(connection, generated);
                for (int i = 0; i < TRIES; i++) {
                    // A declaration always allows a count of 0. Of these commands, only EVAL does.
                    if (name.equals("eval") || !generated.get(i)[name.equals("lmpop") ? 1 : 2].equals("0")) {
                        compare(declared, generated.get(i), told.get(i));
                    }
                }
                assertThat(told).as(name).anyMatch(keys -> keys.contains(", "));
            }
        }
        assertThat(differences).isEmpty();
    }

    private void compare(CommandCursor cursor, String[] words, String reply) {
        // All servers execute PFMERGE without a source, but GETKEYS of Valkey 9.1 and Redis 7.0 refuses it.
        String told =
                words.length == 2 && words[0].equals("pfmerge") && reply.equals(BAD) ? "[" + words[1] + "]" : reply;
        String found = found(cursor, words);
        boolean slotWithoutKey = words[0].matches("spublish|s(un)?subscribe|clusterscan");
        boolean unknownSubcommand = found.equals(NONE) && told.equals(UNKNOWN);
        if (!told.equals(found)
                && !told.equals(WRONG_NUMBER)
                && !unknownSubcommand
                && !(slotWithoutKey && told.equals(NONE))) {
            differences.add(String.join(" ", words) + ": server " + told + ", found " + found);
        }
    }

    private static List<String> ask(Connection connection, List<String[]> generated) throws IOException {
        for (String[] words : generated) {
            connection.send(out -> {
                out.command(words.length + 2).argument("COMMAND").argument("GETKEYS");
                for (String word : words) {
                    out.argument(word);
                }
            });
        }
        List<String> told = new ArrayList<>();
        for (int i = 0; i < generated.size(); i++) {
            told.add(told(connection.receive()));
        }
        return told;
    }

    private static String told(RespValue reply) {
        if (reply instanceof RespAggregate keys) {
            return keys.children().stream().map(RespValue::text).toList().toString();
        }
        String error = reply.text();
        if (error.contains("no key arguments")) {
            return NONE;
        }
        if (error.contains("Invalid number of arguments")) {
            return WRONG_NUMBER;
        }
        return error.contains("Invalid command") ? UNKNOWN : error.contains("Invalid") ? BAD : error;
    }

    private static String found(CommandCursor cursor, String[] words) {
        int count = cursor.read(Stream.of(words)
                        .map(word -> word.getBytes(StandardCharsets.UTF_8))
                        .toArray(byte[][]::new))
                .keyCount();
        if (count < 0) {
            return count == CommandCursor.BAD_ARGUMENTS ? BAD : UNKNOWN;
        }
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            keys.add(words[cursor.keyArgument(i)]);
        }
        return keys.toString();
    }

    /** A command of a plausible length: words that tell where they stand, numbers, and option words of all commands. */
    private static String[] generate(Random random, String name, int arity) {
        int least = Math.abs(arity);
        String[] command = name.split("\\|", -1);
        // A name alone cannot be asked for.
        int count = Math.max(
                Math.max(2, command.length),
                arity >= 0 && random.nextInt(8) > 0
                        ? least
                        : least + random.nextInt(9) - random.nextInt(2) * random.nextInt(2));
        String[] words = Arrays.copyOf(command, count);
        for (int i = command.length; i < count; i++) {
            int kind = random.nextInt(10);
            words[i] = kind < 5
                    ? "word" + i
                    : kind < 7
                            ? String.valueOf(random.nextInt(6) - 1)
                            : WORDS.get(random.nextInt(random.nextBoolean() ? 5 : WORDS.size()));
        }
        for (int i = 1; name.equals("migrate") && i < count; i++) {
            // Where this word is no option, or has no keys behind it, servers see keys in what is no command.
            if (words[i].equals("KEYS") && (i < 6 || i == count - 1)) {
                words[i] = "word" + i;
            }
        }
        for (int i = 1; name.equals("xreadgroup") && i < count; i++) {
            // Servers take the name of a group or consumer for this option, and differ if it comes before GROUP.
            if (words[i].equals("STREAMS") && (i < 4 || isValueOf(words, i, 2, "GROUP"))) {
                words[i] = "word" + i;
            }
        }
        for (int i = 1; name.equals("sort") && i < count; i++) {
            // Servers take a destination for an option.
            if (words[i].matches("(?i)store|limit|get|by") && isValueOf(words, i, 1, "STORE")) {
                words[i] = "word" + i;
            }
        }
        boolean store = false;
        for (int i = 1; name.startsWith("georadius") && i < count; i++) {
            // Servers differ in what they find in commands that they refuse: an option that is too early, or given
            // twice.
            if (words[i].toUpperCase(Locale.ROOT).startsWith("STORE")) {
                words[i] = store || i < 6 ? "word" + i : words[i];
                store |= i >= 6;
            }
        }
        return words;
    }

    private static boolean isValueOf(String[] words, int index, int values, String option) {
        return Arrays.stream(words, Math.max(0, index - values), index).anyMatch(option::equalsIgnoreCase);
    }

    /** Names and arities from a COMMAND reply, subcommands as {@code container|subcommand}. */
    private static void collect(RespAggregate commands, Map<String, Integer> arities) {
        for (RespValue command : commands.children()) {
            List<RespValue> fields = ((RespAggregate) command).children();
            arities.put(fields.get(0).text(), (int) fields.get(1).longValue());
            if (fields.size() > 9) {
                collect((RespAggregate) fields.get(9), arities);
            }
        }
    }
}
