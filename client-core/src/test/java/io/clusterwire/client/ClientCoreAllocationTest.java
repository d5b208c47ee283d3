package io.clusterwire.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientCore.Event;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.testing.Allocation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientCoreAllocationTest {
    private static final String HELLO = "%1\r\n$2\r\nid\r\n:1\r\n";
    private static final String TOPOLOGY = "*1\r\n*3\r\n:0\r\n:16383\r\n*2\r\n$4\r\nnode\r\n:7000\r\n";

    private final ClientCore<Object> core =
            new ClientCore<>(ClientOptions.DEFAULT, List.of(InetSocketAddress.createUnresolved("node", 7000)), 1, 0);
    private final ByteBuf out = Unpooled.buffer(1 << 16);
    private final ByteBuf in = Unpooled.buffer(1 << 16);
    private final Object call = new Object();
    private int link;
    private int replies;

    @BeforeEach
    void connect() {
        work();
        receive(HELLO.getBytes(US_ASCII), 1);
        receive(TOPOLOGY.getBytes(US_ASCII), 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*2\r\n$3\r\nGET\r\n$3\r\nkey\r\n",
                "*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$5\r\nvalue\r\n",
                "*3\r\n$4\r\nMGET\r\n$5\r\n{k}y1\r\n$5\r\n{k}y2\r\n",
                "*3\r\n$3\r\nDEL\r\n$5\r\n{k}y1\r\n$5\r\n{k}y2\r\n"
            })
    void shouldExchangeCommandsAndRawRepliesWithoutAllocation(String command) {
        ByteBuf bytes = Unpooled.copiedBuffer(command, US_ASCII);
        byte[] reply = "$5\r\nvalue\r\n".getBytes(US_ASCII);
        assertThat(Allocation.bytesPerCall(() -> {
                    for (int i = 0; i < 10; i++) {
                        core.submit(call, bytes.readerIndex(0), 0);
                    }
                    work();
                    receive(reply, 10);
                }))
                .isZero();
        assertThat(replies).isPositive();
    }

    @Test
    void shouldTakeTextsWithoutAllocation() {
        String[] command = {"SET", "key", "value"};
        byte[] reply = "+OK\r\n".getBytes(US_ASCII);
        assertThat(Allocation.bytesPerCall(() -> {
                    core.submit(call, 0, command);
                    work();
                    receive(reply, 1);
                }))
                .isZero();
        assertThat(replies).isPositive();
    }

    @Test
    void shouldReuseTheCopyOfALargeCommand() {
        ByteBuf command = Unpooled.buffer();
        new RespWriter().wrap(command).command("SET", "key", "x".repeat(8_000));
        byte[] reply = "+OK\r\n".getBytes(US_ASCII);
        assertThat(Allocation.bytesPerCall(() -> {
                    core.submit(call, command.readerIndex(0), 0);
                    work();
                    receive(reply, 1);
                }))
                .isZero();
    }

    @Test
    void shouldReuseTheBufferOfAReplyThatArrivesInPieces() {
        String[] command = {"GET", "key"};
        byte[] start = "$10\r\n01234".getBytes(US_ASCII);
        byte[] end = "56789\r\n".getBytes(US_ASCII);
        assertThat(Allocation.bytesPerCall(() -> {
                    core.submit(call, 0, command);
                    work();
                    receive(start, 1);
                    receive(end, 1);
                }))
                .isZero();
        assertThat(replies).isPositive();
    }

    private void receive(byte[] reply, int times) {
        in.clear();
        for (int i = 0; i < times; i++) {
            in.writeBytes(reply);
        }
        core.received(link, in, 0);
        work();
    }

    private void work() {
        for (Event event = core.next(); event != Event.NONE; event = core.next()) {
            switch (event) {
                case OPEN -> {
                    link = core.link();
                    core.connected(link, 0);
                }
                case OUTPUT -> core.writeTo(out.clear());
                case REPLY -> replies += core.replyLength() > 0 ? 1 : 0;
                default -> throw new AssertionError(event);
            }
        }
    }
}
