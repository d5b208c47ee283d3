package io.clusterwire.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.concurrent.FastThreadLocalThread;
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
