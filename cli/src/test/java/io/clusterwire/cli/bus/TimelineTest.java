package io.clusterwire.cli.bus;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusFrameWriter;
import io.clusterwire.bus.BusLayout;
import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.GossipTemplate;
import io.clusterwire.bus.HeaderTemplate;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.bus.RefusalReason;
import io.clusterwire.cli.CliRun;
import io.clusterwire.cli.capture.Recording;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node N has the port N. Nodes 1 to 3 are primaries with 100 slots each, 4 and 5 are replicas of 1. */
class TimelineTest {
    private final Recording recording = new Recording();
    private final Map<Integer, HeaderTemplate> headers = new HashMap<>();
    private final Map<Integer, Recording.Link> links = new HashMap<>();
    private final BusFrameWriter writer = new BusFrameWriter();

    TimelineTest() {
        for (int node = 1; node <= 5; node++) {
            int shard = node <= 3 ? node : 1;
            header(node)
                    .configEpoch(shard)
                    .slots(SlotSet.ofRange(100 * shard, 100 * shard + 99))
                    .replicaOf(node <= 3 ? null : id(1));
            gossip(node, node % 5 + 1, (node + 1) % 5 + 1, 0);
        }
        gossip(2, 1, 3, 0);
    }

    private static NodeId id(int node) {
        return NodeId.parse(String.valueOf(node).repeat(40));
    }

    private HeaderTemplate header(int node) {
        return headers.computeIfAbsent(
                node,
                key -> new HeaderTemplate(BusLayout.V1_7_0)
                        .sender(id(node))
                        .myIp("n")
                        .port(node)
                        .busPort(10000 + node)
                        .currentEpoch(3));
    }

    private Recording.Link send(int from, int to, Consumer<ByteBuf> frame) {
        ByteBuf out = Unpooled.buffer();
        frame.accept(out);
        return links.computeIfAbsent(
                        1 << from | 1 << to, key -> recording.link(40000 + key, 10000 + Math.max(from, to)))
                .send(from < to ? 0 : 1, ByteBufUtil.getBytes(out), 9000);
    }

    private Recording.Link gossip(int from, int to, int about, int flags) {
        GossipTemplate entry =
                new GossipTemplate(BusLayout.V1_7_0).node(id(about)).ip("n").port(about);
        return send(
                from,
                to,
                out -> writer.ping(out, header(from), BusMessageType.PONG)
                        .gossip(entry, 0, 0, flags)
                        .end());
    }

    private void election(int candidate, int voter, long epoch) {
        send(
                candidate,
                voter,
                out -> writer.bodiless(
                        out, header(candidate).currentEpoch(epoch), BusMessageType.FAILOVER_AUTH_REQUEST));
        send(
                voter,
                candidate,
                out -> writer.bodiless(out, header(voter).currentEpoch(epoch), BusMessageType.FAILOVER_AUTH_ACK));
    }

    private List<String> timeline() {
        return Recording.json(
                        recording.run("bus", "--timeline", "--format", "json").out())
                .stream()
                .map(event -> event.get("text").asString())
                .toList();
    }

    @Test
    void shouldFindNothingInAQuietCluster() {
        recording.idle(7000);
        assertThat(recording.run("bus", "--timeline").out()).hasLineCount(2).contains("no failure, election or change");
    }

    @Test
    void shouldTellASplitVoteBesideAnotherCluster() {
        header(7).configEpoch(9).slots(SlotSet.ALL);
        gossip(7, 8, 9, 0);
        election(4, 2, 4);
        election(5, 3, 4);
        assertThat(timeline())
                .containsExactly(
                        "n:4 asks for votes in epoch 4 to replace n:1",
                        "n:4 gets 1 vote in epoch 4: n:2",
                        "no vote for n:4 in epoch 4 seen from n:1, n:3",
                        "n:5 asks for votes in epoch 4 to replace n:1",
                        "n:5 gets 1 vote in epoch 4: n:3",
                        "no vote for n:5 in epoch 4 seen from n:1, n:2");
    }

    @Test
    void shouldTellATakeoverDespiteADelayedFrame() {
        header(4).replicaOf(null).currentEpoch(4).configEpoch(4);
        gossip(4, 2, 3, 0);
        header(4).replicaOf(id(1)).currentEpoch(3).configEpoch(1);
        gossip(4, 3, 2, 0);
        assertThat(timeline())
                .containsExactly(
                        "n:4 takes slots 100-199 from n:1 in epoch 4",
                        "n:4 has replaced n:1; no request for votes seen");
    }

    @Test
    void shouldIgnoreARequestForVotesThatArrivesAfterTheVictory() {
        election(4, 2, 4);
        header(4).replicaOf(null).configEpoch(4);
        gossip(4, 2, 3, 0);
        List<String> expected = timeline();
        header(4).replicaOf(id(1)).configEpoch(1);
        send(4, 1, out -> writer.bodiless(out, header(4), BusMessageType.FAILOVER_AUTH_REQUEST));
        header(4).replicaOf(null).configEpoch(4);
        gossip(4, 1, 3, 0);
        assertThat(timeline()).isEqualTo(expected);
    }

