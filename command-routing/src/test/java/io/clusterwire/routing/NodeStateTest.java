package io.clusterwire.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.command.CommandTable;
import io.clusterwire.routing.CommandRouting.Target;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that servers flag as read-only, but whose cursor belongs to one node. */
class NodeStateTest {
    private final Commands commands = new Commands();

    @ParameterizedTest
    @CsvSource({
        "FT.CURSOR READ i 7, NONE, false",
        "ft.cursor read i 7 COUNT 10, NONE, false",
        "FT.CURSOR DEL i 7, NONE, false",
        "FT.AGGREGATE i * WITHCURSOR COUNT 10, SAME_REPLY, false",
        "FT.PROFILE i AGGREGATE QUERY * withcursor, SAME_REPLY, false",
        "PHSCAN k path 12, SAME_REPLY, false",
        "FT.AGGREGATE i withcursor, SAME_REPLY, true",
        "FT.SEARCH i q, SAME_REPLY, true",
        "PHPATHSCAN k 0, SAME_REPLY, true" // Its cursor is a position in the order of the paths.
    })
    void shouldNeitherRepeatNorMoveACursor(String line, Idempotence idempotence, boolean isReplicaAllowed) {
        commands.route(line);
        assertThat(commands.routing.idempotence()).isEqualTo(idempotence);
        assertThat(commands.routing.isReplicaAllowed()).isEqualTo(isReplicaAllowed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"FT.CURSOR READ i 7", "FT.CURSOR DEL i 7"})
    void shouldNeedTheNodeOfACursorWithoutATipOfTheServer(String line) {
        CommandRouting routing = new CommandRouting(
                CommandTable.builtIn().declaring("ft.cursor|read -4 readonly\nft.cursor|del 4 readonly"));
        byte[][] words = Stream.of(line.split(" ", -1))
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
        assertThat(routing.route(words)).isEqualTo(Target.NAMED_NODE);
    }
}
