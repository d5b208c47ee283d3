package io.clusterwire.it.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.testkit.ClusterExtension;
import io.clusterwire.testkit.internal.data.DataCommands;
import io.clusterwire.testkit.internal.data.Entry;
import io.clusterwire.testkit.internal.data.Keyspace;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Sends the same random commands to a server and to {@link DataCommands}, and compares all replies. */
@Live
class DataCommandsIT {
    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(1, 0);

    private static final int COMMANDS = Integer.getInteger("data.commands", 30_000);
    private static final int BATCH = 100;

    /** Words in brackets are chosen at random from a list; words after a bar may be missing, repeated and in any order. */
    private static final List<String> COMMANDS_WITH_OPTIONS = List.of(
            "get K",
            "set K V | nx xx get keepttl ex:T px:T exat:A pxat:P",
            "set K V | nx xx get keepttl ex:T px:T exat:A pxat:P",
            "set K N",
            "set K V ifeq V | get",
            "set K V ifne V | get",
            "setnx K V",
            "setex K T V",
            "psetex K T V",
            "getset K V",
            "getdel K",
            "getex K | persist ex:T px:T exat:A pxat:P",
            "mget K K K",
            "mset K V K V",
            "mset K V K",
            "msetnx K V K V",
            "append K V",
            "strlen K",
            "getrange K N N",
            "substr K N N",
            "setrange K N V",
            "incr K",
            "decr K",
            "incrby K N",
            "decrby K N",
            "incrbyfloat K F",
            "expire K T | nx xx gt lt",
            "pexpire K T | nx xx gt lt",
            "expireat K A | nx xx gt lt",
            "pexpireat K P | nx xx gt lt",
            "ttl K",
            "pttl K",
            "expiretime K",
            "pexpiretime K",
            "persist K",
            "del K K",
            "unlink K",
            "exists K K K",
            "touch K K",
            "type K",
            "rename K K",
            "renamenx K K",
            "copy K K | replace",
            "keys G",
            "flushall | sync async",
            "scan 0 | match:G count:C type:Y");

    private static final Map<Character, List<String>> WORDS = Map.ofEntries(
            Map.entry('K', List.of("{s}a", "{s}b", "{s}c", "{s}d", "{s}e")),
            Map.entry(
                    'V',
                    List.of("", "x", "hello world", "12", "-7", "3.25", "007", "\r\n\0\u00ff", "9223372036854775806")),
            Map.entry(
                    'N',
                    List.of(
                            "0",
                            "1",
                            "-1",
                            "5",
                            "17",
                            "-3",
                            "x",
                            "9223372036854775807",
                            "-9223372036854775808",
                            "+1",
                            "01",
                            "")),
            Map.entry(
                    'F',
                    List.of("0.1", "-2.5", "1e3", "5.0e-2", "x", "", "1234567.891", "3", "1e20", "0", "-0.0000001")),
            Map.entry(
                    'T',
                    List.of(
                            "later",
                            "later",
                            "later",
                            "later",
                            "0",
                            "-1",
                            "x",
                            "9223372036854775807",
                            "9223372036854775")),
            Map.entry('A', List.of("4000000000", "5000000000", "1", "-1", "0", "x", "9223372036854775807")),
            Map.entry('P', List.of("4000000000000", "5000000000001", "1", "-1", "0", "9223372036854775807")),
            Map.entry(
                    'G',
                    List.of(
                            "*", "{s}a", "*[a-c]", "*[^a]", "?s?b", "{s}\\a", "*[", "*[\\]a]", "*[c-a]*", "**s}?*",
                            "{s}[b-", "*a\\")),
            Map.entry('C', List.of("1000", "1000", "1000", "0", "-1", "x")),
            Map.entry('Y', List.of("string", "STRING", "hash")));

    private final Random random = new Random(Long.getLong("data.seed", 19));
    private int times;
    private final Keyspace keyspace = new Keyspace();
    private final Keyspace copy = new Keyspace();
    private final DataCommands replica = new DataCommands(copy, command -> {});
    private final DataCommands commands = new DataCommands(keyspace, this::replicate);

    private void replicate(byte[]... command) {
        String name = new String(command[0], ISO_8859_1).toLowerCase(Locale.ROOT);
        assertThat(run(replica, name, command, 0, 2).isError()).as(name).isFalse();
    }

