package io.clusterwire.benchmarks.clients;

import io.clusterwire.benchmarks.CompilerLoad;
import io.clusterwire.benchmarks.Figures;
import io.clusterwire.testkit.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Prints processor time, throughput and latency of each client. The clients take turns, so that a disturbance affects
 * them alike.
 */
final class CompareClients {
    private static final String USAGE = """
            Usage: clients.sh [--short] [--gets] [--mixed] [--waiting] [--bulk] [--parts] [--pipeline] [--connections] SERVER
            Starts SERVER (the path of valkey-server or redis-server, 7.0 or later) on loopback and compares clients.
              --gets         GETs on three primaries; Jedis also with a shared executor, and our client also with epoll
              --mixed        calls of several kinds on three primaries
              --waiting      sync() beside join(), and scripts and sessions of 100 threads on one slot
              --bulk         many keys, large values, scans, transactions and Pub/Sub on three primaries
              --parts        without sockets: the RESP handlers beside Netty's codec-redis, and the routing
              --pipeline     the codec alone on one socket
              --connections  large and small SETs from 32 threads, with 1 and 8 connections to one primary
            The default is all but the last. They take about 15 minutes for each heap of HEAPS (default: 256m 2g).
            --short takes a quarter of the time.""";

    private static final int MOST_WARM_UPS = 40;
    private static final int QUIET_PERCENT = 2;
    private static final int SAMPLES = 5;

