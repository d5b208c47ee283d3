package io.clusterwire.benchmarks.clients;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A server on loopback that owns all slots, in a temporary folder. It ends with this JVM. */
final class LocalServer {
    static final String HOST = "127.0.0.1";

    private LocalServer() {}

    /** Starts the server and returns its port. */
    static int start(String program) throws IOException, InterruptedException {
        int port;
        int busPort;
        try (ServerSocket first = new ServerSocket(0, 1, NetUtil.LOCALHOST4);
                ServerSocket second = new ServerSocket(0, 1, NetUtil.LOCALHOST4)) {
            port = first.getLocalPort();
            busPort = second.getLocalPort();
        }
        Path folder = Files.createTempDirectory("clusterwire-clients");
        Path log = folder.resolve("server.log");
        Path nodes = folder.resolve("nodes.conf");
        Stream.of(folder, log, nodes).forEach(path -> path.toFile().deleteOnExit());
        Files.writeString(
                nodes,
                "a".repeat(40) + " " + HOST + ":" + port + "@" + busPort
                        + " myself,master - 0 0 1 connected 0-16383\n");
        List<String> command = new ArrayList<>(List.of(program, "--dir", folder.toString(), "--save", ""));
        command.addAll(List.of("--bind", HOST, "--port", Integer.toString(port), "--cluster-enabled", "yes"));
        command.addAll(List.of("--cluster-port", Integer.toString(busPort), "--cluster-announce-ip", HOST));
        Process server = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(server::destroyForcibly));
        // A primary refuses commands for its first two seconds anyway.
        if (server.waitFor(2, TimeUnit.SECONDS)) {
            throw new IOException(program + " has ended:\n" + Files.readString(log));
        }
        return port;
    }
}
