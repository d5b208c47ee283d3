package io.clusterwire.it.client;

import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static io.clusterwire.resp.ReplyDecoder.listOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.client.CallOptions;
import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.client.Batch;
import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.netty.client.Session;
import io.clusterwire.netty.client.SyncCommands;
import io.clusterwire.slot.HashTag;
import io.clusterwire.testkit.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Threads share a client and two slots. They mix futures and waiting calls, with sessions, split commands, timeouts and
 * interrupts. Each appends rising numbers to its own list, and sets two registers to them.
 *
 * <p>The lists show the order and repetitions. A register must not be older than its last confirmed write, also when
 * the thread reads it. The system property {@code live.seconds} makes the runs longer.
 */
@Live
@Tag("long")
class ThreadOrderIT {
    private static final String SCRIPT = "redis.call('INCR', KEYS[1]) return redis.call('RPUSH', KEYS[2], ARGV[1])";
    private static final CallOptions BRIEF = CallOptions.DEFAULT.withTimeout(Duration.ofMillis(1));

    @AutoClose
    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = LiveServers.builder().start();
    }

    @ParameterizedTest
    @EnumSource(names = {"RESHARD", "FAILOVER", "CLIENT_KILL", "CRASH"})
    void shouldKeepTheOrderOfEachThread(Disturbance disturbance) {
        assumeTrue(disturbance.isPossible(cluster), "a release that can do " + disturbance);
        cluster.await("servers that can do " + disturbance, () -> disturbance.isReady(cluster));
        try (ClusterClient client = ClusterClient.connect(cluster.addresses().toArray(String[]::new))) {
            List<Worker> workers = IntStream.range(0, 12)
                    .mapToObj(number -> new Worker(client, disturbance, number))
                    .toList();

            run(workers, disturbance);

            workers.forEach(Worker::check);
        }
    }

    private static void run(List<Worker> workers, Disturbance disturbance) {
        workers.forEach(Worker::prepare);
        AtomicBoolean isOver = new AtomicBoolean();
        List<CompletableFuture<Void>> runs = new ArrayList<>();
        for (Worker worker : workers) {
            runs.add(CompletableFuture.runAsync(() -> worker.work(isOver), Thread::startVirtualThread));
        }
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Integer.getInteger("live.seconds", 1));
        try {
            do {
                disturbance.run(cluster);
            } while (System.nanoTime() < end && disturbance.isReady(cluster));
        } finally {
            isOver.set(true);
            runs.forEach(CompletableFuture::join);
        }
        cluster.awaitStable();
    }

    private static final class Worker {
        private final ClusterClient client;
        private final SyncCommands sync;
        private final boolean keepsWrites;
        private final Random random;
        private final String shared;
        private final String list;
        private final String register;
        private final String farRegister;
        private final Set<Integer> confirmed = ConcurrentHashMap.newKeySet();
        private final Set<Integer> denied = ConcurrentHashMap.newKeySet();
        private final List<CompletableFuture<?>> futures = new ArrayList<>();
        private int lastSet;

        Worker(ClusterClient client, Disturbance disturbance, int number) {
            this.client = client;
            sync = client.sync();
            keepsWrites = disturbance.keepsWrites();
            random = new Random(number);
            // The first slot migrates, and its primary crashes. The primary of the second slot hands over its role.
            int[] slots = {0, 8_000};
            shared = "{" + HashTag.forSlot(slots[number % 2]) + "}" + disturbance;
            list = shared + ":list" + number;
            register = shared + ":register" + number;
            farRegister = "{" + HashTag.forSlot(slots[1 - number % 2]) + "}" + disturbance + ":far" + number;
        }

        /** While a slot migrates, servers refuse a command with several keys if one is missing. */
        void prepare() {
            sync.pipeline(
                    VALUE,
                    new Batch()
                            .add("INCR", shared)
                            .add("RPUSH", list, "0")
                            .add("MSET", register, "0", farRegister, "0"));
        }

        void work(AtomicBoolean isOver) {
            for (int number = 1; number <= 100 || !isOver.get(); number++) {
                int kind = random.nextInt(10);
                try {
                    send(kind, number);
                } catch (ClientException e) {
                    assertThat(e.reason()).isNotEqualTo(Reason.OVERTAKEN);
                    note(number, e);
                }
                LockSupport.parkNanos(random.nextInt(2_000_000));
            }
            futures.forEach(CompletableFuture::join);
        }

        private void send(int kind, int number) {
            String text = Integer.toString(number);
            CallOptions options = random.nextInt(6) == 0 ? BRIEF : CallOptions.DEFAULT;
            switch (kind) {
                case 0 -> {
                    futures.add(client.call("RPUSH", list, text).handle((_, failure) -> note(number, failure)));
                    return;
                }
                case 1 -> {
                    sync.call(options, STRING, "MSET", register, text, farRegister, text);
                    lastSet = number;
                    return;
                }
                case 2 -> {
                    checkRegisters(options);
                    return;
                }
                case 3 -> sync.call(options, STRING, "EVAL", SCRIPT, "2", shared, list, text);
                case 4 ->
                    sync.transaction(
                            options,
                            listOf(STRING),
                            new Batch().add("INCR", shared).add("RPUSH", list, text));
                case 5, 6 -> {
                    try (Session session = client.session(list)) {
                        session.sync().call(STRING, "WATCH", register);
                        session.sync().transaction(options, listOf(STRING), new Batch().add("RPUSH", list, text));
                    }
                }
                case 7 -> pushUntilInterrupted(text);
                default -> sync.call(options, STRING, "RPUSH", list, text);
            }
            confirmed.add(number);
        }

        private void pushUntilInterrupted(String text) {
            CompletableFuture<Void> interrupt =
                    CompletableFuture.runAsync(Thread.currentThread()::interrupt, Thread::startVirtualThread);
            try {
                sync.call(STRING, "RPUSH", list, text);
            } finally {
                interrupt.join();
                assertThat(Thread.interrupted()).isTrue();
            }
        }

        private boolean note(int number, Throwable failure) {
            return failure == null
                    ? confirmed.add(number)
                    : !((ClientException) failure).mayBeExecuted() && denied.add(number);
        }

        private void checkRegisters(CallOptions options) {
            List<String> values = sync.call(options, listOf(STRING), "MGET", register, farRegister);
            if (keepsWrites) {
                assertThat(values).map(Integer::valueOf).allMatch(value -> value >= lastSet, "at least " + lastSet);
            }
        }

        void check() {
            List<Integer> numbers = sync.call(listOf(STRING), "LRANGE", list, "0", "-1").stream()
                    .map(Integer::valueOf)
                    .toList();

            assertThat(numbers).as(list).isSorted().doesNotHaveDuplicates().noneMatch(denied::contains);
            assertThat(confirmed).hasSizeGreaterThan(10);
            if (keepsWrites) {
                assertThat(Set.copyOf(numbers)).as(list).containsAll(confirmed);
            }
            checkRegisters(CallOptions.DEFAULT);
        }
    }
}
