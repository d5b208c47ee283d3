package io.clusterwire.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.slot.HashTag;
import io.clusterwire.testkit.TestCluster;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes through a client while something happens to the cluster, and then compares what the servers hold with what the
 * client was told.
 *
 * <ul>
 *   <li>The numbers 1 to 4 are written to a key, without waiting for replies. The key must not end with an older number
 *       than the last one that was confirmed. It must not end with one that was reported as not executed. Such a write
 *       can be repeated, so it may fail only if a later one has overtaken it.
 *   <li>A counter is incremented once. It must be 1 if that was confirmed, 0 if it was not executed, and never 2. If the client
 *       said that it was not executed, it must be 0.
 * </ul>
 */
@SuppressWarnings("FutureReturnValueIgnored") // Each result is counted when it arrives.
public final class Laws {
    /** A client under test. */
    public interface Client extends AutoCloseable {
        CompletableFuture<?> set(String key, String value);

        CompletableFuture<?> increment(String key);

        CompletableFuture<@Nullable String> get(String key);

        @Override
        void close();
    }

    /** What was found. */
    public record Result(
            int commands,
            int errors,
            int overtaken,
            int failedSets,
            int stale,
            int twice,
            int lost,
            int denied,
            @Nullable Throwable firstError) {
        /** Asserts what has to be true after a disturbance. */
        public void assertLawful(Disturbance disturbance) {

            assertThat(failedSets)
                    .as("writes that failed although they can be repeated: %s", firstError)
                    .isZero();
            assertSafe(disturbance);
        }

        /** Asserts the same for a client that may not kill connections, and so does not repeat writes. */
        public void assertSafe(Disturbance disturbance) {
            assertThat(commands).isGreaterThan(errors);
            assertThat(twice).as("increments executed twice").isZero();
            assertThat(denied)
                    .as("writes executed although the client denied it")
                    .isZero();
            if (disturbance.keepsWrites()) {
                assertThat(stale).as("keys with an old value").isZero();
                assertThat(lost)
                        .as("increments that were confirmed and are missing")
                        .isZero();
            }
            if (disturbance.isPlanned()) {
                assertThat(errors).as("%s", firstError).isEqualTo(overtaken);
            }
        }
    }

    private static final int NUMBERS = 4;
    private static final int IN_FLIGHT = 256;

    /** One key with its counter. */
    private record Round(
            String key,
            AtomicInteger confirmed,
            AtomicBoolean incremented,
            AtomicBoolean denied,
            AtomicInteger deniedNumbers) {}

    private final Client client;
    private final String name;
    private final List<Round> rounds = new ArrayList<>();
    private final AtomicInteger errors = new AtomicInteger();
    private final AtomicInteger overtaken = new AtomicInteger();
    private final AtomicInteger failedSets = new AtomicInteger();
    private final AtomicInteger inFlight = new AtomicInteger();
    private volatile @Nullable Throwable firstError;

    private Laws(Client client, String name) {
        this.client = client;
        this.name = name;
    }

    /** Repeats a disturbance for some seconds while a client writes, and checks what the servers hold then. */
    public static Result run(TestCluster cluster, Disturbance disturbance, Clients kind, int seconds) throws Exception {
        return run(cluster, disturbance, kind.name(), kind::connect, seconds);
    }

    /** The same with any client, which is connected once to write and once to read. */
    public static Result run(
            TestCluster cluster,
            Disturbance disturbance,
            String kind,
            Function<InetSocketAddress, Client> connect,
            int seconds)
            throws Exception {
        return run(cluster, disturbance, Map.of(kind, connect), 0, seconds).get(kind);
    }

    /** The same with several clients at once. Each starts a key every {@code intervalNanos}, as long as it has fewer than 256 commands in flight. */
    static Map<String, Result> run(
            TestCluster cluster,
            Disturbance disturbance,
            Map<String, Function<InetSocketAddress, Client>> clients,
            long intervalNanos,
            int seconds)
            throws Exception {
        cluster.primaries().forEach(node -> node.text("FLUSHALL"));
        cluster.await("servers that can do " + disturbance, () -> disturbance.isReady(cluster));
        InetSocketAddress address = cluster.node(1).address();
        AtomicBoolean over = new AtomicBoolean();
        Map<String, Laws> loads = new LinkedHashMap<>();
        try {
            clients.forEach(
                    (kind, connect) -> loads.put(kind, new Laws(connect.apply(address), disturbance + "-" + kind)));
            List<Thread> writers = loads.values().stream()
                    .map(laws -> new Thread(() -> laws.write(() -> !over.get(), intervalNanos)))
                    .toList();
            writers.forEach(Thread::start);
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            try {
                do {
                    disturbance.run(cluster);
                } while (System.nanoTime() < end && disturbance.isReady(cluster));
            } finally {
                over.set(true);
                for (Thread writer : writers) {
                    writer.join();
                }
            }
            cluster.awaitStable();
            Map<String, Result> results = new LinkedHashMap<>();
            clients.forEach((kind, connect) -> {
                try (Client reader = connect.apply(address)) {
                    results.put(kind, loads.get(kind).check(reader));
                }
            });
            return results;
        } finally {
            loads.values().forEach(laws -> laws.client.close());
        }
    }

