package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.clusterwire.testing.PlainClient;
import io.netty.util.ResourceLeakDetector;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The node's own part of a request allocates nothing. Only each read and write of the socket does. */
class RequestAllocationTest extends NodeFixture {
    private static final int REQUESTS = 2000;

    private final ResourceLeakDetector.Level level = ResourceLeakDetector.getLevel();

    /** The detector allocates a stack trace for each buffer. */
    @BeforeEach
    void disableLeakDetection() {
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
    }

    @AfterEach
    void restoreLeakDetection() {
        ResourceLeakDetector.setLevel(level);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET key", "SET key value", "MINE key key", "PING"})
    void shouldAllocateNothingForARequest(String line) throws Exception {
        NettyNode node = serving(builder(new TestStore() {
            @Override
            public List<CommandDescription> commands() {
                return CommandDescription.parse("get 2 readonly 1 1 1\nset 3 write 1 1 1\nmine -2 write 1 -1 1");
            }

            @Override
            public boolean keepsRequests() {
                return false;
            }

            @Override
            public void execute(Request request) {
                request.reply().integer(request.slot());
            }
        }));
        PlainClient client = connect(node);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 20 && least > 0; round++) {
            long before = node.call(core -> threads.getCurrentThreadAllocatedBytes());
            client.write(PlainClient.request(line).repeat(REQUESTS));
            for (int i = 0; i < REQUESTS; i++) {
                assertThat(client.read()).isIn(":12539", "+PONG");
            }
            // The smallest object has 16 bytes.
            least = Math.min(
                    least, (node.call(core -> threads.getCurrentThreadAllocatedBytes()) - before) / REQUESTS / 8);
        }
        assertThat(least).isZero();
    }
}
