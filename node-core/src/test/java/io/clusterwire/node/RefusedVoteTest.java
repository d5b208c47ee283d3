package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.MessageFlags;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.bus.RefusalReason;
import io.clusterwire.node.NodeCommands.Failover;
import io.clusterwire.node.internal.wire.Frame;
import io.clusterwire.node.internal.wire.FrameReader;
import io.clusterwire.node.internal.wire.FrameWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What a voter tells a candidate that gets no vote. The core is primary 0, and the current epoch is 3. */
class RefusedVoteTest extends TestNode {
    RefusedVoteTest() {
        super(0);
    }

    @Test
    void shouldSayWhyItRefuses() {
        start(0, options("valkey-9.2.0", 15_000));
        connect(1);
        connect(4);
        assertThat(ask(4, request -> request.currentEpoch = 2)).containsExactly("2 req-epoch-old");
        assertThat(ask(4, request -> request.messageFlags = 0)).containsExactly("4 primary-up");
        assertThat(ask(1, request -> {})).containsExactly("5 req-is-primary");
        assertThat(ask(4, request -> request.slots = at(2).slots())).containsExactly("UPDATE", "6 stale-config");
        assertThat(ask(4, request -> {})).containsExactly("FAILOVER_AUTH_ACK");
        assertThat(ask(4, request -> request.currentEpoch--)).containsExactly("7 already-voted");
        assertThat(core.state().info().get("cluster_stats_messages_auth-nack_sent"))
                .contains("5");
    }

    @Test
    void shouldRefuseAReplicaWhosePrimaryIsUnknown() {
        start(0, options("valkey-9.2.0", 15_000));
        connect(4);
        forget(1);
        events();
        assertThat(ask(4, request -> {})).containsExactly("4 " + RefusalReason.nameOf(RefusalReason.NO_PRIMARY));
    }

    @Test
    void shouldGiveTheFirstReasonThatApplies() {
        start(0, options("valkey-9.2.0", 15_000));
        connect(4);
        assertThat(ask(4, request -> {
                    request.messageFlags = 0;
                    request.slots = at(2).slots();
                }))
                .containsExactly("4 primary-up");
    }

    @Test
    void shouldSayWhetherItStillWaitsForThePrimaryThatItReplaced() {
        start(3, options("valkey-9.2.0", 15_000));
        connect(0);
        connect(4);
        core.commands().failover(Failover.TAKEOVER, now);
        events();
        assertThat(ask(4, request -> {})).containsExactly("5 not-safe");
        follow(0, 3);
        events();
        assertThat(ask(4, request -> request.currentEpoch--)).containsExactly("5 already-voted");
    }

    @Test
    void shouldStaySilentUnlessBothNodesKnowRefusals() {
        for (String version : List.of("valkey-9.1.0", "valkey-9.2.0")) {
            start(0, options(version, 15_000));
            connect(4);
            int flag = version.equals("valkey-9.2.0") ? NodeFlags.AUTH_NACK_SUPPORTED : 0;
            assertThat(ask(4, request -> {
                        request.messageFlags = 0;
                        request.flags &= ~flag;
                    }))
                    .isEmpty();
            assertThat(replyTo(4).flags & NodeFlags.AUTH_NACK_SUPPORTED).isEqualTo(flag);
        }
    }

    /** Requests a vote in the next epoch, and returns the answers as they are read from their bytes. */
    private List<String> ask(int candidate, Consumer<Frame> change) {
        receive(BusMessageType.FAILOVER_AUTH_REQUEST, candidate, request -> {
            request.currentEpoch++;
            request.messageFlags = MessageFlags.FORCEACK;
            request.flags |= NodeFlags.AUTH_NACK_SUPPORTED;
            change.accept(request);
        });
        List<String> answers = new ArrayList<>();
        for (Frame sent = sent(); sent != null; sent = sent()) {
            ByteBuf bytes = Unpooled.buffer();
            new FrameWriter(core.parts.settings.rules).write(sent, bytes);
            Frame read = new Frame();
            new FrameReader(core.parts.table).next(bytes, read);
            answers.add(
                    read.type == BusMessageType.FAILOVER_AUTH_NACK
                            ? read.refusedEpoch + " " + RefusalReason.nameOf(read.refusalReason)
                            : BusMessageType.nameOf(read.type));
        }
        return answers;
    }
}
