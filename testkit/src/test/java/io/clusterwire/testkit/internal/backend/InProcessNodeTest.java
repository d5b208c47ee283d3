package io.clusterwire.testkit.internal.backend;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class InProcessNodeTest {
    @Test
    void shouldRunOnADaemonThreadThatBlockHoundAllowsToBlock() throws Exception {
        EventLoopGroup loop = InProcessNode.daemonLoop();
        try {
            Thread thread = loop.submit(Thread::currentThread).get();
            assertThat(thread.getName()).matches("clusterwire-kit-node-\\d+-1");
            assertThat(thread.isDaemon()).isTrue();
            assertThat(thread).isNotInstanceOf(FastThreadLocalThread.class);
        } finally {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        }
    }
}
