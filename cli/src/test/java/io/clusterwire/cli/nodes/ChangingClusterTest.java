package io.clusterwire.cli.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dumps whose views are of different moments, and the record of that by the collect script. */
class ChangingClusterTest {
    /** Slots 0-9 have moved from a to b after the view of b, so that each of the two names the other. */
    private static final String MOVED = view('b', "0-99", "100-16383") + view('a', "10-99", "0-9 100-16383");

    /** The view of a node. Node c has no slots. */
    private static String view(char node, String slotsOfA, String slotsOfB) {
        int port = node - 'a' + 1;
        return """
            h:%d> CLUSTER NODES
            <a> h:1@11 master - 0 0 1 connected %s
            <b> h:2@12 master - 0 0 2 connected %s
            <c> h:3@13 master - 0 0 3 connected

            """.formatted(port, slotsOfA, slotsOfB).replace("@1" + port + " ", "@1" + port + " myself,");
    }

    private static String changes(char node, String slots) {
        return "h:" + (node - 'a' + 1) + "> INFO changes\n# Changes\nslots_changed:" + slots + "\n";
    }

    private static String withIds(String text) {
        return text.replaceAll("<([a-d])>", "$1".repeat(40));
    }

    private static CliRun nodes(String dump, String command) {
        return CliRun.with(withIds(dump).getBytes(UTF_8), ("nodes " + command).split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0-9     | 0 | degraded: all slots are served
        0-20,99 | 0 | degraded: all slots are served
        0-8     | 1 | down: 1 of 16384
        50      | 1 | down: 10 of 16384
        ''      | 1 | down: 10 of 16384
        9-0     | 1 | down: 10 of 16384
        0-9x    | 1 | down: 10 of 16384
        """)
    void shouldExcuseOnlyTheSlotsThatChanged(String changed, int status, String state) {
        CliRun run = nodes(MOVED + changes('b', changed) + changes('a', ""), "check");

        assertThat(run.out()).startsWith(state);
        assertThat(run.status()).isEqualTo(status);
    }

    @Test
    void shouldNameTheSlotsAndAskForANewDump() {
        String dump = MOVED + changes('b', "0-9");

        assertThat(nodes(dump, "check").out())
                .contains("warning topology-changed", "Slots 0-9 (10) were changing", "Collect again")
                .doesNotContain("split brain");
        assertThat(nodes(dump, "plan --rebalance").err()).contains("collect again");
        assertThat(nodes(dump, "plan --rebalance").status()).isOne();
        assertThat(nodes(dump, "plan --rebalance --force").status()).isZero();
    }

    @Test
    void shouldPlanWithAWarningIfTheViewsAgree() {
        String dump = view('a', "0-99", "100-16383") + view('b', "0-99", "100-16383") + changes('b', "0-9");
        CliRun run = nodes(dump, "plan --rebalance");

        assertThat(run.status()).as(run.err()).isZero();
        assertThat(run.err()).contains("warning: topology-changed: Slots 0-9 (10) were changing");
    }

    /** The new node c has not yet learned the slots of a. */
    @Test
    void shouldPlanAndShowWhileANodeJoins() {
        String dump = view('b', "0-99", "100-16383") + view('c', "", "100-16383") + changes('b', "") + changes('c', "")
                + "members_changed:1\n";
        CliRun plan = nodes(dump, "plan --rebalance");
        CliRun show = nodes(dump, "show");

        assertThat(plan.status()).as(plan.err()).isZero();
        assertThat(plan.err()).contains("warning: topology-changed: The members were changing");
        assertThat(show.status()).as(show.err()).isZero();
        assertThat(show.out()).contains("h:2", "h:3").doesNotContain("changed slots");
    }

    /** Node a gave its slots to b after its view, and stopped. No epoch has changed. */
    @Test
    void shouldNotPlanFromTheViewOfANodeThatIsGone() {
        String dump = view('a', "0-99", "100-16383") + view('b', "", "0-16383") + changes('b', "")
                + "h:1> INFO changes\n# Changes\nslots_unanswered:\n";
        CliRun plan = nodes(dump, "plan --to h:3 --slots 16000");

        assertThat(plan.status()).as(plan.err()).isZero();
        assertThat(plan.out()).contains("h:2").doesNotContain("h:1");
    }

    @Test
    void shouldNotApplyTheChangesOfAnOlderDump() {
        String dump = MOVED + changes('b', "0-9");

        assertThat(nodes(dump + MOVED + changes('b', ""), "check").status()).isOne();
    }

    @Test
    void shouldStillFailForADeadShard() {
        String dump = (MOVED + changes('b', "0-9"))
                .replace("100-16383", "100-9999")
                .replace("master - 0 0 3 connected", "master,fail - 0 0 3 disconnected 10000-16383");

        assertThat(nodes(dump, "check").out()).startsWith("down: 6384 of").contains("error failed-primary");
    }

    @Test
    void shouldOfferNoRepairWhileAToolMovesTheOpenSlots() {
        String open = view('a', "0-99 [5->-<b>]", "100-16383")
                + view('b', "0-99", "100-16383 [5-<-<a>]")
                + changes('b', "")
                + changes('a', "");
        String running = open + "migration_running:1\n";

        assertThat(nodes(open, "check").out()).contains("Finish the move").doesNotContain("topology-changed");
        assertThat(nodes(running, "check").out())
                .contains("Let it finish")
                .doesNotContain("Finish the move", "Next: collect");
        assertThat(nodes(running, "check --repair").out()).doesNotContain("\nstep ");
        assertThat(nodes(running.replace(" [5-<-<a>]", ""), "check").out()).contains("error open-slot-source-only");
    }

    @ParameterizedTest
    @CsvSource({"0-99, LOADING, 0", "0-98, LOADING, 1", "0-99, BUSY, 1"})
    void shouldPassADrainedNodeThatLoadsItsNewPrimary(String changed, String reply, int status) {
        String dump = view('b', "0-99", "100-16383") + "Could not connect to node at h:1: " + reply + "\n\n";

        assertThat(nodes(dump + changes('b', changed), "check").status()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0-99 | master       | true  | 0
        ''   | master       | true  | 0
        ''   | master,fail? | true  | 1
        0-99 | master       | false | 1
        """)
    void shouldPassANewNodeThatIsStillJoining(String slotsOfA, String flagsOfA, boolean recorded, int status) {
        String dump = view('b', "0-99", "100-16383")
                + view('c', slotsOfA, "100-16383").replace("@11 master", "@11 " + flagsOfA)
                + "h:3> CLUSTER INFO\ncluster_state:fail\n"
                + (recorded ? changes('b', "") + changes('c', "") : "");
        CliRun run = nodes(dump, "check");

        assertThat(run.status()).as(run.out()).isEqualTo(status);
        assertThat(run.out().contains("is still joining")).isEqualTo(status == 0);
    }

    @Test
    void shouldOfferMeetOnlyForANewNodeThatNoMemberKnows() {
        String first = view('a', "0-99", "100-16383").replaceAll("<c>.*\n", "") + changes('a', "");
        String known = first + view('b', "0-99", "100-16383") + changes('b', "");
        String unknown = first + view('c', "0-99", "100-16383") + changes('c', "");

        assertThat(nodes(known, "check").out()).contains("member-missing").doesNotContain("data loss");
        assertThat(nodes(unknown, "check").out()).contains("Let h:1 meet h:3.");
    }

    @Test
    void shouldNotTakeAnOwnerThatRefusesKeysForANewNode() {
        String dump = view('b', "0-99", "100-16383") + view('a', "0-99", "100-16383")
                + "h:1> CLUSTER INFO\ncluster_state:fail\n" + changes('a', "");

        assertThat(nodes(dump, "check").out()).startsWith("down");
    }

    @ParameterizedTest
    @CsvSource({"3, 2, 0", "1, 2, 1"})
    void shouldPassOnlyTheEpochCollisionOfANodeWithoutSlots(int oldEpoch, int newEpoch, int status) {
        String dump = view('b', "0-99", "100-16383").replace(" 0 0 " + oldEpoch, " 0 0 " + newEpoch);

        assertThat(nodes(dump + changes('b', ""), "check").status()).isEqualTo(status);
    }

    /** The node reports the first slots of a and b to the first call, and the others from then on. */
    @ParameterizedTest
    @EnabledOnOs({OS.LINUX, OS.MAC})
    @CsvSource(delimiter = '|', textBlock = """
        0-99           | 100-16383 | 0-99                | 100-16383       | 0 | ''
        0-99           | 100-16383 | 1-4 8-99            | 0 5-7 100-16383 | 0 | 0,5-7 last_owners:<b>=0,5-7
        0-99           | 100-16383 | 2-98 100            | 0-1 99 102-16383 | 0 | 0-1,99-101 last_owners:<b>=0-1,99;<a>=100
        0-99 [5->-<b>] | 100-16383 | 0-99 16383 [7->-<b>] | 100-16382       | 0 | 5,7,16383 last_owners:<a>=5,7,16383
        ''             | 100-16383 | 0-99                | 100-16383       | 0 | ''
        0-99 [5->-<b>] | 100-16383 | 0-99 [5->-<b>]      | 100-16383       | 0 | ''
        0-99 [5->-<b>] | 100-16383 | 0-99 [5->-<b>]      | 100-16383       | 1 | ' migration_running:1'
        """)
    void shouldRecordWhatChanged(
            String a, String b, String laterA, String laterB, int migrates, String record, @TempDir Path folder)
            throws Exception {
        Files.writeString(folder.resolve("first"), withIds(view('a', a, b)));
        Files.writeString(folder.resolve("later"), withIds(view('a', laterA, laterB)));
        Files.writeString(folder.resolve("cli"), """
            case $* in
                *'-p 1 CLUSTER NODES') sed 1d first; cp later first ;;
                *commandstats) echo >> calls; echo "cmdstat_migrate:calls=$((%d * $(wc -l < calls))),usec=9" ;;
                *) exit 1 ;;
            esac
            """.formatted(migrates));

        assertThat(collect(folder)).endsWith(withIds(changes('a', record.replace(' ', '\n'))));
    }

    /** All views are as at first. Then node a stops answering, and the other nodes list the later slots. */
    @ParameterizedTest
    @EnabledOnOs({OS.LINUX, OS.MAC})
    @CsvSource(delimiter = '|', textBlock = """
        0-99 | 100-16383 | 0-99    | 100-16383     | echo refused; exit 1 | slots 0-99 (100)
        0-99 | 100-16383 | 5 10-99 | 0-4 100-16383 | exit 124             | slots 5
        ''   | 0-16383   | 0-99    | 100-16383     | echo refused; exit 1 | slots 0-99 (100)
        0-99 | 100-16383 | ''      | 0-16383       | echo refused; exit 1 |
        0-99 | 100-16383 | 0-99    | 100-16383     | echo NOAUTH          |
        """)
    void shouldFailIfAnOwnerStopsAnswering(
            String a, String b, String laterA, String laterB, String failure, String lost, @TempDir Path folder)
            throws Exception {
        for (char node : "abc".toCharArray()) {
            int port = node - 'a' + 1;
            Files.writeString(folder.resolve("first" + port), withIds(view(node, a, b)));
            Files.writeString(folder.resolve("later" + port), withIds(view(node, laterA, laterB)));
        }
        Files.writeString(folder.resolve("cli"), """
            case $* in
                *'CLUSTER NODES') ;;
                *) exit 1 ;;
            esac
            if mkdir "asked$4" 2>/dev/null; then sed 1d "first$4"
            elif [ "$4" = 1 ]; then %s
            else sed 1d "later$4"
            fi
            """.formatted(failure));
        CliRun run = nodes(collect(folder), "check");

        assertThat(run.status()).as(run.out()).isEqualTo(lost == null ? 0 : 1);
        if (lost != null) {
            assertThat(run.out().replaceAll("\\s+", " ")).contains("stopped answering", "sent there for " + lost);
        }
    }

    @Test
    void shouldFailIfTheTargetOfOpenSlotsStopsAnswering() {
        String dump = view('a', "0-99 [5->-<c>]", "100-16383")
                + view('c', "0-99", "100-16383").replace("3 connected", "3 connected [5-<-<a>]");

        assertThat(nodes(dump + changes('c', ""), "check").status()).isZero();
        assertThat(nodes(dump + "h:3> INFO changes\n# Changes\nslots_unanswered:\n", "check")
                        .status())
                .isOne();
    }

    /** Node c was replaced between the views of a and b, so only b has lost its address. */
    @Test
    void shouldOfferNoMeetWithANodeThatIsGone() {
        String dump = view('c', "0-99", "100-16383")
                + view('a', "0-99", "100-16383")
                + view('b', "0-99", "100-16383").replace("h:3@13 master", ":0@0 master,noaddr")
                + changes('a', "")
                + changes('b', "");

        assertThat(nodes(dump + changes('c', ""), "check").out()).contains("Let h:2 meet h:3.");
        assertThat(nodes(dump + "h:3> INFO changes\n# Changes\nslots_unanswered:\n", "check")
                        .out())
                .doesNotContain(" meet h:3", "Next: collect");
    }

    /** A probe that takes too long, such as the count of stranded keys, does not show that the node has failed. */
    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void shouldNotTakeASlowProbeForACrash(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("view"), withIds(view('a', "0-16383", "")));
        Files.writeString(folder.resolve("cli"), """
            case $* in
                *'-p 1 CLUSTER NODES') sed 1d view ;;
                *) exit 124 ;;
            esac
            """);

        assertThat(collect(folder)).endsWith(changes('a', "")).doesNotContain("slots_unanswered");
    }

