package io.clusterwire.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientOptions;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Holds one thread in the middle of the hand-over to the event loop, where a race would lose a call. */
@Timeout(60)
class HandOverTest {
    private final FakeNode node = new FakeNode();

    /** It is not started, so its loop has no other work. */
    private final Driver driver = new Driver(
            ClientOptions.DEFAULT,
            List.of(node.address),
            new Transport(node.transport, null, null),
            new Lookups(UnaryOperator.identity(), Lookups::resolve, null, null),
            push -> {},
            null);

    @AfterEach
    void close() throws InterruptedException {
        driver.close(Duration.ZERO);
        driver.ended.await();
        node.close();
    }

    private static void awaitLockOrEnd(Thread thread) {
        while (thread.isAlive() && !waitsForQueue(thread)) {
            Thread.onSpinWait();
        }
    }

    private static boolean waitsForQueue(Thread thread) {
        StackTraceElement[] stack = thread.getStackTrace();
        return stack.length > 0
                && stack[0].getClassName().equals(InputQueue.class.getName())
                && thread.getState() == Thread.State.BLOCKED;
    }

    @Test
    void shouldNotTakeTheInputsWhileACallIsAdded() throws Exception {
        CallFuture<Boolean> call = new CallFuture<>(driver, null, CallOptions.DEFAULT, List.of(), core -> true);
        FutureTask<List<Object>> taken = new FutureTask<>(() -> List.copyOf(driver.queue.take()));
        Thread taker = new Thread(taken);
        driver.queue.offer(new AbstractList<CallFuture<?>>() {
            @Override
            public int size() {
                return 1;
            }

            @Override
            public CallFuture<?> get(int index) {
                if (taker.getState() == Thread.State.NEW) {
                    taker.start();
                    awaitLockOrEnd(taker);
                }
                return call;
            }
        });
        assertThat(taken.get()).containsExactly(call);
    }

    /** The loop may have its inputs by then, so only another run is sure to find the new one. */
    @Test
    void shouldScheduleAnotherRunForAnInputThatArrivesWhileTheLoopTakesItsInputs() throws Exception {
        SingleThreadEventExecutor loop = (SingleThreadEventExecutor) driver.loop;
        Thread thread = loop.submit(Thread::currentThread).get();
        synchronized (driver.queue) {
            driver.post(core -> {});
            awaitLockOrEnd(thread);
            assertThat(loop.pendingTasks()).isZero();
            driver.post(core -> {});
            assertThat(loop.pendingTasks()).isOne();
        }
    }
}
