package io.clusterwire.it.compatibility;

import static io.clusterwire.resp.ReplyDecoder.STRING;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.testing.Await;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

/** Writes new keys in a thread of its own: every second one to slot 0, and the others all over the cluster. */
final class SteadyWriter implements AutoCloseable {
    private static final int SLOT_STEP = 1237;

    private final AtomicInteger acknowledged = new AtomicInteger();
    private final FutureTask<Void> writing = new FutureTask<>(this::write);
    private final ClusterClient client;
    private volatile boolean stopped;

    SteadyWriter(ClusterClient client) {
        this.client = client;
        new Thread(writing, "writer").start();
    }

    private static String key(int number) {
        int slot = number % 2 == 0 ? 0 : Math.floorMod(number * SLOT_STEP, SlotHash.SLOT_COUNT);
        return "{" + HashTag.forSlot(slot) + "}" + number;
    }

    private Void write() throws InterruptedException {
        while (!stopped) {
            String key = key(acknowledged.get());
            assertThat(client.call(STRING, "SET", key, key).join()).isEqualTo("OK");
            acknowledged.incrementAndGet();
            Thread.sleep(5); // Limits the rate.
        }
        return null;
    }

    /** Waits until further writes have reached all shards. Throws if a write has failed. */
    void awaitWrites() throws Exception {
        int wanted = acknowledged.get() + 30;
        Await.until("further writes", OtherCluster.LIMIT, () -> writing.isDone() || acknowledged.get() >= wanted);
        if (writing.isDone()) {
            writing.get();
        }
    }

    /** Stops, and asserts that no write has failed and that each can be read. */
    void assertNothingFailedOrLost() throws Exception {
        awaitWrites();
        stopped = true;
        writing.get();
        for (int i = 0; i < acknowledged.get(); i++) {
            assertThat(client.call(STRING, "GET", key(i)).join()).isEqualTo(key(i));
        }
    }

    @Override
    public void close() {
        stopped = true;
    }
}
