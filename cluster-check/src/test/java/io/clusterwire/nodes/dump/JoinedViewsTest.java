package io.clusterwire.nodes.dump;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.check.CheckReport.State;
import io.clusterwire.nodes.check.ClusterCheck;
import io.clusterwire.nodes.check.Finding;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replies of CLUSTER NODES with nothing between them. In the examples, A to C are primaries with slots, a to c their
 * replicas, E and F primaries without slots, and h a handshake with E. A star marks {@code myself}.
 */
class JoinedViewsTest {
    private static final Map<Character, String> SLOTS = Map.of('A', " 0-5460", 'B', " 5461-10922", 'C', " 10923-16383");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "A* B C h | B* C A",
                "A* B C | h B* C A",
                "A* B C a b c | E* | b a c C A B*",
                "E* | B C A* | C B* A | F*",
                "A* B C h | E* | B* A C",
                "B A* C E | E* A | C A B*",
                "E* | F*",
                "A* B C | A* B C | C B A*",
                "A* B C | B A* C a",
                "A* B | B* A C"
            })
    void shouldSeparateViewsThatDisagree(String views) {
        List<String> replies =
                Stream.of(views.split("[|]")).map(JoinedViewsTest::text).toList();

        assertThat(Verdict.of(String.join("", replies))).isEqualTo(Verdict.of(replies));
    }

    /** An index, and ports that no view lists. The third and the last command fail, and print nothing. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 7000})
    void shouldNotTakeTheCounterOfALoopForASlot(int first) {
        List<String> replies = List.of(text("A* B C a b c"), text("a b c C A B*"), "", text("a* b c A B C"), "");
        String loop = IntStream.range(0, replies.size())
                .mapToObj(i -> (first + i) + "\n" + replies.get(i))
                .collect(Collectors.joining());

        Verdict verdict = Verdict.of(loop);

        assertThat(verdict.state()).isEqualTo(State.OK);
        assertThat(verdict.views()).isEqualTo(3);
    }

    @Test
    void shouldNotTakeThePortOfAFailedCommandForASlot() {
        assertThat(Verdict.of("6380\n" + text("A* B C a b c") + "6379\n").state())
                .isEqualTo(State.OK);
    }

    @Test
    void shouldReadJsonAfterThePortOfAFailedCommand() {
        assertThat(read("7001\n7002\n[[0,16383,[\"h\",1]]]\n7003\n[[0,16383,[\"h\",1]]]\n"))
                .extracting(Dump::form)
                .containsExactly("json2", "json2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "Connection to a closed.\n"})
    void shouldNotEndAViewAtALineInsideIt(String stray) {
        List<String> replies = List.of(text("A* a B b C c"), text("c b a C A B*"), text("b a* c B C A"));
        for (int damaged = 0; damaged < replies.size(); damaged++) {
            for (int at = 1; at < 6; at++) {
                List<String> copy = new ArrayList<>(replies);
                copy.set(damaged, replies.get(damaged).replaceFirst("(?:.*\n){" + at + "}", "$0" + stray));
                String text = String.join("", copy);

                assertThat(Verdict.of(text)).as(text).isEqualTo(Verdict.of(copy));
            }
        }
    }

    @Test
    void shouldEndAFileAtItsLastLine() {
        String vars = "vars currentEpoch 3 lastVoteEpoch 0\n";
        List<String> files = List.of(text("A* B C") + vars, text("E B* A C") + vars);

        assertThat(Verdict.of(String.join("", files))).isEqualTo(Verdict.of(files));
    }

    @Test
    void shouldReportAMemberThatFitsBothViews() {
        List<Dump> dumps = read(text("A* B C E B* A C"));

        assertThat(dumps).hasSize(2);
        assertThat(dumps.stream().flatMap(dump -> dump.problems().stream()))
                .extracting(problem -> problem.code() + " " + problem.line())
                .containsExactly("missing-heading 4");
    }

    /** One of the views has lost an owner; the third view is cut off; a loop's output went through grep. */
    @ParameterizedTest
    @ValueSource(strings = {"A* B C B* A", "A* B C B* A C B A", "A* B* C*"})
    void shouldReportViewsThatCannotBeSeparated(String views) {
        Dump dump = Dumps.read(text(views));
        Verdict verdict = Verdict.of(text(views));

        assertThat(verdict.views()).isEqualTo(1);
        assertThat(verdict.state()).isEqualTo(State.DEGRADED);
        assertThat(verdict.has(Finding.SLOT_CLAIMED_TWICE)).isFalse();
        assertThat(ClusterCheck.standard()
                        .diagnose(Map.of("", Observation.of(dump)))
                        .report()
                        .findings())
                .allMatch(finding -> finding.repair().isEmpty())
                .filteredOn(finding -> finding.code().equals(Finding.MANY_MYSELF))
                .singleElement()
                .matches(finding -> finding.advice().contains("echo \"port $p\""));
    }

    @Test
    void shouldNotReportAnOutageForLinesOfSeveralViews() {
        assertThat(Verdict.of(text("A* B*")).state()).isEqualTo(State.UNKNOWN);
    }

    @Test
    void shouldCheckAViewThatListsANodeInTwoRoles() {
        String demoted = line("B").replace("master -", "slave " + id('A')).replace(SLOTS.get('B'), "");
        for (String text : List.of(text("A* B C a c E") + demoted, demoted + text("A* B C a c E"))) {
            assertThat(Verdict.of(text).has(Problem.DUPLICATE_NODE_ID)).isTrue();
        }
    }

    @Test
    void shouldGiveTheLinesAfterALoopToItsLastView() {
        List<Dump> dumps = read(text("A* B C B* A") + "...\n");
        List<Dump> whole = read(text("A* B C C B* A") + "[ERR] It has failed\n");

        assertThat(dumps).last().matches(Dump::lacksLines);
        assertThat(whole).extracting(dump -> dump.context().troubles().size()).containsExactly(0, 1);
    }

    @Test
    void shouldSeparateLargeViewsAroundANodeThatKnowsNoOther() {
        List<String> nodes = IntStream.range(0, 1024)
                .mapToObj(i -> "%040x h:%d@1 master - 0 0 1 connected %d-%d\n".formatted(i, i + 1, 16 * i, 16 * i + 15))
                .toList();
        String all = String.join("", nodes);
        String first = all.replaceFirst(":1@1 ", "$0myself,");
        String last = all.replaceFirst(":1024@1 ", "$0myself,");

        assertThat(read(first + text("E*") + last))
                .extracting(dump -> dump.view().orElseThrow().nodes().size())
                .containsExactly(1024, 1, 1024);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$ for h in a b c; do redis-cli -h $h cluster nodes | grep master; done\n",
                "$ for h in a b c; do redis-cli -h $h cluster nodes; done | grep master\n",
                "$ for h in a b c; do\n>   redis-cli -h $h cluster nodes | grep master\n> done\n",
                "$ for h in a b c; do\n>   redis-cli -h $h cluster nodes\n> done | grep master\n",
                "for h in a b c\ndo\n  redis-cli -h $h cluster nodes | grep master\ndone\n",
                "$ while read h; do redis-cli -h $h cluster nodes | grep master; done < hosts\n",
                "$ cat hosts | xargs -I{} redis-cli -h {} cluster nodes | grep master\n",
                "$ redis-cli --cluster call a:6379 cluster nodes | grep master\n",
                "$ redis-cli --cluster call a:6379 cluster nodes | grep -v slave\n>>> Calling cluster nodes\n",
                "$ for h in a b c\nfor> do\nfor> redis-cli -h $h cluster nodes | grep master\nfor> done\n",
                "$ while read h\n> do redis-cli -h $h cluster nodes\n> done < hosts | grep master\n",
                "for h in a \\\n  b \\\n  c; do\n  redis-cli -h $h cluster nodes | grep master\ndone\n",
                "for h in a b c\n# all nodes\ndo\n  redis-cli -h $h cluster nodes | grep master\ndone\n",
                "$ for h in a b c; do\n> redis-cli -h $h cluster nodes # while c is down\n> done | grep master\n",
                "me in work for h in a b c; do redis-cli -h $h cluster nodes | grep master; done\n",
                "root@box:~# while read h\n> do redis-cli -h $h cluster nodes | grep master\n> done\n",
                "$ for h in a b c; do redis-cli -h $h cluster nodes | grep master; done\n\nThe output is:\n",
                "$ for h in a b c; do redis-cli -h $h cluster nodes | grep myself -A2; done\n",
                "$ for h in a b c; do redis-cli -h $h cluster nodes | grep 'myself\\|master'; done\n",
                "$ for h in a b c; do\nfor> redis-cli -h $h cluster nodes\nfor> done | grep master\n",
                "$ for h in a b c; do ssh $h 'redis-cli cluster nodes; redis-cli role' | grep master; done\n",
                "$ for h in a b c; do ssh $h \"redis-cli cluster nodes; redis-cli role\" | grep master; done\n",
                "$ for h in a b c; do (redis-cli -h $h cluster nodes; redis-cli -h $h role) | grep master; done\n",
                "$ for c in 'cluster nodes' role; do redis-cli $c | grep master; done\n",
                "$ for f in a b c; do cat $f.log | grep -A3 'cluster nodes'; done\n",
                "$ for d in a b c; do grep master $d/nodes.conf; done\n",
                "$ cat */nodes.conf | grep master\n"
            })
    void shouldTakeEachReplyOfAFilteredLoopForAnExcerpt(String command) {
        for (String between : List.of("", "\n", "next\n", "host: ")) {
            String views = Stream.of("A* B C", "B* A C", "A B C")
                    .map(JoinedViewsTest::text)
                    .map(view -> between.endsWith(" ")
                            ? view.replaceAll(".+", "redis-" + Math.abs(view.hashCode() % 99) + " | $0")
                            : between + view)
                    .collect(Collectors.joining());

            assertThat(read(command + views)).as(views).hasSize(3).allMatch(Dump::lacksLines);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$ for p in $(kubectl get pods | grep redis); do kubectl exec $p -- redis-cli cluster nodes; done\n",
                "$ for h in $(redis-cli cluster nodes | cut -d: -f1); do redis-cli -h $h cluster nodes; done\n",
                "$ for h in $(cat hosts | grep prod); do\n> redis-cli -h $h cluster nodes\n> done\n",
                "$ for h in $(redis-cli cluster nodes | cut -d: -f1)\n> do\n> redis-cli -h $h cluster nodes\n> done\n",
                "$ cat hosts | grep prod | while read h; do\n> redis-cli -h $h cluster nodes\n> done\n",
                "$ for h in $(cat hosts | grep prod); do ./nodes.sh $h; done\n",
                "$ for d in $(ls | grep node); do cat $d/nodes.conf; done\n",
                "$ for n in a:1 b:2; do redis-cli -h $(echo $n | cut -d: -f1) cluster nodes; done\n",
                "$ for n in a:1 b:2; do h=$(echo $n | cut -d: -f1); redis-cli -h $h cluster nodes; done\n",
                "$ cat hosts | grep prod | xargs -I{} redis-cli -h {} cluster nodes\n",
                "$ for h in a b; do redis-cli -h $h info | grep uptime; redis-cli -h $h cluster nodes; done\n",
                "$ for h in a b; do redis-cli -h $h cluster nodes; redis-cli -h $h info | grep uptime; done\n"
            })
    void shouldNotApplyAFilterOfOtherOutput(String command) {
        assertThat(read(command + text("A* B") + text("A B*")))
                .hasSize(2)
                .flatExtracting(Dump::problems)
                .extracting(Problem::code)
                .doesNotContain(Dump.FILTERED_OUTPUT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$ redis-cli cluster nodes | grep master\nFIRST\nThe whole output:\n",
                "$ for h in a b; do redis-cli -h $h cluster nodes | grep master; done\nFIRST```\nAll of it:\n```\n",
                "$ for h in a b; do redis-cli -h $h cluster nodes | grep master; done\n"
                        + "FIRST$ redis-cli cluster nodes\n",
                "$ for h in a b; do redis-cli -h $h cluster nodes | grep master; done\nFIRST\nAll of it:\n\n",
                "$ for h in a b; do echo $h; redis-cli -h $h cluster nodes; done | grep 'master' # all\nFIRST## All\n",
                "$ for h in a b; do redis-cli -h $h cluster nodes | grep -v slave | sort; done\nFIRSTAll.\n",
                "$ redis-cli cluster nodes | head -3 # while b is down\nFIRST$ redis-cli cluster nodes\n",
                "I ran redis-cli while b was down\n$ redis-cli cluster nodes | head -3\nFIRST$ cat nodes.txt\n",
                "I use redis-cli for tests in CI\n$ redis-cli cluster nodes | head -3\nFIRST$ cat nodes.txt\n",
                "while b was down\n$ redis-cli cluster nodes | grep master\nFIRST$ redis-cli cluster nodes\n"
            })
    void shouldEndAFilterWithItsOutput(String start) {
        assertThat(read(start.replace("FIRST", text("A* B C")) + text("A B* C a b c")))
                .extracting(Dump::lacksLines)
                .containsExactly(true, false);
    }

    @Test
    void shouldNotApplyTheFilterOfNodesToAnotherListing() {
        String command = "$ for h in a b; do redis-cli -h $h cluster nodes | grep master; done\n";
        String slots = "[[0,16383,[\"h\",1]]]\n";

        assertThat(read(command + text("A* B C") + slots))
                .extracting(Dump::lacksLines)
                .containsExactly(true, false);
    }

    private static List<Dump> read(String text) {
        return DumpReader.readAll(text.getBytes(StandardCharsets.UTF_8), null);
    }

    private static String text(String nodes) {
        return Stream.of(nodes.strip().split(" ")).map(JoinedViewsTest::line).collect(Collectors.joining());
    }

    private static String line(String node) {
        char name = node.charAt(0);
        char primary = Character.toUpperCase(name);
        String role = name == 'h' ? "handshake -" : name == primary ? "master -" : "slave " + id(primary);
        return "%s 192.0.2.%d:6379@16379 %s%s 0 0 %d connected%s\n"
                .formatted(
                        id(name),
                        (int) (name == 'h' ? 'E' : name),
                        node.endsWith("*") ? "myself," : "",
                        role,
                        (int) primary,
                        SLOTS.getOrDefault(name, ""));
    }

    private static String id(char name) {
        return Integer.toHexString(name).repeat(20);
    }
}
