package io.clusterwire.benchmarks.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.benchmarks.Figures;
import io.clusterwire.examples.store.MapStore;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.testkit.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Prints the CPU time of a command at a Java node and at a server. They take turns, so that other load affects them alike. */
final class CompareNodes {
    private static final int WARM_UPS = 2;
    private static final int SAMPLES = 5;
    private static final int KEYS = 100_000;

    /** A node that owns all slots. The Java node runs in this process, so its time includes garbage collection and compilation. */
    private record Target(int port, ProcessHandle process) {
        long cpuNanos() {
            return process.info().totalCpuDuration().orElseThrow().toNanos();
        }
    }

    private final Path benchmark;

    private CompareNodes(Path benchmark) {
        this.benchmark = benchmark;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path server = Path.of(arguments.length == 1 ? arguments[0] : "").toAbsolutePath();
        Path benchmark = Path.of(server.toString().replaceFirst("-server$", "-benchmark"));
        if (benchmark.equals(server) || !Files.isExecutable(benchmark)) {
            System.err.println(
                    "Usage: node.sh SERVER\nSERVER is the path of valkey-server or redis-server, with valkey-benchmark or redis-benchmark beside it. Takes about two minutes.");
            System.exit(64);
        }
        try (TestCluster cluster = TestCluster.builder()
                        .servers(server)
                        .primaries(1)
                        .replicas(0)
                        .setting("appendonly", "no")
                        .start();
                NettyNode node = NettyNode.builder(new MapStore()).port(0).start()) {
            int port = node.address().getPort();
            ask(port, "CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            cluster.await(
                    "the Java node to serve", () -> ask(port, "CLUSTER", "INFO").contains("cluster_state:ok"));
            long pid = Long.parseLong(cluster.node(0).info("process_id"));
            new CompareNodes(benchmark)
                    .compare(
                            new Target(port, ProcessHandle.current()),
                            new Target(
                                    cluster.node(0).port(),
                                    ProcessHandle.of(pid).orElseThrow()));
        }
    }

    private static String ask(int port, String... words) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            RespWriter.writeCommand(socket.getOutputStream(), words);
            return String.valueOf(new ReplyStream(socket.getInputStream()).read(ReplyDecoder.STRING));
        }
    }

    private void compare(Target ours, Target server) throws IOException, InterruptedException {
        System.out.println("CPU time of a command in us: median (range) of " + SAMPLES
                + " samples. The ratio is the server's time divided by ours.\n");
        System.out.println("| command | pipeline | MapStore | server | ratio |\n|---|---:|---:|---:|---:|");
        for (int pipeline : List.of(128, 16, 1)) {
            for (String command : List.of("SET", "GET")) {
                double[][] samples = new double[3][SAMPLES];
                for (int pass = -WARM_UPS; pass < SAMPLES; pass++) {
                    int i = Math.max(0, pass);
                    samples[0][i] = micros(ours, command, pipeline);
                    samples[1][i] = micros(server, command, pipeline);
                    samples[2][i] = samples[1][i] / samples[0][i];
                }
                System.out.println("| " + command + " | " + pipeline + " | "
                        + String.join(
                                " | ",
                                Arrays.stream(samples)
                                        .map(CompareNodes::medianAndRange)
                                        .toList()) + " |");
            }
        }
    }

    private double micros(Target target, String command, int pipeline) throws IOException, InterruptedException {
        // The system counts CPU time in steps of 10 ms, so a sample takes about half a second. 50 connections divide
        // these numbers.
        int requests = pipeline == 1 ? 64_000 : 640_000;
        long before = target.cpuNanos();
        Process load = new ProcessBuilder(
                        benchmark.toString(),
                        "-p",
                        "" + target.port(),
                        "-t",
                        command,
                        "-P",
                        "" + pipeline,
                        "-n",
                        "" + requests,
                        "-r",
                        "" + KEYS,
                        "-d",
                        "16",
                        "-q")
                .redirectErrorStream(true)
                .start();
        String output = new String(load.getInputStream().readAllBytes(), UTF_8);
        if (load.waitFor() != 0) {
            throw new IOException(benchmark + " failed: " + output);
        }
        return (target.cpuNanos() - before) / 1e3 / requests;
    }

    private static String medianAndRange(double[] samples) {
        return Figures.medianAndRange(Arrays.stream(samples).sorted().toArray());
    }
}