    /** Node a gives its view and lets all probes time out. Then this happens when it is asked again. */
    @ParameterizedTest
    @EnabledOnOs({OS.LINUX, OS.MAC})
    @CsvSource(delimiter = '|', textBlock = """
        exit 124                                           | 1 | no_reply_within
        echo '<d> :1@11 myself,master - 0 0 0 connected'   | 1 | another_node_has_answered
        echo '<a> h:1@11 myself,master - 0 0 0 connected'  | 1 | the_node_has_been_reset
        sed 1d other                                       | 1 | another_node_has_answered
        sed '1d; s/h:1@/h:9@/' other                       | 0 | another_node_has_answered
        sed '1d; s/h:2@/h:1@/' other                       | 0 | another_node_has_answered
        sed '1d; /^<c>/d' view                             | 0 | members_changed:1
        """)
    void shouldCheckWhoAnswersAtTheEnd(String later, int status, String recorded, @TempDir Path folder)
            throws Exception {
        Files.writeString(folder.resolve("view"), withIds(view('a', "0-16383", "")));
        Files.writeString(folder.resolve("other"), withIds(view('b', "0-16383", "")));
        Files.writeString(folder.resolve("cli"), withIds("""
            case $* in
                *'-p 1 CLUSTER NODES') if mkdir asked 2>/dev/null; then sed 1d view; else %s; fi ;;
                *) exit 124 ;;
            esac
            """.formatted(later)));
        String dump = collect(folder);

        assertThat(dump).contains(recorded);
        assertThat(nodes(dump, "check").status()).as(dump).isEqualTo(status);
    }