    private static RespValue run(DataCommands commands, String name, byte[][] arguments, long now, int protocol) {
        ByteBuf reply = Unpooled.buffer();
        commands.execute(name, arguments, now, new RespWriter().wrap(reply).protocol(protocol));
        return new RespValueReader(push -> {}).next(reply);
    }

    @Test
    void repliesAreThoseOfServerInBothProtocols() throws IOException {
        commands.release(LIVE.cluster().node(0).version());
        List<String> differences = new ArrayList<>();
        for (int protocol = 2; protocol <= 3; protocol++) {
            try (Connection server = LiveServers.connect(LIVE.cluster().node(0))) {
                server.hello(protocol);
                server.call("FLUSHALL");
                keyspace.clear();
                copy.clear();
                for (int i = 0; i < COMMANDS / 2; i += BATCH) {
                    compare(server, protocol, differences);
                    assertThat(differences).isEmpty();
                    assertThat(content(copy)).isEqualTo(content(keyspace));
                }
            }
        }
    }

    private static byte[][] bytes(String... words) {
        return Arrays.stream(words).map(word -> word.getBytes(ISO_8859_1)).toArray(byte[][]::new);
    }

    private void compare(Connection server, int protocol, List<String> differences) throws IOException {
        List<String[]> batch = new ArrayList<>();
        for (int i = 0; i < BATCH; i++) {
            String[] words = generate();
            batch.add(words);
            server.send(out -> out.command(bytes(words)));
        }
        for (String[] words : batch) {
            byte[][] arguments = bytes(words);
            RespValue expected = server.receive();
            RespValue found = run(commands, words[0], arguments, System.currentTimeMillis(), protocol);
            if (!isSame(words[0], expected, found)) {
                differences.add(String.join(" ", words) + ": " + found + " (expected: " + expected + ")");
            }
        }
    }

    /** Compares replies. The clocks of both differ by the time that the command was under way. */
    private static boolean isSame(String name, RespValue expected, RespValue found) {
        if (name.equals("keys") || name.equals("scan")) {
            return sorted(expected).equals(sorted(found));
        }
        boolean isTime = name.contains("ttl") || name.contains("expiretime");
        return expected.equals(found)
                || (isTime
                        && expected.type() == RespType.INTEGER
                        && found.type() == RespType.INTEGER
                        && Math.min(((RespScalar) expected).longValue(), ((RespScalar) found).longValue()) > 0
                        && Math.abs(((RespScalar) expected).longValue() - ((RespScalar) found).longValue())
                                < (name.startsWith("p") ? 60_000 : 60));
    }

    private static String sorted(RespValue reply) {
        return Arrays.stream(reply.toString().split("[\\[\\], ]+"))
                .sorted()
                .toList()
                .toString();
    }

    private static Map<String, String> content(Keyspace keyspace) {
        Map<String, String> content = new TreeMap<>();
        for (Entry entry : keyspace.snapshot()) {
            content.put(
                    new String(entry.key(), ISO_8859_1),
                    new String(entry.value(), ISO_8859_1) + " until " + entry.expiresAt());
        }
        return content;
    }

    private String[] generate() {
        String[] parts = any(COMMANDS_WITH_OPTIONS).split(" \\| ", -1);
        List<String> words = new ArrayList<>();
        for (String word : parts[0].split(" ", -1)) {
            words.add(word(word));
        }
        if (parts.length > 1) {
            for (int i = random.nextInt(4); i > 0; i--) {
                for (String word : any(List.of(parts[1].split(" ", -1))).split(":", -1)) {
                    words.add(word(word));
                }
            }
        }
        if (random.nextInt(50) == 0) {
            words.add("{s}x");
        }
        return words.toArray(String[]::new);
    }

    private String word(String word) {
        List<String> choices = word.length() == 1 ? WORDS.get(word.charAt(0)) : null;
        String chosen = choices == null ? word : any(choices);
        return chosen.equals("later") ? later() : chosen;
    }

    /** A long time that was not used before: which of two is longer must not depend on the clocks. */
    private String later() {
        return Long.toString(100_000_000 + 100_000L * (++times * 7919L % 100_003));
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
