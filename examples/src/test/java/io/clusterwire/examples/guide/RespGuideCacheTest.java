package io.clusterwire.examples.guide;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each read of the guide's cache runs one step of a test. In the texts, a space stands for CR LF. */
class RespGuideCacheTest {
    private static final String INVALIDATE_A = ">2 $10 invalidate *1 $1 a ";

    private final ConcurrentMap<RespValue, RespGuide.Cached> values = new ConcurrentHashMap<>();
    private ServerSocket listener;
    private Socket socket;
    private RespGuide.Cache cache;

    @BeforeEach
    void connect() throws IOException {
        listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        socket = new Socket(listener.getInetAddress(), listener.getLocalPort());
        cache = new RespGuide.Cache(socket, values);
    }

    @AfterEach
    void close() throws IOException {
        socket.close();
        listener.close();
    }

    @Test
    void shouldKeepAReplyUntilItsKeyOrAllKeysAreInvalidated() {
        listen(
                () -> miss("a", "$1 1 "),
                () -> miss("b", "_ "),
                () -> hit("a", RespText.bulk("1"), INVALIDATE_A),
                () -> miss("a", "$1 2 "),
                () -> hit("b", RespScalar.NULL, ">2 $10 invalidate _ "),
                () -> miss("a", ":1 "),
                () -> miss("b", ":1 "));
    }

    @Test
    void shouldApplyAReplyAndAnInvalidationInTheirOrder() throws Exception {
        Future<RespValue> overtaken = cache.get("a");
        listen(
                () -> "$1 1 " + INVALIDATE_A,
                () -> miss("a", INVALIDATE_A + "$1 2 "),
                () -> hit("a", RespText.bulk("2"), INVALIDATE_A));
        assertThat(overtaken.get()).isEqualTo(RespText.bulk("1"));
    }

    /** A request that stayed in the queue would get the value of the next key. */
    @Test
    void shouldCloseAfterAnErrorInAWrite() throws IOException {
        try (Socket failing = new Socket() {
            @Override
            public OutputStream getOutputStream() throws IOException {
                if (!isClosed()) {
                    throw new OutOfMemoryError("for the command");
                }
                return super.getOutputStream();
            }
        }) {
            RespGuide.Cache broken = new RespGuide.Cache(failing, values);

            assertThatThrownBy(() -> broken.get("a")).isInstanceOf(OutOfMemoryError.class);

            assertThat(failing.isClosed()).isTrue();
            assertThatIOException().isThrownBy(() -> broken.get("b"));
        }
    }

    @Test
    void shouldNotKeepAnError() {
        listen(() -> miss("a", "-LOADING "), () -> miss("a", "$1 1 "));
    }

    /** Neither an expired key nor a dead connection causes an invalidation. */
    @Test
    void shouldAskAgainForAValueAboveTheMaximumAge() {
        Step aged = () -> {
            values.computeIfPresent(
                    RespText.bulk("a"),
                    (key, cached) ->
                            new RespGuide.Cached(cached.value(), cached.sentAt() - TimeUnit.SECONDS.toNanos(10)));
            return miss("a", "_ ");
        };
        listen(
                () -> miss("a", "$1 1 "),
                () -> miss("b", "$1 2 "),
                aged,
                () -> hit("a", RespScalar.NULL, INVALIDATE_A),
                () -> hit("b", RespText.bulk("2"), INVALIDATE_A));
    }

    @Test
    void shouldServeNoValueFromAClosedConnection() {
        listen(() -> miss("a", "$1 1 "), () -> {
            socket.close();
            assertThatIOException().isThrownBy(() -> cache.get("a"));
            return "";
        });
    }

    @Test
    void shouldFailWaitingAndLaterCallsWhenTheConnectionIsLost() throws Exception {
        Future<RespValue> answered = cache.get("a");
        Future<RespValue> waiting = cache.get("b");
        listen(() -> "$1 1 ");
        assertThat(answered.get()).isEqualTo(RespText.bulk("1"));
        assertThat(waiting).isDone();
        assertThatThrownBy(waiting::get).hasCauseInstanceOf(IOException.class);
        assertThatIOException().isThrownBy(() -> cache.get("a"));
        assertThat(cache)
                .extracting("waiting", InstanceOfAssertFactories.COLLECTION)
                .isEmpty();
    }

    private String miss(String key, String next) throws IOException {
        assertThat(cache.get(key)).isNotDone();
        return next;
    }

    private String hit(String key, RespValue value, String next) throws IOException {
        assertThat(cache.get(key)).isDone().succeedsWithin(Duration.ZERO).isEqualTo(value);
        return next;
    }

    private interface Step {
        /** Returns what the server sends next. */
        String run() throws IOException;
    }

    /** The stream ends after the last step. */
    private void listen(Step... steps) {
        Queue<Step> left = new ArrayDeque<>(List.of(steps));
        InputStream input = new InputStream() {
            @Override
            public int read() {
                throw new UnsupportedOperationException();
            }

            @Override
            public int read(byte[] target, int at, int length) throws IOException {
                String text = left.isEmpty() ? "" : left.remove().run();
                return new ByteArrayInputStream(text.replace(" ", "\r\n").getBytes(UTF_8)).read(target, at, length);
            }
        };
        assertThatThrownBy(() -> cache.listen(new ReplyStream(input))).isInstanceOf(EOFException.class);
    }
}