    /** Writes until it is told to stop, and waits for all replies. */
    private void write(BooleanSupplier goesOn, long intervalNanos) {
        while (goesOn.getAsBoolean()) {
            LockSupport.parkNanos(intervalNanos);
            awaitReplies(IN_FLIGHT);
            // Every second key is in a slot that moves.
            int number = rounds.size();
            String tag = number % 2 == 0 ? "{" + HashTag.forSlot(number / 2 % Disturbance.MOVED.size()) + "}" : "";
            Round round = new Round(
                    tag + name + number,
                    new AtomicInteger(),
                    new AtomicBoolean(),
                    new AtomicBoolean(),
                    new AtomicInteger());
            rounds.add(round);
            for (int i = 1; i <= NUMBERS; i++) {
                int value = i;
                count(
                        client.set(round.key, String.valueOf(value)),
                        () -> round.confirmed.accumulateAndGet(value, Math::max),
                        failure -> {
                            // Nothing can overtake the last number.
                            (value < NUMBERS && failure instanceof ClientException e && e.reason() == Reason.OVERTAKEN
                                            ? overtaken
                                            : failedSets)
                                    .incrementAndGet();
                            round.deniedNumbers.addAndGet(isDenied(failure) ? 1 << value : 0);
                        });
            }
            count(
                    client.increment(round.key + ":counter"),
                    () -> round.incremented.set(true),
                    failure -> round.denied.set(isDenied(failure)));
        }
        awaitReplies(1);
    }

    private void awaitReplies(int fewerThan) {
        while (inFlight.get() >= fewerThan) {
            LockSupport.parkNanos(50_000);
        }
    }

    /** Whether the client has said that the command was not executed. */
    private static boolean isDenied(Throwable failure) {
        return failure instanceof ClientException reported && !reported.mayBeExecuted();
    }

    private void count(CompletableFuture<?> reply, Runnable confirm, Consumer<Throwable> fail) {
        inFlight.incrementAndGet();
        reply.whenComplete((value, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (failure == null) {
                confirm.run();
            } else {
                errors.incrementAndGet();
                if (firstError == null
                        || (firstError instanceof ClientException first && first.reason() == Reason.OVERTAKEN)) {
                    firstError = cause;
                }
                fail.accept(cause == null ? failure : cause);
            }
            inFlight.decrementAndGet();
        });
    }

    private Result check(Client reader) {
        int stale = 0;
        int twice = 0;
        int lost = 0;
        int denied = 0;
        for (int from = 0; from < rounds.size(); from += IN_FLIGHT) {
            List<Round> some = rounds.subList(from, Math.min(rounds.size(), from + IN_FLIGHT));
            List<CompletableFuture<@Nullable String>> values = new ArrayList<>();
            List<CompletableFuture<@Nullable String>> counters = new ArrayList<>();
            for (Round round : some) {
                values.add(reader.get(round.key));
                counters.add(reader.get(round.key + ":counter"));
            }
            for (int i = 0; i < some.size(); i++) {
                int counted = number(counters.get(i));
                stale += number(values.get(i)) < some.get(i).confirmed.get() ? 1 : 0;
                denied += some.get(i).deniedNumbers.get() >> number(values.get(i)) & 1;
                twice += counted > 1 ? 1 : 0;
                lost += some.get(i).incremented.get() && counted == 0 ? 1 : 0;
                denied += some.get(i).denied.get() && counted > 0 ? 1 : 0;
            }
        }
        int commands = rounds.size() * (NUMBERS + 1);
        return new Result(
                commands, errors.get(), overtaken.get(), failedSets.get(), stale, twice, lost, denied, firstError);
    }

    private static int number(CompletableFuture<@Nullable String> reply) {
        String text = reply.join();
        return text == null ? 0 : Integer.parseInt(text);
    }
}
