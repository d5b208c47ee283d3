package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.testing.PlainClient;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An orderly end loses no confirmed write. */
class DrainTest extends ShardFixture {
    private static final String WARNING = "a replica has not caught up";

    private boolean drain() {
        return source.drain(new CompletableFuture<>()).join();
    }

    @Test
    void closePausesWritesAndWaitsForALaggingReplica() throws Exception {
        from.offset = 2;
        AtomicInteger pings = new AtomicInteger();
        copy.onProgress = pings::incrementAndGet;
        CompletableFuture<Void> closed = CompletableFuture.runAsync(source::close, task -> new Thread(task).start());
        PlainClient.await(() -> pings.get() > 50);
        PlainClient writer = send(source, "SET a 1");
        assertThat(operator.call("GET a")).isEqualTo("nil");
        assertThat(closed).isNotDone();
        copy.offset = 2;
        closed.join();
        assertThat(writer.read()).isEqualTo(PlainClient.CLOSED);
        assertThat(log).noneMatch(line -> line.contains(WARNING));
    }

    @Test
    void nothingIsAwaitedIfNoReplicaLags() {
        assertThat(source.drain(new CompletableFuture<>())).isCompletedWithValue(true);
        assertThat(replica.drain(new CompletableFuture<>())).isCompletedWithValue(true);
        assertThat(log).noneMatch(line -> line.contains(WARNING));
    }

    @ParameterizedTest
    @CsvSource({"2, false, 1", "2, true, 1", "1, false, 0", "1, true, 0"})
    void aDeadReplicaIsNotAwaitedButNamedIfItLags(long offset, boolean storeConfirms, int warnings) throws Exception {
        PlainClient.await(() -> source.view().replicasOf(source.id()).get(0).replicationOffset() == 1);
        from.offset = offset;
        from.caughtUp = storeConfirms ? CompletableFuture.completedFuture(true) : null;
        replica.kill();
        PlainClient.await(() -> source.view().replicasOf(source.id()).stream()
                .noneMatch(node -> node.linkState().equals(ClusterNode.CONNECTED)));
        assertThat(drain()).isTrue();
        assertThat(log)
                .filteredOn(line -> line.contains(WARNING) && line.contains(REPLICA))
                .hasSize(warnings)
                .allSatisfy(line -> assertThat(line)
                        .contains("its last report (offset 1 of 2)", "is down")
                        .doesNotContain("within"));
    }

    /** Connections to a host that is down stay open for long. */
    @Test
    @SuppressWarnings("try") // The socket only listens.
    void aFailedReplicaWithAnOpenLinkIsNotAwaited() throws Exception {
        from.offset = 2;
        int port = replica.busPort();
        assertThat(connect(source).call("PULL")).isEqualTo(":2");
        replica.kill();
        try (ServerSocket silent = new ServerSocket(port, 1000, source.address().getAddress())) {
            operator.call("CONFIG SET cluster-node-timeout 300");
            PlainClient.await(() -> source.view().replicasOf(source.id()).get(0).hasFlag(ClusterNode.FAIL));
            operator.call("CONFIG SET cluster-node-timeout 30000");
            PlainClient.await(() ->
                    source.view().replicasOf(source.id()).get(0).linkState().equals(ClusterNode.CONNECTED));
            assertThat(source.drain(new CompletableFuture<>())).isCompletedWithValue(true);
            assertThat(log).anyMatch(line -> line.contains(WARNING) && line.contains(REPLICA));
        }
    }

    @Test
    void aReplicaWithoutACopyOrAConnectionIsNotAwaited() {
        from.offset = 2;
        copy.hasCopy = false;
        assertThat(drain()).isTrue();
        assertThat(log).anyMatch(line -> line.contains(WARNING) && line.contains(REPLICA));
    }

    @Test
    void aPauseDoesNotStopTheCommandsOfAReplica() throws Exception {
        PlainClient link = connect(source);
        link.call("PULL");
        assertThat(drain()).isTrue();
        assertThat(link.call("PULL")).isEqualTo(":1");
        operator.call("CLIENT PAUSE 600000 ALL");
        assertThat(link.call("PULL")).isEqualTo(":1");
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 2"})
    void closeRepeatsAFailedWaitOnlyAfterFurtherWrites(boolean writes, int expected) throws Exception {
        AtomicInteger waits = new AtomicInteger();
        ScriptedStore data = new ScriptedStore() {
            @Override
            public CompletableFuture<?> whenReplicasCaughtUp() {
                return CompletableFuture.failedFuture(new IllegalStateException("wait " + waits.incrementAndGet()));
            }
        };
        NettyNode node = serving(builder(data));
        assertThat(node.drain(CompletableFuture.completedFuture(true)).join()).isFalse();
        data.offset = writes ? 2 : 1;
        node.close();
        assertThat(waits).hasValue(expected);
    }

    private static CompletableFuture<Void> closeOnLoop(NettyNode node) {
        return CompletableFuture.runAsync(node::close, node.eventLoop());
    }

    private void assertCloseOnLoopIsRefused() {
        assertThatThrownBy(closeOnLoop(source)::join)
                .hasCauseInstanceOf(IllegalStateException.class)
                .hasMessageContaining("Call drain");
        assertThat(source.isRunning()).isTrue();
    }

    @Test
    void closeOnTheLoopNeedsADrainOfAllWrites() {
        assertCloseOnLoopIsRefused();
        source.drain(CompletableFuture.completedFuture(true)).join();
        from.offset = 2;
        assertCloseOnLoopIsRefused();
        CompletableFuture<Void> closed = source.drain(source.ended()).thenRun(source::close);
        assertCloseOnLoopIsRefused();

        copy.offset = 2;

        closed.join();
        assertThat(source.isRunning()).isFalse();
    }

    @Test
    void closeOnTheLoopNeedsNoDrainWithoutReplicas() {
        closeOnLoop(replica).join();
        closeOnLoop(target).join();
        assertThat(replica.isRunning() || target.isRunning()).isFalse();
    }

    @Test
    void killEndsTheWait() {
        from.offset = 2;
        CompletableFuture<Boolean> drained = source.drain(new CompletableFuture<>());
        source.kill();
        assertThat(drained.join()).isFalse();
    }

    @Test
    @Tag("long")
    void theWaitIsBounded() throws Exception {
        from.offset = 2;
        source.close();
        awaitLog(WARNING + " within 10000 ms, and may lack writes");
    }
}
