package io.clusterwire.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.clusterwire.bus.BusFrameWriter;
import io.clusterwire.bus.BusLayout;
import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.ExtensionType;
import io.clusterwire.bus.HeaderTemplate;
import io.clusterwire.bus.MessageFlags;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.bus.PingWriter;
import io.clusterwire.node.NodeCommands.Failover;
import io.clusterwire.node.NodeCore.Event;
import io.clusterwire.node.internal.state.Address;
import io.clusterwire.node.internal.state.Announcements;
import io.clusterwire.node.internal.state.FailureReports;
import io.clusterwire.node.internal.state.ForgottenNodes;
import io.clusterwire.node.internal.state.KnownNode;
import io.clusterwire.node.internal.wire.Frame;
import io.clusterwire.node.internal.wire.FrameWriter;
import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.Allocation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a core reports to its host. The node is the first of three primaries, and node 3 is its replica. */
class NodeCoreTest extends TestNode {
    private final LargeCluster cluster = new LargeCluster(6);

    NodeCoreTest() {
        super(0);
    }

    @Test
    void shouldDescribeOnlyTheLastEvent() {
        events();
        assertThatIllegalStateException().isThrownBy(core::link).withMessageContaining("expected: after OPEN, CLOSE");
        assertThatIllegalStateException()
                .isThrownBy(core::message)
                .withMessageContaining("expected: after Event.MESSAGE");

        assertThatIllegalStateException()
                .isThrownBy(core::closeReason)
                .withMessageContaining("expected: after Event.CLOSE");
        core.closed(at(1).outbound().number, now);
        advanceTo(1000);
        assertThat(core.next()).isEqualTo(Event.OPEN);
        assertThat(core.host()).isEqualTo("10.0.0.2");
        assertThat(core.port()).isEqualTo(16_379);

        core.received(core.link(), Unpooled.wrappedBuffer(new byte[20]), now);
        assertThat(core.next()).isEqualTo(Event.CLOSE);
        assertThatIllegalStateException().isThrownBy(core::host).withMessageContaining("expected: after Event.OPEN");
    }

    @Test
    void shouldNotMentionAConnectionThatTheHostNeverOpened() {
        int link = at(1).outbound().number;
        core.closed(link, now);
        advanceTo(1000);
        forget(1);
        assertThat(events()).doesNotContain("OPEN", "CLOSE");
        assertThat(core.accepted("10.0.0.9", "10.0.0.1", now))
                .as("the number is free again")
                .isEqualTo(link);
    }

    @Test
    void shouldCloseAConnectionWithAnotherProtocol() {
        events();
        int link = core.accepted("10.0.0.9", "10.0.0.1", NOW);
        ByteBuf in = Unpooled.copiedBuffer("GET / HTTP/1.1\r\n\r\n", US_ASCII);
        core.received(link, in, NOW);
        assertThat(in.isReadable()).isFalse();
        assertThat(core.next()).isEqualTo(Event.CLOSE);
        assertThat(core.link()).isEqualTo(link);
        assertThat(core.closeReason()).isEqualTo("malformed frame (close-link:signature)");
        core.closed(link, NOW);

        // Bytes for a connection that is closed are ignored, and others work.
        core.received(link, in.readerIndex(0), NOW);
        assertThat(in.isReadable()).isFalse();
        ByteBuf ping = Unpooled.buffer();
        new FrameWriter(core.options().settings.rules).write(frame(BusMessageType.PING, 1), ping);
        int other = core.accepted("10.0.0.2", "10.0.0.1", NOW);
        core.received(other, ping, NOW);
        assertThat(core.state().peer(other)).isEqualTo(cluster.id(1));
    }

    @Test
    void shouldReportTheStateOfOtherNodes() {

        assertThat(core.state().peer(at(1).outbound().number)).isEqualTo(cluster.id(1));
        assertThat(core.state().peer(99)).isNull();
        assertThat(core.state().peer(-1)).isNull();

        report(2, 1);
        assertThat(core.state().failureReports(cluster.id(1))).isEqualTo(1);
        assertThat(core.state().failureReports(UNKNOWN)).isEqualTo(-1);
        assertThat(core.state().hasFailed(cluster.id(1))).isFalse();
        fail(1);
        assertThat(core.state().hasFailed(cluster.id(1))).isTrue();
        assertThat(core.state().hasFailed(UNKNOWN)).isFalse();
    }

