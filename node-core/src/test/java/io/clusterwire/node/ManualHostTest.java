package io.clusterwire.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.clusterwire.node.NodeCore.Event;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.text.NodesTextReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The host of the manual. */
class ManualHostTest {
    private static final long NOW = TestCluster.START;
    private final List<String> calls = new ArrayList<>();
    private byte[] file;

    NodeCore start(byte[] file, long seed, long now) {
        NodeOptions options =
                NodeOptions.of(ServerVersion.valkey(9, 1, 0)).port(7000).nodeTimeout(5000);
        if (file == null || file.length == 0) {
            return NodeCore.create(options, seed, now);
        }
        ClusterView saved = NodesTextReader.NODES_CONF.parse(file);
        if (saved.lastVoteEpoch().isEmpty()) {
            throw new IllegalStateException("nodes.conf is incomplete: the last vote is missing");
        }
        return NodeCore.restore(options, saved, seed, now);
    }

    void handleEvents(NodeCore core, long now) {
        for (Event event = core.next(); event != Event.NONE; event = core.next()) {
            switch (event) {
                case SAVE -> {
                    save(written(core), core.isDurable());
                    core.saved(now);
                }
                case SEND -> send(core.link(), written(core));
                case OPEN -> connect(core.link(), core.host(), core.port());
                case CLOSE -> {
                    close(core.link(), core.closeReason());
                    core.closed(core.link(), now);
                }
                default -> {} // the other events concern data and clients
            }
        }
        for (String line = core.nextNotice(); line != null; line = core.nextNotice()) {
            log(line);
        }
    }

    ByteBuf written(NodeCore core) {
        ByteBuf bytes = Unpooled.buffer();
        core.writeTo(bytes);
        return bytes;
    }

    private void save(ByteBuf bytes, boolean durably) {
        file = ByteBufUtil.getBytes(bytes);
        log(durably ? "save durably" : "save");
    }

    private void send(int link, ByteBuf frame) {
        log("send " + link + " " + frame.toString(0, 4, UTF_8));
    }

    private void connect(int link, String host, int port) {
        log("connect " + link + " " + host + ":" + port);
    }

    private void close(int link, String reason) {
        log("close " + link + ": " + reason);
    }

    private void log(String line) {
        calls.add(line);
    }

    @Test
    void shouldMeetANodeThatNeverReplies() {
        NodeCore core = start(null, 1, NOW);
        core.commands().meet("192.0.2.1", 7000, 17_000, NOW);
        core.advance(NOW + 100);
        handleEvents(core, NOW + 100);
        core.connected(0, NOW + 100);
        handleEvents(core, NOW + 100);
        core.advance(NOW + 6000);
        handleEvents(core, NOW + 6000);

        assertThat(calls)
                .containsExactly(
                        "save",
                        "connect 0 192.0.2.1:17000",
                        "send 0 RCmb",
                        "save",
                        "close 0: the handshake has timed out",
                        "the handshake with 192.0.2.1:7000@17000 has timed out. Check that the node runs and that its"
                                + " bus port is reachable, and then repeat the MEET");
        assertThat(start(file, 2, NOW + 7000).state().id())
                .isEqualTo(core.state().id());
        byte[] cut = Arrays.copyOf(file, new String(file, UTF_8).indexOf("vars"));
        assertThatIllegalStateException().isThrownBy(() -> start(cut, 2, NOW));
    }
}
