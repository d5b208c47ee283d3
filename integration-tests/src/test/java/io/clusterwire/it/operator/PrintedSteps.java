package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.text.NodesTextReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the commands of a report as a person does who obeys their notes. */
final class PrintedSteps {
    private static final Pattern STEP = Pattern.compile("(?m)((?:^    # .*\n)*)^    (sh .*)$");
    private static final Pattern SHARED_NOTE = Pattern.compile("    # (\\d+)(?:-(\\d+))?\\. (.*)");
    private static final Pattern NAMES = Pattern.compile("    # <node> is (\\S+), <peer> is (\\S+), <id> is (\\S+)");

    private PrintedSteps() {}

    /** Runs the steps up to the first that contains {@code last}. Returns the note that said stop, or "". */
    static String follow(Operator operator, String report, String last) throws Exception {
        assertThat(report).contains(last);
        String note = "";
        for (Matcher step = STEP.matcher(withOwnNotes(report)); step.find(); ) {
            note = step.group(1).isEmpty()
                    ? note
                    : step.group(1).replace("    # ", "").replace("Check: ", "").replace('\n', ' ');
            String command = step.group(2);
            String reply = operator.run(command);
            if (note.contains("Stop ") && saysStop(operator, note, command, reply)) {
                return note;
            }
            if (command.contains(last)) {
                assertThat(reply).startsWith("OK");
                return "";
            }
        }
        throw new AssertionError("no step has " + last + ":\n" + report);
    }

    /** Puts the numbered notes that several blocks share before their commands, with the names of each block. */
    private static String withOwnNotes(String report) {
        StringBuilder text = new StringBuilder();
        List<String> shared = new ArrayList<>();
        List<String> block = new ArrayList<>();
        for (String line : report.lines().toList()) {
            Matcher note = SHARED_NOTE.matcher(line);
            Matcher names = NAMES.matcher(line);
            if (!line.isEmpty() && !line.startsWith("    ")) {
                shared.clear();
                block.clear();
            } else if (line.isEmpty()) {
                block = new ArrayList<>(shared);
            } else if (note.matches() && !line.endsWith("see above.")) {
                int last = Integer.parseInt(note.group(note.group(2) == null ? 1 : 2));
                shared.addAll(Collections.nCopies(last - shared.size(), note.group(3)));
            } else if (names.matches()) {
                block.replaceAll(each -> each.replace("<node>", names.group(1))
                        .replace("<peer>", names.group(2))
                        .replace("<id>", names.group(3)));
            } else if (block.isEmpty() && !line.contains("These notes apply")) {
                text.append(line).append('\n');
            } else if (!line.startsWith("    #")) {
                text.append("    # " + block.remove(0) + "\n" + line + "\n");
            }
        }
        return text.toString();
    }

    private static boolean saysStop(Operator operator, String note, String command, String reply) throws Exception {
        if (command.endsWith("CLUSTER MYID")) {
            return !note.contains(reply.strip());
        }
        if (command.endsWith("INFO replication")) {
            if (!reply.contains("master_link_status:up")) {
                return false;
            }
            TimeUnit.SECONDS.sleep(number("ask again after (\\d+) seconds", note));
            String again = operator.run(command);
            return again.contains("master_link_status:up")
                    && number("master_last_io_seconds_ago:(\\d+)", again) < number("is below (\\d+)", note);
        }
        ClusterView view = NodesTextReader.NODES.parse(reply);
        if (note.startsWith("Stop if it lists other nodes")) {
            return view.nodes().size() > 1;
        }
        if (note.startsWith("Stop unless it owns slot ")) {
            boolean listsPeer = view.nodes().stream()
                    .anyMatch(node -> note.contains(node.id().toString().substring(0, 8)));
            return !view.myself().orElseThrow().slots().contains(number("owns slot (\\d+)", note))
                    || (note.contains("and lists") && !listsPeer);
        }
        if (note.startsWith("Stop if this node is a primary")) {
            return flagged(view)
                    .noneMatch(
                            node -> node.id().equals(view.myself().orElseThrow().primaryId()));
        }
        if (note.contains(" still owns ")) {
            return flagged(view)
                    .noneMatch(node -> note.contains(
                            node.id().toString().substring(0, 8) + " still owns slots " + node.slots() + " "));
        }
        String second = command.replaceFirst("-p \\d+", "-p " + number("CLUSTER NODES at \\S+:(\\d+)", note));
        ClusterView other = NodesTextReader.NODES.parse(operator.run(second));
        return hasUnknownRival(view, other) || hasUnknownRival(other, view);
    }

    private static Stream<ClusterNode> flagged(ClusterView view) {
        return view.nodes().stream()
                .filter(node -> Stream.of("fail", "fail?", "noaddr").anyMatch(node::hasFlag));
    }

    private static boolean hasUnknownRival(ClusterView view, ClusterView other) {
        return view.nodes().stream()
                .filter(node -> other.node(node.id()).isEmpty() && flagged(view).noneMatch(node::equals))
                .anyMatch(node ->
                        other.nodes().stream().anyMatch(rival -> rival.slots().intersects(node.slots())));
    }

    private static int number(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
        return Integer.parseInt(found.group(1));
    }
}
