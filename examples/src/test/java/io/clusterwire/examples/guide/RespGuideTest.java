package io.clusterwire.examples.guide;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespException;
import io.clusterwire.resp.RespReader;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RespGuideTest {
    @Test
    void shouldFindTheKeysOfWrittenAndInlineCommands() {
        List<String> keys = new ArrayList<>();
        RespGuide.keys(RespGuide.commands().writeBytes(bytes("\r\nMSET a 1 b 2\r\nNOSUCH c\r\nGET d")), keys);
        assertThat(keys).containsExactly("greeting", "visits", "a", "b");
    }

    @Test
    void shouldStopAtHttp() {
        List<String> keys = new ArrayList<>();
        assertThat(RespGuide.keys(bytes("POST / HTTP/1.1\r\n\r\nDEL a\r\n"), keys))
                .isFalse();
        assertThat(keys).isEmpty();
    }

    @Test
    void shouldAskOverASocket() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(server.getInetAddress(), server.getLocalPort());
                Socket accepted = server.accept()) {
            accepted.getOutputStream().write("$2\r\nhi\r\n".getBytes(UTF_8));
            assertThat(RespGuide.greeting(client)).isEqualTo("hi");
            client.shutdownOutput();
            assertThat(accepted.getInputStream()).hasContent("*2\r\n$3\r\nGET\r\n$8\r\ngreeting\r\n");
        }
    }

    @Test
    void shouldDecodeStreams() {
        for (String header : List.of("*1 *2", "%1")) {
            assertThat(RespGuide.XREAD.decode(wire(header + " +s *1 *2 +1-0 *2 +f +v ")))
                    .isEqualTo(Map.of("s", List.of(new RespGuide.Entry("1-0", Map.of("f", "v")))));
        }
        assertThat(RespGuide.streamInfo().decode(wire("%2 +length :2 +entries-added :5 ")))
                .isEqualTo(new RespGuide.StreamInfo(2L, 5L));
        assertThat(RespGuide.streamInfo().decode(wire("*4 +length :0 +first-entry $-1 ")))
                .isEqualTo(new RespGuide.StreamInfo(0L, null));
    }

    private static byte[] wire(String reply) {
        return reply.replace(" ", "\r\n").getBytes(UTF_8);
    }

    @Test
    void shouldDecodeJavaTypes() {
        assertThat(RespGuide.SCAN.decode("*2\r\n+17\r\n*1\r\n+a\r\n".getBytes(UTF_8)))
                .isEqualTo(new RespGuide.Page("17", List.of("a")));
        assertThat(RespGuide.scores("*2\r\n+a\r\n+1.5\r\n".getBytes(UTF_8))).isEqualTo(Map.of("a", 1.5));
        List<byte[]> values = new ArrayList<>();
        assertThat(RespGuide.values(new RespReader(), bytes("$1\r\na\r\n_\r\n$1\r\n"), values))
                .isEqualTo(2);
        assertThat(values).containsExactly(new byte[] {'a'}, null);
    }

    @Test
    void shouldReadValuesAndTokens() {
        String stream = ">1\r\n+news\r\n$5\r\nhello\r\n-MOVED 1 a:1\r\n$3\r\nab";
        List<RespValue> replies = new ArrayList<>();
        List<RespValue> pushes = new ArrayList<>();
        List<String> codes = new ArrayList<>();
        RespGuide.replies(bytes(stream), replies, pushes, codes);
        assertThat(replies).containsExactly(RespText.bulk("hello"));
        assertThat(pushes).hasSize(1);
        assertThat(codes).containsExactly("MOVED");
        assertThat(RespGuide.payloadBytes(bytes(stream))).isEqualTo(5);
    }

    @Test
    void shouldWriteAReplyInBothProtocols() {
        ByteBuf out = Unpooled.buffer();
        RespGuide.reply(out, 2);
        assertThat(out.toString(UTF_8)).isEqualTo("*2\r\n$5\r\nscore\r\n$3\r\n1.5\r\n");
        RespGuide.reply(out.clear(), 3);
        assertThat(out.toString(UTF_8)).isEqualTo("%1\r\n$5\r\nscore\r\n,1.5\r\n");
    }

    @Test
    void shouldEnforceTheLimit() {
        assertThat(RespGuide.limited().next(bytes("$1048576\r\n"))).isNull();
        assertThatThrownBy(() -> RespGuide.limited().next(bytes("$1048577\r\n")))
                .isInstanceOf(RespException.class);
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, UTF_8);
    }

    @Test
    void shouldPipelineWithOneWriteAndReadOnAfterAnError() throws IOException {
        List<String> writes = new ArrayList<>();
        OutputStream out = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int from, int length) {
                writes.add(new String(bytes, from, length, UTF_8));
            }
        };
        ReplyStream replies = new ReplyStream(new ByteArrayInputStream(wire("-WRONGTYPE " + "$1 v ".repeat(999))));
        List<RespValue> values = new ArrayList<>();
        try (Socket socket = new Socket() {
            @Override
            public OutputStream getOutputStream() {
                return out;
            }
        }) {
            RespGuide.pipeline(socket, replies, Collections.nCopies(1000, "k"), values);
        }
        assertThat(writes).containsExactly("*2\r\n$3\r\nGET\r\n$1\r\nk\r\n".repeat(1000));
        assertThat(values).hasSize(1000).startsWith(RespText.error("WRONGTYPE")).endsWith(RespText.bulk("v"));
    }
}