    /** The only view shows a as the owner of slots 0-99. One other node does not serve. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 | refused | <c>=0-99           | 0
        1 | refused | <c>=0-98;<a>=99    | 1
        1 | refused | <c>=0-98           | 1
        1 | refused | <c>=99-0           | 1
        1 | refused | c=0-99             | 1
        1 | BUSY    | <c>=0-99           | 0
        3 | refused | <c>=0-99           | 1
        3 | refused | <b>=0-99           | 0
        3 | BUSY    | <c>=0-99           | 1
        3 | LOADING | <c>=0-99           | 1
        """)
    void shouldJudgeANodeWithoutViewByTheLastOwners(int port, String reply, String owners, int status) {
        String dump = view('b', "0-99", "100-16383") + "Could not connect to node at h:" + port + ": " + reply + "\n\n"
                + changes('b', "0-99") + "last_owners:" + owners + "\n";
        CliRun run = nodes(dump, "check");

        assertThat(run.status()).as(run.out()).isEqualTo(status);
    }

    /** Node a has been reset after the view of b, as by {@code --cluster del-node}. */
    @ParameterizedTest
    @CsvSource({"<b>=0-99, 0", "<b>=0-98, 1", "<b>=0-98;<a>=99, 1"})
    void shouldPassARemovedPrimaryOnlyIfOthersHaveItsSlots(String owners, int status) {
        String dump = view('b', "0-99", "100-16383")
                + "h:1> CLUSTER NODES\n<a> h:1@11 myself,master - 0 0 1 connected\n\n" + changes('a', "")
                + changes('b', "0-99") + "last_owners:" + owners + "\nmembers_changed:1\n";
        CliRun run = nodes(dump, "check");

        assertThat(run.status()).as(run.out()).isEqualTo(status);
    }

