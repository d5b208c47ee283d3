package io.clusterwire.netty.node.internal.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import java.io.IOException;
import java.net.ProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@SuppressWarnings("deprecation") // Runs on Netty 4.1 too.
class OwnLoopTest {
    private final List<Thread> threads = new ArrayList<>();
    private final ThreadFactory factory = task -> {
        threads.add(new Thread(task));
        return threads.get(threads.size() - 1);
    };

    @Test
    void shouldRunOnTheThreadThatItStartedFirst() throws Exception {
        EventLoopGroup group = OwnLoop.start(factory);
        assertThat(threads).containsExactly(group.submit(Thread::currentThread).get());
        group.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        threads.get(0).join();
    }

    @Test
    void shouldOpenNoSelectorIfTheThreadCannotStart() {
        OutOfMemoryError limit = new OutOfMemoryError("unable to create native thread");
        ThreadFactory failing = task -> new Thread(task) {
            @Override
            public synchronized void start() {
                throw limit;
            }
        };
        assertThatThrownBy(() -> OwnLoop.start(failing, executor -> {
                    throw new AssertionError("a selector is opened");
                }))
                .isSameAs(limit);
    }

    @Test
    void shouldNameTheCauseAndEndItsThreadIfThereIsNoSelector() throws Exception {
        assertThatThrownBy(() -> OwnLoop.start(factory, executor -> new NioEventLoopGroup(1, executor, new NoFiles())))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("cannot create an event loop: java.io.IOException: Too many open files");
        threads.get(0).join();
    }

    private static final class NoFiles extends SelectorProvider {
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
