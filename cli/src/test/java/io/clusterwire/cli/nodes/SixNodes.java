package io.clusterwire.cli.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Replies of a cluster whose primaries 1, 2 and 3 have the replicas 4, 5 and 6. Node N is at 192.0.2.N. */
final class SixNodes {
    private static final long START = 1_700_000_000_000L;
    private static final String[] SLOTS = {" 0-5460", " 5461-10922", " 10923-16383", "", "", ""};

    private SixNodes() {}

    static String id(int node) {
        return String.valueOf(node).repeat(40);
    }

    /** CLUSTER NODES at this second. The nodes whose digits are in {@code down} last replied at second 0. */
    static String listing(int queried, int second, String flag, String down) {
        StringBuilder text = new StringBuilder("192.0.2." + queried + ":6379> CLUSTER NODES\n");
        for (int node = 1; node <= 6; node++) {
            boolean silent = node != queried && down.contains(String.valueOf(node));
            int shard = (node - 1) % 3 + 1;
            long pong = node == queried ? 0 : silent ? START : START + 1000L * second;
            text.append(id(node) + " 192.0.2." + node + ":6379@16379 " + (node == queried ? "myself," : ""))
                    .append((node > 3 ? "slave" : "master") + (silent ? "," + flag : ""))
                    .append(" " + (node > 3 ? id(shard) : "-") + " 0 " + pong + " " + shard)
                    .append((silent ? " disconnected" : " connected") + SLOTS[node - 1] + "\n");
        }
        return text.toString();
    }

    static String info(int queried, String state) {
        return "192.0.2." + queried + ":6379> CLUSTER INFO\ncluster_state:" + state + "\ncluster_known_nodes:6\n";
    }

    /** INFO replication. The link of a replica has been down for these seconds. */
    static String replication(int queried, int seconds) {
        return "192.0.2." + queried + ":6379> INFO replication\n# Replication\n"
                + (queried <= 3
                        ? "role:master\n"
                        : "role:slave\nmaster_host:192.0.2." + (queried - 3) + "\nmaster_port:6379\n"
                                + "master_link_status:down\nmaster_link_down_since_seconds:" + seconds + "\n");
    }

    /** Each node N has restarted at 192.0.2.2N, and suspects all others at their old addresses. */
    static String moved() {
        StringBuilder text = new StringBuilder("# clusterwire nodes collect\n");
        for (int node = 1; node <= 6; node++) {
            text.append((listing(node, 0, "fail?", "123456") + info(node, "fail") + replication(node, -1))
                    .replace("192.0.2." + node + ":", "192.0.2.2" + node + ":"));
        }
        return text.toString();
    }

    /** Makes one run of the collect script of views that each follow their prompt or an empty line. */
    static String collected(String views) {
        return Stream.of(views.split("(?m)(?=^\\S+> CLUSTER NODES$)|(?<=\n)(?=\n\\S+ \\S+@)", -1))
                .map(view -> view.contains("myself") ? view + marks(view) : view)
                .collect(Collectors.joining());
    }

    private static String marks(String view) {
        return "# Run\nfirst_node:a\n" + (view.contains("# Changes") ? "" : "# Changes\nslots_changed:\n");
    }

    /** Runs {@code clusterwire nodes check} on views as one run of the collect script, and fails if they are none. */
    static String report(String views, String... options) {
        String dump = collected(views);
        assertThat(nodes(dump, "check", "--repair").out()).doesNotContain("Only one whole run");
        return nodes(dump, Stream.concat(Stream.of("check"), Stream.of(options)).toArray(String[]::new))
                .out();
    }

    /** Runs {@code clusterwire nodes} with this text on standard input. */
    static CliRun nodes(String text, String... words) {
        return CliRun.with(
                text.getBytes(UTF_8),
                Stream.concat(Stream.of("nodes"), Stream.of(words)).toArray(String[]::new));
    }
}