    @Test
    void shouldNotSendSlotsThatTheirOwnerReleased() {
        connect(1);
        SlotSet kept = at(2).slots().minus(SlotSet.of(16_000));
        pong(2, pong -> pong.slots = kept);
        pong(1, pong -> pong.slots = pong.slots.union(SlotSet.of(16_001)));
        assertThat(sent().subjectSlots).isEqualTo(kept);
    }

    @Test
    void shouldCountValidReportsByDifferentNodes() {
        FailureReports reports = new FailureReports(2);
        assertThat(reports.areOld(NOW, 100)).isTrue();
        reports.add(at(1), NOW);
        reports.add(at(5), NOW + 50);
        reports.add(at(5), NOW + 60);
        reports.remove(at(4));
        assertThat(reports.atMost()).isEqualTo(2);
        assertThat(reports.count(NOW + 100, 100)).isEqualTo(2);
        assertThat(reports.count(NOW + 101, 100)).isEqualTo(1);
        assertThat(reports.areOld(NOW + 160, 100)).isFalse();
        assertThat(reports.count(NOW + 161, 100)).isZero();

        reports.add(at(3), NOW + 200);
        reports.remove(at(3));
        assertThat(reports.count(NOW + 200, 100)).isZero();
    }

    @Test
    void shouldForgetTheReportsOfARemovedNode() {
        report(2, 1);
        forget(2);
        assertThat(core.state().failureReports(cluster.id(1))).isZero();
    }

    @Test
    void shouldMeetAnAddressOnce() {
        NodeCommands commands = core.commands();
        for (int port : new int[] {7000, 7000, 7001}) {
            assertThat(commands.meet("10.0.1.1", port, port + 10_000, NOW)).isNull();
        }
        assertThat(commands.meet("10.0.1.2", 7000, 17_000, NOW)).isNull();
        assertThat(core.state().view().nodes().size()).isEqualTo(6 + 3);
    }

    @Test
    void shouldRefuseCommandsThatWouldLoseKeys() {
        core.filled(5, true);
        assertThat(core.commands().reset(true, NOW))
                .isEqualTo("CLUSTER RESET can't be called with master nodes containing keys");
        core.slotCommands().delete(core.state().slots(), NOW);
        assertThat(core.commands().replicate(cluster.id(1), NOW))
                .isEqualTo("To set a master the node must be empty and without assigned slots.");
        core.filled(5, false);
        assertThat(core.commands().replicate(cluster.id(1), NOW)).isNull();
        assertThat(core.state().primary()).isEqualTo(cluster.id(1));

        ClusterView saved = cluster.view(3);
        start(saved.withNodes(saved.nodes().subList(1, 6)), LargeCluster.OPTIONS, 100);
        assertThat(core.commands().failover(Failover.FORCE, NOW))
                .isEqualTo("I'm a replica but my master is unknown to me");
    }

    @Test
    void shouldForgetANodeAsLongAsItsPeerSays() {
        pong(2, pong -> pong.messageFlags = MessageFlags.EXT_DATA);
        pong(
                2,
                pong -> pong.forgotten = List.of(
                        new ForgottenNodes.Entry(cluster.id(1), 5), new ForgottenNodes.Entry(cluster.id(0), 5)));
        assertThat(core.state().view().node(cluster.id(1))).isEmpty();
        assertThat(core.state().view().node(cluster.id(0)))
                .as("the node itself")
                .isPresent();
        advanceTo(4001);
        assertThat(replyTo(2).forgotten).containsExactly(new ForgottenNodes.Entry(cluster.id(1), 1));
        advanceTo(5000);
        assertThat(replyTo(2).forgotten).isEmpty();
    }

