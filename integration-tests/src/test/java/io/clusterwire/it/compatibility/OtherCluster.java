package io.clusterwire.it.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.examples.Address;
import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testing.Await;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/** Three primaries and a replica of the first one, of a server that the test kit cannot start. */
final class OtherCluster implements AutoCloseable {
    /** The system property that names the programs, separated by commas. */
    static final String PROGRAMS = "live.others";

    static final Duration LIMIT = Duration.ofSeconds(100);
    static final int PRIMARIES = 3;

    /** The first primary has few slots, so that it is soon drained. The other two have equal shares. */
    private static final List<Integer> FIRST_SLOTS = List.of(0, 120, 8252, SlotHash.SLOT_COUNT);

    private static final String HOST = "127.0.0.1";

    // The test kit takes its ports from the same range, and also holds the UDP port of each.
    private static final int LOWEST_PORT = 12_000;
    private static final int PORT_COUNT = 10_000;

    /** One server. Commands use the default user, and throw at an error reply. */
    record Node(Process process, DatagramSocket reservation, Path folder) {
        int port() {
            return reservation.getLocalPort();
        }

        InetSocketAddress address() {
            return new InetSocketAddress(NetUtil.LOCALHOST4, port());
        }

        RespValue call(String... words) throws IOException {
            try (Connection connection = new Connection(new Address(HOST, port()), LIMIT)) {
                return connection.call(words);
            }
        }

        String text(String... words) throws IOException {
            return call(words).text();
        }

        /** Waits until the reply to a command contains a text. */
        void await(String wanted, String... words) {
            Await.until(wanted + " at port " + port(), LIMIT, () -> text(words).contains(wanted));
        }
    }

    private final List<Node> nodes = new ArrayList<>();
    private final Path program;
    private final Path folder;

    /** Starts nothing yet. Skips the test unless a program of the property prints this text as part of its version. */
    OtherCluster(String version, Path folder) throws IOException {
        this.program = find(version);
        this.folder = folder;
    }

    private static Path find(String version) throws IOException {
        for (String name : System.getProperty(PROGRAMS, "").split(",", -1)) {
            if (!name.isBlank() && versionOf(name).contains(version)) {
                return Path.of(name).toAbsolutePath();
            }
        }
        throw new TestAbortedException(
                "missing program: Redis 6.2, Redis 7.2 or Kvrocks (pass -D" + PROGRAMS + "=PATH,PATH,PATH)");
    }

    private static String versionOf(String program) throws IOException {
        try (InputStream in = new ProcessBuilder(program, "--version").start().getInputStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    Path program() {
        return program;
    }

    /** Returns the primaries, and then the replica. */
    List<Node> nodes() {
        return List.copyOf(nodes);
    }

    Node node(int index) {
        return nodes.get(index);
    }

    Node replica() {
        return nodes.get(PRIMARIES);
    }

    /** Returns the slots with which a primary starts. */
    static SlotSet slotsOf(int primary) {
        return SlotSet.ofRange(FIRST_SLOTS.get(primary), FIRST_SLOTS.get(primary + 1) - 1);
    }

    /** Starts Redis servers with further lines of configuration, and lets them meet. */
    void formRedis(String settings) throws IOException {
        for (int i = 0; i <= PRIMARIES; i++) {
            Node node = start("save \"\"\nrepl-diskless-sync-delay 0\n" + settings, program.toString(), "server.conf");
            node.call("CLUSTER", "SET-CONFIG-EPOCH", "" + (i + 1));
        }
        for (int i = 0; i < PRIMARIES; i++) {
            // Redis 6.2 lacks ADDSLOTSRANGE.
            Stream<String> slots = IntStream.range(0, SlotHash.SLOT_COUNT)
                    .filter(slotsOf(i)::contains)
                    .mapToObj(Integer::toString);
            node(i).call(Stream.concat(Stream.of("CLUSTER", "ADDSLOTS"), slots).toArray(String[]::new));
            for (Node later : nodes.subList(i + 1, nodes.size())) {
                later.call("CLUSTER", "MEET", HOST, "" + node(i).port());
            }
        }
        String primary = node(0).text("CLUSTER", "MYID");
        replica().await(primary, "CLUSTER", "NODES");
        replica().call("CLUSTER", "REPLICATE", primary);
        replica().await("master_link_status:up", "INFO", "replication");
        for (Node node : nodes) {
            node.await("slave " + primary, "CLUSTER", "NODES");
            node.await("cluster_state:ok", "CLUSTER", "INFO");
        }
    }

    /** Starts Kvrocks servers. They have no gossip, so this method sets the topology at each, as a controller does. */
    void formKvrocks() throws IOException {
        for (int i = 0; i <= PRIMARIES; i++) {
            start("workers 2\n", program.toString(), "-c", "server.conf").call("CLUSTERX", "SETNODEID", kvrocksId(i));
        }
        setKvrocksTopology(0, PRIMARIES, 1);
    }

    /** Sets the initial slots, with these nodes as the first shard. The version must exceed all earlier ones. */
    void setKvrocksTopology(int primary, int replica, int version) throws IOException {
        StringJoiner topology = new StringJoiner("\n");
        for (int i = 0; i <= PRIMARIES; i++) {
            String role = i == replica
                    ? "slave " + kvrocksId(primary)
                    : "master - " + slotsOf(i == primary ? 0 : i).toString(" ");
            topology.add(kvrocksId(i) + " " + HOST + " " + node(i).port() + " " + role);
        }
        for (Node node : nodes) {
            node.call("CLUSTERX", "SETNODES", topology.toString(), "" + version);
        }
        node(replica).await("master_link_status:up", "INFO", "replication");
    }

    static String kvrocksId(int index) {
        return Integer.toString(index + 1).repeat(40);
    }

    private Node start(String settings, String... command) throws IOException {
        Path home = Files.createDirectory(folder.resolve("node" + nodes.size()));
        DatagramSocket reservation = reservePort();
        Files.writeString(
                home.resolve("server.conf"),
                "bind %s\nport %s\ncluster-enabled yes\ndir %s\n%s"
                        .formatted(HOST, reservation.getLocalPort(), home, settings));
        Path log = home.resolve("output");
        Process process = new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Node node = new Node(process, reservation, home);
        nodes.add(node);
        Await.until(
                "the start of " + program,
                LIMIT,
                () -> !process.isAlive() || node.text("PING").equals("PONG"));
        if (!process.isAlive()) {
            throw new IOException(program + " has ended:\n" + Files.readString(log));
        }
        return node;
    }

    private static DatagramSocket reservePort() throws IOException {
        while (true) {
            int port = LOWEST_PORT + ThreadLocalRandom.current().nextInt(PORT_COUNT);
            try (Socket client = new Socket();
                    Socket bus = new Socket()) {
                client.bind(new InetSocketAddress(NetUtil.LOCALHOST4, port));
                bus.bind(new InetSocketAddress(NetUtil.LOCALHOST4, LiveServers.busPort(port)));
                return new DatagramSocket(port, NetUtil.LOCALHOST4);
            } catch (BindException inUse) {
                // The next round tries another port.
            }
        }
    }

    @Override
    public void close() {
        for (Node node : nodes) {
            node.process().destroyForcibly().onExit().join();
            node.reservation().close();
        }
    }
}