    /** Dumps of format 4 lack the last owners. Slots 0-99 moved between the views of c and b. */
    @ParameterizedTest
    @CsvSource({"'', 0-16383, 0-99, 100-16383, 1", "0-99, 100-16383, '', 0-16383, 0"})
    void shouldJudgeASilentNodeByTheLaterView(String a, String b, String laterA, String laterB, int status) {
        String dump = view('c', a, b) + view('b', laterA, laterB) + "Could not connect to node at h:1: refused\n\n"
                + changes('c', "0-99") + changes('b', "");
        CliRun run = nodes(dump, "check");

        assertThat(run.status()).as(run.out()).isEqualTo(status);
    }

    /** The empty node claims the slots of a, whose replicas then delete their keys. */
    @Test
    void shouldWarnOfDataLossIfAnEmptyNodeBecomesAnOwner() {
        String dump = view('b', "0-99", "100-16383")
                + "h:1> CLUSTER NODES\n<d> h:1@11 myself,master - 0 0 0 connected\nh:1> INFO keyspace\n# Keyspace\n\n"
                + changes('b', "") + changes('a', "");

        assertThat(nodes(dump, "check --format json").out())
                .contains("{\"risk\":\"data-loss\",\"note\":\"Bring h:1 back as the owner");
    }

    /** Runs the collect script with the file {@code cli} of a folder as its client. */
    private static String collect(Path folder) throws Exception {
        String script = CliRun.of("nodes", "collect", "h:1", "--cli", "sh cli").out();
        Process collect = new ProcessBuilder("sh", "-c", "sleep() { :; }\n" + script)
                .directory(folder.toFile())
                .start();
        String dump = new String(collect.getInputStream().readAllBytes(), UTF_8);
        assertThat(new String(collect.getErrorStream().readAllBytes(), UTF_8).lines())
                .allMatch(line -> line.contains(" did not answer: "));
        return dump;
    }
}
