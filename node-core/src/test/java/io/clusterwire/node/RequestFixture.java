package io.clusterwire.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.SlotHash;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A node with keys that receives requests. Nodes 0 to 2 are primaries, 3 to 5 their replicas. The tag {b} belongs to slot 3300 of node 0. */
final class RequestFixture implements SlotKeys {
    static final long NOW = 1_700_000_000_000L;

    final NodeCore core;
    final ClientView client;
    final ClusterHandler commands;
    final RequestRouter router;
    final Set<String> stored = new TreeSet<>();

    RequestFixture(int self, String version) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 6; i++) {
            String role = i < 3 ? "master -" : "slave #" + (i - 3);
            String slots =
                    i < 3 ? List.of(" 0-5460", " 5461-10922", " 10923-16383").get(i) : "";
            text.append("#%d 127.0.0.1:700%d@1700%d %s%s 0 0 %d connected%s\n"
                    .formatted(i, i, i, i == self ? "myself," : "", role, i % 3 + 1, slots));
        }
        NodeOptions options = NodeOptions.of(ServerVersion.parse(version)).port(7000 + self);
        core = NodeCore.restore(options, NodesTextReader.NODES_CONF.parse(ids(text.toString())), 1, NOW - 3000);
        core.advance(NOW);
        client = core.state().forClient(false, false);
        commands = new ClusterHandler(core, this);
        router = new RequestRouter(core, this);
    }

    /** Replaces #0 to #9 by node ids. */
    static String ids(String text) {
        return text.replaceAll("#([0-9])", "a".repeat(39) + "$1");
    }

    static byte[][] words(String line) {
        return Arrays.stream(ids(line).split(" ", -1))
                .map(word -> word.getBytes(UTF_8))
                .toArray(byte[][]::new);
    }

    /** Executes a subcommand and returns the reply with blanks for line ends. */
    String cluster(String line) {
        ByteBuf out = Unpooled.buffer();
        commands.execute(words(("CLUSTER " + line).strip()), client, NOW, new RespWriter().wrap(out));
        return out.toString(UTF_8).replace("\r\n", " ").strip();
    }

    @Override
    public boolean exists(byte[] key) {
        return stored.contains(new String(key, UTF_8));
    }

    @Override
    public long count(int slot) {
        return keys(slot, Integer.MAX_VALUE).size();
    }

    @Override
    public List<byte[]> keys(int slot, int limit) {
        return stored.stream()
                .map(key -> key.getBytes(UTF_8))
                .filter(key -> SlotHash.slot(key) == slot)
                .limit(limit)
                .toList();
    }
}
