package io.clusterwire.it.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.Address;
import io.clusterwire.examples.proxy.ClusterProxy;
import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.testing.ChildJvm;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.ClusterExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The example proxy has 64 MB of heap and of direct memory. Each load moves more than that. */
@Live
@Tag("long")
class ProxyMemoryIT {
    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(3, 0);

    enum Load {
        LARGE_VALUES,
        UNREAD_REPLIES,
        SUDDENLY_LARGE_REPLIES,
        SUDDENLY_LONGER_REPLIES,
        SEVERAL_STOPPED_READERS,
        MANY_WRITERS,
        ALWAYS_A_WAITING_REQUEST,
        OVERSIZED_REQUEST,
        PIPELINE_BEFORE_READING,
        ENDLESS_UNREAD_PIPELINE
    }

    @ParameterizedTest
    @EnumSource
    void shouldStayWithinItsMemory(Load load) throws Exception {
        List<String> options = List.of("-Xmx64m", "-XX:TieredStopAtLevel=1");
        String owner = LIVE.cluster().primaryOf("a").toString();
        assertThat(ChildJvm.runToExit(0, options, Program.class, load.name(), owner))
                .doesNotContain("OutOfMemoryError");
    }

    @Test
    void shouldUseItsMemoryWithoutATemporaryFolder(@TempDir Path folder) throws Exception {
        Path file = Files.createFile(folder.resolve("no-folder"));
        List<String> options = List.of("-Xmx64m", "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + file);
        String owner = LIVE.cluster().primaryOf("a").toString();
        ChildJvm.runToExit(0, options, Program.class, Load.SUDDENLY_LONGER_REPLIES.name(), owner);
    }

    static final class Program {
        private static final int MEGABYTE = 1 << 20;

        private final ClusterProxy proxy;

        private Program(ClusterProxy proxy) {
            this.proxy = proxy;
        }

        public static void main(String[] arguments) throws Exception {
            Address owner = Address.parse(arguments[1]);
            try (ClusterProxy proxy = new ClusterProxy(0, List.of(owner));
                    Connection other = ProxyIT.connect(proxy)) {
                Program program = new Program(proxy);
                switch (Load.valueOf(arguments[0])) {
                    case LARGE_VALUES -> program.writeAndReadLargeValues();
                    case UNREAD_REPLIES -> program.leaveRepliesUnread(other);
                    case SUDDENLY_LARGE_REPLIES -> program.askForLargeRepliesAfterShortOnes(other, MEGABYTE);
                    case SUDDENLY_LONGER_REPLIES -> program.askForLargeRepliesAfterShortOnes(other, MEGABYTE / 4);
                    case SEVERAL_STOPPED_READERS -> program.readBesideStoppedReaders(other);
                    case MANY_WRITERS -> program.writeToPausedNode(owner);
                    case ALWAYS_A_WAITING_REQUEST -> program.alternateWritesAndPings();
                    case OVERSIZED_REQUEST -> program.sendOversizedRequest();
                    case PIPELINE_BEFORE_READING -> program.writePipelinesBeforeReading(other);
                    case ENDLESS_UNREAD_PIPELINE -> program.writeWithoutReading(other);
                }
                assertThat(other.text("SET", "a", "still served")).isEqualTo("OK");
            }
        }

        /** The writes have short replies, which must not widen the window for the reads. */
        private void writeAndReadLargeValues() throws Exception {
            String value = "x".repeat(2 * MEGABYTE);
            List<String[]> commands = new ArrayList<>();
            for (int i = 0; i < 150; i++) {
                String key = "key" + i % 10;
                commands.add(i < 50 ? new String[] {"SET", key, value} : new String[] {"GET", key});
            }
            pipeline(commands, words -> words[0].equals("SET") ? "OK" : value);
        }

        private void leaveRepliesUnread(Connection other) throws IOException {
            other.call("SETRANGE", "a", "" + (MEGABYTE - 1), "x");
            try (Connection slow = ProxyIT.connect(proxy)) {
                for (int i = 0; i < 200; i++) {
                    slow.send(out -> out.command("INCR", "b").command("GET", "a"));
                }
                slow.flush();
                for (int i = 0; i < 500; i++) {
                    assertThat(other.call("INCRBY", "b", "0").longValue()).isLessThan(50);
                }
                for (int i = 1; i <= 200; i++) {
                    assertThat(slow.receive().longValue()).isEqualTo(i);
                    assertThat(((RespText) slow.receive()).length()).isEqualTo(MEGABYTE);
                }
            }
        }

        /** A whole window of replies arrives before the client reads. */
        private void askForLargeRepliesAfterShortOnes(Connection other, int unit) throws Exception {
            List<RespValue> values = List.of(RespText.bulk("a".repeat(3 * unit)), RespText.bulk("b".repeat(2 * unit)));
            other.call("SET", "a", values.get(0).text());
            other.call("SET", "b", values.get(1).text());
            try (Connection slow = ProxyIT.connect(proxy)) {
                for (int i = 0; i < 100; i++) {
                    slow.call("GET", "none");
                }
                for (int i = 0; i < 15; i++) {
                    slow.send(out -> out.command("GET", "a").command("GET", "b"));
                }
                slow.send(out -> out.command("INCR", "{a}last"));
                slow.flush();
                PlainClient.await(() -> other.call("EXISTS", "{a}last").longValue() == 1);
                assertThat(((RespText) other.call("GET", "a")).length()).isEqualTo(3 * unit);
                for (int i = 0; i < 30; i++) {
                    assertThat(slow.receive().equals(values.get(i % 2))).isTrue();
                }
                assertThat(slow.receive().longValue()).isEqualTo(1);
                assertThat(((RespText) slow.call("GET", "a")).length()).isEqualTo(3 * unit);
            }
        }

        /** Each of the stopped readers has a whole window of large replies. */
        private void readBesideStoppedReaders(Connection other) throws Exception {
            String value = "x".repeat(MEGABYTE);
            other.call("SET", "a", value);
            List<Connection> stopped = new ArrayList<>();
            try {
                for (int client = 0; client < 10; client++) {
                    stopped.add(ProxyIT.connect(proxy));
                    for (int i = 0; i < 100; i++) {
                        stopped.getLast().call("GET", "none");
                    }
                    for (int i = 0; i < 30; i++) {
                        stopped.getLast().send(out -> out.command("GET", "a"));
                    }
                    stopped.getLast().flush();
                }
                pipeline(Collections.nCopies(100, new String[] {"GET", "a"}), _ -> value);
            } finally {
                stopped.forEach(Connection::close);
            }
        }

        /** The windows of all clients together exceed the core's limit, which must refuse no command. */
        private void writeToPausedNode(Address owner) throws Exception {
            List<String[]> commands = Collections.nCopies(70, new String[] {"SET", "a", "x".repeat(30_000)});
            List<Future<?>> clients = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                clients.add(start(() -> pipeline(commands, _ -> "OK")));
            }
            try (Connection node = new Connection(owner, Duration.ofMinutes(1))) {
                while (!clients.stream().allMatch(Future::isDone)) {
                    node.text("CLIENT", "PAUSE", "100", "WRITE");
                    node.text("SET", "a", "after the pause");
                }
            }
            for (Future<?> client : clients) {
                client.get();
            }
        }

        private void alternateWritesAndPings() throws Exception {
            String[] write = {"SET", "a", "x".repeat(20_000)};
            List<String[]> commands = new ArrayList<>();
            for (int i = 0; i < 4_000; i++) {
                commands.add(write);
                commands.add(new String[] {"PING"});
            }
            pipeline(commands, words -> words[0].equals("SET") ? "OK" : "PONG");
        }

        /** The proxy must refuse the request at its limit, long before the announced end. */
        private void sendOversizedRequest() throws IOException {
            byte[] request = new byte[Math.toIntExact(Runtime.getRuntime().maxMemory() / 16 + 1)];
            byte[] start = "*2\r\n$3\r\nGET\r\n$100000000\r\n".getBytes(US_ASCII);
            System.arraycopy(start, 0, request, 0, start.length);
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), proxy.port())) {
                socket.getOutputStream().write(request);
                assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
                        .startsWith("-ERR request exceeds limit");
            }
        }

        /** The requests fit the limit only if neither a long request nor an earlier pipeline counts any longer. */
        private void writePipelinesBeforeReading(Connection other) throws IOException {
            other.call("SET", "a", "x".repeat(3 * MEGABYTE));
            String key = "k".repeat(30_000);
            for (int round = 0; round < 2; round++) {
                try (Socket socket = connectWithSmallBuffers()) {
                    for (int i = 0; i < 4; i++) {
                        RespWriter.writeCommand(socket.getOutputStream(), "GET", "a");
                    }
                    for (int i = 0; i < 120; i++) {
                        RespWriter.writeCommand(socket.getOutputStream(), "GET", key);
                    }
                    ReplyStream replies = new ReplyStream(socket.getInputStream());
                    for (int i = 0; i < 124; i++) {
                        assertThat(replies.read().isNull()).isEqualTo(i >= 4);
                    }
                }
            }
        }

        /** The proxy stops reading. A failed write would show that it has run out of memory. */
        private void writeWithoutReading(Connection other) throws Exception {
            other.call("SET", "a", "x".repeat(MEGABYTE));
            try (Socket socket = connectWithSmallBuffers()) {
                byte[] requests = "GET a\r\n".repeat(100_000).getBytes(US_ASCII);
                Future<Integer> writer = start(() -> {
                    for (int i = 0; i < 200; i++) {
                        socket.getOutputStream().write(requests);
                    }
                    return 0;
                });
                for (int i = 0; i < 2_000; i++) {
                    other.call("GET", "none");
                }
                assertThat(writer).isNotDone();
            }
        }

        private Socket connectWithSmallBuffers() throws IOException {
            Socket socket = new Socket();
            socket.setSendBufferSize(16 << 10);
            socket.setReceiveBufferSize(64 << 10);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), proxy.port()));
            return socket;
        }

        /** Writes on one thread, and checks the replies on this one. Returns their number. */
        private int pipeline(List<String[]> commands, Function<String[], String> expected) throws Exception {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), proxy.port())) {
                Future<Integer> writer = start(() -> {
                    for (String[] words : commands) {
                        RespWriter.writeCommand(socket.getOutputStream(), words);
                    }
                    return commands.size();
                });
                ReplyStream replies = new ReplyStream(socket.getInputStream());
                for (String[] words : commands) {
                    assertThat(replies.read().text()).isEqualTo(expected.apply(words));
                }
                return writer.get();
            }
        }

        private static Future<Integer> start(Callable<Integer> work) {
            FutureTask<Integer> task = new FutureTask<>(work);
            Thread.ofPlatform().daemon().start(task);
            return task;
        }
    }
}