    @Test
    void shouldIgnoreADelayedClaimOfAReplacedPrimaryButTellItsReturn() {
        header(4).replicaOf(null).currentEpoch(4).configEpoch(4);
        gossip(4, 2, 3, 0);
        header(1).replicaOf(id(4)).currentEpoch(4).configEpoch(4);
        gossip(1, 2, 3, 0);
        header(1).replicaOf(null).configEpoch(1);
        gossip(1, 3, 2, 0);
        header(1).currentEpoch(5).configEpoch(5);
        gossip(1, 2, 3, 0);
        header(4).replicaOf(id(1)).currentEpoch(5).configEpoch(5);
        gossip(4, 2, 3, 0);
        assertThat(timeline())
                .containsExactly(
                        "n:4 takes slots 100-199 from n:1 in epoch 4",
                        "n:4 has replaced n:1; no request for votes seen",
                        "n:1 becomes a replica of n:4",
                        "n:1 takes slots 100-199 from n:4 in epoch 5",
                        "n:1 has replaced n:4; no request for votes seen",
                        "n:4 becomes a replica of n:1");
    }

    @Test
    void shouldTellAReshardingInOneLine() {
        for (int slot = 299; slot >= 250; slot--) {
            header(3).slots(SlotSet.ofRange(slot, 399));
            gossip(3, 1, 2, 0);
        }
        assertThat(timeline())
                .containsExactly("n:3 takes slots 250-299 from n:2 in epoch 3, in steps until 22:13:20.055");
    }

    @Test
    void shouldSeparateSuspicionsOfANodeThatKeepsSending() {
        gossip(2, 3, 1, NodeFlags.PFAIL);
        gossip(1, 3, 4, 0);
        gossip(2, 3, 1, 0);
        gossip(3, 2, 1, NodeFlags.PFAIL);
        assertThat(timeline())
                .containsExactly(
                        "n:1 is suspected (fail?) first by n:2",
                        "n:1 is no longer reported as failing by n:2",
                        "n:1 is suspected (fail?) first by n:3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDistinguishSilenceFromAGap(boolean answerLost) {
        send(1, 2, out -> writer.ping(out, header(1), BusMessageType.PING).end());
        if (answerLost) {
            gossip(2, 1, 3, 0).lose();
        }
        recording.idle(2998);
        gossip(2, 1, 3, 0);
        assertThat(timeline())
                .isEqualTo(
                        answerLost
                                ? List.of()
                                : List.of(
                                        "n:2 goes silent after this frame",
                                        "n:2 sends again, 3.000 s after its last frame"));
    }

    @Test
    void shouldNotListAReturningNodeAtATimeWhenItWasSilent() {
        send(
                1,
                2,
                out -> writer.ping(out, header(1).state(1), BusMessageType.PING).end());
        recording.idle(3000);
        header(2).state(1);
        gossip(2, 1, 3, 0);
        assertThat(timeline()).contains("cluster state fail at n:1").endsWith("cluster state fail at n:2");
    }

    @Test
    void shouldStopAtTheLimitOfEvents() {
        for (int epoch = 4; epoch < 5010; epoch++) {
            election(4, 2, epoch);
        }
        CliRun run = recording.run("bus", "--timeline");
        assertThat(run.err()).contains("the timeline stops at packet 10007");
        assertThat(run.status()).isEqualTo(2);
    }

    @Test
    void shouldRefuseRawStreamsAndHex() {
        assertThat(CliRun.of("bus", "--timeline").err()).contains("not a packet capture");
        assertThat(recording.run("bus", "--timeline", "--format", "hex").status())
                .isEqualTo(64);
    }

    @Test
    void shouldTellWhoRefusedAVoteAndWhy() {
        election(4, 2, 4);
        send(3, 4, out -> writer.refusedVote(out, header(3).currentEpoch(5), 4, RefusalReason.ALREADY_VOTED));
        send(1, 4, out -> writer.refusedVote(out, header(1).currentEpoch(4), 4, 200));
        assertThat(timeline())
                .containsExactly(
                        "n:4 asks for votes in epoch 4 to replace n:1",
                        "n:4 gets 1 vote in epoch 4: n:2",
                        "n:4 is refused a vote in epoch 4 by n:3: already-voted",
                        "n:4 is refused a vote in epoch 4 by n:1: reason-200");
        assertThat(recording.run("bus", "--timeline", "--format", "json").out())
                .contains("\"event\":\"vote-refused\"", "\"reason\":\"already-voted\"");
        assertThat(recording.run("bus").out()).contains("FAILOVER_AUTH_NACK", "refused epoch 4  already-voted");
        assertThat(recording.run("bus", "--format", "json").out())
                .contains("\"refusal\":{\"epoch\":4,\"reason\":200,\"reasonName\":null}");
    }
}
