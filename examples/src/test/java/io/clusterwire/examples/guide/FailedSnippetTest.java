package io.clusterwire.examples.guide;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.slot.SlotTable;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A snippet whose read fails closes its socket, so that no later command gets its reply. */
class FailedSnippetTest {
    private interface Snippet {
        void run(Socket socket, ReplyStream replies) throws IOException;
    }

    @Test
    void shouldCloseAfterACommand() throws IOException {
        assertCloses(RespGuide::greeting);
    }

    @Test
    void shouldCloseAfterAPipeline() throws IOException {
        assertCloses((socket, replies) -> RespGuide.pipeline(socket, replies, List.of("a", "b")));
    }

    @Test
    void shouldCloseAfterARefresh() throws IOException {
        assertCloses((socket, replies) ->
                TopologyGuide.refresh(new SlotTable<>(), socket.getOutputStream(), replies, "queried", false));
    }

    private static void assertCloses(Snippet snippet) throws IOException {
        assertClosesAfter(snippet, "", SocketTimeoutException.class);
        assertClosesAfter(snippet, ">1\r\n+push\r\n", IllegalStateException.class);
    }

    private static void assertClosesAfter(Snippet snippet, String arrived, Class<?> failure) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket socket = new Socket(silent.getInetAddress(), silent.getLocalPort())) {
            socket.setSoTimeout(1);
            InputStream input =
                    new SequenceInputStream(new ByteArrayInputStream(arrived.getBytes(UTF_8)), socket.getInputStream());
            ReplyStream replies = new ReplyStream(input, RespLimits.DEFAULT, push -> {
                throw new IllegalStateException("listener");
            });

            assertThatThrownBy(() -> snippet.run(socket, replies)).isInstanceOf(failure);
            assertThat(socket.isClosed()).isTrue();
        }
    }
}
