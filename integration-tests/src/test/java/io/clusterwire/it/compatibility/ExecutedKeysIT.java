package io.clusterwire.it.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.Live;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.command.CommandCursor;
import io.clusterwire.resp.command.CommandTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Executes commands with repeated and reordered options, and compares the keys that the server has used. */
@Live
class ExecutedKeysIT {
    private static final int ROUNDS = 150;
    /** Names of keys, groups and users that look like options. */
    private static final List<String> NAMES =
            List.of("plain", "store", "storedist", "get", "by", "limit", "group", "streams", "block", "keys", "auth");

    private final Random random = new Random(50);
    private LoneServer server;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        server = LoneServer.standalone(folder);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "RPUSH source 1 2, SORT source, STORE ?;STORE ?;GET ?;BY ?;LIMIT 0 9;ALPHA;DESC",
        "GEOADD source 0 0 store, GEORADIUS source 0 0 1 km, STORE ?;STOREDIST ?;COUNT 1;ASC",
        "GEOADD source 0 0 store, GEORADIUSBYMEMBER source store 1 km, STORE ?;STOREDIST ?;COUNT 1;ASC"
    })
    void theDestinationIsTheKeyThatChanges(String setUp, String start, String options) throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            server.call("FLUSHALL");
            server.call(setUp.split(" ", -1));
            String[] command = generate(start, options, "", "");
            server.call(command);
            assertThat(keys(command)).as(String.join(" ", command)).containsExactlyInAnyOrderElementsOf(keysOf(server));
        }
    }

    @Test
    void theStreamsAreThoseInTheReply() throws IOException {
        server.call("HELLO", "2");
        for (String stream : NAMES) {
            for (String group : NAMES) {
                server.call("XGROUP", "CREATE", stream, group, "0", "MKSTREAM");
            }
        }
        for (int round = 0; round < ROUNDS; round++) {
            // For the history of a consumer, the reply lists each stream even if it has no entries.
            String end = random.nextBoolean() ? "STREAMS ? 0" : "STREAMS ? ? 0 0";
            String[] command = generate("XREADGROUP", "GROUP ? ?;COUNT 1;BLOCK 1;NOACK", "GROUP ? ?", end);
            RespAggregate reply = (RespAggregate) server.call(command);
            assertThat(keys(command))
                    .as(String.join(" ", command))
                    .isEqualTo(reply.children().stream()
                            .map(stream -> ((RespAggregate) stream).child(0).text())
                            .toList());
        }
    }

    @Test
    void theMigratedKeysAreThoseThatArrive(@TempDir Path folder) throws Exception {
        try (LoneServer target = LoneServer.standalone(folder)) {
            for (String user : NAMES) {
                target.call("ACL", "SETUSER", user, "on", "nopass", "~*", "+@all");
                target.call("ACL", "SETUSER", "default", ">" + user);
                server.call("SET", user, "1");
            }
            for (int round = 0; round < ROUNDS; round++) {
                target.call("FLUSHALL");
                boolean many = random.nextBoolean();
                String start = "MIGRATE 127.0.0.1 " + target.port() + (many ? "  " : " ? ") + "0 60000 COPY REPLACE";
                String[] command = generate(start, "AUTH ?;AUTH2 ? ?;COPY", "AUTH2 ? ?", many ? "KEYS ? ?" : "");
                server.call(command);
                assertThat(keys(command)).as(String.join(" ", command)).hasSameElementsAs(keysOf(target));
            }
        }
    }

    /** Puts the required option and up to four others between start and end. A question mark becomes a name. */
    private String[] generate(String start, String options, String required, String end) {
        String[] choices = options.split(";", -1);
        List<String> parts = new ArrayList<>(List.of(required));
        random.ints(random.nextInt(5), 0, choices.length).forEach(choice -> parts.add(choices[choice]));
        Collections.shuffle(parts, random);
        parts.add(0, start);
        parts.add(end);
        return parts.stream()
                .filter(part -> !part.isEmpty())
                .flatMap(part -> Stream.of(part.split(" ", -1)))
                .map(word -> word.equals("?") ? NAMES.get(random.nextInt(NAMES.size())) : word)
                .toArray(String[]::new);
    }

    private static List<String> keysOf(LoneServer server) throws IOException {
        return ((RespAggregate) server.call("KEYS", "*"))
                .children().stream().map(RespValue::text).toList();
    }

    private static List<String> keys(String[] command) {
        CommandCursor cursor = new CommandCursor(CommandTable.builtIn())
                .read(Stream.of(command).map(word -> word.getBytes(UTF_8)).toArray(byte[][]::new));
        return IntStream.range(0, cursor.keyCount())
                .mapToObj(key -> command[cursor.keyArgument(key)])
                .toList();
    }
}
