package io.clusterwire.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.resp.ReplyStream;
import io.clusterwire.slot.SlotTable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A snippet that times out closes its socket, so that no later command gets its reply. */
class SnippetTimeoutTest {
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
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket socket = new Socket(silent.getInetAddress(), silent.getLocalPort())) {
            socket.setSoTimeout(1);
            ReplyStream replies = new ReplyStream(socket.getInputStream());

            assertThatThrownBy(() -> snippet.run(socket, replies)).isInstanceOf(SocketTimeoutException.class);
            assertThat(socket.isClosed()).isTrue();
        }
    }
}
