package io.clusterwire.it.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.command.CommandTable;
import io.clusterwire.routing.CommandRouting;
import io.clusterwire.routing.Idempotence;
import io.clusterwire.testkit.ClusterExtension;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs each write that a resend rule would repeat twice on a server, and compares the data and the replies. */
@Live
class ResendRuleIT {
    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(1, 0);

    /** Words with @ are keys; @n is missing. */
    private static final List<String> DATA = List.of(
            "FLUSHALL",
            "SET @k 1",
            "SET @t 2 EX 9000",
            "RPUSH @l 2 1",
            "SADD @s 1 2",
            "SADD @u 2 3",
            "HSET @h f 1",
            "ZADD @z 1 a 2 b",
            "GEOADD @g 1 1 a 2 2 b",
            "PFADD @p a",
            "XADD @x 1-1 f v",
            "XGROUP CREATE @x g 0",
            "SET @w1 9",
            "SET @w2 5");

    /** A bar separates alternatives, a comma the words of one, and _ stands for no word. */
    private static final String COMMANDS = """
        SET @k|@t|@n|@l 1|v _|NX|XX|GET|IFEQ,1|IFNE,1 _|KEEPTTL|EX,9000|EX,0|EXAT,1|PXAT,9000000000000
        SETEX|PSETEX @k|@n 0|-1|9000000 v
        MSET|MSETNX @k|@n 1 @k|@n 2
        MSETEX 1 @k|@n v _|NX|XX _|EX,9000|EXAT,1|KEEPTTL
        EXPIRE|PEXPIRE|EXPIREAT|PEXPIREAT @k|@t|@n 0|-1|-9000|00|9000000|9000000000000 _|NX|XX|GT|LT
        DEL|UNLINK|PERSIST|GETDEL|DELEX @k|@t|@n
        DELIFEQ|GETSET|SETNX @k|@n 1|2
        SETRANGE|SETBIT @k|@n 0|9 0|1
        LSET @l 0|-1|9 v
        HMSET|HSET|HSETNX @h|@n f|e 2
        HDEL @h f|e
        SADD|SREM @s|@n 1|9 _|2
        SMOVE @s @s|@u|@n 1|9
        ZADD @z|@n _|CH|NX|GT|INCR|CH,INCR 1|-inf|inf|+5 a|c
        ZREM @z a _|b
        GEOADD @g _|CH|NX 3 3 a|c
        PFADD @p|@n _|b
        PFMERGE @p|@n _|@p|@n
        RENAME|COPY @k|@n @k|@t|@n _|REPLACE
        RESTORE @k|@n 0|9000000 PAYLOAD _|REPLACE _|ABSTTL
        SUNIONSTORE|SINTERSTORE|SDIFFSTORE @n|@s|@u @s @u
        ZUNIONSTORE|ZINTERSTORE|ZDIFFSTORE @n|@z|@s 2 @z @s _|WEIGHTS,2,3
        ZRANGESTORE @n|@z @z 1 -1
        BITOP XOR|NOT @n|@k @k _|@t
        GEOSEARCHSTORE @n|@g @g FROMLONLAT 1 1 BYRADIUS 900 km _|STOREDIST
        GEORADIUS @g 1 1 900 km _|STORE,@n|STOREDIST,@n _|STOREDIST,@g
        GEORADIUSBYMEMBER @g a 900 km _|STORE,@n|STOREDIST,@n _|STOREDIST,@g
        SORT @l _|LIMIT,1,5|BY,@w*|GET,@w* _|STORE,@n|STORE,@l|STORE,@w1
        XADD @x|@n _|NOMKSTREAM|IDMP,p,1|IDMPAUTO,p _|MAXLEN,0|MAXLEN,=,1|MINID,9 *|5-*|5-1|5 f v
        XDEL @x 1-1|2-1
        XACK @x g 1-1
        XGROUP CREATE @x|@n g|e $ _|MKSTREAM
        """;

    private final CommandRouting routing = new CommandRouting(CommandTable.builtIn());
    private byte[] dump = {};

    @Test
    void shouldRepeatOnlyWhatASecondExecutionLeavesTheSame() throws IOException {
        List<String> wrong = new ArrayList<>();
        Set<String> tried = new HashSet<>();
        try (Connection server = LiveServers.connect(LIVE.cluster().node(0))) {
            run(server, DATA);
            dump = ((RespText) run(server, List.of("DUMP @k")).get(0)).toByteArray();
            for (String command : COMMANDS.lines().flatMap(ResendRuleIT::expand).toList()) {
                Idempotence rule = ruleOf(command);
                if (rule == Idempotence.NONE) {
                    continue;
                }
                tried.add(command.split(" ", 2)[0]);
                run(server, DATA);
                List<RespValue> first = runAndRead(server, command);
                List<RespValue> second = runAndRead(server, command);
                int from = rule == Idempotence.SAME_REPLY ? 0 : 1;
                if (!first.subList(from, first.size()).equals(second.subList(from, first.size()))) {
                    wrong.add(rule + " " + command + ": " + first + ", then " + second);
                }
            }
            for (RespValue name : ((RespAggregate) server.call("ACL", "CAT", "write")).children()) {
                String word = name.text().toUpperCase(Locale.ROOT);
                if (!tried.contains(word) && ruleOf(word + " @k 1") != Idempotence.NONE) {
                    wrong.add(word + " would be repeated, and is not tried here");
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    private static Stream<String> expand(String template) {
        Stream<String> commands = Stream.of("");
        for (String word : template.split(" ", -1)) {
            commands = commands.flatMap(start -> Stream.of(word.split("\\|", -1))
                    .map(one -> one.equals("_") ? start : start + " " + one.replace(',', ' ')));
        }
        return commands.map(String::strip);
    }

    private Idempotence ruleOf(String command) {
        routing.route(words(command));
        return routing.idempotence();
    }

    /** Returns the reply, then the values of the keys. The dump of a stream also counts refused duplicates. */
    private List<RespValue> runAndRead(Connection server, String command) throws IOException {
        Stream<String> reads = Stream.of(command.split(" ", -1))
                .filter(word -> word.startsWith("@"))
                .map(key -> command.startsWith("XADD") ? "XRANGE " + key + " - +" : "DUMP " + key);
        return run(server, Stream.concat(Stream.of(command), reads).toList());
    }

    private List<RespValue> run(Connection server, List<String> commands) throws IOException {
        commands.forEach(command -> server.send(out -> out.command(words(command))));
        List<RespValue> replies = new ArrayList<>();
        while (replies.size() < commands.size()) {
            replies.add(server.receive());
        }
        return replies;
    }

    private byte[][] words(String command) {
        return Stream.of(command.replace("@", "{k}").split(" ", -1))
                .map(word -> word.equals("PAYLOAD") ? dump : word.getBytes(US_ASCII))
                .toArray(byte[][]::new);
    }
}