    @Test
    void shouldAcceptToForgetANodeTwice() {
        assertThat(core.slotCommands().setMigrating(5, cluster.id(2), NOW)).isNull();
        assertThat(core.commands().forget(cluster.id(2), NOW)).isNull();
        assertThat(core.state().owner(16_383)).isNull();
        assertThat(core.state().migratingTo(5)).isNull();
        assertThat(core.commands().forget(cluster.id(2), NOW)).isNull();
        assertThat(core.commands().bumpEpoch(NOW)).isEqualTo("BUMPED 4");
        assertThat(core.commands().bumpEpoch(NOW)).isEqualTo("STILL 4");
    }

    @Test
    void shouldEndAllThatConcernsARemovedNode() {
        connect(3);
        receive(frame(BusMessageType.MFSTART, 3));
        assertThat(core.pausedUntil()).isPositive();
        events();
        forget(3);
        assertThat(core.pausedUntil()).isZero();
        assertThat(events()).containsExactly("SAVE", "PAUSE", "CLOSE", "CLOSE");
    }

    @Test
    void shouldShowTheFlagsOfNodes() {
        replace(1);
        pong(2, pong -> pong.flags |= NodeFlags.NOFAILOVER);
        connect(2);
        connect(3);
        fail(1);
        fail(4);
        advanceTo(15_100);
        core.commands().meet("10.9.9.9", 1, 2, now);
        assertThat(core.state().view().nodes())
                .extracting(line -> String.join(",", line.flags()))
                .containsExactly(
                        "myself,master",
                        "master,fail,noaddr",
                        "master,nofailover",
                        "slave",
                        "slave,fail",
                        "slave,fail?",
                        "handshake");
    }