    private CompareClients() {}

    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        List<String> rest = new ArrayList<>(List.of(arguments));
        if (rest.contains("--help")) {
            System.out.println(USAGE);
            return;
        }
        long millis = rest.remove("--short") ? 220 : 850;
        boolean isDefault = rest.size() == 1;
        boolean gets = rest.remove("--gets") || isDefault;
        boolean mixed = rest.remove("--mixed") || isDefault;
        boolean waiting = rest.remove("--waiting") || isDefault;
        boolean bulk = rest.remove("--bulk") || isDefault;
        boolean parts = rest.remove("--parts") || isDefault;
        boolean pipeline = rest.remove("--pipeline") || isDefault;
        boolean connections = rest.remove("--connections");
        if (rest.size() != 1 || rest.get(0).startsWith("-")) {
            System.err.println(USAGE);
            System.exit(64);
        }
        ExecutorService pool = Executors.newCachedThreadPool();
        try {
            if (gets) {
                try (TestCluster cluster = start(rest.get(0), 3);
                        Loads loads = new Loads(cluster.node(0).port())) {
                    compareGets(loads.all(), pool, millis);
                }
            }
            if (mixed) {
                try (TestCluster cluster = start(rest.get(0), 3);
                        MixedLoads loads = new MixedLoads(cluster.node(0).port())) {
                    compare(loads, pool, millis);
                }
            }
            if (waiting) {
                try (TestCluster cluster = start(rest.get(0), 3);
                        WaitingLoads loads = new WaitingLoads(cluster.node(0).port())) {
                    compareKinds(loads.besideJoin(), "join()", pool, millis, () -> 0);
                    compareKinds(loads.onOneSlot(), "Jedis", pool, millis, loads::foreignCpuNanos);
                }
            }
            if (bulk) {
                try (TestCluster cluster = start(rest.get(0), 3);
                        BulkLoads loads = new BulkLoads(cluster.node(0).port())) {
                    compareKinds(loads.all(), "Jedis", pool, millis, () -> 0);
                }
            }
            if (parts) {
                compareKinds(HandlerLoads.all(), "codec-redis", pool, millis, () -> 0);
                timeRouting(pool, millis);
            }
            if (pipeline) {
                try (TestCluster cluster = start(rest.get(0), 1);
                        SocketLoads loads = new SocketLoads(
                                cluster.node(0).host(), cluster.node(0).port())) {
                    System.out.print(table(measure(loads.all(), pool, millis, () -> 0)));
                }
            }
            if (connections) {
                try (TestCluster cluster = start(rest.get(0), 1);
                        MixedLoads loads = new MixedLoads(cluster.node(0).port())) {
                    List<Kind> kinds =
                            new ArrayList<>(loads.sets(cluster.node(0).port(), 1));
                    kinds.addAll(loads.sets(cluster.node(0).port(), 8));
                    compareKinds(kinds, "Jedis", pool, millis, () -> 0);
                }
            }
        } catch (IllegalStateException | IOException | UncheckedIOException e) {
            System.err.println("the comparison failed: " + e.getMessage());
            System.exit(1);
        } finally {
            pool.shutdown();
        }
    }

    private static TestCluster start(String server, int primaries) {
        return TestCluster.builder()
                .servers(Path.of(server))
                .primaries(primaries)
                .replicas(0)
                .nodeTimeout(Duration.ofSeconds(15))
                .setting("appendonly", "no")
                .start();
    }

    private static Map<Load, List<Load.Sample>> measure(
            List<Load> loads, ExecutorService pool, long millis, LongSupplier foreignCpuNanos)
            throws InterruptedException, ExecutionException {
        warmUp(loads, pool, millis);
        Map<Load, List<Load.Sample>> samples = new LinkedHashMap<>();
        for (int pass = 1; pass <= SAMPLES; pass++) {
            System.err.println("pass " + pass + " of " + SAMPLES);
            for (Load load : loads) {
                long before = foreignCpuNanos.getAsLong();
                Load.Sample sample = load.measure(pool, millis).without(foreignCpuNanos.getAsLong() - before);
                samples.computeIfAbsent(load, key -> new ArrayList<>()).add(sample);
            }
        }
        return samples;
    }

    /** Runs the loads until the compiler is quiet, because its time counts as CPU time. */
    private static void warmUp(List<Load> loads, ExecutorService pool, long millis)
            throws InterruptedException, ExecutionException {
        for (int pass = 1; pass <= MOST_WARM_UPS; pass++) {
            CompilerLoad compiler = new CompilerLoad();
            for (Load load : loads) {
                load.measure(pool, millis);
            }
            long percent = compiler.percent();
            System.err.println("warm-up " + pass + ": the compiler ran for " + percent + " % of the time");
            if (percent < QUIET_PERCENT) {
                return;
            }
        }
        System.out.println("The compiler has not become quiet, so these CPU times are too high.");
    }

    private static void compare(MixedLoads loads, ExecutorService pool, long millis)
            throws InterruptedException, ExecutionException {
        List<Kind> kinds = new ArrayList<>(loads.near());
        int near = kinds.size();
        kinds.add(loads.distant());
        double[] medians = compareKinds(kinds, "Jedis", pool, millis, loads::foreignCpuNanos);
        double product = Arrays.stream(medians, 0, near).reduce(1, (a, b) -> a * b);
        System.out.printf(
                Locale.ROOT,
                "%nGeometric mean of the first %d ratios: %s%n",
                near,
                Figures.of(Math.pow(product, 1.0 / near)));
    }

    /** Prints a row for each kind, and returns their median ratios. */
    private static double[] compareKinds(
            List<Kind> kinds, String peerName, ExecutorService pool, long millis, LongSupplier foreignCpuNanos)
            throws InterruptedException, ExecutionException {
        List<Load> all = kinds.stream()
                .flatMap(kind -> Stream.of(kind.clusterwire(), kind.peer()))
                .toList();
        Map<Load, List<Load.Sample>> samples = measure(all, pool, millis, foreignCpuNanos);
        System.out.printf(
                "%n| call | CPU us | %1$s | ratio | 1000/s | %1$s | bytes | %1$s |%n|---|%2$s%n",
                peerName, "---:|".repeat(7));
        double[] medians = new double[kinds.size()];
        for (int i = 0; i < kinds.size(); i++) {
            List<Load.Sample> own =
                    Objects.requireNonNull(samples.get(kinds.get(i).clusterwire()));
            List<Load.Sample> peer =
                    Objects.requireNonNull(samples.get(kinds.get(i).peer()));
            medians[i] = ratios(peer, own)[SAMPLES / 2];
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %s | %s | %s | %s | %s | %s | %s |%n",
                    kinds.get(i).name(),
                    Figures.of(sorted(own, Load.Sample::cpuMicros)[SAMPLES / 2]),
                    Figures.of(sorted(peer, Load.Sample::cpuMicros)[SAMPLES / 2]),
                    ratio(peer, own),
                    Figures.of(sorted(own, Load.Sample::perSecond)[SAMPLES / 2] / 1000),
                    Figures.of(sorted(peer, Load.Sample::perSecond)[SAMPLES / 2] / 1000),
                    Figures.bytes(sorted(own, Load.Sample::bytesOfEach)[SAMPLES / 2]),
                    Figures.bytes(sorted(peer, Load.Sample::bytesOfEach)[SAMPLES / 2]));
        }
        return medians;
    }

    private static void timeRouting(ExecutorService pool, long millis) throws InterruptedException, ExecutionException {
        Map<Load, List<Load.Sample>> all = measure(new RoutingLoads().all(), pool, millis, () -> 0);
        System.out.println("\n| routing | CPU us | bytes |\n|---|---:|---:|");
        all.forEach((load, samples) -> System.out.printf(
                "| %s | %s | %s |%n",
                load.client(),
                Figures.medianAndRange(sorted(samples, Load.Sample::cpuMicros)),
                Figures.bytes(sorted(samples, Load.Sample::bytesOfEach)[SAMPLES / 2])));
    }

    private static void compareGets(List<Load> loads, ExecutorService pool, long millis)
            throws InterruptedException, ExecutionException {
        for (Load load : loads) {
            if (load.client().equals(Loads.EPOLL)) {
                // Ten loads warm up NIO, and only this one warms up epoll.
                warmUp(List.of(load), pool, millis);
            }
        }
        Map<Load, List<Load.Sample>> samples = measure(loads, pool, millis, () -> 0);
        System.out.println(table(samples));
        System.out.println(gainOfEpoll(samples));
    }

    /** {@return a row for each load, with its ratio to each form of Jedis that has the same threads and depth} */
    static String table(Map<Load, List<Load.Sample>> samples) {
        boolean hasExecutor = samples.keySet().stream().map(Load::client).anyMatch(Loads.SHARED_EXECUTOR::equals);
        Predicate<String> isDefaultJedis =
                client -> client.startsWith("Jedis") && !client.equals(Loads.SHARED_EXECUTOR);
        StringBuilder out = new StringBuilder("Medians of " + SAMPLES + " samples. ")
                .append("Each thread sends `depth` GETs and waits for all replies; p99 is the time of such a round.\n")
                .append("\n| client | threads | depth | CPU us/GET (range) | GETs/s | p99 us |")
                .append(" CPU of Jedis : this (range) |" + (hasExecutor ? " the same, shared executor |" : ""))
                .append("\n|---|" + "---:|".repeat(hasExecutor ? 7 : 6) + "\n");
        samples.forEach((load, own) -> {
            out.append(row(load, own) + " " + ratioTo(isDefaultJedis, load, samples));
            if (hasExecutor) {
                out.append(" | " + ratioTo(Loads.SHARED_EXECUTOR::equals, load, samples));
            }
            out.append(" |\n");
        });
        return out.toString();
    }

    static String gainOfEpoll(Map<Load, List<Load.Sample>> samples) {
        return samples.keySet().stream()
                .filter(load -> load.client().equals(Loads.EPOLL))
                .map(load -> "CPU of NIO : epoll, one call in flight: " + ratioTo(Loads.FUTURES::equals, load, samples))
                .findFirst()
                .orElse("Netty's epoll transport was not measured. It needs Linux on x86-64.");
    }

    /** {@return the ratio to a client with the threads and depth of a load; empty if there is none} */
    private static String ratioTo(Predicate<String> client, Load load, Map<Load, List<Load.Sample>> samples) {
        for (Map.Entry<Load, List<Load.Sample>> entry : samples.entrySet()) {
            Load peer = entry.getKey();
            if (client.test(peer.client()) && peer.threads() == load.threads() && peer.depth() == load.depth()) {
                return ratio(entry.getValue(), Objects.requireNonNull(samples.get(load)));
            }
        }
        return "";
    }

    /** Divides samples of the same pass, because the speed of a machine drifts between passes. */
    private static double[] ratios(List<Load.Sample> peer, List<Load.Sample> own) {
        return IntStream.range(0, own.size())
                .mapToDouble(i -> peer.get(i).cpuMicros() / own.get(i).cpuMicros())
                .sorted()
                .toArray();
    }

    static String ratio(List<Load.Sample> peer, List<Load.Sample> own) {
        return Figures.medianAndRange(ratios(peer, own));
    }

    static String row(Load load, List<Load.Sample> samples) {
        double[] cpu = sorted(samples, Load.Sample::cpuMicros);
        int median = cpu.length / 2;
        return String.format(
                Locale.ROOT,
                "| %s | %d | %d | %s | %s | %s |",
                load.client(),
                load.threads(),
                load.depth(),
                Figures.medianAndRange(cpu),
                Figures.of(sorted(samples, Load.Sample::perSecond)[median]),
                Figures.of(sorted(samples, Load.Sample::p99Micros)[median]));
    }

    private static double[] sorted(List<Load.Sample> samples, ToDoubleFunction<Load.Sample> figure) {
        return samples.stream().mapToDouble(figure).sorted().toArray();
    }
}
