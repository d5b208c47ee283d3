package io.clusterwire.cli.nodes;

import static io.clusterwire.cli.nodes.SixNodes.info;
import static io.clusterwire.cli.nodes.SixNodes.listing;
import static io.clusterwire.cli.nodes.SixNodes.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first line says what clients see, and calls slots served only if the input shows it. */
class HeadlineTest {
    private static final String FAILED = listing(1, 60, "fail", "2");
    private static final String ISOLATED = listing(1, 60, "fail?", "23456");
    private static final String LOST = "5462 of 16384 slots have no working primary, and all keys are refused";

    @TempDir
    private Path folder;

    private String svg(String text) throws IOException {
        Path file = folder.resolve("map.svg");
        nodes(text, "map", "-o", file.toString());
        return Files.readString(file);
    }

    private void assertMeaning(String text, String meaning) throws IOException {
        assertThat(nodes(text, "check").lines()[0].replaceFirst("( \\(\\d+ views\\))?\\.$", ""))
                .isEqualTo("down: " + meaning);
        assertThat(nodes(text, "show").out()).contains(meaning + "\n").doesNotContain("slots served");
        assertThat(svg(text)).contains("<title>down: " + meaning + "</title>");
    }

    @Test
    void shouldNameTheDefaultIfTheInputLacksTheState() throws IOException {
        assertMeaning(FAILED, LOST + " unless cluster-require-full-coverage is no");
    }

    @Test
    void shouldSayWhereKeysAreRefused() throws IOException {
        String second = listing(3, 60, "fail", "2");

        assertMeaning(FAILED + info(1, "fail") + second + info(3, "fail"), LOST);
        assertMeaning(FAILED + info(1, "fail") + second + info(3, "ok"), LOST + " at 1 node");
    }

    @Test
    void shouldCallTheOtherSlotsServedIfTheStateIsOk() throws IOException {
        String text = FAILED + info(1, "ok");
        String headline = "down: 5462 of 16384 slots are not served, but the others are served";

        assertThat(nodes(text, "check").lines()[0]).isEqualTo(headline + ".");
        assertThat(nodes(text, "show").out()).contains("\ndown: 3 shards, 6 nodes, 10922 of 16384 slots served\n");
        assertThat(svg(text)).contains("<title>" + headline + "</title>");
    }

    @Test
    void shouldNotCallSlotsServedWhoseOwnerHasNoLink() {
        String crashed = listing(1, 1, "", "2").replace(", ", " ");
        String secondCrash = listing(1, 60, "fail", "23").replaceFirst("(3{40} \\S+ master),fail", "$1");

        assertThat(nodes(crashed, "check").lines()[0]).startsWith("degraded").endsWith("that every slot is served.");
        assertThat(nodes(crashed, "show").out()).doesNotContain("slots served");
        assertThat(nodes(secondCrash + info(1, "ok"), "check").lines()[0])
                .isEqualTo("down: 5462 of 16384 slots are not served.");
    }

    @Test
    void shouldCallSlotsServedIfOnlyALinkOrAReplicaIsDown() {
        String replica = listing(1, 1, "", "5").replace(", ", " ");
        String replied = listing(1, 1, "", "2").replace(", ", " ") + listing(2, 1, "", "") + SixNodes.replication(2, 0);

        assertThat(nodes(replica, "check").out()).startsWith("degraded: all slots are served");
        assertThat(SixNodes.report(replied)).startsWith("degraded: all slots are served");
    }

    @Test
    void shouldGiveOneReasonAndOneNextStepForAnUnknownState() {
        String healthy = listing(1, 60, "", "");
        String saved = healthy.substring(healthy.indexOf('\n') + 1) + "vars currentEpoch 3 lastVoteEpoch 0\n";

        assertThat(nodes(saved, "check").out())
                .contains("can hide a lost majority")
                .containsOnlyOnce("collect from")
                .doesNotContain("collect script", "Not checked", "repair");
        assertThat(nodes(healthy + "# Run\nfirst_node:a\n", "check").out())
                .startsWith("unknown")
                .contains("has not reached its end")
                .doesNotContain("lost majority");
        assertThat(nodes(healthy.replace("connected 5461-10922", "connected 5461-x"), "check")
                        .out())
                .startsWith("unknown")
                .contains("could not be read, and can hide a failure");
    }

    @Test
    void shouldClaimNothingIfTheStateIsFromBeforeTheFailure() throws IOException {
        assertMeaning(FAILED + info(1, "ok") + "cluster_slots_ok:16384\n", "5462 of 16384 slots are not served");
    }

    @Test
    void shouldNotTakeTheStateFromAnOlderReply() throws IOException {
        assertMeaning(
                listing(1, 10, "", "") + info(1, "ok") + FAILED, LOST + " unless cluster-require-full-coverage is no");
    }

    @Test
    void shouldSpeakOnlyOfTheNodesThatHaveLostTheMajority() throws IOException {
        assertMeaning(ISOLATED, "the queried node reaches no majority of the primaries, and refuses all keys");
        assertMeaning(
                ISOLATED + listing(2, 60, "fail?", "1") + info(2, "ok"),
                "1 of 2 queried nodes reaches no majority of the primaries, and refuses all keys");
        assertMeaning(SixNodes.moved(), "the queried nodes reach no majority of the primaries, and refuse all keys");
    }

    @Test
    void shouldNotSayThatAPrimaryDoesNotWorkIfItHasReplied() {
        String running = listing(2, 60, "", "") + info(2, "ok") + SixNodes.replication(2, 0);
        String text = listing(1, 60, "fail", "2") + info(1, "fail") + running;

        assertThat(SixNodes.nodes(text, "check").out())
                .startsWith("down: 5462 of 16384 slots are not served, and all keys are refused at 1 node");
    }

    @Test
    void shouldForgetAMajorityThatWasLostInAnOlderReply() throws IOException {
        assertMeaning(ISOLATED + listing(1, 90, "fail", "2") + info(1, "fail"), LOST);
    }

    @Test
    void shouldNotPromiseReadsWhileAllKeysAreRefused() throws IOException {
        String text = "# clusterwire nodes collect\n" + listing(1, 60, "", "") + "%s192.0.2.1:6379> INFO memory\n"
                + "# Memory\nused_memory:2000\nmaxmemory:1000\nmaxmemory_policy:noeviction\n";

        assertThat(svg(text.replace("%s", info(1, "ok")))).contains("Served only for reads");
        assertThat(svg(text.replace("%s", info(1, "fail")))).doesNotContain("Served only for reads");
    }
}
