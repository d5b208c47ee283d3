package io.clusterwire.benchmarks.clients;

import io.clusterwire.testkit.TestCluster;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Prints processor time, throughput and latency of GET through each client. The clients take turns, so that a disturbance affects them alike. */
final class CompareClients {
    private static final String USAGE = """
            Usage: clients.sh [--short] SERVER
            Starts SERVER (the path of valkey-server or redis-server, 7.0 or later) on loopback and compares clients.
            Takes about five minutes, with --short about one.""";

    private static final int WARM_UPS = 4;
    private static final int SAMPLES = 5;

    private CompareClients() {}

    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        List<String> rest = new ArrayList<>(List.of(arguments));
        if (rest.contains("--help")) {
            System.out.println(USAGE);
            return;
        }
        long millis = rest.remove("--short") ? 480 : 2000;
        if (rest.size() != 1 || rest.get(0).startsWith("-")) {
            System.err.println(USAGE);
            System.exit(64);
        }
        ExecutorService pool = Executors.newCachedThreadPool();
        try (TestCluster cluster = TestCluster.builder()
                        .servers(Path.of(rest.get(0)))
                        .primaries(1)
                        .replicas(0)
                        .setting("appendonly", "no")
                        .start();
                Loads loads = new Loads(cluster.node(0).port())) {
            compare(loads.all(), pool, millis);
        } catch (IllegalStateException | UncheckedIOException e) {
            System.err.println("the comparison failed: " + e.getMessage());
            System.exit(1);
        } finally {
            pool.shutdown();
        }
    }

    private static void compare(List<Load> loads, ExecutorService pool, long millis)
            throws InterruptedException, ExecutionException {
        Map<Load, List<Load.Sample>> samples = new HashMap<>();
        for (int pass = 1; pass <= WARM_UPS + SAMPLES; pass++) {
            System.err.println("pass " + pass + " of " + (WARM_UPS + SAMPLES));
            for (Load load : loads) {
                Load.Sample sample = load.measure(pool, millis);
                if (pass > WARM_UPS) {
                    samples.computeIfAbsent(load, key -> new ArrayList<>()).add(sample);
                }
            }
        }
        System.out.println(
                "Medians of " + SAMPLES
                        + " samples. Each thread sends `depth` GETs and waits for all replies; p99 is the time of such a round.\n");
        System.out.println(
                "| client | threads | depth | CPU us/GET (range) | GETs/s | p99 us | CPU of Jedis : this (range) |\n|---|---:|---:|---:|---:|---:|---:|");
        for (Load load : loads) {
            Load jedis = loads.stream()
                    .filter(peer -> peer.client().startsWith("Jedis")
                            && peer.threads() == load.threads()
                            && peer.depth() == load.depth())
                    .findFirst()
                    .orElseThrow();
            List<Load.Sample> own = Objects.requireNonNull(samples.get(load));
            System.out.println(row(load, own) + " " + ratio(Objects.requireNonNull(samples.get(jedis)), own) + " |");
        }
    }

    /** Divides samples of the same pass, because the speed of a machine drifts between passes. */
    static String ratio(List<Load.Sample> peer, List<Load.Sample> own) {
        double[] ratios = IntStream.range(0, own.size())
                .mapToDouble(i -> peer.get(i).cpuMicros() / own.get(i).cpuMicros())
                .sorted()
                .toArray();
        return String.format(
                Locale.ROOT, "%.2f (%.2f-%.2f)", ratios[ratios.length / 2], ratios[0], ratios[ratios.length - 1]);
    }

    static String row(Load load, List<Load.Sample> samples) {
        double[] cpu = sorted(samples, Load.Sample::cpuMicros);
        int median = cpu.length / 2;
        return String.format(
                Locale.ROOT,
                "| %s | %d | %d | %.2f (%.2f-%.2f) | %,.0f | %,.0f |",
                load.client(),
                load.threads(),
                load.depth(),
                cpu[median],
                cpu[0],
                cpu[cpu.length - 1],
                sorted(samples, Load.Sample::perSecond)[median],
                sorted(samples, Load.Sample::p99Micros)[median]);
    }

    private static double[] sorted(List<Load.Sample> samples, ToDoubleFunction<Load.Sample> figure) {
        return samples.stream().mapToDouble(figure).sorted().toArray();
    }
}
