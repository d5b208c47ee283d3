package io.clusterwire.benchmarks.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.benchmarks.Figures;
import io.clusterwire.examples.store.DiskStore;
import io.clusterwire.examples.store.MapStore;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.Store;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.testkit.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Compares stores on a Java node with a server. They take turns, so that other load affects them alike. */
final class CompareNodes {
    private static final int WARM_UPS = 2;
    private static final int SAMPLES = 5;
    private static final int KEYS = 100_000;
    private static final int VALUE_BYTES = 16;
    private static final List<String> STORES = List.of("MapStore", "EmptyStore", "DiskStore");

    /** A node that owns all slots. The Java node runs in this process, so its time includes garbage collection and compilation. */
    private record Target(int port, ProcessHandle process) {
        long cpuNanos() {
            return process.info().totalCpuDuration().orElseThrow().toNanos();
        }
    }

    /** The requests of one sample. 50 connections divide their number. */
    private record Work(int pipeline, int requests, int keys, int valueBytes) {}

    // The system counts CPU time in steps of 10 ms, so a sample takes about half a second.
    private static final List<Work> SHORT_VALUES = List.of(
            new Work(128, 640_000, KEYS, VALUE_BYTES),
            new Work(16, 640_000, KEYS, VALUE_BYTES),
            new Work(1, 64_000, KEYS, VALUE_BYTES));
    private static final Work LONG_VALUES = new Work(1, 8_000, 100, 100_000);

    private final Path benchmark;

    private CompareNodes(Path benchmark) {
        this.benchmark = benchmark;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path server = Path.of(arguments.length > 0 ? arguments[0] : "").toAbsolutePath();
        Path benchmark = Path.of(server.toString().replaceFirst("-server$", "-benchmark"));
        List<String> stores = arguments.length > 1 ? List.of(arguments).subList(1, arguments.length) : STORES;
        if (benchmark.equals(server) || !Files.isExecutable(benchmark) || !STORES.containsAll(stores)) {
            System.err.println("""
                Usage: node.sh SERVER [STORE...]
                SERVER is the path of valkey-server or redis-server, with its benchmark program beside it.
                STORE is MapStore, EmptyStore or DiskStore (default: all). Each takes up to two minutes
                for each heap of HEAPS (default: 256m 2g).""");
            System.exit(64);
        }
        for (String store : stores) {
            Path folder = Files.createTempDirectory("clusterwire-store");
            try {
                new CompareNodes(benchmark).run(server, store, folder);
            } finally {
                try (Stream<Path> files = Files.list(folder)) {
                    for (Path file : files.toList()) {
                        Files.delete(file);
                    }
                }
                Files.delete(folder);
            }
        }
    }

    private void run(Path server, String name, Path folder) throws IOException, InterruptedException {
        Store store = switch (name) {
            case "MapStore" -> new MapStore();
            case "EmptyStore" -> new EmptyStore(VALUE_BYTES);
            default -> new DiskStore(folder);
        };
        boolean isDurable = store instanceof DiskStore;
        try (TestCluster cluster = TestCluster.builder()
                        .servers(server)
                        .primaries(1)
                        .replicas(0)
                        .setting("appendonly", isDurable ? "yes" : "no")
                        .setting("appendfsync", "always")
                        .start();
                NettyNode node = NettyNode.builder(store).folder(folder).start()) {
            int port = node.address().getPort();
            ask(port, "CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            cluster.await(
                    "the Java node to serve", () -> ask(port, "CLUSTER", "INFO").contains("cluster_state:ok"));
            long pid = Long.parseLong(cluster.node(0).info("process_id"));
            Target ours = new Target(port, ProcessHandle.current());
            Target theirs =
                    new Target(cluster.node(0).port(), ProcessHandle.of(pid).orElseThrow());
            if (isDurable) {
                compareThroughput(ours, theirs);
            } else {
                compareCpuTime(name, ours, theirs);
            }
            System.out.println();
        }
    }

    private static String ask(int port, String... words) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            RespWriter.writeCommand(socket.getOutputStream(), words);
            return String.valueOf(new ReplyStream(socket.getInputStream()).read(ReplyDecoder.STRING));
        }
    }

    private void compareCpuTime(String name, Target ours, Target server) throws IOException, InterruptedException {
        System.out.println("CPU time of a command in us: median (range) of " + SAMPLES
                + " samples. The ratio is the server's time divided by ours.\n");
        System.out.println("| command | pipeline | " + name + " | server | ratio |\n|---|---:|---:|---:|---:|");
        List<Work> works = new ArrayList<>(SHORT_VALUES);
        if (name.equals("MapStore")) {
            works.add(LONG_VALUES);
        }
        for (Work work : works) {
            for (String command : List.of("SET", "GET")) {
                double[][] samples = new double[3][SAMPLES];
                for (int pass = -WARM_UPS; pass < SAMPLES; pass++) {
                    int i = Math.max(0, pass);
                    samples[0][i] = micros(ours, command, work);
                    samples[1][i] = micros(server, command, work);
                    samples[2][i] = samples[1][i] / samples[0][i];
                }
                printRow(command + " " + work.valueBytes() + " B", work.pipeline(), samples);
            }
        }
    }

    private void compareThroughput(Target ours, Target server) throws IOException, InterruptedException {
        System.out.println("Thousands of commands per second from 50 connections: median (range) of " + SAMPLES
                + " samples.\nThe server has appendfsync always. The ratio is ours divided by the server's.\n");
        System.out.println("| command | pipeline | DiskStore | server | ratio |\n|---|---:|---:|---:|---:|");
        for (String command : List.of("SET", "GET")) {
            double[][] samples = new double[3][SAMPLES];
            for (int pass = -WARM_UPS; pass < SAMPLES; pass++) {
                int i = Math.max(0, pass);
                samples[0][i] = thousandsPerSecond(ours, command);
                samples[1][i] = thousandsPerSecond(server, command);
                samples[2][i] = samples[0][i] / samples[1][i];
            }
            printRow(command, 1, samples);
        }
    }

    private static void printRow(String command, int pipeline, double[][] samples) {
        List<String> cells =
                Arrays.stream(samples).map(CompareNodes::medianAndRange).toList();
        System.out.println("| " + command + " | " + pipeline + " | " + String.join(" | ", cells) + " |");
    }

    private double thousandsPerSecond(Target target, String command) throws IOException, InterruptedException {
        long before = System.nanoTime();
        load(target, command, new Work(1, KEYS, KEYS, VALUE_BYTES));
        return KEYS * 1e6 / (System.nanoTime() - before);
    }

    private double micros(Target target, String command, Work work) throws IOException, InterruptedException {
        long before = target.cpuNanos();
        load(target, command, work);
        return (target.cpuNanos() - before) / 1e3 / work.requests();
    }

    private void load(Target target, String command, Work work) throws IOException, InterruptedException {
        Process load = new ProcessBuilder(
                        benchmark.toString(),
                        "-p",
                        "" + target.port(),
                        "-t",
                        command,
                        "-P",
                        "" + work.pipeline(),
                        "-n",
                        "" + work.requests(),
                        "-r",
                        "" + work.keys(),
                        "-d",
                        "" + work.valueBytes(),
                        "-q")
                .redirectErrorStream(true)
                .start();
        String output = new String(load.getInputStream().readAllBytes(), UTF_8);
        if (load.waitFor() != 0) {
            throw new IOException(benchmark + " failed: " + output);
        }
    }

    private static String medianAndRange(double[] samples) {
        return Figures.medianAndRange(Arrays.stream(samples).sorted().toArray());
    }
}
