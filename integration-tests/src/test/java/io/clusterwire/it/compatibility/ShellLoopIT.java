package io.clusterwire.it.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.Live;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.DumpReader;
import io.clusterwire.nodes.reply.ReplyReader;
import io.clusterwire.resp.RespValue;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Surrounds the raw output of a server's CLI with headings, prompts and errors, and compares what is read with the RESP
 * replies. The property {@code shell.loops} sets the number of texts.
 *
 * <p>Each text must give the same result, or report a problem.
 */
@Live
@Timeout(300)
class ShellLoopIT {
    private static final List<String> HEADINGS = List.of(
            "",
            "redis-%d\n",
            "\nvalkey_%d\n\n",
            "redis-%d:\n",
            "pod/redis-%d\n",
            "redis-%d.redis.svc\n",
            "700%d\n",
            "192.0.2.%d\n",
            "192.0.2.%d:6379\n",
            "node %d\n",
            "port 700%d\n",
            "pod redis-%d\n",
            "view of redis-%d\n",
            "=== redis-%d ===\n",
            "# Node %d\n",
            "---\n",
            "$ redis-cli -p 700%d cluster %s\n",
            "root@redis-%d:/data# valkey-cli --raw cluster %s\n",
            "+ kubectl exec redis-%d -- redis-cli cluster %s\n");

    /** The first is empty: standard error was not saved. */
    private static final List<String> ERRORS = List.of(
            "",
            "Error from server (NotFound): pods \"redis-1\" not found\n",
            "error: unable to upgrade connection: container not found (\"redis\")\n",
            "command terminated with exit code 137\n",
            "Could not connect to Redis at 192.0.2.1:6379: Connection refused\n",
            "Error: Server closed the connection\n",
            "NOAUTH Authentication required.\n\n",
            "LOADING Valkey is loading the dataset in memory\n\n",
            "ERR This instance has cluster support disabled\n\n",
            "ssh: connect to host redis-1 port 22: No route to host\n",
            "bash: line 1: redis-cli: command not found\n",
            "permission denied\n",
            "timeout\n",
            "Killed\n");

    private record Reply(String command, int protocol, String printed, Dump.Content content) {}

    private final List<Reply> replies = new ArrayList<>();

    @Test
    void shouldReadWhatTheServersSentAndLoseNoError() throws Exception {
        Path cli = Programs.cli();
        TopologyStates.visit((cluster, node, protocol) -> {
            for (String command : List.of("slots", "shards")) {
                cluster.await("a reply that does not change", () -> capture(cli, node, protocol, command));
            }
        });
        for (int seed = 0; seed < Integer.getInteger("shell.loops", 500); seed++) {
            checkLoop(new Random(seed * 7919L));
        }
    }

    private boolean capture(Path cli, TestNode node, int protocol, String command) throws Exception {
        RespValue sent = TopologyStates.ask(node, protocol, "cluster", command);
        Process process = new ProcessBuilder(
                        cli.toString(), "-h", node.host(), "-p", "" + node.port(), "-" + protocol, "cluster", command)
                .redirectErrorStream(true)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(printed).isZero();
        Dump.Content content = command.equals("slots")
                ? new Dump.Slots(ReplyReader.SLOTS.read(sent))
                : new Dump.Shards(ReplyReader.SHARDS.read(sent));
        return sent.equals(TopologyStates.ask(node, protocol, "cluster", command))
                && replies.add(new Reply(command, protocol, printed, content));
    }

    private void checkLoop(Random random) {
        Reply model = any(replies, random);
        String heading = any(HEADINGS, random);
        List<Reply> choices = replies.stream()
                .filter(each -> each.command.equals(model.command) && each.protocol == model.protocol)
                .toList();
        StringBuilder text = new StringBuilder();
        List<Dump.Content> sent = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        int working = random.nextInt(4);
        for (int pod = 0; pod < 4; pod++) {
            text.append(heading.formatted(pod, model.command));
            if (pod == working || random.nextInt(3) > 0) {
                Reply reply = any(choices, random);
                text.append(reply.printed);
                sent.add(reply.content);
            } else {
                String error = any(ERRORS, random);
                text.append(error);
                errors.add(error.strip());
            }
        }
        List<Dump> dumps = DumpReader.readAll(text.toString().getBytes(UTF_8), null);
        List<Problem> problems = dumps.stream()
                .flatMap(dump -> dump.problems().stream())
                .filter(problem -> !problem.code().equals(Problem.NO_SINGLE_PRIMARY))
                .toList();
        boolean mayBeMixed = heading.isEmpty()
                && problems.stream().anyMatch(problem -> problem.code().equals(Dump.MISSING_HEADING));
        if (!mayBeMixed) {
            assertThat(dumps).as("%s", text).extracting(Dump::content).isEqualTo(sent);
        }
        if (errors.isEmpty() && !mayBeMixed) {
            assertThat(problems).as("%s", text).isEmpty();
        }
        String reported = problems + " " + dumps.stream().map(Dump::context).toList();
        for (String error : errors) {
            assertThat(reported).as("%s", text).contains(error.substring(0, Math.min(25, error.length())));
        }
    }

    private static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }
}
