package io.clusterwire.it.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.command.CommandCursor;
import io.clusterwire.resp.command.CommandInfo;
import io.clusterwire.resp.command.CommandTable;
import io.clusterwire.testkit.ClusterExtension;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Compares {@link CommandInfo#isCacheable} with the flags and tips of a server. */
@Live
class CacheableCommandsIT {

    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(1, 0);

    /** The read-only commands with keys that are not cacheable, although a server has no tip against it. */
    private static final Map<String, String> EXCEPTIONS = byCommand("""
            eval_ro evalsha_ro fcall_ro: a script can read the clock, and keys that it does not name
            httl hpttl: the reply changes with time; only Redis has the tip
            expiretime pexpiretime hexpiretime hpexpiretime: an expiry is not part of the value
            touch: its purpose is its effect on eviction
            pfcount: it stores the cardinality in the value
            sort_ro: BY and GET read keys that are not arguments
            xread: it can block, and the id $ depends on the time of the call
            xinfo|groups xinfo|stream: consumer groups change without an invalidation
            memory|usage: the size depends on the allocator, and changes with rehashing
            arinfo vinfo vlinks: the reply describes the internal layout
            vrandmember: the reply is random
            vsim: the search is approximate, in a graph that is built at random
            """);

    @Test
    void onlyTheListedCommandsDifferFromTheTips() throws IOException {
        RespValue commands;
        try (Connection connection = LiveServers.connect(LIVE.cluster().node(0))) {
            commands = connection.call("COMMAND");
        }
        Map<String, Boolean> byTips = new TreeMap<>();
        collect(commands, byTips);
        assertThat(byTips)
                .containsEntry("get", true)
                .containsEntry("ttl", false)
                .containsEntry("touch", true);
        for (CommandTable table :
                List.of(CommandTable.builtIn(), CommandTable.builtIn().extendedBy(commands))) {
            byTips.forEach((name, allowed) -> assertThat(isCacheable(table, name))
                    .as("%s (%s)", name, EXCEPTIONS.getOrDefault(name, "no exception"))
                    .isEqualTo(allowed && !EXCEPTIONS.containsKey(name)));
        }
    }

    /** For each command and subcommand, whether it is read-only, has keys, and has no tip against caching. */
    private static void collect(RespValue commands, Map<String, Boolean> byTips) {
        for (RespValue command : children(commands)) {
            List<RespValue> fields = children(command);
            byTips.put(
                    fields.get(0).text().toLowerCase(Locale.ROOT),
                    contains(fields.get(2), "readonly")
                            && !children(fields.get(8)).isEmpty()
                            && !contains(fields.get(7), "nondeterministic_output")
                            && !contains(fields.get(7), "dont_cache"));
            collect(fields.get(9), byTips);
        }
    }

    private static boolean isCacheable(CommandTable table, String name) {
        byte[][] words = Stream.of(name.split("\\|", -1))
                .map(word -> word.getBytes(UTF_8))
                .toArray(byte[][]::new);
        CommandInfo info = new CommandCursor(table).read(words).info();
        return info != null && info.isCacheable();
    }

    private static boolean contains(RespValue words, String word) {
        return children(words).stream().anyMatch(each -> each.text().equals(word));
    }

    private static List<RespValue> children(RespValue value) {
        return ((RespAggregate) value).children();
    }

    private static Map<String, String> byCommand(String lines) {
        Map<String, String> reasons = new TreeMap<>();
        lines.lines().map(line -> line.split(": ", 2)).forEach(line -> {
            Stream.of(line[0].split(" ", -1)).forEach(name -> reasons.put(name, line[1]));
        });
        return reasons;
    }
}
