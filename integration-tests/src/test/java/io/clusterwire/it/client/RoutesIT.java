package io.clusterwire.it.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.command.CommandTable;
import io.clusterwire.routing.CommandRouting;
import io.clusterwire.routing.CommandRouting.Target;
import io.clusterwire.routing.CommandRouting.Use;
import io.clusterwire.routing.SplitCommand;
import io.clusterwire.testkit.ClusterExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each command and subcommand of a server has one route: in every table, and in the client. */
@Live
class RoutesIT {
    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(1, 0);

    private static final int SUBCOMMANDS = 9;
    private static final List<String> ARGUMENTS = List.of(
            "",
            " a",
            " 12000",
            " reset",
            " 1 a",
            " b a",
            " a a 0",
            " a 1 a",
            " 2 a b",
            " a 1 b 2",
            " 0 1 a left",
            " a v ifdeq abc get",
            " block 1 streams a 0",
            " group g c streams a 0");

    @Test
    void shouldDecideTheSameWithEveryTable() {
        CommandRouting builtIn = new CommandRouting(CommandTable.builtIn());
        CommandRouting extended = new CommandRouting(CommandTable.builtIn().extendedBy(described()));
        List<String> differences = new ArrayList<>();
        for (String line : lines()) {
            if (!decision(builtIn, line).equals(decision(extended, line))) {
                differences.add(line + ": " + decision(builtIn, line) + " and " + decision(extended, line));
            }
        }
        assertThat(differences).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSendEachCommandAsTheRoutingSays(boolean isExtended) {
        CommandTable table = isExtended ? CommandTable.builtIn().extendedBy(described()) : CommandTable.builtIn();
        CommandRouting routing = new CommandRouting(table);
        RecordingCluster cluster = new RecordingCluster(table);
        List<String> differences = new ArrayList<>();
        for (String line : lines()) {
            Target target = route(routing, line);
            boolean endsAll = routing.use() == Use.SUBSCRIPTION && !line.contains(" ");
            if (line.startsWith("scan ") || endsAll) {
                continue; // Their nodes depend on the state of the client: a cursor, or its subscriptions.
            }
            List<RecordingCluster.Arrival> arrivals = cluster.submit(line.split(" ", -1));
            List<String> nodes = arrivals.stream()
                    .map(RecordingCluster.Arrival::node)
                    .sorted()
                    .toList();
            boolean isShared = routing.use() == Use.SHARED;
            if (!allowedNodes(routing, target).contains(nodes)
                    || arrivals.stream().anyMatch(arrival -> arrival.isShared() != isShared)) {
                differences.add(line + ": " + target + ", " + routing.use() + ", but " + arrivals);
            }
        }
        assertThat(differences).isEmpty();
    }

    /** Without a session, the client refuses what needs the caller's own connection. */
    private static List<List<String>> allowedNodes(CommandRouting routing, Target target) {
        if (routing.use() == Use.SESSION || routing.use() == Use.TRANSACTION) {
            return List.of(List.of());
        }
        return switch (target) {
            case SLOT -> List.of(List.of(RecordingCluster.ownerOf(routing.slot())));
            case SLOTS -> {
                SplitCommand split = new SplitCommand(routing);
                yield List.of(IntStream.range(0, split.size())
                        .mapToObj(part -> RecordingCluster.ownerOf(split.slot(part)))
                        .sorted()
                        .toList());
            }
            case ANY_NODE ->
                Stream.of("first", "second", "replica")
                        .limit(routing.isReplicaAllowed() ? 3 : 2)
                        .map(List::of)
                        .toList();
            case ALL_PRIMARIES -> List.of(List.of("first", "second"));
            case ALL_NODES -> List.of(List.of("first", "replica", "second"));
            case NAMED_NODE, CROSS_SLOT, UNKNOWN -> List.of(List.of());
        };
    }

    private static String decision(CommandRouting routing, String line) {
        return route(routing, line) + " " + routing.slot() + " " + routing.use();
    }

    private static Target route(CommandRouting routing, String line) {
        return routing.route(
                Stream.of(line.split(" ", -1)).map(word -> word.getBytes(UTF_8)).toArray(byte[][]::new));
    }

    private static RespValue described() {
        return LIVE.cluster().node(0).call("COMMAND");
    }

    /** Returns each command and subcommand in lower case, with each form of arguments. */
    private static List<String> lines() {
        List<String> names = names(described()).toList();
        assertThat(names).hasSizeGreaterThan(300).contains("client reply", "pubsub numsub");
        return names.stream()
                .flatMap(name -> ARGUMENTS.stream().map(arguments -> name + arguments))
                .toList();
    }

    private static Stream<String> names(RespValue commands) {
        return ((RespAggregate) commands)
                .children().stream()
                        .map(RespAggregate.class::cast)
                        .flatMap(command -> Stream.concat(
                                Stream.of(command.child(0)
                                        .text()
                                        .toLowerCase(Locale.ROOT)
                                        .replace('|', ' ')),
                                names(command.child(SUBCOMMANDS))));
    }
}
