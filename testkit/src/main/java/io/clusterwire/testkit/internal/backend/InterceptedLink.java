package io.clusterwire.testkit.internal.backend;

import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A connection to a server that runs through this JVM, which can then drop what the server sends. It ends when either
 * side closes it.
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
    private volatile boolean isMuted;

    private InterceptedLink(Socket client) {
        this.client = client;
    }

    /** Replaces the link of a replica with one that delivers nothing to it. Returns the problem if that has failed. */
    static Optional<String> mute(ServerProcess replica, ServerProcess primary) throws IOException {
        try (KitConnection toReplica = replica.connect()) {
            List<InterceptedLink> links = intercept(toReplica, primary);
            replica.await(
                    "the replication link",
                    () -> Poll.unless(toReplica.info("master_link_status").equals("up"), "it is down"));
            String line = toReplica.ask("CLIENT", "LIST", "TYPE", "master").text();
            for (InterceptedLink link : links) {
                if (line.contains(" laddr=" + Node.HOST + ":" + link.client.getPort() + " ")) {
                    link.isMuted = true;
                    return Optional.empty();
                }
            }
            return Optional.of("the replica has connected directly");
        }
    }

    /** Returns the connections that have arrived. Those of other clients are forwarded too. */
    private static List<InterceptedLink> intercept(KitConnection toReplica, ServerProcess primary) throws IOException {
        List<InterceptedLink> links = new ArrayList<>();
        synchronized (primary.portLock) {
            try (KitConnection toPrimary = primary.connect()) {
                String addresses = toPrimary.setting("bind");
                toPrimary.ask("CONFIG", "SET", "bind", "");
                try (ServerSocket listener = new ServerSocket()) {
                    listener.setReuseAddress(true);
                    listener.bind(primary.address());
                    toReplica.ask("CLIENT", "KILL", "TYPE", "master");
                    listener.setSoTimeout(ACCEPT_MILLIS);
                    do {
                        links.add(new InterceptedLink(listener.accept()));
                        listener.setSoTimeout(1);
                    } while (links.size() < MAX_LINKS);
                } catch (SocketTimeoutException e) {
                    // No more connections are waiting.
                } finally {
                    // Repeated: a process that another thread starts holds a copy of the listener for a moment.
                    primary.await("the port", () -> {
                        toPrimary.ask("CONFIG", "SET", "bind", addresses);
                        return Optional.empty();
                    });
                }
            }
        }
        for (InterceptedLink link : links) {
            Socket server = new Socket(primary.address().getAddress(), primary.port());
            forward(link.client, server, () -> false);
            forward(server, link.client, () -> link.isMuted);
        }
        return links;
    }

    private static void forward(Socket from, Socket to, BooleanSupplier drops) {
        Runnable copy = () -> {
            try (from;
                    to) {
                to.setTcpNoDelay(true);
                InputStream in = from.getInputStream();
                byte[] bytes = new byte[8192];
                for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                    if (!drops.getAsBoolean()) {
                        to.getOutputStream().write(bytes, 0, count);
                    }
                }
            } catch (IOException e) {
                // One side has closed the connection, and the other side learns of it.
            }
        };
        Thread thread = new Thread(copy, "clusterwire-kit-link");
        thread.setDaemon(true);
        thread.start();
    }
}
