package io.clusterwire.netty.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.testing.ChildJvm;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.ThreadLimit;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelException;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.ProtocolFamily;
import java.net.SocketException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The process lacks a thread or a socket once. */
@Timeout(120)
class ShortageTest {
    private static final AtomicBoolean LACKS_SOCKET = new AtomicBoolean();

    /** Fails as its superclass does without a file descriptor. */
    public static final class ScarceChannel extends NioSocketChannel {
        public ScarceChannel() {
            super(open());
        }

        private static SocketChannel open() {
            try {
                if (LACKS_SOCKET.getAndSet(false)) {
                    throw new SocketException("Too many open files");
                }
                return SocketChannel.open();
            } catch (IOException e) {
                throw new ChannelException("Failed to open a socket.", e);
            }
        }
    }

    @AutoClose
    private final FakeNode node = new FakeNode();

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Set<Thread> before = Thread.getAllStackTraces().keySet();
    private Object logger;
    private Method setFilter;

    /** Uses reflection, because the module does not read {@code java.logging}. */
    @BeforeEach
    void recordWarnings() throws Exception {
        Class<?> loggers = Class.forName("java.util.logging.Logger");
        Class<?> filters = Class.forName("java.util.logging.Filter");
        logger = loggers.getMethod("getLogger", String.class)
                .invoke(null, getClass().getPackageName());
        setFilter = loggers.getMethod("setFilter", filters);
        InvocationHandler filter = (proxy, method, arguments) -> {
            Class<?> line = method.getParameterTypes()[0];
            if (line.getMethod("getLevel").invoke(arguments[0]).toString().equals("WARNING")) {
                warnings.add((String) line.getMethod("getMessage").invoke(arguments[0]));
            }
            return false;
        };
        setFilter.invoke(logger, Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {filters}, filter));
    }

    @AfterEach
    void awaitEndOfThreads() throws Exception {
        setFilter.invoke(logger, new Object[] {null});
        PlainClient.await(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("clusterwire-") && !before.contains(thread)));
    }

    private ClientBuilder withOwnLoop() {
        return ClusterClient.builder(List.of(node.address));
    }

    @Test
    void shouldRetryALookupThatGetsNoThread() throws Exception {
        try (ThreadLimit limit = new ThreadLimit();
                ClusterClient client = withOwnLoop().connect()) {
            client.call("GET", "before").get();
            limit.failOnceIn("Lookups");
            node.replies.put("BLPOP", "+job\r\n");

            assertThat(client.call("BLPOP", "jobs", "0").get().text()).isEqualTo("job");
            assertThat(warnings).singleElement().asString().contains(ThreadLimit.MESSAGE);
        }
    }

    @Test
    void shouldStillCloseIfTheHeapHasNoRoomForALookup() throws Exception {
        AtomicBoolean isFull = new AtomicBoolean();
        InheritableThreadLocal<Boolean> heap = new InheritableThreadLocal<>() {
            @Override
            protected Boolean childValue(Boolean value) {
                if (isFull.getAndSet(false)) {
                    throw new OutOfMemoryError("Java heap space");
                }
                return value;
            }
        };
        heap.set(true);
        try (ClusterClient client = withOwnLoop().connect()) {
            heap.remove();
            client.call("GET", "before").get();
            isFull.set(true);

            assertThat(FakeNode.failure(client.call("BLPOP", "jobs", "0")))
                    .hasMessageContaining("Java heap space")
                    .matches(failure -> failure.reason() == Reason.CLOSED);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Transport", "CredentialsSource"})
    void shouldThrowAndLeaveNoThreadIfOneCannotStartWithTheClient(String creator) throws Exception {
        ClientBuilder builder = withOwnLoop().credentials(() -> new Credentials("app", "secret"), Duration.ofDays(1));
        try (ThreadLimit limit = new ThreadLimit()) {
            limit.failOnceIn(creator);
            assertThatThrownBy(builder::connect).hasMessage(ThreadLimit.MESSAGE);
        }
        try (ClusterClient client = builder.connect()) {
            assertThat(client.call("GET", "k").get().text()).isEqualTo("k");
        }
    }

    @Test
    void shouldLeaveNothingIfTheLoopOfTheCallerCannotStart() throws Exception {
        ClientBuilder builder = node.client().credentials(() -> new Credentials("app", "secret"), Duration.ofDays(1));
        try (ThreadLimit limit = new ThreadLimit()) {
            limit.failOnceIn("SingleThreadEventExecutor");
            assertThatThrownBy(builder::connect).hasMessage(ThreadLimit.MESSAGE);
        }
        try (ClusterClient client = builder.connect()) {
            assertThat(client.call("GET", "k").get().text()).isEqualTo("k");
            assertThat(node.clientChannels).hasSize(1);
        }
    }

    @Test
    void shouldNameTheLimitOfFilesIfThereIsNoSelector() throws Exception {
        assertThat(ChildJvm.runToExit(1, NoFiles.class))
                .contains(
                        "IllegalStateException: cannot create an event loop: java.io.IOException: Too many open files");
    }

    @Test
    void shouldNameTheLimitOfFilesAndConnectAgain() throws Exception {
        Bootstrap transport = new Bootstrap().group(node.clientLoop).channel(ScarceChannel.class);
        try (ClusterClient client = node.client().transport(transport).connect()) {
            client.call("GET", "before").get();
            LACKS_SOCKET.set(true);
            node.replies.put("BLPOP", "+job\r\n");

            assertThat(client.call("BLPOP", "jobs", "0").get().text()).isEqualTo("job");
            assertThat(warnings).singleElement().asString().endsWith("SocketException: Too many open files");
        }
    }

    /** Connects in a JVM that cannot open a selector. */
    public static final class NoFiles extends SelectorProvider {
        public NoFiles() {}

        public static void main(String[] arguments) {
            System.setProperty(SelectorProvider.class.getName(), NoFiles.class.getName());
            ClusterClient.connect("127.0.0.1:7000").close();
        }

        @Override
        public AbstractSelector openSelector() throws IOException {
            throw new IOException("Too many open files");
        }

        @Override
        public DatagramChannel openDatagramChannel() {
            throw new UnsupportedOperationException();
        }

        @Override
        public DatagramChannel openDatagramChannel(ProtocolFamily family) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Pipe openPipe() {
            throw new UnsupportedOperationException();
        }

        @Override
        public ServerSocketChannel openServerSocketChannel() {
            throw new UnsupportedOperationException();
        }

        @Override
        public SocketChannel openSocketChannel() {
            throw new UnsupportedOperationException();
        }
    }
}
