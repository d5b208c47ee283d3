package io.clusterwire.it.node;

import io.clusterwire.examples.Address;
import io.clusterwire.examples.Await;
import io.clusterwire.examples.Connection;
import io.clusterwire.examples.Main;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints the processor time of a real server and of the Java node, in microseconds for each command on loopback: with 50 connections that have 1 or 64
 * commands under way. Both take turns; the best of several rounds counts. Argument: commands in a round, 100000 or more.
 */
final class CompareNodes {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int CONNECTIONS = 50;
    private static final int ROUNDS = 8;
    private static final String VALUE = "x".repeat(32);

    private CompareNodes() {}

    public static void main(String[] arguments) throws Exception {
        int commands = Integer.parseInt(arguments[0]);
        try (TestCluster servers = Members.servers(1, 0).start()) {
            int port = servers.node(0).port() + 1;
            Process node = start(port);
            try {
                compare(servers.node(0), port, node.pid(), commands);
            } finally {
                node.destroyForcibly().waitFor();
            }
        }
    }

    private static Process start(int port) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "cluster",
                        "--primaries=1",
                        "--replicas=0",
                        "--port=" + port)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static void compare(TestNode server, int port, long pid, int commands) throws IOException {
        long serverPid = Long.parseLong(server.info("process_id"));
        List<Connection> toServer = connect(server.port());
        List<Connection> toNode = connect(port);
        System.out.println("| command | under way | server | node | ratio |\n|---|---|---|---|---|");
        for (int depth : new int[] {1, 64}) {
            for (String command : List.of("SET", "GET")) {
                double reference = Double.MAX_VALUE;
                double own = Double.MAX_VALUE;
                for (int round = 0; round < ROUNDS; round++) {
                    int count = depth == 1 ? commands / 4 : commands;
                    reference = Math.min(reference, run(toServer, serverPid, command, depth, count));
                    own = Math.min(own, run(toNode, pid, command, depth, count));
                }
                System.out.printf(
                        "| %s | %d | %.2f | %.2f | %.2f |%n", command, depth, reference, own, own / reference);
            }
        }
    }

    private static List<Connection> connect(int port) {
        List<Connection> connections = new ArrayList<>();
        Await.until("connections to " + port, LIMIT, () -> {
            connections.add(new Connection(new Address("127.0.0.1", port), LIMIT));
            connections.get(0).text("SET", "key", VALUE);
            return connections.size() == CONNECTIONS;
        });
        return connections;
    }

    /** Runs commands, and returns the processor time that the process needed for one. */
    private static double run(List<Connection> connections, long pid, String command, int depth, int commands)
            throws IOException {
        Duration before = processorTime(pid);
        int key = 0;
        for (int done = 0; done < commands; done += CONNECTIONS * depth) {
            for (Connection connection : connections) {
                for (int i = 0; i < depth; i++) {
                    String name = "key:" + key++ % 100_000;
                    connection.send(out -> {
                        if (command.equals("SET")) {
                            out.command(3).argument(command).argument(name).argument(VALUE);
                        } else {
                            out.command(2).argument(command).argument(name);
                        }
                    });
                }
                connection.flush();
            }
            for (Connection connection : connections) {
                for (int i = 0; i < depth; i++) {
                    connection.receive();
                }
            }
        }
        return processorTime(pid).minus(before).toNanos() / 1000.0 / commands;
    }

    private static Duration processorTime(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
    }
}
