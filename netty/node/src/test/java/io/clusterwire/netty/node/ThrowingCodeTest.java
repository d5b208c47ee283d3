package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.netty.node.internal.io.HeapReserve;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.PlainClient;
import java.lang.System.Logger;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each place where the node runs code of its user, with code that throws or calls the node. */
class ThrowingCodeTest extends NodeFixture {
    private static final String OTHER = "c".repeat(40);

    private interface Action {
        void run() throws Throwable;
    }

    private record Trap(String method, Action action) {}

    private final ScriptedStore data = new ScriptedStore();
    /** Runs once, at the next call of the method. */
    private final AtomicReference<Trap> trap = new AtomicReference<>();

    private NettyNode node;

    static Stream<Throwable> failures() {
        return Stream.of(new IllegalStateException("bug"), new AssertionError("bug"), new StackOverflowError("bug"));
    }

    /** The node owns all slots, and slot 3300 is migrating to a node that has no address. */
    private PlainClient start() throws Exception {
        Class<?>[] types = {MigratingStore.class, ReplicatingStore.class, TransactionalStore.class};
        Object store = Proxy.newProxyInstance(getClass().getClassLoader(), types, (proxy, method, arguments) -> {
            Trap set = trap.get();
            if (set != null && set.method.equals(method.getName()) && trap.compareAndSet(set, null)) {
                set.action.run();
            }
            try {
                return method.invoke(data, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
        node = closing(builder((Store) store).bind());
        node.start(NodesTextReader.NODES_CONF.parse("a".repeat(40)
                + " 127.0.0.1:1@2 myself,master - 0 0 1 connected 0-16383 [3300->-" + OTHER + "]\n"
                + OTHER + " :0@0 master,noaddr - 0 0 0 disconnected\n"));
        PlainClient.await(node::isServing);
        return connect(node);
    }

    private void throwIn(String method, Throwable failure) {
        trap.set(new Trap(method, () -> {
            throw failure;
        }));
    }

    @ParameterizedTest
    @CsvSource({
        "execute, GET a",
        "exists, GET b",
        "explainUnknown, NONSENSE",
        "info, INFO",
        "count, CLUSTER COUNTKEYSINSLOT 5",
        "keys, CLUSTER GETKEYSINSLOT 5 1",
        "read, DUMP a",
        "delete, MIGRATE 127.0.0.1 0 a 0 1000",
        "version, WATCH a",
        "whenDurable, CLUSTER SETSLOT 5 STABLE",
        "sendToReplicas, CLUSTER SETSLOT 5 STABLE"
    })
    void aFailureDuringARequestAffectsOnlyThatRequest(String method, String request) throws Exception {
        PlainClient client = start();
        for (Throwable failure : failures().toList()) {
            throwIn(method, failure);
            assertThat(client.call(request)).endsWith("failed: see the log of the node");
            assertThat(log).anyMatch(line -> line.endsWith(failure.toString()));
            assertThat(client.call("SET c 1")).isEqualTo("+OK");
            node.id(); // Counts the written slot now. Otherwise a timer could do so, and take the next failure.
        }
        trap.set(new Trap(method, node::view));
        assertThat(client.call(request)).doesNotContain("failed");
        assertThat(trap).hasValue(null);
    }

    /** Only Shenandoah needs the node to release the reserve. SmallProcessTest covers that. */
    @Test
    void aFailedAllocationAloneRefusesNoLaterWrite() throws Exception {
        PlainClient client = start();
        PlainClient.await(() -> !HeapReserve.isLow());

        throwIn("execute", new OutOfMemoryError("Java heap space"));
        assertThat(client.call("GET a")).startsWith("-ERR");
        assertThat(client.call("SET c 1")).isEqualTo("+OK");
    }

    @ParameterizedTest
    @CsvSource({"progress", "isLoading", "follow", "drop"})
    void aFailureAtAnotherTimeEndsTheNodeVisibly(String method) throws Exception {
        for (Throwable failure : failures().toList()) {
            start().close();
            trap.set(new Trap(method, node::view));
            changeRoles();
            PlainClient.await(() -> trap.get() == null);
            assertThat(node.view()).isNotNull();
            throwIn(method, failure);
            try {
                changeRoles();
            } catch (RuntimeException | AssertionError | StackOverflowError e) {
                // The failure has reached this call, or the node has ended before it.
                assertThat(failure).isIn(e, e.getCause());
                throwIn(method, failure);
            }
            assertThatThrownBy(node.ended()::join).cause().isSameAs(failure);
            trap.set(null);
        }
    }

    /** Makes the node a replica and then a primary again, which drops all slots. */
    private void changeRoles() {
        node.call(core -> {
            long now = System.currentTimeMillis();
            core.slotCommands().flush(now);
            return core.commands().replicate(NodeId.parse(OTHER), now);
        });
        node.call(core -> core.commands().replicate(null, System.currentTimeMillis()));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aFailureInCallReachesOnlyItsCaller(Throwable failure) throws Exception {
        PlainClient client = start();
        assertThatThrownBy(() -> node.call(core -> raise(failure))).isSameAs(failure);
        assertThat(client.call("SET a 1")).isEqualTo("+OK");
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aLoggerThatThrowsStopsNothing(Throwable failure) throws Exception {
        failure.setStackTrace(new StackTraceElement[0]);
        Object logger = Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Logger.class}, (proxy, method, words) -> raise(failure));
        assertThat(connect(serving(builder(data).logger((Logger) logger))).call("SET a 1"))
                .isEqualTo("+OK");
    }

    private static Object raise(Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        throw (RuntimeException) failure;
    }
}
