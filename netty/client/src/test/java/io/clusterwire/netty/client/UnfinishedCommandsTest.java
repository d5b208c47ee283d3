package io.clusterwire.netty.client;

import static io.clusterwire.netty.client.FakeNode.failure;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.resp.RespValue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class UnfinishedCommandsTest {
    @AutoClose
    private final FakeNode node = new FakeNode();

    private static long unfinished(ClusterClient client) throws Exception {
        return client.counters().get().unfinishedCommands();
    }

    @Test
    void shouldReachTheLimitOfTheLoadExactlyWhenCallsAreRefused() throws Exception {
        node.replies.put("MGET", "");
        node.replies.put("GET", "");
        ClusterClient client = node.client()
                .options(ClientOptions.DEFAULT
                        .withMaxUnfinishedCommands(3)
                        .withMaxUnfinishedPerNode(100)
                        .withMaxUnfinishedBytes(1000))
                .connect();
        client.ready().get();
        assertThat(unfinished(client)).isZero();

        CompletableFuture<RespValue> split = client.call("MGET", "a", "b");
        assertThat(unfinished(client)).isEqualTo(2);
        CompletableFuture<RespValue> cancelled = client.call("GET", "c");
        FakeNode.Request last = node.next("GET");
        cancelled.cancel(false);
        assertThat(unfinished(client)).isEqualTo(3);
        assertThat(failure(client.call("GET", "d")).reason()).isEqualTo(Reason.OVERLOAD);
        assertThat(unfinished(client)).isEqualTo(3);

        last.reply("*1\r\n_\r\n*1\r\n_\r\n_\r\n");
        split.get();
        client.call("SET", "c", "x").get();
        assertThat(unfinished(client)).isZero();
    }

    @Test
    void shouldCountWhatWaitsForTheFirstTopology() throws Exception {
        CountDownLatch mayConnect = new CountDownLatch(1);
        ClusterClient client = node.client()
                .addressMapping(address -> {
                    try {
                        mayConnect.await();
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                    return address;
                })
                .connect();
        CompletableFuture<RespValue> first = client.call("GET", "a");
        CompletableFuture<RespValue> second =
                client.transaction(new Batch().add("INCR", "a").add("INCR", "a"));
        assertThat(unfinished(client)).isEqualTo(2);

        mayConnect.countDown();
        CompletableFuture.allOf(first, second).get();
        assertThat(unfinished(client)).isZero();
    }
}
