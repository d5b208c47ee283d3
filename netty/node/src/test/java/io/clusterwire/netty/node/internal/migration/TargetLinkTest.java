package io.clusterwire.netty.node.internal.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespValue;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TargetLinkTest implements TargetLink.User {
    private final TargetLink link = new TargetLink();
    private final EmbeddedChannel channel = new EmbeddedChannel(link);
    private final List<String> events = new ArrayList<>();

    @Override
    public void received(RespValue reply) {
        events.add(reply.text());
    }

    @Override
    public void broken(String reason) {
        events.add("broken" + reason);
    }

    private void receive(String bytes) {
        channel.writeInbound(Unpooled.copiedBuffer(bytes, UTF_8));
    }

    @Test
    void shouldPassWholeRepliesAndThenTheEnd() {
        link.use(this);
        receive("+OK\r\n-ERR n");
        receive("o\r\n+O");
        channel.finishAndReleaseAll();
        assertThat(events).containsExactly("OK", "ERR no", "broken");
    }

    @Test
    void shouldCloseAfterAReplyThatNobodyAwaits() {
        receive("+OK\r\n");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void shouldNotCollectAnEndlessReply() {
        link.use(this);
        receive("+" + "x".repeat(100_000));
        assertThat(channel.isOpen()).isFalse();
        assertThat(events.get(0)).startsWith("broken: ");
    }
}
