package io.clusterwire.testkit.internal.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HandshakeQueueTest {
    private final HandshakeQueue queue = new HandshakeQueue(Duration.ofMillis(400));
    private final List<Integer> started = new ArrayList<>();
    private final List<EmbeddedChannel> channels =
            IntStream.range(0, 4).mapToObj(this::accept).toList();

    private EmbeddedChannel accept(int number) {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        queue.add(channel, () -> started.add(number));
        return channel;
    }

    private void pass(int number, int millis) {
        channels.get(number).advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        channels.get(number).runPendingTasks();
    }

    @Test
    void theNewestFollowsOneThatIsDoneClosedOrSilent() {
        assertThat(channels).map(channel -> channel.config().isAutoRead()).containsExactly(true, false, false, false);
        queue.done(channels.get(0));
        queue.done(channels.get(0));
        assertThat(started).containsExactly(0, 3);
        channels.get(3).close().syncUninterruptibly();
        pass(2, 99);
        assertThat(started).containsExactly(0, 3, 2);
        pass(2, 1);
        assertThat(started).containsExactly(0, 3, 2, 1);
    }

    @Test
    void onlyAConnectionThatStillWaitsExpires() {
        pass(3, 400);
        pass(0, 400);
        assertThat(channels).map(Channel::isOpen).containsExactly(true, true, true, false);
        assertThat(started).containsExactly(0, 2);
    }
}
