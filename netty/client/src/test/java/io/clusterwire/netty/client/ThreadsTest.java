package io.clusterwire.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.concurrent.FastThreadLocalThread;
import java.nio.channels.spi.AbstractInterruptibleChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** BlockHound throws if a {@link FastThreadLocalThread} blocks. */
@Timeout(120)
class ThreadsTest {
    @AutoClose
    private final FakeNode node = new FakeNode();

    private final ClientBuilder builder = ClusterClient.builder(List.of(node.address));
    private final CompletableFuture<Thread> caller = new CompletableFuture<>();

    @Test
    void shouldLookUpOnAThreadThatMayBlock() throws Exception {
        builder.addressMapping(this::recordCaller);
        assertCallerMayBlock("clusterwire-lookup");
    }

    @Test
    void shouldGetCredentialsOnAThreadThatMayBlock() throws Exception {
        builder.credentials(() -> recordCaller(new Credentials("app", "secret")), Duration.ofDays(1));
        assertCallerMayBlock("clusterwire-credentials");
    }

    @Test
    void shouldRunNothingButTheLoopOnItsThread() throws Exception {
        try (ClusterClient client = builder.connect()) {
            assertDaemon(client.driver.loop.submit(Thread::currentThread).get(), "clusterwire-client");
            assertThat(client.driver
                            .loop
                            .submit(() -> new Throwable().getStackTrace())
                            .get())
                    .extracting(StackTraceElement::getClassName)
                    .filteredOn(name -> name.startsWith("io.clusterwire."))
                    .containsOnly(ThreadsTest.class.getName());
        }
    }

    @Test
    void shouldCloseAlthoughStoppingItsThreadsThrows() throws Exception {
        FailingInterrupt lookup = new FailingInterrupt();
        FailingInterrupt supplier = new FailingInterrupt();
        Credentials credentials = new Credentials("app", "secret");
        ClusterClient client = builder.addressMapping(lookup::block)
                .credentials(
                        () -> lookup.blocked.isDone() ? supplier.block(credentials) : credentials,
                        Duration.ofSeconds(1))
                .connect();
        supplier.blocked.get();

        assertThat(client.closeAsync(Duration.ZERO)).succeedsWithin(Duration.ofSeconds(30));
        assertThat(lookup.isOpen()).isFalse();
        assertThat(supplier.isOpen()).isFalse();
    }

    /** Makes {@code shutdownNow} of an executor throw, as BlockHound does if that method has to wait for a lock. */
    private static final class FailingInterrupt extends AbstractInterruptibleChannel {
        private final CompletableFuture<Boolean> blocked = new CompletableFuture<>();
        private final CompletableFuture<Boolean> interrupted = new CompletableFuture<>();

        <T> T block(T result) {
            begin();
            blocked.complete(true);
            interrupted.join();
            return result;
        }

        @Override
        protected void implCloseChannel() {
            interrupted.complete(true);
            throw new AssertionError("Blocking call!");
        }
    }

    private <T> T recordCaller(T result) {
        caller.complete(Thread.currentThread());
        return result;
    }

    private void assertCallerMayBlock(String name) throws Exception {
        try (ClusterClient client = builder.connect()) {
            client.ready().get();
            assertDaemon(caller.get(), name);
            assertThat(caller.get()).isNotInstanceOf(FastThreadLocalThread.class);
        }
    }

    private static void assertDaemon(Thread thread, String name) {
        assertThat(thread.getName()).matches(name + "-\\d+-\\d+");
        assertThat(thread.isDaemon()).isTrue();
    }
}