    /** Primaries that lost their replicas get one of another primary. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldWantAReplicaForANewOwnerIfOthersHaveSome(boolean othersHave) {
        KnownNode owner = at(1);
        forget(4);
        if (!othersHave) {
            forget(3);
            forget(5);
        }
        core.slotCommands().delete(owner.slots(), now);
        assertThat(owner.is(NodeFlags.MIGRATE_TO)).isFalse();
        core.slotCommands().setOwner(5, owner.id(), now);
        assertThat(owner.is(NodeFlags.MIGRATE_TO)).isEqualTo(othersHave);
    }

    @Test
    void shouldCloseOnlyTheOpenSlotsOfARemovedNode() {
        SlotCommands commands = core.slotCommands();
        for (int other = 1; other <= 2; other++) {
            assertThat(commands.setMigrating(other, cluster.id(other), NOW)).isNull();
            assertThat(commands.setImporting(6000 + other, cluster.id(other), NOW))
                    .isNull();
        }
        forget(2);
        assertThat(core.state().migratingTo(1)).isEqualTo(cluster.id(1));
        assertThat(core.state().importingFrom(6001)).isEqualTo(cluster.id(1));
        assertThat(core.state().migratingTo(2)).isNull();
        assertThat(core.state().importingFrom(6002)).isNull();
    }

    @Test
    void shouldNotSuspectARemovedNode() {
        advanceTo(15_100);
        int described = replyTo(2).gossipCount;
        forget(1);
        assertThat(replyTo(2).gossipCount).isEqualTo(described - 1);
    }

    @Test
    void shouldCountTheSlotsOfFailedNodes() {
        fail(1);
        advanceTo(15_100);
        ClusterInfo info = core.state().info();
        assertThat(info.get("cluster_slots_assigned")).isEqualTo("16384");
        assertThat(info.get("cluster_slots_ok")).isEqualTo("5461");
        assertThat(info.get("cluster_slots_fail")).isEqualTo("5461");
        assertThat(info.get("cluster_slots_pfail")).isEqualTo("5462");
    }

    @Test
    void shouldKeepPortsAndReleaseWhenReconfigured() {
        core.reconfigure(options("redis-7.0.0", 99).port(1).tls(true).ip("10.9.9.9"), now);
        assertThat(replyTo(1).address).isEqualTo(new Address("10.9.9.9", 6379, 0, 16_379));
        assertThat(core.options().version()).isEqualTo(LargeCluster.OPTIONS.version());
        assertThat(core.options().isTls()).isFalse();
        assertThat(core.options().nodeTimeout()).isEqualTo(99);
    }

    @Test
    void shouldBumpAnEpochBelowTheCurrentOne() {
        start(2, LargeCluster.OPTIONS);
        pong(1, pong -> pong.currentEpoch = 9);
        assertThat(core.commands().bumpEpoch(now)).isEqualTo("BUMPED 10");
    }

    @Test
    void shouldSaveEachChangeOfTheFile() {
        List<Consumer<Frame>> changes = List.of(
                pong -> pong.flags |= NodeFlags.NOFAILOVER,
                pong -> pong.currentEpoch++,
                pong -> pong.texts = Announcements.NONE.with(ExtensionType.HOSTNAME, "a"));
        for (Consumer<Frame> change : changes) {
            pong(4, change);
            assertThat(events()).contains("SAVE");
        }
    }

    @Test
    void shouldSayWhyItRefusesAVote() {
        int type = BusMessageType.FAILOVER_AUTH_REQUEST;
        receive(type, 4, request -> request.currentEpoch = 2);
        receive(frame(type, 1));
        receive(frame(type, 4));
        fail(1);
        receive(type, 4, request -> request.configEpoch = 1);
        receive(frame(type, 4));
        receive(frame(type, 4));
        assertThat(notices())
                .extracting(line -> line.replaceFirst(".*? in epoch ", ""))
                .containsExactly(
                        "2 refused: the current epoch is 3",
                        "3 refused: it is not a replica of a known primary",
                        "3 refused: its primary has not failed",
                        "3 refused: it claims a slot whose owner has a greater config epoch",
                        "3 granted",
                        "3 refused: this node has voted in this epoch");
        for (int i = 0; i < 100; i++) {
            requestVote(4);
        }
        assertThat(notices()).hasSize(64).last().asString().endsWith("103 granted");
    }

    @Test
    void shouldReadManyForgottenNodesWithLinearMemory() {
        Frame ping = frame(BusMessageType.PING, 1);
        ping.forgotten = Collections.nCopies(20_000, new ForgottenNodes.Entry(id(5), 60));
        ByteBuf bytes = Unpooled.buffer();
        new FrameWriter(core.options().settings.rules).write(ping, bytes);
        int link = core.accepted("10.0.0.2", "10.0.0.1", now);
        assertThat(Allocation.bytesOf(() -> core.received(link, bytes, now))).isLessThan(20L * bytes.writerIndex());
        assertThat(core.state().view().nodes()).hasSize(5);
    }

    @Test
    void shouldFindAllNodesThatAreLeftAfterRemovals() {
        start(new LargeCluster(500).view(0), LargeCluster.OPTIONS, 100);
        for (int i = 1; i < 500; i++) {
            forget(i);
        }
        assertThat(core.state().view().nodes()).hasSize(1);
    }

    /** Extension 4 is the internal secret of Redis, and the client address of Valkey. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReadThePingsOfTheOtherFamily(boolean fromRedis) {
        start(0, options(fromRedis ? "valkey-9.1.0" : "redis-8.0.0", 3000));
        ByteBuf bytes = Unpooled.buffer();
        PingWriter ping = new BusFrameWriter()
                .ping(bytes, new HeaderTemplate(BusLayout.V1_7_0).sender(UNKNOWN), BusMessageType.PING);
        (fromRedis
                        ? ping.id(ExtensionType.INTERNAL_SECRET, UNKNOWN)
                        : ping.text(ExtensionType.CLIENT_IPV4, "192.0.2.1"))
                .end();
        int link = core.accepted("10.0.0.9", "10.0.0.1", now);
        core.received(link, bytes, now);
        assertThat(events()).containsExactly("PONG");

        core.received(link, bytes.readerIndex(0).setShort(8, 99), now);
        assertThat(notices()).containsExactly("frame on connection " + link + " ignored (drop:version)");
    }
}
