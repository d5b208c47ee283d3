package io.clusterwire.testkit.internal.backend;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a server that runs through this JVM, which can then hold back what the server sends. It ends when
 * either side closes it, and the held bytes are then lost. Thread-safe.
 *
 * <p>A replica always connects to the client port of its primary. To get between the two, the kit listens on that port
 * in place of the primary for a few milliseconds, while the replica reconnects.
 */
final class InterceptedLink {
    /** A replica reconnects at once, or else within a second. */
    private static final int ACCEPT_MILLIS = 2000;

    /** Ends the interception although other clients keep connecting. */
    private static final int MAX_LINKS = 16;

    private final Socket client;
    private final int sourcePort;
    /** A file, because the lag can exceed both the heap and the primary's limit for its output buffer. */
    private @Nullable FileChannel held;

    private InterceptedLink(Socket client, Node primary) {
        this.client = client;
        int port = client.getPort();
        sourcePort = primary.proxy.map(proxy -> proxy.sourceOf(port)).orElse(port);
    }

    /** Replaces the link of a replica, and sets {@link ServerProcess#link}. Returns the problem if that has failed. */
    static Optional<String> install(ServerProcess replica, ServerProcess primary) throws IOException {
        synchronized (primary.portLock) {
            try (KitConnection toReplica = replica.connect();
                    KitConnection toPrimary = primary.connect()) {
                // While the replica reconnects, clients must not get NOREPLICAS, LOADING or MASTERDOWN.
                String required = toPrimary.setting("min-replicas-to-write");
                String lowered = required.equals(toPrimary.info("min_slaves_good_slaves")) ? "0" : required;
                Closeable writes =
                        override(primary, Map.of("min-replicas-to-write", lowered, "repl-backlog-size", "1gb"));
                try (writes) {
                    Closeable reads = override(replica, Map.of("replica-serve-stale-data", "yes"));
                    try (reads) {
                        List<InterceptedLink> links = intercept(toReplica, toPrimary, primary);
                        replica.await(
                                "the replication link",
                                () -> Poll.unless(
                                        toReplica.info("master_link_status").equals("up"), "it is down"));
                        for (InterceptedLink link : links) {
                            if (link.isUsedBy(toReplica)) {
                                replica.link = link;
                                return Optional.empty();
                            }
                        }
                        return Optional.of("the replica has connected directly");
                    }
                }
            }
        }
    }

    /** Changes settings until the result is closed. */
    private static Closeable override(Node node, Map<String, String> settings) throws IOException {
        try (KitConnection connection = node.connect()) {
            Map<String, String> former = connection.swapSettings(settings);
            return () -> override(node, former);
        }
    }

    /** Returns the connections that have arrived. Those of other clients are forwarded too. */
    private static List<InterceptedLink> intercept(
            KitConnection toReplica, KitConnection toPrimary, ServerProcess primary) throws IOException {
        List<InterceptedLink> links = new ArrayList<>();
        Map<String, String> bound = toPrimary.swapSettings(Map.of("bind", ""));
        try (ServerSocket listener = new ServerSocket()) {
            listener.setReuseAddress(true);
            listener.bind(primary.directAddress());
            toReplica.ask("CLIENT", "KILL", "TYPE", "master");
            listener.setSoTimeout(ACCEPT_MILLIS);
            do {
                links.add(new InterceptedLink(listener.accept(), primary));
                listener.setSoTimeout(1);
            } while (links.size() < MAX_LINKS);
        } catch (SocketTimeoutException e) {
            // No more connections are waiting.
        } finally {
            // Repeated: a process that another thread starts holds a copy of the listener for a moment.
            primary.await("the port", () -> {
                toPrimary.swapSettings(bound);
                return Optional.empty();
            });
        }
        for (InterceptedLink link : links) {
            Socket server = new Socket(
                    primary.address().getAddress(), primary.directAddress().getPort());
            link.forward(link.client, server);
            link.forward(server, link.client);
        }
        return links;
    }

    /** Whether this is the current replication link of a replica. */
    boolean isUsedBy(KitConnection toReplica) throws IOException {
        String line = toReplica.ask("CLIENT", "LIST", "TYPE", "master").text();
        return !client.isClosed() && line.matches("(?s).* laddr=[0-9.]+:" + sourcePort + " .*");
    }

    /** Collects what the server sends in a new file, until {@link #release}. */
    synchronized void hold(Path file) throws IOException {
        held = FileChannel.open(file, CREATE, READ, WRITE, DELETE_ON_CLOSE);
    }

    /** Delivers the held bytes, if there are any, and forwards later ones. */
    synchronized void release() throws IOException {
        try (FileChannel file = held) {
            held = null;
            if (file != null) {
                Channels.newInputStream(file.position(0)).transferTo(client.getOutputStream());
            }
        } catch (IOException e) {
            client.close(); // The replica reconnects, and requests what it has missed.
        }
    }

    private synchronized void deliver(byte[] bytes, int count) throws IOException {
        (held == null ? client.getOutputStream() : Channels.newOutputStream(held)).write(bytes, 0, count);
    }

    private void forward(Socket from, Socket to) {
        Runnable copy = () -> {
            Closeable file = this::release; // Closed after the sockets, so that it delivers nothing.
            try (file;
                    from;
                    to) {
                to.setTcpNoDelay(true);
                InputStream in = from.getInputStream();
                byte[] bytes = new byte[8192];
                for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                    if (to == client) {
                        deliver(bytes, count);
                    } else {
                        to.getOutputStream().write(bytes, 0, count);
                    }
                }
            } catch (IOException e) {
                // One side has closed the connection, and the other side learns of it.
            }
        };
        Thread.ofPlatform().daemon().name("clusterwire-kit-link").start(copy);
    }
}
