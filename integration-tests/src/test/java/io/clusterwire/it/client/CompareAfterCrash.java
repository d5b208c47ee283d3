package io.clusterwire.it.client;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Kills a primary, and prints the time from the election of its replica to each client's first successful write for
 * that shard. Arguments: the number of crashes, then {@code restart} or {@code dead} for what becomes of the primary.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Only the first success counts.
final class CompareAfterCrash {
    /** They start a second apart, so that the crash meets each phase of Lettuce's refresh every 5 seconds. */
    private static final int CLIENTS_OF_A_KIND = 5;

    private static final long WRITE_INTERVAL_MILLIS = 20;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(15);

    private record Sample(Clients kind, double seconds) {}

    /** Writes without waiting for replies, so that no unanswered command keeps it from trying again. */
    private static final class Writer {
        final Clients kind;
        final Laws.Client client;
        final CompletableFuture<Long> firstSuccess = new CompletableFuture<>();
        volatile boolean isAfterCrash;
        private int writes;

        Writer(Clients kind, TestNode seed) {
            this.kind = kind;
            client = kind.connect(seed.address());
            client.set("{a}", "x").join();
        }

        void write() {
            boolean counts = isAfterCrash;
            client.set("{a}" + writes++, "x").thenRun(() -> {
                if (counts) {
                    firstSuccess.complete(System.nanoTime());
                }
            });
        }
    }

    private CompareAfterCrash() {}

    public static void main(String[] arguments) throws InterruptedException {
        if (arguments.length != 2 || !List.of("restart", "dead").contains(arguments[1])) {
            throw new IllegalArgumentException("arguments (expected: the number of crashes, and restart or dead)");
        }
        List<Sample> samples = new ArrayList<>();
        for (int i = 0; i < Integer.parseInt(arguments[0]); i++) {
            try (TestCluster cluster = LiveServers.builder().start()) {
                samples.addAll(measure(cluster, arguments[1].equals("restart")));
            }
        }
        System.out.println(Stream.of(Clients.values())
                .map(kind -> kind + ": " + cell(kind, samples))
                .collect(Collectors.joining(" | ", "| " + arguments[1] + " | ", " |")));
        System.exit(0);
    }

    private static List<Sample> measure(TestCluster cluster, boolean restarts) throws InterruptedException {
        TestNode primary = cluster.primaryOf("a");
        TestNode replica = primary.replicas().get(0);
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        List<Writer> writers = new ArrayList<>();
        try {
            for (int i = 0; i < CLIENTS_OF_A_KIND; i++) {
                Thread.sleep(i == 0 ? 0 : 1_000);
                for (Clients kind : Clients.values()) {
                    Writer writer = new Writer(kind, cluster.primaryOf("b"));
                    writers.add(writer);
                    timer.scheduleAtFixedRate(writer::write, 0, WRITE_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
                }
            }
            primary.kill();
            writers.forEach(writer -> writer.isAfterCrash = true);
            long elected = awaitElection(replica);
            writers.forEach(writer ->
                    writer.firstSuccess.completeOnTimeout(null, LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS));
            if (restarts) {
                primary.restart();
            }
            List<Sample> samples = new ArrayList<>();
            for (Writer writer : writers) {
                Long success = writer.firstSuccess.join();
                samples.add(new Sample(
                        writer.kind, success == null ? Double.POSITIVE_INFINITY : (success - elected) / 1e9));
            }
            System.err.println(samples);
            return samples;
        } finally {
            timer.shutdownNow();
            // Closing can block for over a minute while a node is dead.
            writers.forEach(writer -> new Thread(writer.client::close).start());
        }
    }

    /** Returns the time of the election. It polls more often than the test kit would. */
    private static long awaitElection(TestNode replica) throws InterruptedException {
        long start = System.nanoTime();
        while (!replica.info("role").equals("master")) {
            if (System.nanoTime() - start > LONGEST_WAIT.toNanos()) {
                throw new IllegalStateException("no election within " + LONGEST_WAIT.toSeconds() + " s");
            }
            Thread.sleep(5);
        }
        return System.nanoTime();
    }

    /** Returns the median and the range. */
    private static String cell(Clients kind, List<Sample> samples) {
        double[] times = samples.stream()
                .filter(sample -> sample.kind() == kind)
                .mapToDouble(Sample::seconds)
                .sorted()
                .toArray();
        return text(times[times.length / 2]) + " (" + text(times[0]) + " to " + text(times[times.length - 1]) + ")";
    }

    private static String text(double seconds) {
        return Double.isInfinite(seconds)
                ? "over " + LONGEST_WAIT.toSeconds()
                : String.format(Locale.ROOT, "%.2f", seconds);
    }
}
