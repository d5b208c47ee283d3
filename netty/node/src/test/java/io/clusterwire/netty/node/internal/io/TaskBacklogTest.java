package io.clusterwire.netty.node.internal.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaskBacklogTest {
    private static final int TASKS = 2000;

    private static TaskBacklog backlogOf(Queue<Runnable> loop) {
        return new TaskBacklog(task -> {
            if (!loop.offer(task)) {
                throw new RejectedExecutionException();
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNeedNoRetryIfTheLoopAcceptsAnotherTask(boolean acceptsFirst) {
        Queue<Runnable> loop = new ArrayBlockingQueue<>(1);
        TaskBacklog backlog = backlogOf(loop);
        List<Integer> ran = new ArrayList<>();
        Runnable other = () -> {};
        if (!acceptsFirst) {
            loop.add(other);
        }
        backlog.submit(() -> ran.add(1));
        loop.remove(other);
        backlog.submit(() -> ran.add(2));
        loop.remove().run();
        assertThat(ran).containsExactly(1, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void shouldRunEachTaskOnceAndInOrder(int capacity) {
        Queue<Runnable> loop = new ArrayBlockingQueue<>(capacity);
        TaskBacklog backlog = backlogOf(loop);
        List<Integer> ran = new ArrayList<>();
        Random random = new Random(capacity);
        int submitted = 0;
        for (int step = 0; step < 4 * TASKS; step++) {
            int action = random.nextInt(3);
            if (action == 0 && submitted < TASKS) {
                int number = submitted++;
                backlog.submit(() -> ran.add(number));
            } else if (action == 1 && !loop.isEmpty()) {
                loop.remove().run();
            } else {
                backlog.retry();
            }
        }
        assertThat(ran).isEqualTo(IntStream.range(0, TASKS).boxed().toList());
    }
}
