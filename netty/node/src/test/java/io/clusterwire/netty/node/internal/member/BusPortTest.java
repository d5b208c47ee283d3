package io.clusterwire.netty.node.internal.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.netty.node.internal.io.NodeLog;
import io.clusterwire.node.NodeCore;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ServerVersion;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The handler of a bus connection around a core, without a socket. */
class BusPortTest {
    private static final NodeOptions OPTIONS = NodeOptions.of(ServerVersion.valkey(9, 1, 0));

    private final NodeCore core = NodeCore.create(OPTIONS, 1, System.currentTimeMillis());
    private final BusPort port = new BusPort(core, this::input, null, new NodeLog(System.getLogger("bus")));
    private final EmbeddedChannel channel = new EmbeddedChannel() {
        @Override
        protected SocketAddress localAddress0() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        }

        @Override
        protected SocketAddress remoteAddress0() {
            return localAddress0();
        }
    };

    private void input(Runnable input) {
        input.run();
        for (NodeCore.Event event = core.next(); event != NodeCore.Event.NONE; event = core.next()) {
            switch (event) {
                case SAVE -> core.saved(System.currentTimeMillis());
                case SEND -> port.send();
                case CLOSE -> port.close();
                default -> {}
            }
        }
    }

    @BeforeEach
    void accept() {
        port.accept(channel);
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private static ByteBuf meet() {
        NodeCore other = NodeCore.create(OPTIONS.port(7001), 2, 1000);
        other.commands().meet("127.0.0.1", 6379, 16_379, 1000);
        other.advance(1200);
        ByteBuf frame = Unpooled.buffer();
        for (NodeCore.Event event = other.next(); event != NodeCore.Event.NONE; event = other.next()) {
            switch (event) {
                case SAVE -> other.saved(1200);
                case OPEN -> other.connected(other.link(), 1200);
                case SEND -> other.writeTo(frame);
                default -> {}
            }
        }
        return frame;
    }

    @Test
    void shouldAnswerAFrameThatArrivesByteByByte() {
        ByteBuf frame = meet();
        while (frame.isReadable()) {
            assertThat(channel.outboundMessages()).isEmpty();
            channel.writeInbound(Unpooled.buffer(1).writeByte(frame.readByte()));
        }
        assertThat(channel.outboundMessages()).hasSize(1);
        assertThat(core.state().view().nodes()).hasSize(2);
    }

    @Test
    void shouldCloseAConnectionThatSendsHttp() {
        channel.writeInbound(Unpooled.copiedBuffer("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n", UTF_8));
        assertThat(channel.isOpen()).isFalse();
    }
}
