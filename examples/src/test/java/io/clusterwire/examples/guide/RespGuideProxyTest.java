package io.clusterwire.examples.guide;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Plays the client and the server of the guide's proxy. In the texts, a space stands for CR LF. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RespGuideProxyTest {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private Socket client;
    private Socket server;

    @BeforeEach
    void connect() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket listener = new ServerSocket(0, 1, loopback)) {
            client = new Socket(loopback, listener.getLocalPort());
            Socket accepted = listener.accept();
            int port = listener.getLocalPort();
            threads.execute(() -> RespGuide.forward(accepted, loopback.getHostAddress(), port, threads));
            server = listener.accept();
        }
    }

    @AfterEach
    void requireThatBothThreadsEnd() throws Exception {
        client.close();
        server.close();
        threads.shutdown();
        assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void shouldForwardCommandsWithoutRepliesAndPushesWithoutCommands() throws IOException {
        pass(server, client, ">2 $10 invalidate _ ");
        pass(client, server, "A  *1 $1 B C ");
        pass(server, client, "$-1 *-1 %1 +a ,1.5 ");
    }

    @Test
    void shouldForwardAPipelineWhoseRepliesAreNotReadYet() throws IOException {
        byte[] command = wire("*1 $100000 " + "x".repeat(100_000) + " ");
        var echo = threads.submit(() -> {
            byte[] all = server.getInputStream().readNBytes(command.length);
            threads.execute(() -> repeat(server, all));
            return server.getInputStream().transferTo(OutputStream.nullOutputStream());
        });
        repeat(client, command);
        for (int i = 0; i < 500; i++) {
            assertThat(client.getInputStream().readNBytes(command.length)).isEqualTo(command);
        }
        client.shutdownOutput();
        assertThat(echo).succeedsWithin(1, TimeUnit.MINUTES).isEqualTo(499L * command.length);
    }

    @Test
    void shouldPassOnAHalfCloseButNoIncompleteCommand() throws IOException {
        client.getOutputStream().write(wire("A *2 $1 B "));
        client.shutdownOutput();
        assertThat(server.getInputStream().readAllBytes()).isEqualTo(wire("A "));
        pass(server, client, "+OK ");
    }

    @Test
    void shouldTellTheServerOfAClientThatIsResetWhileItWaits() throws IOException {
        pass(client, server, "*3 $5 BRPOP $4 jobs $1 0 ");
        client.setSoLinger(true, 0);
        client.close();
        assertThat(server.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void shouldCloseTheClientAfterTheLastReplyOfTheServer() throws IOException {
        server.getOutputStream().write(wire("-ERR "));
        server.close();
        assertThat(client.getInputStream().readAllBytes()).isEqualTo(wire("-ERR "));
    }

    @Test
    void shouldLetTheServerReportMalformedBytesWithoutForwardingThem() throws IOException {
        client.getOutputStream().write(wire("A B\0 C "));
        expect(server, "A *1 $x ");
        pass(server, client, "+OK -ERR ");
        client.getOutputStream().write(wire("D "));
        client.shutdownOutput();
        assertThat(server.getInputStream().read()).isEqualTo(-1);
    }

    private static void repeat(Socket socket, byte[] bytes) {
        try {
            for (int i = 0; i < 500; i++) {
                socket.getOutputStream().write(bytes);
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static void pass(Socket from, Socket to, String text) throws IOException {
        from.getOutputStream().write(wire(text));
        expect(to, text);
    }

    private static void expect(Socket socket, String text) throws IOException {
        assertThat(socket.getInputStream().readNBytes(wire(text).length)).isEqualTo(wire(text));
    }

    private static byte[] wire(String text) {
        return text.replace(" ", "\r\n").getBytes(UTF_8);
    }
}
