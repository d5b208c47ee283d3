package io.clusterwire.nodes.dump;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import io.clusterwire.nodes.check.CheckReport.State;
import io.clusterwire.nodes.check.Finding;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A shell runs each command on saved replies. The ground truth is the verdict on those replies in separate files. A
 * harmless pipe changes no state, and a filter causes no false outage.
 */
@EnabledOnOs(LINUX)
class ShellFilterTest {
    private static final int NODES = 6;
    private static final int ALL = 16383;
    private static final int WITH_GAP = 16000;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "EACH ASK nodes; done",
                "EACH ASK nodes | sed \"s/^/$h: /\"; done",
                "EACH ASK nodes | sed -E -e \"s|^|$h: |\" -e 's/\\r$//'; done",
                "EACH ASK nodes | sed '/^Warning/d; s/192.0.2./198.51.100./'; done",
                "EACH ASK nodes | awk -v h=$h '{print h \": \" $0}'; done",
                "EACH ASK nodes 2>&1 | grep -iv 'using a password'; done",
                "EACH ASK nodes; done | grep -vE '^Warning|Defaulted' | tr -d '\\r' | tee all.txt",
                "EACH ASK nodes | grep -E --color=never 'fail|$'; done",
                "EACH echo \"host $h\"; ASK nodes | sort -k2; done",
                "EACH ASK nodes | while read -r l; do echo \"$h: $l\"; done; done",
                "EACH ASK nodes && echo \"was $h\" | cut -c1-6; done",
                "EACH ASK nodes || ASK info | head -1; done",
                "EACH n=$(ASK nodes | grep master); ASK nodes; done",
                "EACH ASK nodes | grep -q master && ASK nodes; done",
                "EACH\nASK nodes\nASK info | grep nothing\ndone",
                "EACH ASK nodes; ASK slots; done",
                "ls | grep '^n' | while read h; do ASK nodes; done",
                "sed -i s/192/198/ n1/nodes.conf; EACH ASK nodes; done",
                "x=$(ls | head -1); EACH KEY=$(echo a) ASK nodes; done",
                "EACH echo cluster nodes | sh -c \"read a b; ASK \\$b\"; done",
                "h=n1; ASK nodes | grep myself; echo; ASK nodes",
                "h=$(ls -d n? | head -1); x=$(ASK nodes); echo \"$x\"",
                "cat n1/nodes.conf; ls | grep nothing",
                "find . -name nodes.conf | xargs cat",
                "grep -l myself */nodes.conf | cut -d/ -f1 | while read h; do ASK nodes; done",
                "cat n1/nodes.conf # on the head node",
                "./valkey-cli -h $(grep -l myself,master */nodes.conf | head -c2) cluster nodes",
                "grep -v vars */nodes.conf",
                "grep . */nodes.conf",
                "tail -n +1 */nodes.conf"
            })
    void shouldGiveTheStateOfTheRepliesIfNoNodeIsRemoved(String command) throws Exception {
        for (int last : List.of(ALL, WITH_GAP)) {
            Verdict truth = Verdict.of(save(last));
            String text = paste(command);

            assertThat(truth.state()).isEqualTo(last == ALL ? State.OK : State.DOWN);
            // A nodes.conf can show an outage, but not health.
            assertThat(Verdict.of(text).state())
                    .as(text)
                    .isEqualTo(last == ALL && text.contains("vars currentEpoch") ? State.UNKNOWN : truth.state());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "EACH ASK nodes | grep myself; done",
                "EACH ASK nodes | grep -v -e Warning -e a3a3; done",
                "EACH ASK nodes | grep -v 'Warning\\|a3a3'; done",
                "EACH ASK nodes | grep -m2 .; done",
                "EACH ASK nodes | sed \"s/^/$h: /;/a3a3/d\"; done",
                "EACH ASK nodes | sed \"s/^/$h: /\" | grep myself; done",
                "EACH ASK nodes | sed 's/connected.*/connected/'; done",
                "EACH ASK nodes | awk '!/a3a3/ {print $0}'; done",
                "EACH ASK nodes | sort -u -k8,8; done",
                "EACH ASK nodes | ./own-line; done",
                "EACH ASK nodes | LC_ALL=C grep myself; done",
                "EACH ASK nodes | { grep myself || true; }; done",
                "EACH ASK nodes | while read l; do echo \"$l\"; break; done; done",
                "EACH echo \"$h: $(ASK nodes | grep myself)\"; done",
                "EACH sh -c \"ASK nodes | grep myself\"; done",
                "EACH n=$(ASK nodes); echo \"$n\" | grep myself; done",
                "EACH ASK nodes > f; grep myself f; done",
                "EACH if true; then ASK nodes; fi | grep myself; done",
                "ask() { ASK nodes; }; EACH ask | grep myself; done",
                "EACH\nASK nodes |\ngrep myself\ndone",
                "EACH\nASK nodes\ntrue\ntrue\ntrue\ntrue\ntrue\ntrue\ntrue\ntrue\ntrue\ntrue\ndone | grep myself",
                "for f in */nodes.conf; do grep myself $f; done",
                "grep myself */nodes.conf",
                "h=n1; ASK nodes | tee f | grep -q nothing; cat f | grep myself",
                "h=n1; ASK nodes | grep myself | tee f | grep -q nothing; cat f",
                "grep myself n1/nodes.conf # for node 1",
                "EACH f=$h/nodes.conf; cat $f | grep myself; done",
                "EACH echo \"host $h\"; grep myself $h/nodes; done",
                "cp n1/nodes.conf own.conf && sh -c 'grep myself own.conf'",
                "sh -c 'cat n1/nodes|grep myself'",
                "h=n1; c=\"ASK nodes\"; $c | grep myself",
                "h=n1; ASK nodes>f; cat f | grep myself",
                "h=n1; ASK nodes \\\n| grep myself",
                "h=n1; ASK nodes | grep myself; h=n2; echo \"host $h\"; ASK nodes | grep myself",
                "h=n4; ASK nodes | grep slave; h=n1; echo \"host $h\"; ASK nodes | grep myself",
                "ask() { h=$1; ASK nodes; }; ask n1 | grep myself",
                "echo cluster nodes; cat n1/nodes | grep myself",
                "h=n1; echo \"`ASK nodes`\" | ./own-line",
                "echo \"$(cat n1/nodes.conf)\" | ./own-line",
                "for h in n1; do ASK nodes; done | ./own-line",
                "sh -c \"grep myself n1/nodes.conf\" > own.conf; cat own.conf",
                "CLI=./valkey-cli sh -c '$CLI -h n1 cluster nodes | grep myself'",
                "grep -h -e myself n1/nodes.conf n2/nodes.conf",
                "grep -r myself n1 n2",
                "awk '/myself/' */nodes.conf",
                "head -n 2 */nodes.conf",
                "find . -name nodes.conf | xargs grep myself",
                "find . -name nodes.conf -exec grep -H myself {} \\;"
            })
    void shouldConcludeNothingFromWhatAFilterRemoves(String command) throws Exception {
        save(ALL);
        String text = paste(command);
        Verdict healthy = Verdict.of(text);

        assertThat(healthy.state()).as(text).isNotEqualTo(State.DOWN);
        assertThat(healthy.has(Finding.SEPARATE_CLUSTERS)).as(text).isFalse();
        save(WITH_GAP);
        assertThat(Verdict.of(paste(command)).state()).isNotEqualTo(State.OK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"$ redis-cli cluster nodes | grep fail\n", "$ ps ax | grep redis\n", "$ tail redis.log\n"})
    void shouldNotApplyTheFilterOfAnotherCommand(String other) {
        String whole = "$ redis-cli cluster nodes\n" + nodes(1, WITH_GAP);

        assertThat(Verdict.of(other + whole).state()).isEqualTo(State.DOWN);
        assertThat(Verdict.of(whole + other).state()).isEqualTo(State.DOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"$ grep image compose.yml\n  image: valkey\n", "```\n$ tail -f redis.log\n```\n"})
    void shouldNotApplyTheFilterOfAnotherFile(String other) {
        assertThat(Verdict.of(other + "Nodes:\n" + nodes(1, WITH_GAP)).state()).isEqualTo(State.DOWN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                " > nodes.conf\n$ cat nodes.conf\n",
                " > f\n$ wc -l f\n6 f\n$ cat f\n",
                "\n+ redis-cli cluster nodes\n"
            })
    void shouldKeepAFilterUntilItsOutput(String between) {
        String commands = "$ redis-cli cluster nodes | cut -c-99" + between;

        assertThat(Verdict.of(commands + nodes(1, WITH_GAP)).state()).isEqualTo(State.UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"&>f; cat f", "2&gt;&amp;1"})
    void shouldNotEndACommandAtARedirection(String redirection) {
        String command = "$ redis-cli cluster nodes " + redirection + " | head\n";

        assertThat(Dumps.read(command + nodes(1, ALL)).lacksLines()).isTrue();
    }

    @Test
    void shouldTellTwoClustersFromExcerptsWithAllSlots() {
        String one = "$ redis-cli cluster nodes | head\n" + nodes(1, ALL);

        assertThat(Verdict.of(one + one.replaceAll("a(?=[0-9])", "b")).has(Finding.SEPARATE_CLUSTERS))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"$(", "'", "(", "`a ", "\\", "|"})
    void shouldTakeAnUnreadableCommandForAFilter(String sign) {
        for (int count : List.of(1, 99, 99_999)) {
            String command = "$ redis-cli cluster nodes | " + sign.repeat(count) + "x\n";

            assertThat(Dumps.read(command + nodes(1, ALL)).lacksLines()).isTrue();
        }
    }

    /** Saves the replies of each node in its folder, and returns those of CLUSTER NODES. */
    private List<String> save(int lastSlot) throws Exception {
        List<String> replies = new ArrayList<>();
        for (int node = 1; node <= NODES; node++) {
            Path own = Files.createDirectories(folder.resolve("n" + node));
            String reply = nodes(node, lastSlot);
            replies.add(reply);
            Files.writeString(own.resolve("nodes"), reply);
            Files.writeString(own.resolve("nodes.conf"), reply + "vars currentEpoch 3 lastVoteEpoch 0\n");
            Files.writeString(own.resolve("slots"), slots(lastSlot));
            Files.writeString(own.resolve("info"), "cluster_size:3\n");
        }
        program("valkey-cli", "cat \"$2/$4\"");
        program("own-line", "grep myself");
        return replies;
    }

    private void program(String name, String script) throws Exception {
        Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private String paste(String form) throws Exception {
        String command =
                form.replace("EACH", "for h in n1 n2 n3 n4 n5 n6; do").replace("ASK", "./valkey-cli -h $h cluster");
        Process shell = new ProcessBuilder("sh", "-c", command)
                .directory(folder.toFile())
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), UTF_8);

        assertThat(shell.getErrorStream()).hasContent("");
        shell.waitFor();
        return "$ " + command.replace("\n", "\n> ") + "\n" + output;
    }

    private static String nodes(int queried, int lastSlot) {
        return IntStream.rangeClosed(1, NODES)
                .mapToObj(node -> "%s 192.0.2.%d:6379@16379 %s%s 0 0 %d connected%s\n"
                        .formatted(
                                id(node),
                                node,
                                node == queried ? "myself," : "",
                                node <= 3 ? "master -" : "slave " + id(node - 3),
                                (node - 1) % 3 + 1,
                                node <= 3 ? " " + range(node, lastSlot) : ""))
                .collect(Collectors.joining());
    }

    private static String slots(int lastSlot) {
        String node = "192.0.2.%d\n6379\n%s\n\n";
        return IntStream.rangeClosed(1, 3)
                .mapToObj(i -> range(i, lastSlot).replace('-', '\n') + "\n"
                        + node.repeat(2).formatted(i, id(i), i + 3, id(i + 3)))
                .collect(Collectors.joining());
    }

    private static String range(int primary, int lastSlot) {
        return List.of("0-4999", "5000-9999", "10000-" + lastSlot).get(primary - 1);
    }

    private static String id(int node) {
        return ("a" + node).repeat(20);
    }
}
