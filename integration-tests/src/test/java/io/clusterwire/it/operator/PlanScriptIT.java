package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.slot.HashTag;
import io.clusterwire.testkit.TestNode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script of a plan against servers that hold keys of any bytes. */
class PlanScriptIT {

    /** Starts of keys: Java serialization, NUL, line ends, quotes, blanks, invalid UTF-8, words of a shell. */
    private static final List<String> STARTS = List.of(
            "\u00ac\u00ed\u0000\u0005t\u0000\u0003",
            "nul\u0000",
            "line\nend\r\n",
            "'\"\\",
            " ",
            "\u00ff\u00fe",
            "$(id)",
            "-x",
            "");

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "key by key, with TLS and a password: {0}")
    @ValueSource(booleans = {false, true})
    void everyKeyArrivesAlthoughTheScriptIsKilledAfterEachChange(boolean keyByKey) throws Exception {
        try (Operator operator =
                new Operator(folder, Operator.withoutElections(3).replicas(keyByKey ? 0 : 1), keyByKey)) {
            operator.write(Stream.of(0, 5461)
                    .flatMap(slot -> STARTS.stream().map(start -> start + "{" + HashTag.forSlot(slot) + "}")));
            operator.write(IntStream.range(0, 250).mapToObj(i -> "{" + HashTag.forSlot(0) + "}" + i));
            operator.assertWhole("no-replica");
            String script = operator.nodes(
                    "plan --slots 2 --format commands --to " + operator.node(2).id());

            operator.runInterrupted((keyByKey ? "KEY_BY_KEY=1\n" : "") + script);

            operator.assertWhole("no-replica");
            assertThat(operator.node(2).slots().toString(",")).isEqualTo("0,5461,10922-16383");
        }
    }

    @Test
    void aPrimaryThatGivesAwayItsLastSlotKeepsNoMark() throws Exception {
        try (Operator operator = new Operator(folder, Operator.servers(1, 0), false)) {
            operator.write(Stream.of("{" + HashTag.forSlot(0) + "}"));
            List<TestNode> targets = List.of(operator.addSpare(), operator.node(0));
            targets.get(0)
                    .text(
                            "CLUSTER",
                            "MEET",
                            operator.node(0).host(),
                            "" + operator.node(0).port());
            for (TestNode to : targets) {
                operator.assertWhole("no-replica");
                operator.runInterrupted(
                        "KEY_BY_KEY=1\n" + operator.nodes("plan --slots 1 --format commands --to " + to.id()));
            }
            operator.assertWhole();
        }
    }
}
